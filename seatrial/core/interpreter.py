"""The interpreters on which the code that relies on CPython's internals has been tested."""

import os
import sys
import sysconfig

from seatrial.core.errors import WrongUsage

NEWEST_TESTED = (3, 15)

OVERRIDE = "SEATRIAL_ALLOW_UNTESTED_PYTHON"

REMEDY = "use a standard build of CPython 3.11 to {}.{}".format(*NEWEST_TESTED)


def require_tested_python(reliance: str) -> None:
    """Raise WrongUsage on an untested interpreter, unless overridden. `reliance` starts the message."""
    override = os.environ.get(OVERRIDE, "")
    if override not in {"", "0", "1"}:
        raise WrongUsage(f"{OVERRIDE} is {override!r}; set it to 1 or 0")
    name = sys.implementation.name
    if sysconfig.get_config_var("Py_GIL_DISABLED"):
        name = f"free-threaded {name}"
    major, minor = sys.version_info[:2]
    if override != "1" and (name != "cpython" or (major, minor) > NEWEST_TESTED):
        raise WrongUsage(
            f"{reliance}, and is untested on {name} {major}.{minor}; "
            f"{REMEDY}, or set {OVERRIDE}=1 at the risk of a crash or a wrong verdict"
        )
