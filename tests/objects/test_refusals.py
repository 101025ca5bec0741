"""Common beginner mistakes, each applied to the lease-lock example. None may be reported as HOLDS.

A usage error gives the cause and a remedy. An exception in a method gives a shortest counterexample.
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

pytestmark = pytest.mark.slow

SOURCE = Path(lease_lock.__file__).read_text(encoding="utf-8")

Changes = dict[str, str]
"""Maps source text in the example to its replacement."""

# Source fragments of the example
IMPORT = "from seatrial import"
STORE = "class Store(Process):\n"
FIELDS = "    free = True\n"
REQUEST_GUARD = "require(not self.asked)"
INCREMENT = "self.leases += 1\n"
GRANT = "client.grant(self.leases)"
ACQUIRE = "self.free = False"
WRITE = "self.store.write(self.token)"
RELEASE = "self.lock.release(self.token)"
INVARIANT = "return store.writes == sorted(store.writes)"
WITNESS = "return a.token and b.token"

NONDETERMINISTIC = "which is not determined by the state; make the value a parameter of an action, or use choose(), so that every possibility is checked"
NO_SNAPSHOT = (
    "which cannot be part of the state; use numbers, strings, lists, sets, dicts, and objects made of them"
)

EXCEPTIONS: dict[str, tuple[Changes, int, str]] = {
    "unknown message": (
        {WRITE: "self.store.wrote(1)"},
        4, "client1 fails in write: AttributeError: store has no wrote (did you mean write?) (lock.py, line N, in write)",
    ),
    "too many arguments": (
        {WRITE: "self.store.write(1, self)"},
        4, "client1 fails in write: TypeError: write(token): too many positional arguments (lock.py, line N, in write)",
    ),
    "typo where a field is read": (
        {"require(self.free)": "require(self.fre)"},
        2, "lock fails in acquire: AttributeError: lock has no fre (did you mean free?) (lock.py, line N, in acquire)",
    ),
    "exception": (
        {GRANT: "client.grant(1 / (self.leases - 1))"},
        2, "lock fails in acquire: ZeroDivisionError: division by zero (lock.py, line N, in acquire)",
    ),
}  # fmt: skip
"""Exceptions that plain Python raises too: the changes, the counterexample length, and the message."""

USAGE_ERRORS: dict[str, tuple[Changes, str]] = {
    "random": (
        {INCREMENT: "self.leases += random.choice([1, 1])\n", IMPORT: f"import random\n{IMPORT}"},
        f"lock in acquire: it calls random.choice, {NONDETERMINISTIC} (lock.py, line N)",
    ),
    "clock": (
        {INCREMENT: "self.leases += 1 if time.time() else 2\n", IMPORT: f"import time\n{IMPORT}"},
        f"lock in acquire: it calls time.time, {NONDETERMINISTIC} (lock.py, line N)",
    ),
    "date": (
        {INCREMENT: "self.leases += datetime.now().year // 2000\n", IMPORT: f"from datetime import datetime\n{IMPORT}"},
        f"lock in acquire: it calls datetime.now, {NONDETERMINISTIC} (lock.py, line N)",
    ),
    "uuid": (
        {GRANT: "client.grant(str(uuid.uuid4()))", IMPORT: f"import uuid\n{IMPORT}"},
        f"lock in acquire: it calls uuid.uuid4, {NONDETERMINISTIC} (lock.py, line N)",
    ),
    "file": (
        {INCREMENT: "self.leases += 1; open('/dev/null')\n"},
        f"lock in acquire: it calls io.open, {NONDETERMINISTIC} (lock.py, line N)",
    ),
    "global list": (
        {INCREMENT: "self.leases += 1; LOG.append(client)\n", STORE: f"LOG = []\n\n\n{STORE}"},
        "lock in acquire: it changes the global LOG, which is not part of the state; keep it in a field of a process or of a Shared object, or memoize with functools.cache (lock.py, line N)",
    ),
    "global counter": (
        {INCREMENT: "global N; N += 1; self.leases = N\n", STORE: f"N = 0\n\n\n{STORE}"},
        "lock in acquire: it changes the global N, which is not part of the state; keep it in a field of a process or of a Shared object, or memoize with functools.cache (lock.py, line N)",
    ),
    "one list in two processes": (
        {
            "    asked = False\n": "    seen: list\n", "self.asked = True": "self.seen.append(1)",
            REQUEST_GUARD: "require(not self.seen)", "self.asked, self.token = False, 0": "self.token = 0",
            "    limits = {": "    seen = []\n    limits = {", "Client(), Client()": "Client(seen), Client(seen)",
        },
        "client1 in ask_for_the_lock: client1.seen changes, and client2 has the same object; give each its own copy, or use a subclass of Shared for shared memory (lock.py, line N)",
    ),
    "generator": (
        {ACQUIRE: "self.free = (x for x in [])"},
        f"lock in acquire: lock.free is a generator, {NO_SNAPSHOT} (lock.py, line N)",
    ),
    "unknown process": (
        {WRITE: "self.send('storage', 1)"},
        "client1 in write: it sends to 'storage', an unknown process (did you mean store?) (lock.py, line N)",
    ),
    "message result is used": (
        {WRITE: "self.token = 1 if self.store.write(1) else 0"},
        "client1 in write: write to store is a message and has no result; send the reply as a message (lock.py, line N)",
    ),
    "handler returns a value": (
        {GRANT: "return True"},
        "lock in acquire: it returns True, which the sender never gets; send the reply as a message (lock.py, line N)",
    ),
    "remote field is read": (
        {REQUEST_GUARD: "require(self.lock.free)"},
        "client1 in ask_for_the_lock: lock.free is read by another process; send the value in a message (lock.py, line N)",
    ),
    "remote field is set": (
        {RELEASE: "self.lock.free = True"},
        "client1 in give_the_lock_back: lock.free is set by another process; send a message whose handler sets it (lock.py, line N)",
    ),
    "typo where a field is set": (
        {ACQUIRE: "self.fre = False"},
        "lock in acquire: lock sets fre, which Lock does not declare (did you mean free?); give it an initial value in the class or in __init__ (lock.py, line N)",
    ),
    "field is deleted": (
        {ACQUIRE: "del self.free"},
        "lock in acquire: lock deletes free; assign None instead (lock.py, line N)",
    ),
    "async": (
        {"    def acquire": "    async def acquire"},
        "lock in acquire: async methods and handlers with yield are not supported; use a plain def, or an action with yield (lock.py, line N)",
    ),
    "yield": (
        {GRANT: "yield"},
        "lock in acquire: async methods and handlers with yield are not supported; use a plain def, or an action with yield (lock.py, line N)",
    ),
    "order of a set": (
        {
            FIELDS: f"{FIELDS}    waiting = set()\n",
            "require(self.free)": "self.waiting.add(client); client = next(iter(self.waiting)); require(self.free)",
        },
        "lock in acquire: its result depends on the iteration order of a set, or of a dict filled from a set; use sorted() or choose(), or make the choice a parameter of an action (lock.py, line N)",
    ),
    "thread-local as a field": (
        {FIELDS: f"{FIELDS}    guard: object = field(default_factory=threading.local)\n",
         IMPORT: f"import threading\nfrom dataclasses import field\n{IMPORT}"},
        f"lock.guard is a _local, {NO_SNAPSHOT} (lock.py, line N)",
    ),
    "property of an unknown process": (
        {"def no_stale_write(store)": "def no_stale_write(storage)"},
        "property no-stale-write (lock.py, line N): storage is not a process or a scenario parameter (did you mean store?); rename it, or annotate it with a process class",
    ),
    "property needs too many processes": (
        {"def no_stale_write(store)": "def no_stale_write(store: Store, other: Store)"},
        "property no-stale-write (lock.py, line N): it needs more distinct processes than the System has; remove a parameter or add a process",
    ),
    "property without return": (
        {INVARIANT: "store.writes == sorted(store.writes)"},
        "property no-stale-write (lock.py, line N): it returned None; return the condition as a bool on every path, or end with `return True` if it only asserts",
    ),
    "property returns a list": (
        {INVARIANT: "return store.writes"},
        "property no-stale-write (lock.py, line N): it returned []; return True, False or a failure message, for example with bool()",
    ),
    "property with a typo": (
        {INVARIANT: "return store.wrtes"},
        "property no-stale-write (lock.py, line N): store has no wrtes (did you mean writes?)",
    ),
    "liveness property with a typo": (
        {INVARIANT: "return store.wrtes", "@lease_lock.always": "@lease_lock.eventually"},
        "property no-stale-write (lock.py, line N): store has no wrtes (did you mean writes?)",
    ),
    "property changes a process": (
        {INVARIANT: "store.writes.append(1); return True"},
        "property no-stale-write (lock.py, line N): it changes store; a property may only read, so work on a copy",
    ),
    "property sends": (
        {WITNESS: "a.lock.release(1); return True"},
        "property both-believe (lock.py, line N): it changes lock; a property may only read, so work on a copy",
    ),
    "limit with a typo": (
        {'"lock.leases"': '"lock.lease"'},
        "the limit on lock.lease: lock has no lease (did you mean leases?) (lock.py, line N)",
    ),
    "scenario returns None": (
        {"return System": "System"},
        "lease-lock (lock.py, line N) returns None; return one System(...)",
    ),
    "class instead of instance": (
        {"Client(), Client()": "Client, Client()"},
        "client1 is the class Client; pass Client() (lock.py, line N)",
    ),
    "field without a value": (
        {"    asked = False": "    asked: bool"},
        "client1.asked has no value; give it a default or pass Client(asked=…) (lock.py, line N)",
    ),
    "missing process": (
        {", store=Store()": ""},
        "client1.store needs one Store, but there is none; pass Client(store=…), or assign it before creating the System (lock.py, line N)",
    ),
    "ambiguous reference": (
        {"store=Store()": "store=Store(), spare=Store()"},
        "client1.store needs one Store, but there are 2: store, spare; pass Client(store=…), or assign it before creating the System (lock.py, line N)",
    ),
    "one object under two names": (
        {"[Client(), Client()]": "[Client()] * 2"},
        "client2 and client1 are one object; create each process separately, inside the scenario function (lock.py, line N)",
    ),
    "parentheses of may": (
        {"@may": "@may()"},
        "@may() has parentheses; write @may",
    ),
    "process as a default": (
        {"store: Store": "store = Store()"},
        "the default of Client.store is a process; write `store: Store` and pass the process to System (lock.py, line N)",
    ),
    "no processes": (
        {"System(clients=[Client(), Client()], lock=Lock(), store=Store(), ": "System(clients=[], "},
        "the system has no process; pass at least one, as in System(lock=Lock()) (lock.py, line N)",
    ),
    "per-process fault budget": (
        {"limits=limits": "crashes=['lock'], limits=limits"},
        "crashes is ['lock']; pass the number allowed in a run, such as crashes=1 or math.inf, or a number for some processes, such as {\"servers\": 1} (lock.py, line N)",
    ),
    "string parameter": (
        {"writes=2)": "writes='few')"},
        "the parameter writes is 'few'; give it an int or bool default: writes=1 (lock.py, line N)",
    ),
    "unannotated action parameter": (
        {"def let_the_lease_expire(self)": "def let_the_lease_expire(self, how)"},
        "the action Lock.let_the_lease_expire has a parameter how whose values cannot be enumerated; annotate it with bool, a Literal, an Enum, a process class or a union of these (lock.py, line N)",
    ),
}  # fmt: skip
"""Unsupported usage: the changes and the whole error message."""

INCONCLUSIVE: dict[str, tuple[Changes, str]] = {
    "action never enabled": (
        {f"require(self.token)\n        {RELEASE}": "require(self.token < 0)"},
        "Nothing is violated, but this never occurred: give-the-lock-back.",
    ),
    "witness never reached": ({WITNESS: "return a.token > 9"}, "Nothing is violated, but this never occurred: both-believe."),
    "no limits": (
        {", limits=limits": ""}, "most values so far: Store.writes, with at least N; a limit on it makes the search smaller",
    ),
}  # fmt: skip
"""Problems that only the whole search reveals: the changes and part of the report."""

HARMLESS: dict[str, Changes] = {
    "print": {INCREMENT: "self.leases += 1; print(end='')\n"},
    "logging": {INCREMENT: "self.leases += 1; logging.getLogger('x').info('x')\n", IMPORT: f"import logging\n{IMPORT}"},
    "import": {INCREMENT: "self.leases += 1; import wave\n"},
    "lambda": {FIELDS: f"{FIELDS}    hook = None\n", ACQUIRE: "self.hook = lambda: False; self.free = self.hook()"},
    "parentheses of always": {"@lease_lock.always": "@lease_lock.always()"},
    "parentheses of scenario": {"@scenario": "@scenario()"},
    "dataclass": {STORE: f"@dataclass\n{STORE}", IMPORT: f"from dataclasses import dataclass\n{IMPORT}"},
    "defaultdict": {FIELDS: f"{FIELDS}    seen = defaultdict(lambda: 0)\n", IMPORT: f"from collections import defaultdict\n{IMPORT}"},
    "a constant": {INCREMENT: "self.leases += STEPS[0]\n", STORE: f"STEPS = [1]\n\n\n{STORE}"},
    "messages in the order of a set": {
        FIELDS: f"{FIELDS}    known: list['Client']\n",
        GRANT: "[peer.grant(self.leases) for peer in set(self.known) if peer == client]",
    },
}  # fmt: skip


def failure_message(monkeypatch: pytest.MonkeyPatch, changes: Changes, error=AssertionError) -> str:
    """Check the edited lease lock and return the error message on one line, with numbers masked."""
    source = SOURCE
    for before, after in changes.items():
        assert before in source
        source = source.replace(before, after)
    # Some changes make the space infinite: bound the work, not the time.
    monkeypatch.setattr("seatrial.testing.assertion.Limits", lambda seconds: Limits(states=20_000))
    module = ModuleType("changed_lock")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    with pytest.raises(error) as excinfo:  # noqa: PT012  # either line may raise
        exec(compile(source, "lock.py", "exec"), vars(module))  # noqa: S102  # the edited example
        check(module.lease_lock)
    return re.sub(r"(line|with at least) [\d,]*\d", r"\1 N", " ".join(str(excinfo.value).split()))


@pytest.mark.parametrize(("changes", "steps", "expected"), EXCEPTIONS.values(), ids=EXCEPTIONS)
def test_exception_in_a_method_is_a_violation(
    monkeypatch: pytest.MonkeyPatch, changes: Changes, steps: int, expected: str
) -> None:
    report = failure_message(monkeypatch, changes)
    assert f" Counterexample: {expected}. violates no-failure:" in report
    assert re.search(rf"Trace ST-\w+, {steps} steps?: ", report)


@pytest.mark.parametrize(("changes", "expected"), USAGE_ERRORS.values(), ids=USAGE_ERRORS)
def test_unsupported_usage_is_rejected(
    monkeypatch: pytest.MonkeyPatch, changes: Changes, expected: str
) -> None:
    assert expected == failure_message(monkeypatch, changes, WrongUsage)


@pytest.mark.parametrize(("changes", "expected"), INCONCLUSIVE.values(), ids=INCONCLUSIVE)
def test_inconclusive_search_names_the_cause(
    monkeypatch: pytest.MonkeyPatch, changes: Changes, expected: str
) -> None:
    assert expected in failure_message(monkeypatch, changes)


@pytest.mark.parametrize("changes", HARMLESS.values(), ids=HARMLESS)
def test_harmless_change_is_accepted(monkeypatch: pytest.MonkeyPatch, changes: Changes) -> None:
    with pytest.raises(pytest.fail.Exception, match="DID NOT RAISE"):
        failure_message(monkeypatch, changes)
