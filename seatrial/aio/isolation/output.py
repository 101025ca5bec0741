"""Send what hosts log and print to the timeline. Thousands of passing runs would bury a failure otherwise."""

import builtins
import logging
import sys
import warnings
from collections import defaultdict
from collections.abc import Callable
from functools import partial
from io import StringIO
from typing import Any

from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.patches import Patches, dispatcher
from seatrial.aio.kernel.current import as_no_host
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.plan import CLIENT

_NOTABLE = (AttributeError, NameError, TypeError, ArithmeticError, ConnectionError, TimeoutError)
"""The exceptions that are reported at any log level, because they suggest a bug or may end a task."""


def describe_exception(error: BaseException) -> str:
    """Return the type and the message of an exception."""
    try:
        message = str(error)
    except Exception:  # noqa: BLE001  # the program's own __str__
        message = "<str() failed>"
    return f"{type(error).__name__}: {message}" if message else type(error).__name__


def _report(loop: HostLoop, error: BaseException | None, *, is_serious: bool) -> None:
    """Pass a logged exception to `World.on_logged`.

    Programs log expected exceptions at low levels, so unless `is_serious` is true, only `_NOTABLE` ones
    count.
    """
    if isinstance(error, Exception if is_serious else _NOTABLE) and loop.is_alive:
        loop.world.on_logged(loop, error)


def _is_enabled(loop: HostLoop, _original: object, _logger: object, level: int) -> bool:
    if level >= loop.world.log_level or level >= logging.ERROR:
        return True
    _report(loop, sys.exception(), is_serious=False)
    return False


def _log(  # the signature of Logger._log
    loop: HostLoop,
    _: object,
    _logger: object,
    level: int,
    msg: object,
    args: Any,
    exc_info: Any = None,
    **__: Any,
) -> None:
    error = exc_info if isinstance(exc_info, BaseException) else sys.exception() if exc_info else None
    error = exc_info[1] if isinstance(exc_info, tuple) else error
    mentioned = (item for item in (error, msg, *args) if isinstance(item, BaseException))
    _report(loop, next(mentioned, sys.exception()), is_serious=level >= logging.WARNING)
    if loop.world.timeline is None or level < loop.world.log_level or not loop.is_alive:
        return
    # Formatting may read a clock or fail an assertion, but a run that is not recorded skips it.
    saved = loop.process.last_reading, loop.world.on_assertion
    loop.world.on_assertion = lambda *_: None
    try:
        text = str(msg)
        if args:
            text %= args[0] if len(args) == 1 and isinstance(args[0], dict) and "%(" in text else args
    except Exception:  # noqa: BLE001  # logging does not raise either
        text = f"{msg} (with arguments that do not fit)"
    finally:
        loop.process.last_reading, loop.world.on_assertion = saved
    cause = "" if error is None else f" ({describe_exception(error)})"
    loop.world.note("log", loop.machine.name, f"{logging.getLevelName(level)} {text}{cause}")


def _print(
    _loop: HostLoop, original: Callable[..., None], *values: object, file: Any = None, **options: Any
) -> None:
    """Replace ``print``. A standard stream gets the whole text in one write, so that it is one event."""
    if file is None or file is sys.stdout or file is sys.stderr:
        buffer = StringIO()
        original(*values, file=buffer, **options)
        values = (buffer.getvalue(),)
        options = {**options, "end": ""}
    original(*values, file=file, **options)


def _write(loop: HostLoop, original: Callable[[object], int], text: object) -> int:
    if not isinstance(text, str):
        return original(text)  # a TypeError, by which libraries recognize a text stream
    if loop.is_alive and text.strip():
        if error := sys.exception():
            words = describe_exception(error).split(": ", 1)
            _report(loop, error, is_serious=any(word in text for word in words))
        loop.world.note("log", loop.machine.name, text.rstrip("\n"))
    return original(text) if sys.stdout is sys.__stdout__ else len(text)  # pytest -s, or a debugger


def _on_unawaited(loop: HostLoop, original: Callable[..., None], coroutine: Any) -> None:
    if not loop.world.on_unawaited(loop, coroutine):
        original(coroutine)


def undo_log_additions(patches: Patches) -> None:
    """Remove the log handlers and filters that a host adds, so that they do not pile up.

    They are removed when another program adds its own to the same object, and when `patches` closes.
    """
    added = defaultdict[tuple[object, str], list[tuple[HostLoop, object]]](list)

    def remove(owner: object, kind: str, spared: HostLoop | None) -> None:
        stale = [item for adder, item in added[owner, kind] if adder is not spared]
        setattr(owner, kind, [item for item in getattr(owner, kind) if item not in stale])

    def add(kind: str, loop: HostLoop, original: Any, owner: object, *args: Any, **named: Any) -> None:
        (item,) = (*args, *named.values())
        is_lasting = loop.machine.name == CLIENT or any(imports.running)  # such setup happens only once
        if not is_lasting and item not in getattr(owner, kind):
            remove(owner, kind, loop)
            added[owner, kind].append((loop, item))
            patches.callback(remove, owner, kind, None)
        original(owner, item)

    patches.method(logging.Logger, "addHandler", partial(add, "handlers"))
    patches.method(logging.Filterer, "addFilter", partial(add, "filters"))


def capture_output(patches: Patches) -> None:
    """Redirect logging and the standard streams, and show each warning once."""
    patches.method(logging.Logger, "_log", _log)
    patches.method(logging.Logger, "isEnabledFor", _is_enabled)
    patches.function(builtins, "print", _print)
    streams = sys.stdout, sys.stderr, sys.__stdout__, sys.__stderr__
    for stream in {id(item): item for item in streams}.values():
        if stream is not None and hasattr(stream, "__dict__"):  # loggers such as loguru keep the object
            patches.set(stream, "write", dispatcher(stream.write, _write))
    patches.function(warnings, "_warn_unawaited_coroutine", _on_unawaited)
    # Each run sets its own depth.
    patches.callback(sys.set_coroutine_origin_tracking_depth, sys.get_coroutine_origin_tracking_depth())
    shown: set[object] = set()

    def show_once(_loop: HostLoop, original: Callable[..., None], warning: warnings.WarningMessage) -> None:
        if (key := (warning.category, warning.filename, warning.lineno)) not in shown:
            shown.add(key)
            warning.source = None  # it would keep the program alive
            with as_no_host():  # in a timeline, it would make the first run differ
                original(warning)

    patches.function(warnings, "_showwarnmsg", show_once)
