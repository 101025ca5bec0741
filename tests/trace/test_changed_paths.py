"""A trace of a Python model names each changed value by its path, in every format.

The oracle reads the printed lines, and applies them to plain copies of the states. It shares no code with us.
"""

# ruff: noqa: S307  # the oracle evaluates printed paths

import re
import weakref
from collections import Counter, OrderedDict, defaultdict, deque
from copy import deepcopy
from dataclasses import dataclass
from enum import Enum
from functools import partial
from types import SimpleNamespace
from typing import Any, NamedTuple
from unittest.mock import patch

import attrs
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from seatrial import Process, System, UnorderedDict, core, may, require, scenario
from seatrial.checker import abridging
from seatrial.checker.check import check
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.checker.trace.replay import replay
from seatrial.render.formats import render_in_format
from seatrial.render.text.trace import render_trace

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


@dataclass
class Pod:
    a: Any
    b: Any


@dataclass(frozen=True, slots=True)
class Ballot:
    a: Any
    b: Any


@attrs.define
class Lease:
    a: Any
    b: Any


class Entry(NamedTuple):
    a: Any
    b: Any


class Helper:
    def __init__(self, a, b):
        self.a = a
        self.b = b


class Color(Enum):
    RED = 1


RECORDS = (Pod, Ballot, Lease, Entry, Helper)


def trace_through(first, *steps):
    """Return the trace of a process whose field `x` starts as `first()`, and is passed through each step."""

    class Holder(Process):
        x: Any = None
        count = 0

        @may
        def change(self):
            require(self.count < len(steps))
            self.x = steps[self.count](self.x)
            self.count += 1

    model = scenario(lambda: System(p=Holder(x=first())))
    model.always(lambda p: p.count < len(steps))
    return check(model, engine=Engine(REFERENCE)).trace


def printed(trace):
    """Return the printed changes of `x`, as a list for each step."""
    text = " ".join(str(trace).split())
    return [line.split("; ")[:-1] for line in re.findall(r" p: (.*?count) \d+ → \d+", text)]


# The oracle. A state is a tree of tuples, so that a run of the model can build new objects from it.


def build(tree):
    if type(tree) is not tuple:
        return tree
    kind, *parts = tree
    if kind is dict:
        return {key: build(part) for key, part in parts}
    return kind(*map(build, parts)) if kind in RECORDS else kind(map(build, parts))


class Record(SimpleNamespace):
    """A mutable record, which has the name of the real one's class."""


def plain(value):
    """Return a value made of `Record`, lists of a kind and dicts, as reading its printed form would."""
    if isinstance(value, RECORDS):
        return Record(kind=type(value).__name__, a=plain(value.a), b=plain(value.b))
    if isinstance(value, dict):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return (Items if isinstance(value, tuple) else list)(map(plain, value))
    return value


class Items(list):
    """A mutable tuple."""


class Reader:
    """Reads a printed value."""

    def __init__(self, text):
        self.words = deque(re.findall(r"[\w-]+|\S", text))

    def items(self, end, read):
        items = []
        while self.words[0] != end:
            items.append(read())
            if self.words[0] == ",":
                self.words.popleft()
        self.words.popleft()
        return items

    def labelled(self):
        value = self.value()
        if self.words[0] in ":=":
            self.words.popleft()
            return value, self.value()
        return (value,)

    def value(self):
        word = self.words.popleft()
        if word in "[(":
            return (list if word == "[" else Items)(self.items("]" if word == "[" else ")", self.value))
        if word == "{":
            items = self.items("}", self.labelled)
            if items and len(items[0]) == 2:
                return {tuple(key) if type(key) is Items else key: item for key, item in items}
            return {item for (item,) in items} or Empty()
        if word[0].isupper():
            self.words.popleft()
            a, b = (item[-1] for item in self.items(")", self.labelled))
            return Record(kind=word, a=a, b=b)
        return None if word == "none" else int(word) if word.isdigit() else word


class Empty(dict):
    """An empty set or dict, which look alike."""


def exactly(value):
    """Return a form of a plain value in which the order of a dict and the kind of a sequence count."""
    if isinstance(value, Record):
        return value.kind, exactly(value.a), exactly(value.b)
    if isinstance(value, dict | set) and not value:
        return "{}"
    if isinstance(value, dict):
        return "dict", [(key, exactly(item)) for key, item in value.items()]
    return (type(value), [*map(exactly, value)]) if isinstance(value, list) else value


