"""Entries for ``PYTHONPATH`` that make the subprocesses of a test cheaper."""

import atexit
import shutil
from functools import cache
from pathlib import Path
from tempfile import mkdtemp

from console import ROOT, SUPPORT_DIR

STARTUP = """
"PYTEST_DONT_REWRITE"
import atexit, contextlib, os, sys

def pytest_sessionstart():
    sys.path.append({support!r})
    from stages import only_stages
    stack = contextlib.ExitStack()
    stack.enter_context(only_stages(*{names!r}))
    atexit.register(stack.close)

if "pytest" in sys.orig_argv:  # it warns of plugins that are imported before it starts
    os.environ["PYTEST_PLUGINS"] = __name__
else:
    pytest_sessionstart()
"""


def lasting_directory():
    """Return a new directory that is deleted when this process ends."""
    directory = mkdtemp()
    atexit.register(shutil.rmtree, directory)
    return Path(directory)


@cache
def installed_copy():
    """Return an entry with a copy of the package in ``site-packages``, where users have it.

    Anywhere else, Hypothesis parses all its modules in search of constants, which takes seconds in each
    process and makes a seed's examples depend on their text.
    """
    return str(shutil.copytree(ROOT / "seatrial", lasting_directory() / "site-packages" / "seatrial").parent)


def path_with_stages(directory, *names):
    """Return an entry that limits a subprocess to these stages. It does not see the ``stages`` marker."""
    entry = directory / "stages"
    entry.mkdir()
    source = STARTUP.format(support=str(SUPPORT_DIR), names=names)
    (entry / "sitecustomize.py").write_text(source, encoding="utf-8")
    return str(entry)
