"""``raft_view`` turns on Raft's safety properties. Scripted servers show each verdict, in each notation."""

import asyncio
import enum
import json
import re
from collections import deque, namedtuple
from dataclasses import make_dataclass
from itertools import product
from types import SimpleNamespace

import pytest
from hypothesis import settings

from seatrial import CheckFailed, FuzzAsyncio, WrongUsage
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Fault, Plan
from seatrial.aio.raft.properties import SAFETY

pytestmark = pytest.mark.slow

F, C, L = "follower", "candidate", "leader"
CRASH = "crash"

A, B, X, Y = (1, "a"), (1, "b"), (2, "x"), (3, "y")

ELECTED = [("n1", 1, C, [], 0, "n1"), ("n2", 1, F, [], 0, "n1"), ("n1", 1, L, [], 0, "n1")]
COMMITTED = [*ELECTED, ("n1", 1, L, [A], 0, "n1"), ("n2", 1, F, [A], 0, "n1"), ("n1", 1, L, [A], 1, "n1")]
CORRECT = [
    *COMMITTED,
    ("n1", 1, L, [A, B], 1, "n1"),
    ("n2", 2, C, [A], 0, "n2"),
    ("n3", 2, F, [], 0, "n2"),
    ("n2", 2, L, [A, X], 0, "n2"),
    ("n3", 2, F, [A, X], 0, "n2"),
    ("n2", 2, L, [A, X], 2, "n2"),
    ("n1", 2, F, [A, X], 2, None),
    ("n3", 2, F, [A, X], 2, "n2"),
    (CRASH, "n3", 2, F, [A, X], 0, "n2"),
]
"""A step is a host with its term, role, log, commit index and vote. After CRASH, it restarts with those."""

VIOLATIONS = {
    "election-safety": [*ELECTED, ("n3", 1, L, [], 0, "n3")],
    "leader-append-only": [*ELECTED, ("n1", 1, L, [A], 0, "n1"), ("n1", 1, L, [], 0, "n1")],
    "log-matching": [*ELECTED, ("n1", 1, L, [A], 0, "n1"), ("n2", 1, F, [B], 0, "n1")],
    "leader-completeness": [*COMMITTED, ("n3", 2, L, [], 0, "n3")],
    "state-machine-safety": [*COMMITTED, ("n3", 2, F, [X], 1, None)],
    "committed-on-majority": [*COMMITTED, (CRASH, "n2", 1, F, [], 0, "n1")],
    "commit-is-final": [
        *ELECTED,
        ("n1", 1, L, [A], 0, "n1"),
        ("n3", 2, L, [X], 0, "n3"),
        ("n2", 3, F, [A], 0, "n1"),
        ("n1", 3, L, [A], 1, "n1"),
    ],
    "commit-index-within-log": [*COMMITTED, ("n2", 1, F, [A], 2, "n1")],
    "commit-index-never-goes-back": [*COMMITTED, ("n1", 1, L, [A], 0, "n1")],
    "one-vote-per-term": [*ELECTED, (CRASH, "n2", 1, F, [], 0, None)],
    "term-never-goes-back": [("n1", 2, F, [], 0, None), ("n1", 1, F, [], 0, None)],
}

Role = enum.Enum("Role", "FOLLOWER CANDIDATE LEADER")
Named = namedtuple("Named", "command term")  # noqa: PYI024


class Slotted:
    __slots__ = ("command", "term")

    def __init__(self, term, command):
        self.term = term
        self.command = command


class Guarded:
    """It has properties, and compares only with its own kind."""

    def __init__(self, term, command):
        self._data = term, command

    @property
    def term(self):
        return self._data[0]

    def __eq__(self, other):
        return self._data == other._data

    __hash__ = None


def paper(term, role, log, commit, vote):
    return {"term": term, "role": role, "log": log, "commit_index": commit, "vote": vote}


def entries(convert):
    return lambda term, role, log, commit, vote: (term, role, [convert(*item) for item in log], commit, vote)


def compacted(placeholder):
    def view(term, role, log, commit, vote):
        start = [(log[commit - 1][0] if commit else 0, None)] if placeholder else []
        if commit > 1 or commit > len(log):  # a later snapshot would hide the difference
            return term, role, log, commit, vote, 1
        return term, role, start + log[commit:], commit, vote, commit + 1 - len(start)

    return view


