"""Deferring Ctrl-C until the end of a critical section."""

import os
import signal
from threading import Thread

import pytest

from seatrial.support.resources import defer_sigint

pytestmark = pytest.mark.usefixtures("ctrl_c")


def send_sigint() -> None:
    os.kill(os.getpid(), signal.SIGINT)


def test_interrupt_is_raised_after_the_block() -> None:
    done = []

    @defer_sigint()
    def work() -> None:
        send_sigint()
        done.append("the rest")

    with pytest.raises(KeyboardInterrupt):
        work()
    assert done == ["the rest"]


def test_second_interrupt_is_raised_immediately() -> None:
    done = []

    @defer_sigint()
    def work() -> None:
        send_sigint()
        done.append("between")
        send_sigint()
        done.append("the rest")

    with pytest.raises(KeyboardInterrupt):
        work()
    assert done == ["between"]


def test_signal_handler_is_restored() -> None:
    before = signal.getsignal(signal.SIGINT)
    with defer_sigint():
        assert signal.getsignal(signal.SIGINT) != before
    assert signal.getsignal(signal.SIGINT) == before


def test_exception_in_the_block_propagates() -> None:
    with pytest.raises(ValueError, match="in the block"), defer_sigint():
        raise ValueError("raised in the block")


def test_does_nothing_outside_the_main_thread() -> None:
    handlers = []

    def record_handler() -> None:
        with defer_sigint():
            handlers.append(signal.getsignal(signal.SIGINT))

    before = signal.getsignal(signal.SIGINT)
    thread = Thread(target=record_handler)
    thread.start()
    thread.join()
    assert handlers == [before]
