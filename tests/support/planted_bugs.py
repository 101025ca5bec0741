"""Bugs to plant in the asyncio programs of ``seatrial new``. Their tests stay as they are."""

import atexit
import sys
from functools import cache
from importlib import invalidate_caches
from importlib.machinery import ModuleSpec, SourceFileLoader
from importlib.resources import files
from importlib.util import module_from_spec
from pathlib import Path
from tempfile import TemporaryDirectory
from zlib import crc32

from seatrial.cli.new import PROGRAMS

BUGS = {
    "a read does not write back": [('await self.ask_majority({"key": key, "store": entry})', "pass")],
    "a read asks no other replica": [
        ("entry = await self.latest(key)", "return self.entries.get(key, EMPTY)[1]")
    ],
    "entries are not loaded after a crash": [("if self.file.exists() else", "if False else")],
    "entries are saved 50 ms after the reply": [
        ("self.save()", "asyncio.get_running_loop().call_later(0.05, self.save)")
    ],
    "a late request overwrites a newer entry": [(" and entry[0] > self.entries.get(key, EMPTY)[0]", "")],
    "versions have no tie-breaker": [("uuid.uuid4().hex[:8]", '""')],
    "versions come from the wall clock": [
        ("import uuid", "import time, uuid"),
        ("[counter + 1, ", "[time.time(), "),
    ],
    "a failed request counts as a reply": [("return None", "return EMPTY")],
    "a message is assumed to arrive in one piece": [
        ('await reader.readuntil(b"\\n")', "await reader.read(4096) or await reader.readexactly(1)")
    ],
    "a replica that failed once is never asked again": [
        ("self.address, self.members = address, members", "self.address, self.members, self.dead = address, members, []"),
        ("        try:\n            async with", "        if member in self.dead:\n            return None\n        try:\n            async with"),
        ('log.info("no reply from %s: %r", member, error)', "self.dead.append(member)"),
    ],
}  # fmt: skip
"""Each bug is a list of texts in the source, and their replacements."""


RAFT_BUGS = {
    "a server votes twice": [(" and self.voted_for in {None, candidate}", "")],
    "the vote is not persisted": [("[self.term, self.voted_for, self.log]", "[self.term, None, self.log]")],
    "half of the servers elect a leader": [(">= self.majority", ">= self.majority - 1")],
    "a vote of an earlier term is counted": [("if term < self.term:", 'if term < self.term and kind != "vote":')],
    "a vote ignores the log": [("is_up_to_date and ", "")],
    "a vote compares only the logs' lengths": [
        ("(last_term, last_index) >= (self.log[-1][0], len(self.log) - 1)", "last_index >= len(self.log) - 1")
    ],
    "a vote compares only the last terms": [
        ("(last_term, last_index) >= (self.log[-1][0], len(self.log) - 1)", "last_term >= self.log[-1][0]")
    ],
    "the previous term is not checked": [(" or self.log[previous_index][0] != previous_term", "")],
    "a follower truncates without a conflict": [
        ("        for index, entry in", "        del self.log[previous_index + 1 :]\n        for index, entry in")
    ],
    "a follower acknowledges before it saves": [
        ("if entries:\n            self.save()", "if entries:\n            asyncio.get_running_loop().call_later(0.02, self.save)")
    ],
    "a follower reports its whole log as matched": [("index=last_new_index", "index=len(self.log) - 1")],
    "an earlier term's entry is committed by counting (Figure 8)": [(" and self.log[index][0] == self.term", "")],
}  # fmt: skip
"""Classic mistakes, for ``--like asyncio-raft``."""


def sources(bug=None, like="asyncio"):
    """Return a program with a bug, or without one, and a test that imports it as ``planted_store``."""
    package, _, stem = PROGRAMS[like].rpartition(".")
    program, test = (
        files(package).joinpath(name).read_text("utf-8") for name in (f"{stem}.py", f"test_{stem}.py")
    )
    for old, new in {**BUGS, **RAFT_BUGS}[bug] if bug else ():
        assert program.count(old) == 1, old
        program = program.replace(old, new)
    return program, test.replace(PROGRAMS[like], "planted_store")


def planted_test(bug=None, like="asyncio"):
    """Return the template's test class, for a program with a bug."""
    store, source = sources(bug, like)
    name = f"planted_store_{crc32(store.encode())}"
    Path(_directory().name, f"{name}.py").write_text(store, encoding="utf-8")
    if _directory().name not in sys.path:
        sys.path.append(_directory().name)
    invalidate_caches()
    test = _empty_module("test_planted_store")
    exec(compile(source.replace("planted_store", name), "test_planted_store.py", "exec"), vars(test))  # noqa: S102
    return test.TestStore if like == "asyncio" else test.TestRaft


@cache
def _directory():
    directory = TemporaryDirectory()
    atexit.register(directory.cleanup)
    return directory


def _empty_module(name):
    """Python 3.15 warns when it formats a traceback through a module that has no loader."""
    return module_from_spec(ModuleSpec(name, SourceFileLoader(name, f"{name}.py")))