def apply(lines, state):
    """Apply printed changes to a state, and require that each starts from the value that is there."""
    names = {"x": state, "none": None}
    removals = []
    for line in lines:
        path, before, after = re.fullmatch(r"(x(?:\.\w+|\[.*?\])*) (.*) → (.*)", line).groups()
        if before == "(absent)":
            owner, key = re.fullmatch(r"(.*)\[(.*)\]", path).groups()
            container, key, value = eval(owner, names), eval(key, names), Reader(after).value()
            if isinstance(container, list):
                assert len(container) == key
                container.append(value)
            else:
                assert key not in container
                container[key] = value
            continue
        current, old = eval(path, names), Reader(before).value()
        new = None if after == "(absent)" else Reader(after).value()
        assert exactly(current) == exactly(old), line
        if after == "(absent)":
            removals.append(path)
        else:
            names["new"] = new
            exec(f"{path} = new", names)  # noqa: S102
    for path in reversed(removals):
        exec(f"del {path}", names)  # noqa: S102
    return names["x"]


LEAVES = st.sampled_from([0, 1, 2, "u", "v", None])
KEYS = st.sampled_from([0, 1, "u", "v", None, (0, "u"), (1, "u")])
SETS = st.sets(st.sampled_from([f"member-{number}" for number in range(8)])).map(
    lambda members: (set, *sorted(members))
)


def _containers(parts):
    return st.one_of(
        st.tuples(st.sampled_from(RECORDS), parts, parts),
        st.builds(
            lambda kind, items: (kind, *items), st.sampled_from([list, tuple]), st.lists(parts, max_size=3)
        ),
        st.dictionaries(KEYS, parts, max_size=3).map(lambda entries: (dict, *entries.items())),
    )


TREES = st.recursive(LEAVES | SETS, _containers, max_leaves=6)


def edited(draw, tree):
    """Return a tree in which some parts are changed, added, removed or moved."""
    edit = draw(st.sampled_from(["parts", "parts", "parts", "add", "remove", "reverse", "class", "replace"]))
    if type(tree) is not tuple or edit == "replace":
        return draw(TREES)
    kind, *parts = tree
    if kind is set:
        return set, *sorted({*parts} ^ {*draw(SETS)[1:3]})
    if kind in RECORDS and edit == "class":
        kind = draw(st.sampled_from(RECORDS))
    elif edit == "reverse":
        parts.reverse()
    elif kind not in RECORDS and edit == "add":
        new = (draw(KEYS), draw(TREES)) if kind is dict else draw(TREES)
        parts = [*dict([*parts, new]).items()] if kind is dict else [*parts, new]
    elif kind not in RECORDS and edit == "remove" and parts:
        del parts[draw(st.integers(0, len(parts) - 1))]
    for index, part in enumerate(parts):
        if draw(st.booleans()):
            parts[index] = (part[0], edited(draw, part[1])) if kind is dict else edited(draw, part)
    return kind, *parts


@st.composite
def runs(draw):
    trees = [draw(_containers(TREES))]
    for _ in range(5):
        trees.append(edited(draw, trees[-1]))
    return trees


@settings(derandomize=True, deadline=None, max_examples=25)
@given(runs())
def test_the_printed_changes_turn_each_state_into_the_next(trees):
    steps = [lambda _, tree=tree: build(tree) for tree in trees[1:]]
    with patch.object(abridging, "MAX_COMMON", 1000):  # the oracle cannot restore the middle of a long text
        lines = printed(trace_through(lambda: build(trees[0]), *steps))
    states = [plain(build(tree)) for tree in trees]
    for before, changes, after in zip(states[:-1], lines, states[1:], strict=True):
        assert exactly(after) == exactly(apply(changes, deepcopy(before))), changes


@pytest.mark.parametrize("line", ["x.a 2 → 3", "x.b 1 → 3", "x {u} → {v}"])
def test_the_oracle_refuses_a_false_line(line):
    with pytest.raises(AssertionError):
        apply([line], plain(Pod(1, 2)))


def family(term):
    parent = Helper(term, None)
    parent.b = Helper(0, parent)
    return parent


def keyed(count):
    owner = Helper(count, {})
    owner.b[Helper(0, owner)] = count
    return owner


def twice(row):
    return [row, row]


