"""Read the zoo checkpoints of seatrial 0.1, which are pickles, without importing or calling anything.

No name in the pickle is looked up. The listed records become plain holders of their fields, the model's
values become placeholders, and any other name from the standard library is refused.
"""

import sys
from base64 import b85decode
from io import BytesIO
from pickle import Unpickler, UnpicklingError
from pickletools import genops
from typing import Any, Self

Json = Any

RECORDS = {
    "seatrial.checker.zoo.Hunted",
    "seatrial.checker.report.Report",
    "seatrial.checker.search.verdict.Result",
    "seatrial.checker.search.verdict.Verdict",
}
"""The records that are read, by their names in 0.1. These are stored data: never rename one."""

IGNORED = {"collections.Counter", "builtins.getattr"}
"""Names from the standard library that 0.1 wrote. Some Pythons pickle enum members with ``getattr``."""

FORBIDDEN_OPCODES = {"EXT1", "EXT2", "EXT4", "PUT", "LONG_BINPUT"}
"""The first three can bypass `find_class`; the others can allocate any amount of memory."""


class _Placeholder:
    """Discards whatever it is built from."""

    def __new__(cls, *_: object) -> Self:
        return super().__new__(cls)

    def __setstate__(self, state: Any) -> None:
        pass


class _Record(_Placeholder):
    """Holds the fields of a record, or the arguments of an enum member."""

    def __init__(self, *arguments: object) -> None:
        self.arguments = arguments

    def __setstate__(self, state: Any) -> None:
        self.fields = state


class _Reader(Unpickler):
    def find_class(self, module: str, name: str) -> type:
        qualified = f"{module}.{name}"
        if module.partition(".")[0] in sys.stdlib_module_names and qualified not in IGNORED:
            raise UnpicklingError(f"it refers to {qualified}, which is not a record of seatrial")
        keeps_fields = qualified in RECORDS or qualified == "builtins.getattr"
        # A new class each time, so that a pickle cannot modify a shared one.
        return type("Stored", (_Record if keeps_fields else _Placeholder,), {})

    def persistent_load(self, pid: Any) -> Any:
        return pid


def read_results(text: str) -> Json:
    """Convert pickled results to the current format, without details. Raises ValueError if invalid."""
    try:
        data = b85decode(text)
        if any(opcode.name in FORBIDDEN_OPCODES for opcode, _, _ in genops(data)):
            raise ValueError("it has a pickle instruction that seatrial never wrote")
        results, _ = _Reader(BytesIO(data)).load()
        return [
            {
                "mutant": result.fields["exhibit"],
                "search": _counts(result.fields["report"].fields["result"]),
                "control": result.fields["control"] and _counts(result.fields["control"]),
                "details": None,
            }
            for result in results
        ]
    except (UnpicklingError, EOFError, AttributeError, LookupError, TypeError, OverflowError) as error:
        raise ValueError(str(error)) from error


def _counts(result: _Record) -> Json:
    counts = {name: result.fields[name] for name in ("states", "transitions", "seconds")}
    # An enum member is pickled as Verdict(value) or as getattr(Verdict, name).
    return {**counts, "verdict": result.fields["verdict"].arguments[-1].lower()}
