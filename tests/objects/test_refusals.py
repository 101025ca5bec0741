"""Mistakes of a beginner, one at a time in the lease lock: each gets one sentence, and none "holds".

A sentence names the cause and what was expected. What a method does wrong is told with the shortest run.
"""

import re
import sys
from pathlib import Path
from types import ModuleType

import pytest

from seatrial import check
from seatrial.checker.search.verdict import Limits
from seatrial.core.errors import WrongUsage
from seatrial.examples import lease_lock

SOURCE = Path(lease_lock.__file__).read_text(encoding="utf-8")

Changes = dict[str, str]
"""What stands in the lease lock, and what a beginner writes instead."""

# Places in the lease lock
HEAD = "from seatrial import"
STORE = "class Store(Process):\n"
FIELDS = "    free = True\n"
ASKS = "require(not self.asked)"
COUNTS = "self.leases += 1\n"
GRANTS = "client.grant(self.leases)"
TAKES = "self.free = False"
WRITES = "self.store.write(self.token)"
GIVES = "self.lock.release(self.token)"
ORDERED = "return store.writes == sorted(store.writes)"
BOTH = "return a.token and b.token"

PURE = (
    "expected a method that depends on its process and its arguments alone: what is left to chance can be an "
    "argument of a method with @may)"
)
VALUES = "of which no snapshot can be taken (expected numbers, texts, lists, sets, dicts, and objects made of them)"

METHODS: dict[str, tuple[Changes, int, str]] = {
    "chance": (
        {COUNTS: "self.leases += random.choice([1, 1])\n", HEAD: f"import random\n{HEAD}"},
        2, f"lock fails in acquire: it calls random.choice (lock.py, line N; {PURE}",
    ),
    "clock": (
        {COUNTS: "self.leases += 1 if time.time() else 2\n", HEAD: f"import time\n{HEAD}"},
        2, f"lock fails in acquire: it calls time.time (lock.py, line N; {PURE}",
    ),
    "date": (
        {COUNTS: "self.leases += datetime.now().year // 2000\n", HEAD: f"from datetime import datetime\n{HEAD}"},
        2, f"lock fails in acquire: it calls datetime.now (lock.py, line N; {PURE}",
    ),
    "uuid": (
        {GRANTS: "client.grant(str(uuid.uuid4()))", HEAD: f"import uuid\n{HEAD}"},
        2, f"lock fails in acquire: it calls uuid.uuid4 (lock.py, line N; {PURE}",
    ),
    "file": (
        {COUNTS: "self.leases += 1; open('/dev/null')\n"},
        2, f"lock fails in acquire: it calls io.open (lock.py, line N; {PURE}",
    ),
    "global list": (
        {COUNTS: "self.leases += 1; LOG.append(client)\n", STORE: f"LOG = []\n\n\n{STORE}"},
        2, "lock fails in acquire: it changes the global LOG (expected a field of a process)",
    ),
    "global counter": (
        {COUNTS: "global N; N += 1; self.leases = N\n", STORE: f"N = 0\n\n\n{STORE}"},
        2, "lock fails in acquire: it changes the global N (expected a field of a process)",
    ),
    "one list in two processes": (
        {
            "    asked = False\n": "    seen: list\n", "self.asked = True": "self.seen.append(1)",
            ASKS: "require(not self.seen)", "self.asked, self.token = False, 0": "self.token = 0",
            "    limits = {": "    seen = []\n    limits = {", "Client(), Client()": "Client(seen), Client(seen)",
        },
        1, "client1 fails in ask_for_the_lock: client1.seen changes, and client2 has the same object (expected one for each, or a subclass of Shared where they really share memory)",
    ),
    "lambda": ({TAKES: "self.free = lambda: False"}, 2, "lock fails in acquire: lock.free has a function that no module has by its name (expected a def of a module, or a class, as in defaultdict(int))"),
    "generator": ({TAKES: "self.free = (x for x in [])"}, 2, f"lock fails in acquire: lock.free is a generator, {VALUES}"),
    "unknown process": (
        {WRITES: "self.send('storage', 1)"},
        4, "client1 fails in write: client1 sends to 'storage', an unknown process (did you mean store?)",
    ),
    "unknown message": (
        {WRITES: "self.store.wrote(1)"},
        4, "client1 fails in write: wrote is sent to store, which takes no such message (did you mean write?)",
    ),
    "too many arguments": (
        {WRITES: "self.store.write(1, self)"},
        4, "client1 fails in write: write is sent to store with wrong arguments: too many positional arguments (expected write(token))",
    ),
    "answer is used": (
        {WRITES: "self.token = 1 if self.store.write(1) else 0"},
        4, "client1 fails in write: write to store is a message and brings no answer (expected one to be sent back as a message)",
    ),
    "answer is returned": (
        {GRANTS: "return True"},
        2, "lock fails in acquire: it returns True, and nobody gets that (expected a message that says it)",
    ),
    "field of another is read": (
        {ASKS: "require(self.lock.free)"},
        1, "client1 fails in ask_for_the_lock: lock.free is read by another process (expected lock to tell it in a message)",
    ),
    "field of another is set": (
        {GIVES: "self.lock.free = True"},
        4, "client1 fails in give_the_lock_back: lock.free is set by another process (expected a message that makes lock set it)",
    ),
    "typo where a field is set": (
        {TAKES: "self.fre = False"},
        2, "lock fails in acquire: lock sets fre, which Lock does not declare (did you mean free?)",
    ),
    "typo where a field is read": (
        {"require(self.free)": "require(self.fre)"}, 2, "lock fails in acquire: lock has no fre (did you mean free?)",
    ),
    "field is deleted": (
        {TAKES: "del self.free"},
        2, "lock fails in acquire: lock deletes free (expected Lock to keep the fields that it declares)",
    ),
    "exception": (
        {GRANTS: "client.grant(1 / (self.leases - 1))"},
        2, "lock fails in acquire: ZeroDivisionError: division by zero (lock.py, line N, in acquire)",
    ),
    "async": (
        {"    def acquire": "    async def acquire"},
        2, "lock fails in acquire: it has async or yield, so that calling it does nothing (expected a plain method)",
    ),
    "yield": (
        {GRANTS: "yield"},
        2, "lock fails in acquire: it has async or yield, so that calling it does nothing (expected a plain method)",
    ),
    "order of a set": (
        {
            FIELDS: f"{FIELDS}    waiting = set()\n",
            "require(self.free)": "self.waiting.add(client); client = next(iter(self.waiting)); require(self.free)",
        },
        5, "lock fails in acquire: it does not always do the same (expected a method that depends on its process and its arguments alone, and not on the order of a set or a dict)",
    ),
}  # fmt: skip
"""What methods do wrong: the changes, the steps of the shortest run to it, and the sentence."""