CHANGES = [
    (lambda: Ballot(1, "u"), lambda: Ballot(2, "u"), "x.a 1 → 2"),
    (lambda: Entry(1, "u"), lambda: Entry(2, "v"), "x.a 1 → 2; x.b u → v"),
    (lambda: Pod(1, 2), lambda: Lease(1, 2), "x Pod(a=1, b=2) → Lease(a=1, b=2)"),
    (lambda: {"w.3": Pod(1, b=True)}, lambda: {"w.3": Pod(1, b=False)}, 'x["w.3"].b yes → no'),
    (lambda: {1: 0, "1": 0}, lambda: {"1": 0, '"]': 0}, r'x[1] 0 → (absent); x["\"]"] (absent) → 0'),
    (lambda: {Color.RED: 0}, lambda: {Color.RED: 1}, "x[Color.RED] 0 → 1"),
    (lambda: {Ballot(1, 2): 0}, lambda: {Ballot(1, 2): 1}, "x[Ballot(a=1, b=2)] 0 → 1"),
    (lambda: {1: 0, 2: 0}, lambda: {2: 0, 1: 5}, "x {1: 0, 2: 0} → {2: 0, 1: 5}"),
    (lambda: UnorderedDict(b=0), lambda: UnorderedDict(a=1, b=0), 'x["a"] (absent) → 1'),
    (lambda: Counter("uv"), lambda: Counter("uuv"), 'x["u"] 1 → 2'),
    (lambda: OrderedDict(u=1, v=1), lambda: OrderedDict(u=2, v=1), 'x["u"] 1 → 2'),
    (lambda: defaultdict(list, u=[]), lambda: defaultdict(list, u=[1]), 'x["u"] [] → [1]'),
    (lambda: deque([Pod(1, 2)]), lambda: deque([Pod(1, 3)]), "x[0].b 2 → 3"),
    (
        lambda: [Pod(1, 2), Pod(3, 4)],
        lambda: [Pod(3, 4), Pod(5, 6)],
        "x [Pod(a=1, b=2), Pod(a=3, b=4)] → [Pod(a=3, b=4), Pod(a=5, b=6)]",
    ),
    (lambda: [Entry(1, 2), Entry(3, 4)], lambda: [Entry(2, 2), Entry(4, 4)], "x[0].a 1 → 2; x[1].a 3 → 4"),
    (lambda: [0, 0, 0], lambda: [0, 5, 0], "x[1] 0 → 5"),
    (lambda: [1, 2], lambda: [2, 3], "x [1, 2] → [2, 3]"),
    (lambda: [Entry(1, 2)], lambda: [Entry(1, 2), Entry(3, 4)], "x[1] (absent) → Entry(3, 4)"),
    (lambda: {1, 2}, lambda: {1, 3}, "x {1, 2} → {1, 3}"),
    (lambda: {Helper(1, 2)}, set, "x set([Helper(a=1, b=2)]) → {}"),
    (lambda: frozenset({Helper(1, 2)}), frozenset, "x frozenset((Helper(a=1, b=2))) → {}"),
    (
        lambda: Pod(0, {Helper(1, 2)}),
        lambda: Pod(1, {Helper(1, 3)}),
        "x.a 0 → 1; x.b set([Helper(a=1, b=2)]) → set([Helper(a=1, b=3)])",
    ),
    (lambda: keyed(5), lambda: keyed(6), "x.a 5 → 6; x.b[Helper(a=0, b=the same as object 0)] 5 → 6"),
    (lambda: 1, lambda: "1", "x 1 (int) → 1 (str)"),
    (lambda: {1}, lambda: frozenset({1}), "x {1} (set) → {1} (frozenset)"),
    (lambda: "", lambda: "u", 'x "" → u'),
    (lambda: SimpleNamespace(a=1), lambda: SimpleNamespace(b=1), "x.a 1 → (absent); x.b (absent) → 1"),
    (lambda: ValueError(1), lambda: ValueError(2), "x ValueError(1) → ValueError(2)"),
    (lambda: family(1), lambda: family(2), "x.a 1 → 2"),
    (lambda: Pod(0, twice([1])), lambda: Pod([], twice([1])), "x.a 0 → []"),
    (lambda: [[1], [1]], lambda: twice([1]), "x [[1], [1]] → [[1], the same as object 1]"),
]


@pytest.mark.parametrize(("before", "after", "line"), CHANGES, ids=[line for _, _, line in CHANGES])
def test_wording(before, after, line):
    assert [line.split("; ")] == printed(trace_through(before, lambda _: after()))


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (lambda: UnorderedDict({Helper(1, 2): 0}), lambda: UnorderedDict({Helper(1, 2): 0, Helper(1, 2): 0})),
        (
            lambda: UnorderedDict({Ballot(1, 2): 0}),
            lambda: UnorderedDict({Ballot(1, 2): 0, Ballot("1", 2): 7}),
        ),
        (lambda: {Ballot(1, 2): 0}, lambda: {Ballot("1", 2): 0}),
    ],
    ids=["equal-fields", "added", "replaced"],
)
def test_a_dict_is_shown_whole_if_its_keys_look_alike(before, after):
    [lines] = printed(trace_through(lambda: Pod(0, before()), lambda _: Pod(1, after())))
    assert ["x.a", "x.b"] == [line.split()[0] for line in lines]


