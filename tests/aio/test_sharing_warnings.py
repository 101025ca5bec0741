"""Sharing that may be a bug or a fake is refused or gets a warning, and either names a setting for it."""

import ctypes
import io
import sys
from ast import literal_eval
from importlib import import_module
from types import SimpleNamespace

import pytest
from simulated import fuzzed

from seatrial import ModelWarning, WrongUsage
from seatrial.aio.raft.entries import plain

PROGRAM = """
ITEMS = []

class Node:
    def __init__(self, items=None): self.items = items
    def add(self, value): (ITEMS if self.items is None else self.items).append(value)
"""

TEST = """
from seatrial import *
import logging, typing
{}

def helper():
    assert (False for _ in "a")

class Test(FuzzAsyncio):
    seconds = 3
    never = ["message"]
    founders = []
    async def boot(self, host): return {}
    @operation
    async def add(self, host, value): host.app.add(value)
    @after_recovery
    def check(self): assert {}
"""

PRIVATE = "host.import_private('warned_node')"


@pytest.fixture
def load(tmp_path, monkeypatch):
    def load(*parts):
        (tmp_path / "warned_node.py").write_text(PROGRAM)
        (tmp_path / "warned_test.py").write_text(TEST.format(*parts))
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.chdir(tmp_path)
        return import_module("warned_test").Test

    yield load
    sys.modules.pop("warned_node", None)
    sys.modules.pop("warned_test")


@pytest.mark.quick
@pytest.mark.parametrize(
    ("parts", "warning"),
    [
        (("import warned_node", f"{PRIVATE}.Node()", "True"), "also imported outside"),
        (("import warned_node", "warned_node.Node()", "warned_node.ITEMS"), "A check reads"),
        (("", f"{PRIVATE}.Node(self.founders)", "self.founders"), "several hosts hold self.founders"),
        (("import pytest; pytest.importorskip('warned_node')", f"{PRIVATE}.Node()", "True"), "also imported"),
    ],
)
def test_the_named_setting_states_the_intent(load, parts, warning):
    test = load(*parts)
    with pytest.warns(ModelWarning, match=warning) as caught:
        fuzzed(test, runs=2)
    setting = literal_eval(str(caught.pop().message).rpartition("shared_globals = ")[2])
    assert "warning" not in fuzzed(test, runs=2, shared_globals=setting)


def test_a_copy_for_each_host_needs_no_setting(load):
    assert "warning" not in fuzzed(load("", f"{PRIVATE}.Node(list(self.founders))", "True"), runs=2)


@pytest.mark.slow
@pytest.mark.parametrize(
    "mention", ["", "if typing.TYPE_CHECKING: import warned_node", "logging.getLogger('warned_node.log')"]
)
def test_another_test_may_import_the_program(load, mention):
    test = load(mention, f"{PRIVATE}.Node()", "True")
    import_module("warned_node")
    assert "warning" not in fuzzed(test, runs=1)


@pytest.mark.parametrize(
    ("check", "word"),
    [
        ("(False for host in self.cluster)", "all"),
        ("1; self.now < 0", "assert"),
        ("not helper()", "all"),
        ("[not host for host in self.cluster if host]", "all"),
    ],
)
def test_a_check_that_lacks_a_word_is_refused(load, check, word):
    with pytest.raises(WrongUsage, match=f"put {word}"):
        fuzzed(load("", f"{PRIVATE}.Node()", check), runs=1)


class NativeEntry(ctypes.Structure):
    _fields_ = (("term", ctypes.c_int), ("command", ctypes.c_int))


class MessageEntry(io.BytesIO):
    """Like a protobuf message, it keeps its data in C and lists it on request."""

    term = 1

    def ListFields(self):  # noqa: N802  # protobuf's name
        return [(SimpleNamespace(name="command"), self.getvalue())]


@pytest.mark.parametrize(
    "entry", [lambda number: NativeEntry(1, number), lambda number: MessageEntry(b"%d" % number)]
)
def test_entries_that_keep_their_data_in_c_are_compared(entry):
    assert plain(entry(1)) == plain(entry(1)) != plain(entry(2))


def test_an_unreadable_command_is_refused():
    with pytest.raises(WrongUsage, match="cannot be read"):
        plain((1, io.BytesIO(b"a")))


@pytest.mark.parametrize(
    "source",
    [
        "@invariant()\ndef leaders(self): assert False\ndef other(): leaders = []; return leaders",
        "def other():\n for _ in 'a':\n  @invariant()\n  def leaders(self): assert False",
    ],
)
def test_a_misplaced_check_is_refused(load, source):
    test = load(f"from hypothesis.stateful import invariant\n{source}", f"{PRIVATE}.Node()", "True")
    with pytest.raises(WrongUsage, match="leaders is in no class"):
        fuzzed(test, runs=1)