REFUSED: dict[str, tuple[Changes, str]] = {
    "lock as a field": (
        {FIELDS: f"{FIELDS}    guard: object = field(default_factory=threading.Lock)\n",
         HEAD: f"import threading\nfrom dataclasses import field\n{HEAD}"},
        f"lock.guard is a lock, {VALUES}",
    ),
    "property of an unknown process": (
        {"def no_stale_write(store)": "def no_stale_write(storage)"},
        "no-stale-write is about storage, an unknown process (did you mean store? Or a class of process as its type)",
    ),
    "property of more than there are": (
        {"def no_stale_write(store)": "def no_stale_write(store: Store, other: Store)"},
        "no-stale-write is about nobody: it has more arguments than there are such processes (expected fewer)",
    ),
    "property without return": (
        {ORDERED: "store.writes == sorted(store.writes)"},
        "no-stale-write returned None (expected True, or False or a sentence where it is not so)",
    ),
    "property returns a list": (
        {ORDERED: "return store.writes"},
        "no-stale-write returned [] (expected True, or False or a sentence where it is not so: bool(…), say)",
    ),
    "property with a typo": (
        {ORDERED: "return store.wrtes"}, "no-stale-write is wrong: store has no wrtes (did you mean writes?)",
    ),
    "liveness property with a typo": (
        {ORDERED: "return store.wrtes", "@lease_lock.always": "@lease_lock.eventually"},
        "no-stale-write is wrong: store has no wrtes (did you mean writes?)",
    ),
    "property changes a process": (
        {ORDERED: "store.writes.append(1); return True"},
        "no-stale-write changes store (expected a property that only looks)",
    ),
    "property sends": (
        {BOTH: "a.lock.release(1)"},
        "both-believe is wrong: release is sent to lock by a property (expected one that only looks)",
    ),
    "limit with a typo": (
        {'"lock.leases"': '"lock.lease"'}, "the limit on lock.lease: lock has no lease (did you mean leases?)",
    ),
    "nothing is returned": ({"return System": "System"}, "lease-lock returns None (expected return System(…))"),
    "class for an object": (
        {"Client(), Client()": "Client, Client()"}, "client1 is the class Client (expected an object: Client())",
    ),
    "field without a value": (
        {"    asked = False": "    asked: bool"}, "client1.asked has no value (expected Client(asked=…))",
    ),
    "process is not there": (
        {", store=Store()": ""},
        "client1 knows one Store as its store, and there is none (expected one, or Client(store=…))",
    ),
    "two of whom one is known": (
        {"store=Store()": "store=Store(), spare=Store()"},
        "client1 knows one Store as its store, and there are 2: store, spare (expected one, or Client(store=…))",
    ),
    "one object under two names": (
        {"[Client(), Client()]": "[Client()] * 2"}, "client2 and client1 are one object (expected one for each)",
    ),
    "parentheses of may": ({"@may": "@may()"}, "@may() has parentheses (expected @may)"),
    "parentheses of always": (
        {"@lease_lock.always": "@lease_lock.always()"},
        "a property of lease_lock is marked with parentheses (expected @lease_lock.always, say)",
    ),
    "parentheses of scenario": ({"@scenario": "@scenario()"}, "@scenario() has parentheses (expected @scenario)"),
    "process as a default": (
        {"store: Store": "store = Store()"},
        "Client.store is a process (expected store: Store, which the system fills in)",
    ),
    "dataclass": (
        {STORE: f"@dataclass\n{STORE}", HEAD: f"from dataclasses import dataclass\n{HEAD}"},
        "Store is marked with @dataclass (expected no mark: every Process is one)",
    ),
    "defaultdict": (
        {FIELDS: f"{FIELDS}    seen = defaultdict(lambda: 0)\n", HEAD: f"from collections import defaultdict\n{HEAD}"},
        "lock.seen has a function that no module has by its name (expected a def of a module, or a class, as in defaultdict(int))",
    ),
    "nobody": (
        {"System(clients=[Client(), Client()], lock=Lock(), store=Store(), ": "System(clients=[], "},
        "the system has no process (expected one at least: System(lock=Lock()))",
    ),
    "faults of one process": (
        {"limits=limits": "crashes=['lock'], limits=limits"},
        "crashes is ['lock'] (expected how often, an integer ≥ 0: crashes=1)",
    ),
    "text as a parameter": (
        {"writes=2)": "writes='few')"}, "the parameter writes is 'few' (expected an integer: writes=1)",
    ),
    "argument that nothing chooses": (
        {"def let_the_lease_expire(self)": "def let_the_lease_expire(self, how)"},
        "Lock.let_the_lease_expire is done of its own accord, and nothing says what how can be (expected bool, Literal, an Enum or a class of process as its type)",
    ),
}  # fmt: skip
"""What is refused before a search, or at a property's first question."""

