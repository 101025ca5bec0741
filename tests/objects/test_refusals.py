"""Mistakes of a beginner, one at a time in the lease lock: each gets one sentence, and none "holds".

A refusal names the cause and a remedy. An exception in a method is reported with the shortest run.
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

PURE = "which is not determined by the state; make the value a parameter of an action, so that every possibility is checked"
VALUES = (
    "of which no snapshot can be taken; use numbers, strings, lists, sets, dicts, and objects made of them"
)

METHODS: dict[str, tuple[Changes, int, str]] = {
    "unknown message": (
        {WRITES: "self.store.wrote(1)"},
        4, "client1 fails in write: AttributeError: store has no wrote (did you mean write?) (lock.py, line N, in write)",
    ),
    "too many arguments": (
        {WRITES: "self.store.write(1, self)"},
        4, "client1 fails in write: TypeError: write(token): too many positional arguments (lock.py, line N, in write)",
    ),
    "typo where a field is read": (
        {"require(self.free)": "require(self.fre)"},
        2, "lock fails in acquire: AttributeError: lock has no fre (did you mean free?) (lock.py, line N, in acquire)",
    ),
    "exception": (
        {GRANTS: "client.grant(1 / (self.leases - 1))"},
        2, "lock fails in acquire: ZeroDivisionError: division by zero (lock.py, line N, in acquire)",
    ),
}  # fmt: skip
"""Exceptions that plain Python raises too: the changes, the length of the shortest run, and the message."""

REFUSED: dict[str, tuple[Changes, str]] = {
    "chance": (
        {COUNTS: "self.leases += random.choice([1, 1])\n", HEAD: f"import random\n{HEAD}"},
        f"lock in acquire: it calls random.choice, {PURE} (lock.py, line N)",
    ),
    "clock": (
        {COUNTS: "self.leases += 1 if time.time() else 2\n", HEAD: f"import time\n{HEAD}"},
        f"lock in acquire: it calls time.time, {PURE} (lock.py, line N)",
    ),
    "date": (
        {COUNTS: "self.leases += datetime.now().year // 2000\n", HEAD: f"from datetime import datetime\n{HEAD}"},
        f"lock in acquire: it calls datetime.now, {PURE} (lock.py, line N)",
    ),
    "uuid": (
        {GRANTS: "client.grant(str(uuid.uuid4()))", HEAD: f"import uuid\n{HEAD}"},
        f"lock in acquire: it calls uuid.uuid4, {PURE} (lock.py, line N)",
    ),
    "file": (
        {COUNTS: "self.leases += 1; open('/dev/null')\n"},
        f"lock in acquire: it calls io.open, {PURE} (lock.py, line N)",
    ),
    "global list": (
        {COUNTS: "self.leases += 1; LOG.append(client)\n", STORE: f"LOG = []\n\n\n{STORE}"},
        "lock in acquire: it changes the global LOG, which is not part of the state; keep it in a field of a process or of a Shared object, or memoize with functools.cache (lock.py, line N)",
    ),
    "global counter": (
        {COUNTS: "global N; N += 1; self.leases = N\n", STORE: f"N = 0\n\n\n{STORE}"},
        "lock in acquire: it changes the global N, which is not part of the state; keep it in a field of a process or of a Shared object, or memoize with functools.cache (lock.py, line N)",
    ),
    "one list in two processes": (
        {
            "    asked = False\n": "    seen: list\n", "self.asked = True": "self.seen.append(1)",
            ASKS: "require(not self.seen)", "self.asked, self.token = False, 0": "self.token = 0",
            "    limits = {": "    seen = []\n    limits = {", "Client(), Client()": "Client(seen), Client(seen)",
        },
        "client1 in ask_for_the_lock: client1.seen changes, and client2 has the same object; give each its own copy, or use a subclass of Shared for shared memory (lock.py, line N)",
    ),
    "generator": (
        {TAKES: "self.free = (x for x in [])"},
        f"lock in acquire: lock.free is a generator, {VALUES} (lock.py, line N)",
    ),
    "unknown process": (
        {WRITES: "self.send('storage', 1)"},
        "client1 in write: it sends to 'storage', an unknown process (did you mean store?) (lock.py, line N)",
    ),
    "answer is used": (
        {WRITES: "self.token = 1 if self.store.write(1) else 0"},
        "client1 in write: write to store is a message and has no result; send the reply as a message (lock.py, line N)",
    ),
    "answer is returned": (
        {GRANTS: "return True"},
        "lock in acquire: it returns True, which the sender never gets; send the reply as a message (lock.py, line N)",
    ),
    "field of another is read": (
        {ASKS: "require(self.lock.free)"},
        "client1 in ask_for_the_lock: lock.free is read by another process; send the value in a message (lock.py, line N)",
    ),
    "field of another is set": (
        {GIVES: "self.lock.free = True"},
        "client1 in give_the_lock_back: lock.free is set by another process; send a message whose handler sets it (lock.py, line N)",
    ),
    "typo where a field is set": (
        {TAKES: "self.fre = False"},
        "lock in acquire: lock sets fre, which Lock does not declare (did you mean free?); give it an initial value in the class or in __init__ (lock.py, line N)",
    ),
    "field is deleted": (
        {TAKES: "del self.free"},
        "lock in acquire: lock deletes free; assign None instead (lock.py, line N)",
    ),
    "async": (
        {"    def acquire": "    async def acquire"},
        "lock in acquire: async methods and handlers with yield are not supported; use a plain def, or an action with yield (lock.py, line N)",
    ),
    "yield": (
        {GRANTS: "yield"},
        "lock in acquire: async methods and handlers with yield are not supported; use a plain def, or an action with yield (lock.py, line N)",
    ),
    "order of a set": (
        {
            FIELDS: f"{FIELDS}    waiting = set()\n",
            "require(self.free)": "self.waiting.add(client); client = next(iter(self.waiting)); require(self.free)",
        },
        "lock in acquire: its result depends on the iteration order of a set, or of a dict filled from a set; use sorted(), or make the choice a parameter of an action (lock.py, line N)",
    ),
    "thread-local as a field": (
        {FIELDS: f"{FIELDS}    guard: object = field(default_factory=threading.local)\n",
         HEAD: f"import threading\nfrom dataclasses import field\n{HEAD}"},
        f"lock.guard is a _local, {VALUES} (lock.py, line N)",
    ),
    "property of an unknown process": (
        {"def no_stale_write(store)": "def no_stale_write(storage)"},
        "property no-stale-write (lock.py, line N): storage is not a process or a scenario parameter (did you mean store?); rename it, or annotate it with a process class",
    ),
    "property of more than there are": (
        {"def no_stale_write(store)": "def no_stale_write(store: Store, other: Store)"},
        "property no-stale-write (lock.py, line N): it needs more distinct processes than the System has; remove a parameter or add a process",
    ),
    "property without return": (
        {ORDERED: "store.writes == sorted(store.writes)"},
        "property no-stale-write (lock.py, line N): it returned None; return the condition as a bool on every path, or end with `return True` if it only asserts",
    ),
    "property returns a list": (
        {ORDERED: "return store.writes"},
        "property no-stale-write (lock.py, line N): it returned []; return True, False or a failure message, for example with bool()",
    ),
    "property with a typo": (
        {ORDERED: "return store.wrtes"},
        "property no-stale-write (lock.py, line N): store has no wrtes (did you mean writes?)",
    ),
    "liveness property with a typo": (
        {ORDERED: "return store.wrtes", "@lease_lock.always": "@lease_lock.eventually"},
        "property no-stale-write (lock.py, line N): store has no wrtes (did you mean writes?)",
    ),
    "property changes a process": (
        {ORDERED: "store.writes.append(1); return True"},
        "property no-stale-write (lock.py, line N): it changes store; a property may only read, so work on a copy",
    ),
    "property sends": (
        {BOTH: "a.lock.release(1); return True"},
        "property both-believe (lock.py, line N): it changes lock; a property may only read, so work on a copy",
    ),
    "limit with a typo": (
        {'"lock.leases"': '"lock.lease"'},
        "the limit on lock.lease: lock has no lease (did you mean leases?) (lock.py, line N)",
    ),
    "nothing is returned": (
        {"return System": "System"},
        "lease-lock (lock.py, line N) returns None; return one System(...)",
    ),
    "class for an object": (
        {"Client(), Client()": "Client, Client()"},
        "client1 is the class Client; pass Client() (lock.py, line N)",
    ),
    "field without a value": (
        {"    asked = False": "    asked: bool"},
        "client1.asked has no value; give it a default or pass Client(asked=…) (lock.py, line N)",
    ),
    "process is not there": (
        {", store=Store()": ""},
        "client1.store needs one Store, but there is none; pass Client(store=…), or assign it before creating the System (lock.py, line N)",
    ),
    "two of whom one is known": (
        {"store=Store()": "store=Store(), spare=Store()"},
        "client1.store needs one Store, but there are 2: store, spare; pass Client(store=…), or assign it before creating the System (lock.py, line N)",
    ),
    "one object under two names": (
        {"[Client(), Client()]": "[Client()] * 2"},
        "client2 and client1 are one object; create each process separately, inside the scenario function (lock.py, line N)",
    ),
    "parentheses of may": (
        {"@may": "@may()"},
        "@may() has parentheses (expected @may)",
    ),
    "process as a default": (
        {"store: Store": "store = Store()"},
        "the default of Client.store is a process; write `store: Store` and pass the process to System (lock.py, line N)",
    ),
    "nobody": (
        {"System(clients=[Client(), Client()], lock=Lock(), store=Store(), ": "System(clients=[], "},
        "the system has no process; pass at least one, as in System(lock=Lock()) (lock.py, line N)",
    ),
    "faults of one process": (
        {"limits=limits": "crashes=['lock'], limits=limits"},
        "crashes is ['lock']; pass the number allowed in a run, such as crashes=1 (unbounded and per-process budgets are not supported) (lock.py, line N)",
    ),
    "text as a parameter": (
        {"writes=2)": "writes='few')"},
        "the parameter writes is 'few'; give it an int or bool default: writes=1 (lock.py, line N)",
    ),
    "argument that nothing chooses": (
        {"def let_the_lease_expire(self)": "def let_the_lease_expire(self, how)"},
        "the action Lock.let_the_lease_expire has a parameter how whose values cannot be enumerated; annotate it with bool, a Literal, an Enum, a process class or a union of these (lock.py, line N)",
    ),
}  # fmt: skip
"""Unsupported usage: the changes and the whole error message."""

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
    "lambda": {FIELDS: f"{FIELDS}    hook = None\n", TAKES: "self.hook = lambda: False; self.free = self.hook()"},
    "parentheses of always": {"@lease_lock.always": "@lease_lock.always()"},
    "parentheses of scenario": {"@scenario": "@scenario()"},
    "dataclass": {STORE: f"@dataclass\n{STORE}", HEAD: f"from dataclasses import dataclass\n{HEAD}"},
    "defaultdict": {FIELDS: f"{FIELDS}    seen = defaultdict(lambda: 0)\n", HEAD: f"from collections import defaultdict\n{HEAD}"},
    "a constant": {COUNTS: "self.leases += STEPS[0]\n", STORE: f"STEPS = [1]\n\n\n{STORE}"},
    "messages in the order of a set": {
        FIELDS: f"{FIELDS}    known: list['Client']\n",
        GRANTS: "[one.grant(self.leases) for one in set(self.known) if one == client]",
    },
}  # fmt: skip


def told(monkeypatch: pytest.MonkeyPatch, changes: Changes, error=AssertionError) -> str:
    """Return what is said of the lease lock with these changes, as one line."""
    source = SOURCE
    for before, after in changes.items():
        assert before in source
        source = source.replace(before, after)
    # Some changes make the space infinite: bound the work, not the time.
    monkeypatch.setattr("seatrial.checker.assertion.Limits", lambda seconds: Limits(states=20_000))
    module = ModuleType("changed_lock")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    with pytest.raises(error) as refused:  # noqa: PT012  # either may refuse it
        exec(compile(source, "lock.py", "exec"), vars(module))  # noqa: S102  # it is the system with a mistake
        check(module.lease_lock)
    return re.sub(r"(line|with) [\d,]*\d", r"\1 N", " ".join(str(refused.value).split()))


@pytest.mark.parametrize(("changes", "steps", "said"), METHODS.values(), ids=METHODS)
def test_what_methods_do_wrong(
    monkeypatch: pytest.MonkeyPatch, changes: Changes, steps: int, said: str
) -> None:
    """An exception in a method is a violation: the shortest run leads to it."""
    report = told(monkeypatch, changes)
    assert f" Counterexample: {said}. violates no-failure:" in report
    assert re.search(rf"Trace ST-\w+, {steps} steps?: ", report)


@pytest.mark.parametrize(("changes", "said"), REFUSED.values(), ids=REFUSED)
def test_what_is_refused(monkeypatch: pytest.MonkeyPatch, changes: Changes, said: str) -> None:
    """Unsupported usage is refused: nothing is said to hold, or to be violated."""
    assert said == told(monkeypatch, changes, WrongUsage)


@pytest.mark.parametrize(("changes", "said"), SEARCHED.values(), ids=SEARCHED)
def test_what_the_search_shows(monkeypatch: pytest.MonkeyPatch, changes: Changes, said: str) -> None:
    """What is missing, or has no end, is named."""
    assert said in told(monkeypatch, changes)


@pytest.mark.parametrize("changes", HARMLESS.values(), ids=HARMLESS)
def test_what_is_harmless(monkeypatch: pytest.MonkeyPatch, changes: Changes) -> None:
    """What no method learns of may happen; the system is the same."""
    with pytest.raises(pytest.fail.Exception, match="DID NOT RAISE"):
        told(monkeypatch, changes)
