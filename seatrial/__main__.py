"""``python -m seatrial`` is ``seatrial``."""

import atexit
import gc
import os
import sys


def main() -> None:
    """Run the command line. A Ctrl-C while it is being loaded, which takes a moment, is no crash either."""
    gc.set_threshold(100_000)  # what is loaded stays: to look for garbage among it takes long, and finds none
    atexit.register(gc.freeze)  # the same at the end, when Python would look at everything three times
    # Numpy starts a thread for each processor, for products of matrices. Nothing here multiplies any.
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    try:
        from seatrial.checker.cli.main import main as run  # noqa: PLC0415  # what is loaded here can be interrupted

        run()
    except KeyboardInterrupt:
        sys.stderr.write("seatrial: interrupted\n")
        sys.exit(130)


if __name__ == "__main__":
    main()