SEARCHED: dict[str, tuple[Changes, str]] = {
    "never possible": (
        {f"require(self.token)\n        {GIVES}": "require(self.token < 0)"},
        "Nothing is violated, but this never occurred: give-the-lock-back.",
    ),
    "never seen": ({BOTH: "return a.token > 9"}, "Nothing is violated, but this never occurred: both-believe."),
    "no limits": (
        {", limits=limits": ""}, "most values so far: Store.writes, with N; a limit on it makes the search smaller",
    ),
}  # fmt: skip
"""What only the search as a whole shows."""

HARMLESS: dict[str, Changes] = {
    "print": {COUNTS: "self.leases += 1; print(end='')\n"},
    "logging": {COUNTS: "self.leases += 1; logging.getLogger('x').info('x')\n", HEAD: f"import logging\n{HEAD}"},
    "import": {COUNTS: "self.leases += 1; import wave\n"},
    "a constant": {COUNTS: "self.leases += STEPS[0]\n", STORE: f"STEPS = [1]\n\n\n{STORE}"},
    "messages in the order of a set": {
        FIELDS: f"{FIELDS}    known: list['Client']\n",
        GRANTS: "[one.grant(self.leases) for one in set(self.known) if one == client]",
    },
}  # fmt: skip


def told(monkeypatch: pytest.MonkeyPatch, changes: Changes) -> str:
    """Return what is said of the lease lock with these changes, as one line."""
    source = SOURCE
    for before, after in changes.items():
        assert before in source
        source = source.replace(before, after)
    # Some changes make the space infinite: bound the work, not the time.
    monkeypatch.setattr("seatrial.checker.assertion.Limits", lambda seconds: Limits(states=20_000))
    module = ModuleType("changed_lock")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    with pytest.raises((AssertionError, WrongUsage)) as refused:  # noqa: PT012  # either may refuse it
        exec(compile(source, "lock.py", "exec"), vars(module))  # noqa: S102  # it is the system with a mistake
        check(module.lease_lock)
    return re.sub(r"(line|with) [\d,]*\d", r"\1 N", " ".join(str(refused.value).split()))


@pytest.mark.parametrize(("changes", "steps", "said"), METHODS.values(), ids=METHODS)
def test_what_methods_do_wrong(
    monkeypatch: pytest.MonkeyPatch, changes: Changes, steps: int, said: str
) -> None:
    """A mistake in a method is a violation: the shortest run leads to it."""
    report = told(monkeypatch, changes)
    assert f" Counterexample: {said}. violates no-failure:" in report
    assert re.search(rf"Trace ST-\w+, {steps} steps?: ", report)


@pytest.mark.parametrize(("changes", "said"), REFUSED.values(), ids=REFUSED)
def test_what_is_refused(monkeypatch: pytest.MonkeyPatch, changes: Changes, said: str) -> None:
    """A system or a property that makes no sense is refused: nothing is said to hold, or to be violated."""
    assert said == told(monkeypatch, changes)


@pytest.mark.parametrize(("changes", "said"), SEARCHED.values(), ids=SEARCHED)
def test_what_the_search_shows(monkeypatch: pytest.MonkeyPatch, changes: Changes, said: str) -> None:
    """What is missing, or has no end, is named."""
    assert said in told(monkeypatch, changes)


@pytest.mark.parametrize("changes", HARMLESS.values(), ids=HARMLESS)
def test_what_is_harmless(monkeypatch: pytest.MonkeyPatch, changes: Changes) -> None:
    """What no method learns of may happen; the system is the same."""
    with pytest.raises(pytest.fail.Exception, match="DID NOT RAISE"):
        told(monkeypatch, changes)
