"""Run seatrial on Linux without the facilities that another platform lacks.

Usage: ``python simulate_platform.py MODE COMMAND...``, where each COMMAND is one quoted command line. Prints
the exit code and the output of each as JSON. The modes:

mac     no /proc, O_TMPFILE, CPU affinity or developer tools
win     no /proc, O_TMPFILE, CPU affinity, fcntl, resource, interval timers, sysconf or poll
win2    as win, but with resource, so that its absence hides nothing else
win3    as win, and seatrial takes its Windows branches
"""

import asyncio  # noqa: F401  # the standard library must initialize for the real platform
import io
import json
import os
import select
import shlex
import signal
import sys
from contextlib import redirect_stdout


def hide_proc(event, arguments):
    if event == "open" and str(arguments[0]).startswith(("/proc", "/sys/")):
        raise FileNotFoundError(2, "No such file or directory")


mode, *commands = sys.argv[1:]
sys.addaudithook(hide_proc)
del os.sched_getaffinity, os.O_TMPFILE
if mode == "mac":
    os.environ["PATH"] = os.devnull
else:
    sys.modules["fcntl"] = None
    if mode != "win2":
        sys.modules["resource"] = None
    del signal.SIGVTALRM, signal.SIGALRM, signal.ITIMER_VIRTUAL, signal.setitimer, os.sysconf, select.poll

from seatrial.__main__ import main
from seatrial.support import platform

platform.WINDOWS = mode == "win3"
results = {}
for command in commands:
    sys.argv = ["seatrial", *shlex.split(command)]
    with redirect_stdout(io.TextIOWrapper(io.BytesIO(), encoding="utf-8")) as output:
        try:
            main()
        except SystemExit as error:
            output.seek(0)
            results[command] = error.code or 0, output.read()
json.dump(results, sys.stdout)
