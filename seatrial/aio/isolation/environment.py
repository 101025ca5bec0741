"""Give each program its own environment variables, as a process has."""

import os
import time
from collections.abc import Callable, Iterator, MutableMapping
from contextlib import contextmanager
from os import environ
from typing import Any

from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.current import as_no_host
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.process import Variables
from seatrial.aio.plan import CLIENT

OPT_OUT = 'set shared_globals = ["os.environ"]'


class _Environment:
    """Swaps each program's variables into the real environment whenever that program runs.

    Because the real environment changes, every way of reading a variable gives the same value.

    Attributes:
        changed: The names of the variables that hosts or the client have changed during the test.
        is_shared: Whether all programs use one environment for the rest of the test.
    """

    def __init__(self) -> None:
        self.changed: set[str] = set()
        self.is_shared = False
        self._inherited: Variables = {}
        self._installed: Variables = {}
        self._own: Variables | None = None

    def watch(self, patches: Patches) -> None:
        """Observe the changes to ``os.environ`` until `patches` closes."""
        self.changed = set()
        self.is_shared = False
        self._before_test = os.environ
        patches.function(os, "putenv", self._on_change)
        patches.function(os, "unsetenv", self._on_change)
        # From Python 3.15, its own method does not call unsetenv.
        patches.set(type(environ), "clear", MutableMapping.clear)
        patches.enter_context(imports.observing(self._keeping_import))

    def separate(self, client: HostLoop) -> None:
        """From now on, give each program of this run its own variables, starting from the present ones."""
        self._own = client.process.environment
        client.world.on_switch.append(self._switch)

    def end_run(self) -> None:
        """Undo the changes of the programs."""
        _write(self._inherited)
        self._inherited = {}
        self._installed = {}
        self._own = None

    def _on_change(self, _loop: HostLoop, original: Callable[..., None], *arguments: Any) -> None:
        """Call ``putenv`` or ``unsetenv``, and record the change as the running program's.

        ``os.environ`` calls them before it updates its own copy, so that still has the old value.
        """
        original(*arguments)
        if self._own is None:
            return
        name = os.fsdecode(arguments[0])
        value = os.fsdecode(arguments[1]) if len(arguments) > 1 else None
        if value == self._inherited.setdefault(name, environ.get(name)):
            self._own.pop(name, None)
            self._installed.pop(name, None)
        else:
            self._own[name] = value
            self._installed[name] = value
            self.changed.add(name)

    @contextmanager
    def _keeping_import(self) -> Iterator[None]:
        """Return a context for an import, whose changes to the environment are kept for all programs.

        A shared module is imported only once, so its changes must also last for later runs and tests.
        """
        before = environ.copy()
        yield
        if self._own is not None:
            self._inherited |= {name: environ.get(name) for name, _ in before.items() ^ environ.items()}

    def _switch(self, loop: HostLoop) -> None:
        if os.environ is not environ:
            os.environ = self._before_test  # noqa: B003  # the object, not the variables
            loop.world.refuse(
                "os.environ was replaced by another object, which all hosts would share; change it in "
                f"place, for example with mock.patch.dict, or {OPT_OUT}"
            )
        own = loop.process.environment
        if own is self._own:
            return
        self._own = own
        if self._inherited:
            previous = self._installed
            self._installed = (_common_to_hosts(loop) if loop.machine.name == CLIENT else {}) | own
            _write({name: self._inherited[name] for name in previous} | self._installed, previous)


environment = _Environment()


def _common_to_hosts(client: HostLoop) -> Variables:
    """Return the variables that the programs on all hosts have set to the same value.

    These are configuration, which the test's own code on the client may read.
    """
    programs = [loop.process for loop in client.network.loops() if loop is not client]
    changes = [program.environment for program in programs if program.is_booted or program.environment]
    first = changes[0] if changes else {}
    return dict(item for item in first.items() if all(item in other.items() for other in changes))


def _write(variables: Variables, present: Variables | None = None) -> None:
    """Write variables to the real environment, skipping those that `present` lists with the same value."""
    with as_no_host():
        for name, value in variables.items() - (present or {}).items():
            if value is None:
                environ.pop(name, None)
            else:
                environ[name] = value
            if name == "TZ" and hasattr(time, "tzset"):
                time.tzset()
