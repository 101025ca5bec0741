"""Entry point of the ``seatrial`` command and of ``python -m seatrial``."""

import atexit
import gc
import os
import sys


def main() -> None:
    """Run the command line, exiting cleanly even if Ctrl-C arrives during the imports."""
    gc.set_threshold(100_000, 50)  # imports and searches create many long-lived objects and little garbage
    atexit.register(gc.freeze)  # skip the full collections at interpreter shutdown
    # OpenBLAS would start one thread per CPU, and seatrial multiplies no matrices.
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    try:
        from seatrial.cli.main import main as run  # noqa: PLC0415  # inside the try block

        run()
    except KeyboardInterrupt:
        sys.stderr.write("seatrial: interrupted\n")
        sys.exit(130)


if __name__ == "__main__":
    main()