def test_a_full_deque_is_shown_whole_when_it_slides():
    def window(*numbers):
        return deque([Pod(number, 0) for number in numbers], maxlen=2)

    [[line]] = printed(trace_through(lambda: window(1, 2), lambda _: window(1, 2, 3)))
    before, after = line.split(" → ")
    assert before.startswith("x deque(")
    assert "[Pod(a=1, b=0), Pod(a=2, b=0)]" in before
    assert "[Pod(a=2, b=0), Pod(a=3, b=0)]" in after


class Client:
    """A library's object, with a `link` to itself or to something that cannot be copied."""

    def __init__(self, link):
        self.calls = 0
        self.link = link(self)

    def call(self):
        self.calls += 1
        return self


class Connection(Client):
    def __init__(self):
        super().__init__(lambda _: (line for line in ()))

    def __reduce__(self):
        return Connection, (), {"calls": self.calls}


CLIENTS = {
    "left-out-generator": Connection,
    "method": lambda: Client(lambda client: client.call),
    "partial": lambda: Client(lambda client: partial(client.call)),
    "closure": lambda: Client(lambda client: lambda: client.calls),
    "weak-reference": lambda: Client(weakref.ref),
    "list": lambda: Client(lambda client: [partial(client.call)]),
    "dict": lambda: Client(lambda client: {"done": partial(client.call)}),
}


@pytest.mark.parametrize("make", CLIENTS.values(), ids=CLIENTS)
def test_an_unchanged_link_is_not_shown(make):
    assert [["x.calls 0 → 1"]] == printed(trace_through(make, Client.call))


def test_a_changed_callback_is_shown():
    def relink(client):
        client.link = partial(client.call, 1)
        return client

    [[line]] = printed(trace_through(CLIENTS["partial"], relink))
    assert line.startswith("x.link ")


def test_a_field_is_shown_whole_if_a_part_has_the_callback_of_another():
    def keep_link(pair):
        pair.b = pair.a.link
        return pair

    [[line]] = printed(trace_through(lambda: Pod(CLIENTS["partial"](), None), keep_link))
    assert line.startswith("x Pod(")


def pods(failed):
    return {f"web-{number}": Pod(f"node-{number}", number != failed) for number in range(6)}


@pytest.fixture(scope="module")
def failure():
    return trace_through(lambda: pods(None), lambda _: pods(3))


@pytest.mark.parametrize("name", ["markdown", "mermaid", "html", "svg"])
def test_each_format_names_the_path(failure, name):
    assert re.search(r"x\W[^ ]*web-3[^ ]*\.b\b", render_in_format(replay(failure), name))


def test_stored_steps_keep_their_format(failure):
    """``seatrial cite`` compares them with a replay, so a trace of an earlier release needs the same ones."""
    (step,) = failure.steps
    assert ["x", "count"] == [change.field for change in step.changes]
    assert "node-5" in step.changes[0].before


def test_a_stored_path_is_not_shortened_without_a_replay():
    trace = trace_through(lambda: Ballot(1, "u"), lambda _: Ballot(2, "u"))
    assert "p: x.a 1 → 2" in render_trace(trace, replay(trace).scenario)


def test_a_step_that_raises_has_a_trace():
    assert "ZeroDivisionError" in str(trace_through(lambda: 0, lambda x: 1 / x))


class Api(Process):
    x = pods(None)

    @may
    def fail(self):
        self.x["web-3"].b = False


@pytest.mark.parametrize(
    ("kind", "function", "message"),
    [
        ("always", lambda api: api.x["web-3"].b, 'api.x["web-3"].b is no'),
        ("each_step", lambda before, after: before.x == after.x, 'api.x["web-3"].b was yes and is no'),
    ],
)
def test_a_message_shows_only_the_changed_parts_of_a_long_value(kind, function, message):
    model = scenario(lambda: System(api=Api()))
    getattr(model, kind)(function)
    trace = check(model, engine=Engine(REFERENCE)).trace
    assert 2 == " ".join(str(trace).split()).count(message)
    assert "node-5" not in str(trace)
    assert "node-5" in trace.finding, "generated tests compare the stored message exactly"


@attrs.frozen
class Promise:
    term: int


@attrs.frozen
class Voter:
    term: int = 7
    promised: Promise = Promise(1)


def test_a_low_level_field_gets_its_path_if_another_has_its_name():
    name = core.ProcessId("voter")
    kind = core.ActionKind("promise", "promise", (core.Action("promise", ((name, "promise"),)),))
    system = core.System((name,), (Voter(),), lambda *_: core.Outcome(Voter(promised=Promise(2))), (kind,))

    @core.always(core.Shape.ONE, Voter, cites="")
    def first_term(voter):
        """The promise is for the first term."""
        return None if voter.promised.term == 1 else "it has promised again"

    model = core.Scenario("voter", "A voter.", (), lambda *_: system, (first_term,))
    assert "voter: promised.term 1 → 2" in str(check(model, engine=Engine(REFERENCE)).trace)
