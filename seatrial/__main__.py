"""``python -m seatrial`` is ``seatrial``."""

import atexit
import gc
import marshal
import os
import re
import sys
from contextlib import suppress
from importlib.util import MAGIC_NUMBER, cache_from_source
from pathlib import Path
from typing import Any


def main() -> None:
    """Run the command line. A Ctrl-C while it is being loaded, which takes a moment, is no crash either."""
    gc.set_threshold(100_000)  # what is loaded stays: to look for garbage among it takes long, and finds none
    atexit.register(gc.freeze)  # the same at the end, when Python would look at everything three times
    # Numpy starts a thread for each processor, for products of matrices. Nothing here multiplies any.
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    try:
        keep_methods(Path(cache_from_source(__file__)).with_suffix(f".methods-{MAGIC_NUMBER.hex()}"))
        from seatrial.checker.cli.main import main as run  # noqa: PLC0415  # what is loaded here can be interrupted

        run()
    except KeyboardInterrupt:
        sys.stderr.write("seatrial: interrupted\n")
        sys.exit(130)


def keep_methods(path: Path) -> None:
    """Keep the bytecode of the methods that attrs writes for our records, as Python keeps a module's.

    That saves a seventh of a command's start. Code is used only for the text that it was made of; and with a
    version of attrs that compiles elsewhere, nothing is kept.
    """
    if "PYTHONHASHSEED" in os.environ:
        return  # hashes are to depend on that alone, not on the run that kept the code
    import attr  # noqa: PLC0415  # as above

    kept: dict[str, tuple[str, bytes]] = {}
    with suppress(OSError, EOFError, TypeError, ValueError):
        kept = dict(marshal.loads(path.read_bytes()))  # noqa: S302  # as trusted as the bytecode beside it
    before = kept.copy()

    def compiled(text: str, name: str, *more: Any, **named: Any) -> Any:
        # Into each hash goes a number for the class, another one in each run. Any of them will do.
        same = re.sub(r"hash\(\(\s+-?\d+,", "", text)
        if name in kept and kept[name][0] == same:
            with suppress(EOFError, TypeError, ValueError):
                return marshal.loads(kept[name][1])  # noqa: S302  # as above
        code = compile(text, name, *more, **named)
        if " seatrial." in name:
            kept[name] = same, marshal.dumps(code)
        return code

    @atexit.register
    def write() -> None:
        if kept != before and not sys.dont_write_bytecode:
            with suppress(OSError):  # the installation may be read-only
                new = path.with_suffix(f".{os.getpid()}")
                try:
                    new.write_bytes(marshal.dumps(kept))
                    new.replace(path)
                finally:
                    new.unlink(missing_ok=True)

    with suppress(AttributeError):
        attr._make.compile = compiled  # type: ignore[attr-defined]  # it has no hook for this


if __name__ == "__main__":
    main()
