"""Make the simulated clocks coexist with time-machine and freezegun.

If either is active around a test, hosts still read their simulated clocks. Uses that cannot work during a run
are refused.
"""

import datetime as dt
import sys
from collections.abc import Callable
from functools import partial
from typing import Any, NoReturn

from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.current import describe_refusal, refuse
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.core.errors import WrongUsage

_REMEDY = (
    "hosts have simulated clocks, so let time pass with await asyncio.sleep(…), or pass the date as a value"
)


def _refuse_time_machine(*_: object, **__: object) -> NoReturn:
    """Refuse any caller: time-machine would write to the structures that the simulator has replaced."""
    if current.loop is None:
        raise WrongUsage(f"time-machine cannot be used while FuzzAsyncio is running; {_REMEDY}")
    refuse("uses time-machine", _REMEDY)


class _NoTimeMachine:
    """An import hook that refuses the first import of time-machine's extension during a test.

    The extension would mistake the simulator's patched functions for the originals, and keep them.
    """

    def find_spec(self, name: str, *_: object, **__: object) -> None:
        if name == "_time_machine":
            _refuse_time_machine()


def _guard_time_machine(patches: Patches, module: Any) -> None:
    for class_name in ("travel", "Traveller", "Coordinates", "TimeMachineFixture"):
        cls = getattr(module, class_name, None)
        for name in ("start", "stop", "move_to", "shift"):
            if hasattr(cls, name):
                patches.set(cls, name, _refuse_time_machine)


def _refuse_freezegun(*_: object, **__: object) -> NoReturn:
    refuse("sets the time with freezegun, which is active around the test", _REMEDY)


def _guard_freezegun(patches: Patches, module: Any) -> None:
    freezer_class = type(module.freeze_time("2000-01-01"))
    if dt.datetime is module.api.FakeDatetime:
        for name in ("start", "stop"):
            patches.method(freezer_class, name, _refuse_freezegun)
        for factory in ("FrozenDateTimeFactory", "TickingDateTimeFactory", "StepTickTimeFactory"):
            for name in ("tick", "move_to"):
                patches.method(getattr(module.api, factory, None), name, _refuse_freezegun)
    else:
        _allow_brief_freezes(patches, freezer_class)


def _allow_brief_freezes(patches: Patches, freezer_class: type) -> None:
    """Let a host freeze the time, as long as no other host runs meanwhile."""
    active: list[Any] = []

    def start(loop: HostLoop, original: Callable[..., Any], freezer: object) -> Any:
        message = describe_refusal(
            "leaves freezegun active, which would stop the clocks of every host",
            "freeze the time only in a with block that awaits nothing",
        )
        factory = original(freezer)
        active.append(freezer)
        loop.world.at(loop.world.now, require_stopped, loop, freezer, message)
        return factory

    def require_stopped(loop: HostLoop, freezer: object, message: str) -> None:
        if freezer in active:
            loop.world.refuse(message)

    def stop(_loop: HostLoop, original: Callable[..., None], freezer: object) -> None:
        original(freezer)
        active.remove(freezer)

    def stop_all() -> None:
        for freezer in reversed(active):
            freezer.stop()

    patches.callback(stop_all)
    patches.method(freezer_class, "start", start)
    patches.method(freezer_class, "stop", stop)


def guard_time_travel(patches: Patches) -> None:
    """Refuse the uses that would have no effect, stop the simulated clocks, or damage the real ones."""
    imports.when_imported("time_machine", partial(_guard_time_machine, patches))
    imports.when_imported("freezegun", partial(_guard_freezegun, patches))
    hook = _NoTimeMachine()
    sys.meta_path.insert(0, hook)
    patches.callback(sys.meta_path.remove, hook)