OF_INDEXES = {
    "paper": paper,
    "sentinel": lambda term, role, log, commit, vote: paper(term, role, [(0, ""), *log], commit, vote),
    "None as a sentinel": lambda term, role, log, commit, vote: paper(term, role, [None, *log], commit, vote),
    "sentinel at 1": lambda term, role, log, commit, vote: paper(term, role, [(0,), *log], commit + 1, vote),
    "from 0": lambda term, role, log, commit, vote: paper(term, role, deque(log), commit - 1, vote),
    "from 0, stated": lambda term, role, log, commit, vote: (term, role, log, commit - 1, vote, 0),
    "by index": lambda term, role, log, commit, vote: (term, role, dict(enumerate(log, 1)), commit, vote),
}
OF_ROLES_AND_VOTES = {
    "enum": lambda term, role, *rest: paper(term, Role[role.upper()], *rest),
    "capitals": lambda term, role, *rest: paper(term, role.title(), *rest),
    "is_leader": lambda term, role, *rest: paper(term, role == L, *rest),
    "0 for no vote": lambda *state: paper(*state[:4], int(state[4][1]) if state[4] else 0),
    "ids from 0": lambda *state: paper(*state[:4], int(state[4][1]) - 1 if state[4] else None),
}
OF_ENTRIES = {
    "dicts": entries(lambda term, command: {"term": term, "command": command}),
    "named tuples": entries(lambda term, command: Named(command, term)),
    "namespaces": entries(lambda term, command: SimpleNamespace(term=term, data={"set": (command, 1)})),
    "properties": entries(Guarded),
    "slots": entries(Slotted),
    "a class for each entry": entries(lambda *entry: make_dataclass("Entry", ["term", "command"])(*entry)),
}
NOTATIONS = OF_INDEXES | OF_ROLES_AND_VOTES | OF_ENTRIES


def scripted(script, notation=paper, **attributes):
    """Return a test whose servers follow a script, one step in each second, and the plan with its crashes."""
    steps = [(second, *step[-6:]) for second, step in enumerate(script, 1)]

    class Scripted(FuzzAsyncio):
        faults = []
        never = ["message"]
        recovery_seconds = len(script) + 1
        settings = settings(max_examples=1, database=None, derandomize=True)

        async def boot(self, host):
            state = [0, F, [], 0, None]
            for second, name, *later in steps:
                if name == host.name and second <= self.now:
                    state[:] = later
                elif name == host.name:
                    asyncio.get_running_loop().call_later(second - self.now, state.__init__, later)
            return state

        def raft_view(self, host):
            return notation(*host.app)

    crashes = [
        Fault(at - 0.25, "crash", (step[1],), 0.5) for at, step in enumerate(script, 1) if step[0] == CRASH
    ]
    return type("Scripted", (Scripted,), attributes), Plan(0, tuple(crashes))


def failures_of(scripts, notation=paper, **attributes):
    tests = [scripted(script, notation, **attributes) for script in scripts]
    with sandbox() as directory:
        return [run_plan(directory, define(test()), plan).failure for test, plan in tests]


def failure_of(script, notation=paper, **attributes):
    return failures_of([script], notation, **attributes)[0]


def test_every_property_has_a_script():
    assert {prop.name for prop in SAFETY} == VIOLATIONS.keys()


# Beside the correct script, a notation gets the violations that it could hide.
@pytest.mark.parametrize(
    ("notation", "names"),
    [
        *product(OF_INDEXES, [[*VIOLATIONS]]),
        *product(OF_ROLES_AND_VOTES, [["election-safety", "one-vote-per-term"]]),
        *product(OF_ENTRIES, [["log-matching", "state-machine-safety", "commit-is-final"]]),
    ],
    ids=NOTATIONS,
)
def test_each_notation_gets_the_same_verdicts(notation, names):
    scripts = [VIOLATIONS[name] for name in names]
    no_failure, *failures = failures_of([CORRECT, *scripts], NOTATIONS[notation])
    assert no_failure is None
    for name, script, failure in zip(names, scripts, failures, strict=True):
        assert (f"the property {name} is violated", len(script)) == (failure.title, round(failure.time))


@pytest.mark.parametrize("placeholder", [False, True])
def test_a_compacted_log_is_compared_with_the_whole_ones(placeholder):
    assert failure_of(CORRECT, compacted(placeholder)) is None
    for name in ("leader-completeness", "committed-on-majority"):
        assert name in failure_of(VIOLATIONS[name], compacted(placeholder)).title


@pytest.mark.parametrize("command", [None, "", {}])
def test_a_server_may_restart_with_a_placeholder_and_no_commit_index(command):
    def view(term, role, log, commit, vote):
        if vote == "compacted":
            return term, role, [(1, command)], commit, "n1", 1
        return term, role, [None, *log], commit, vote, 0

    assert failure_of([*COMMITTED, (CRASH, "n2", 1, F, [A], 0, "compacted")], view) is None


