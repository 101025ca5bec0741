"""Run experiments on several control planes at once, repeating those that were spoiled."""

import signal
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, as_completed
from enum import Enum

import click

from conformance.claims import RefutedError
from conformance.waiting import STOP, SpoiledError, StoppedError, pause

ATTEMPTS = 3

STAGGER_SECONDS = 6
"""Delay between the first control planes, since starting an API server is the peak of their load."""

Experiment = Callable[[], str]
"""Runs on its own control plane, and returns a line that describes the result."""


class Status(Enum):
    DONE = "done"
    REFUTED = "refuted"
    SPOILED = "spoiled"


def run_all(
    experiments: dict[str, Experiment], jobs: int, stagger: float = STAGGER_SECONDS
) -> dict[str, Status]:
    """Run all experiments. After a signal, end every process and exit as a shell would report it.

    The first `jobs` experiments start `stagger` seconds apart.
    """
    received: list[int] = []
    spoiled: list[str] = []

    def stop(number: int, _: object) -> None:
        received.append(number)
        STOP.set()

    signals = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
    handlers = {number: signal.signal(number, stop) for number in signals}
    try:
        with ThreadPoolExecutor(jobs) as pool:
            futures = {
                pool.submit(_run, name, experiment, stagger * index * (index < jobs), spoiled): name
                for index, (name, experiment) in enumerate(experiments.items())
            }
            try:
                statuses = {futures[future]: future.result() for future in as_completed(futures)}
            finally:
                STOP.set()
    except Exception:
        # A signal to the process group also ends the servers, which may surface as any error.
        if not received:
            raise
    finally:
        STOP.clear()
        for number, handler in handlers.items():
            signal.signal(number, handler)
    if received:
        click.echo("Interrupted. All control planes have been stopped.", err=True)
        raise SystemExit(128 + received[0])
    click.echo(f"Spoiled runs discarded: {len(spoiled)}")
    return statuses


def _run(name: str, experiment: Experiment, delay: float, spoiled: list[str]) -> Status:
    pause(delay)
    for attempt in range(1, ATTEMPTS + 1):
        began = time.monotonic()
        try:
            click.echo(f"{name}: {experiment()} ({time.monotonic() - began:.0f} s)")
        except RefutedError as error:
            click.echo(f"{name}: REFUTED: {error}")
            return Status.REFUTED
        except SpoiledError as error:
            if STOP.is_set():
                raise StoppedError from error
            spoiled.append(name)
            click.echo(f"{name}: attempt {attempt} of {ATTEMPTS} discarded: {error}")
        else:
            return Status.DONE
    return Status.SPOILED
