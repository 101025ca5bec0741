"""Unquoted forward references, which Python 3.14 evaluates lazily."""

import sys

import pytest
from console import run_in_process

SOURCE = """
from seatrial import Durable, Process, System, may, scenario

class Sender(Process):
    first: Receiver
    everyone: list[Receiver]
    last: Durable[Note | None] = None

    @may
    def go(self):
        self.first.greet(1)
        yield
        self.everyone[0].greet(2)

class Receiver(Process):
    got = 0

    def greet(self, note: OnlyForTypeCheckers):
        self.got = note

class Deaf(Receiver):
    sender: Sender

    def greet(self, note: Note):
        pass

Note = int

@scenario
def greeting():
    return System(sender=Sender(), receiver=Receiver(), limits={"messages": 1})

@greeting.always
def below_two(receiver: Receiver):
    return receiver.got < 2
"""


@pytest.mark.skipif(sys.version_info < (3, 14), reason="needs the lazy annotations of Python 3.14")
@pytest.mark.parametrize(("options", "code"), [((), 12), (("--mutant", "lazy_model:Deaf"), 0)])
def test_forward_references(capsys, monkeypatch, tmp_path, options, code):
    """Fields and messages may name classes that are defined later, or never."""
    (tmp_path / "lazy_model.py").write_text(SOURCE, encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    result = run_in_process(capsys, "check", "lazy_model:greeting", "--engine", "reference", *options)
    assert code == result.code, result.err