@pytest.mark.parametrize("notation", ["paper", "sentinel", "from 0, stated"])
def test_a_lost_command_is_not_taken_for_a_placeholder(notation):
    assert (
        "log-matching"
        in failure_of([*COMMITTED, ("n3", 1, F, [(1, None)], 1, None)], NOTATIONS[notation]).title
    )


def test_entries_that_differ_only_in_their_class_differ():
    classes = {command: make_dataclass(command, ["term", "key"]) for command in "ab"}
    notation = entries(lambda term, command: classes[command](term, "x"))
    assert "log-matching" in failure_of(VIOLATIONS["log-matching"], notation).title


def test_commands_that_differ_only_in_their_class_differ():
    classes = {command: namedtuple(command, "key") for command in "ab"}  # noqa: PYI024
    notation = entries(lambda term, command: (term, classes[command]("x")))
    assert "log-matching" in failure_of(VIOLATIONS["log-matching"], notation).title


def test_a_command_in_two_forms_gets_a_hint():
    def view(term, role, log, commit, vote):
        log = [(entry_term, Named(command, 0)) for entry_term, command in log]
        return term, role, log if role == L else json.loads(json.dumps(log)), commit

    assert "return it in one form" in failure_of(CORRECT, view).message


def test_compacting_an_entry_counts_as_committing_it():
    script = [*ELECTED, ("n1", 1, L, [A], 0, "n1"), ("n1", 1, L, [A, B], 0, "n1")]
    failure = failure_of(
        script, lambda term, role, log, *rest: (term, role, log[-1:], *rest, max(1, len(log)))
    )
    assert "committed-on-majority" in failure.title


def test_compaction_that_the_view_does_not_state_gets_a_hint():
    failure = failure_of(CORRECT, lambda term, role, log, commit, vote: (term, role, log[commit:], commit))
    assert "must also return first_index" in failure.message


def test_an_entry_that_changes_in_place_is_noticed():
    entry = {"term": 1, "command": ["a"]}

    def view(term, role, log, commit, vote):
        entry["command"][0] = "b" if commit else "a"
        return term, role, [entry] * len(log), commit

    assert "leader-append-only" in failure_of(COMMITTED, view).title


def test_json_does_not_make_entries_differ():
    def view(term, role, log, commit, vote):
        log = [(entry_term, {1: (command, None)}) for entry_term, command in log]
        return term, role, log if role == L else json.loads(json.dumps(log)), commit

    assert failure_of(CORRECT, view) is None


@pytest.mark.parametrize("restarted", [(1, F, [], 0, None), (0, F, [], 0, None), (1, F, [], 0, "n4")])
def test_a_crash_may_erase_a_vote_that_no_election_needs(restarted):
    """The server may have died before it stored and sent the vote."""
    assert failure_of([*ELECTED, ("n3", 1, F, [], 0, "n1"), (CRASH, "n3", *restarted)]) is None
    script = [*ELECTED, ("n3", 1, F, [], 0, "n1"), (CRASH, "n3", *restarted), (CRASH, "n2", *restarted)]
    assert "no majority remembers" in failure_of(script).message


def test_a_lost_term_is_found_without_votes_in_the_view():
    failure = failure_of([*ELECTED, (CRASH, "n2", 0, F, [], 0, None)], lambda *state: state[:4])
    assert "term-never-goes-back" in failure.title


def test_history_survives_the_restart_of_a_leader():
    script = [*ELECTED, (CRASH, "n1", 1, F, [], 0, "n1"), ("n3", 1, L, [], 0, "n3")]
    assert "n1 and n3 were both elected in term 1" in failure_of(script, lambda *state: state[:4]).message


@pytest.mark.parametrize(("log", "is_kept"), [([], False), ([B], False), ([A], True)])
def test_a_leader_that_restarts_as_the_leader_must_keep_its_log(log, is_kept):
    failure = failure_of([*ELECTED, ("n1", 1, L, [A], 0, "n1"), (CRASH, "n1", 1, L, log, 0, "n1")])
    assert (None if is_kept else "the property leader-append-only is violated") == (failure and failure.title)


def test_the_timeline_says_that_a_restart_has_lost_entries():
    test, plan = scripted(VIOLATIONS["committed-on-majority"])
    with sandbox() as directory:
        events = run_plan(directory, define(test()), plan, is_recorded=True).events
    assert "its log ends at index 0 after the restart, not at 1" in [event.text for event in events]


def test_the_explanation_names_the_voters():
    script = [*ELECTED, ("n3", 1, C, [], 0, "n3"), ("n2", 1, F, [], 0, "n3"), ("n3", 1, L, [], 0, "n3")]
    failure = failure_of(script, NOTATIONS["ids from 0"], raft_unchecked=["one-vote-per-term"])
    assert "n3 was elected in term 1 with the votes of n2 and n3: n2 voted twice" in failure.message


