"""A forked child ends with its parent, and only Linux has any."""

import os
import subprocess
import sys

import pytest

from seatrial.support import platform

pytestmark = pytest.mark.skipif(not platform.affordable_forks(), reason="this machine does not fork")


@pytest.mark.parametrize("name", ["darwin", "win32"])
def test_other_platforms_do_not_fork(monkeypatch, name):
    monkeypatch.setattr(sys, "platform", name)
    assert platform.affordable_forks() == 0


def test_child_ends_with_a_killed_parent_and_repeats_no_output():
    """The child inherits the pipe `keep`, so reading it ends only when the child does."""
    script = """
import os, signal, sys
from seatrial.support.platform import ForkedChild
print("buffered")
child = ForkedChild()
child.start(lambda send: (sys.stdout.flush(), send(b"ready"), signal.pause()))
while not any(child.receive()):
    pass
sys.stdout.flush()
os.kill(os.getpid(), signal.SIGKILL)
"""
    read, keep = os.pipe()
    run = subprocess.run([sys.executable, "-c", script], capture_output=True, pass_fds=[keep], check=False)
    os.close(keep)
    with os.fdopen(read, "rb") as pipe:
        assert (pipe.read(), run.stdout, run.stderr) == (b"", b"buffered\n", b"")
