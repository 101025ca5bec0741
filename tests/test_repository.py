"""The committed files say nothing about the machine on which they were written."""

import re
import subprocess

import pytest
from console import ROOT
from prerequisites import missing, required_program

CHECKOUT_PATH = re.compile(
    rb"(?<![\w.:/}\])-])(?:/[\w.-]+)+/(?:seatrial/traces|tests/(?:support|compatibility)|\.venv)/"
)
"""Matches an absolute path into a checkout of this project."""


@pytest.mark.parametrize("folder", ["seatrial/traces", "tests/support", ".venv"])
def test_a_path_into_a_checkout_is_recognized(folder):
    assert CHECKOUT_PATH.search(f"test_it[replay /srv/clone/{folder}/file]".encode())
    assert not CHECKOUT_PATH.search(f"[link](../../{folder}/file) and {{ROOT}}/{folder}/file".encode())


@pytest.mark.quick
def test_no_committed_file_has_the_path_of_a_checkout():
    if not (ROOT / ".git").exists():
        missing("this is not a git checkout")
    git = required_program("git", "install git")
    names = (
        subprocess.check_output([git, "ls-files", "-z"], cwd=ROOT, text=True).removesuffix("\0").split("\0")
    )
    contents = {name: (ROOT / name).read_bytes() for name in names if (ROOT / name).is_file()}
    assert [] == [name for name, content in contents.items() if CHECKOUT_PATH.search(content)]