def test_a_view_of_none_skips_a_state_in_the_middle_of_an_update():
    script = [*ELECTED, ("n2", 2, L, [], 0, "n2"), ("n1", 2, L, [], 0, None), ("n1", 2, F, [], 0, None)]
    assert "election-safety" in failure_of(script).title
    assert failure_of(script, lambda *state: None if state[1] == L and not state[4] else state) is None


REFUSALS = {
    "it is a list. Return a dict with the keys term, role, log, commit_index": lambda *state: [*state],
    "it has the keys term, role, log. Return": lambda *state: state[:3],
    "it has the keys term, role, log, commit_index, vote, votes.": lambda *state: {
        **paper(*state),
        "votes": 1,
    },
    "its term is '0'. Return an int": lambda term, *rest: (str(term), *rest),
    'its role is 0. Return "leader"': lambda term, role, *rest: (term, 0, *rest),
    "its log is a int. Return a list": lambda term, role, log, *rest: (term, role, len(log), *rest),
    "the entry 'a', which has no term": entries(lambda term, command: command),
    "the entry ['a', 1] at index 1. Return each entry as (term, command)": entries(
        lambda *entry: entry[::-1]
    ),
    "has appended [98, 1], whose first item is not that term": entries(
        lambda term, command: (1 if command == "a" else ord(command), term)
    ),
    "unclear where indexes start. Also return first_index": lambda term, role, log, *rest: (
        (term, role, [(1, "bootstrap"), *log], *rest)
    ),
    "which is -1 while there is none": lambda *state: (*state, 0),
    "should start at index 1 and have no gaps, but has the keys 0.": lambda term, role, log, *rest: (
        (term, role, dict(enumerate(log)), *rest)
    ),
    "its vote is a bool": lambda *state: (*state[:4], state[4] is not None),
    "raises ZeroDivisionError": lambda *state: 1 / 0,
}


@pytest.mark.parametrize("message", REFUSALS)
def test_an_invalid_or_ambiguous_view_is_refused(message):
    with pytest.raises(WrongUsage, match=re.escape(message)):
        failure_of(CORRECT, REFUSALS[message])


async def _asynchronous(self, host):
    pass


@pytest.mark.parametrize(
    ("attributes", "message"),
    [
        ({"raft_view": _asynchronous}, "as a plain method"),
        ({"raft_view": lambda self: None}, r"must take \(self, host\)"),
        ({"raft_unchecked": ["log-match"]}, "did you mean log-matching"),
    ],
)
def test_an_invalid_test_is_refused(attributes, message):
    with pytest.raises(WrongUsage, match=message):
        failure_of(CORRECT, **attributes)


@pytest.mark.parametrize(
    ("attributes", "message"),
    [
        ({"raftview": lambda self, host: None}, "did you mean raft_view"),
        ({"raft_unchecked": ["log-matching"]}, "no effect"),
    ],
)
def test_nothing_about_raft_is_ignored_without_a_view(attributes, message):
    with pytest.raises(WrongUsage, match=message):
        define(type("Plain", (FuzzAsyncio,), {"boot": _asynchronous, **attributes})())


VACUOUS = {
    "raft_view always returned None": (CORRECT, lambda *state: None),
    "no server ever became the leader": (CORRECT, lambda term, role, *rest: (term, F, *rest)),
    "no entry was ever committed": (ELECTED, paper),
    "the commit index of n1 never reached the end": (  # 0 means both "nothing" and "the first entry"
        CORRECT,
        lambda term, role, log, commit, vote: (term, role, log, max(0, commit - 1)),
    ),
    "the commit index of n3 never reached the end": (CORRECT[:-2], paper),
}


@pytest.mark.quick
@pytest.mark.parametrize("message", VACUOUS)
def test_a_pass_is_not_vacuous(message):
    script, notation = VACUOUS[message]
    test, _ = scripted([step for step in script if step[0] != CRASH], notation)
    with pytest.raises(CheckFailed, match=f"vacuous: {message}"):
        test().test_keeps_its_properties()


def test_the_summary_says_what_was_not_checked():
    test, _ = scripted(CORRECT[:-1], raft_unchecked=["log-matching"])
    test().test_keeps_its_properties()
    assert test.fuzzed.endswith("Raft properties checked: 10; NOT checked: log-matching")
    test, _ = scripted(CORRECT[:-1], lambda *state: state[:4])
    test().test_keeps_its_properties()
    assert test.fuzzed.endswith("Raft properties checked: 10; NOT checked: one-vote-per-term")
    test, _ = scripted(CORRECT[:-1], compacted(placeholder=False))
    test().test_keeps_its_properties()
    assert test.fuzzed.endswith("Raft properties checked: 11; NOT checked: the content of snapshots")
