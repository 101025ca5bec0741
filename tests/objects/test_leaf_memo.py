"""Steps are memoized by the leaves that they use, and properties by the fields that they read."""

# ruff: noqa: FBT001, RUF012  # an action may take a boolean, and a list as a default is safe in a process

import enum
from collections import ChainMap, defaultdict
from copy import deepcopy
from itertools import count

import pytest
from outcomes import counts, search, steps

from seatrial import (
    InFlight,
    Process,
    Shared,
    System,
    UnorderedDict,
    WrongUsage,
    choose,
    may,
    remote,
    require,
)
from seatrial.checker.search.engines import COMPILED, REFERENCE
from seatrial.objects.copying.tracking import Node
from seatrial.objects.guard.runner import ProvenRunner

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


def reachable(initial, actions):
    """Count the states and transitions of plain functions on a plain object."""
    seen, pending, transitions = {repr(vars(initial))}, [initial], 0
    while pending:
        before = pending.pop()
        for action, index in ((action, index) for action in actions for index in (0, 1)):
            after = deepcopy(before)
            action(after, index)
            transitions += repr(vars(after)) != repr(vars(before))
            if repr(vars(after)) not in seen:
                seen.add(repr(vars(after)))
                pending.append(after)
    return len(seen), transitions


STATEMENTS = [
    "s.x[i][0] = s.x[i - 1][0]",
    "s.x[i] = [s.x[-1][0]]",
    "s.x[0], s.x[1] = s.x[1], s.x[0]",
    "s.x[s.x[i][0]][0] = 2 - i",
    "s.x[i][0] += s.x[i][0] < 1; s.x.reverse()",
    "row = s.x[i]; s.x.reverse(); row[0] = 0",
    "row = s.x[i]; s.x = [[0], row, [1]]; row[0] = 2",
    "s.x[s.x.reverse() or 0][0] = i",
    "s.x[True][0] = i",
    "s.x[i][0] = True if s.x[i][0] else 0",
    "s.x[:1] = [[i]]",
    "s.x[0][0] = len(s.x) % 3; s.x[2:] = [[0]] * (len(s.x) < 3) + [[1]]",
    "s.x[0][0] = int([1] in s.x)",
    "s.d[i] = s.x[i][0]",
    "s.d[bool(i)] = len(s.d)",
    "s.x[0][0] = s.d[i] if i in s.d else 2",
    "s.d[i] = 0; del s.d[i]; s.d[1 - i] = 1",
    "s.d = {1: 0, 0: 1} if i else {0: 1, 1: 0}; s.d[i] = s.x[0][0]",
    "try: s.x[0][0] = s.d[i]\n    except KeyError as error: s.x[0][0] = error.args[0]; s.d[i] = 2",
]


@pytest.mark.parametrize("statement", STATEMENTS)
def test_counts_equal_those_of_plain_python(statement, monkeypatch):
    subscripts, read = [], Node.load
    monkeypatch.setattr(Node, "load", lambda *args: subscripts.append(1) or read(*args))
    namespace = {"__name__": __name__}
    source = f"def act(s, i):\n    {statement}\ndef count(s, i):\n    s.x[i][0] = (s.x[i][0] + 1) % 3"
    exec(compile(source, __file__, "exec"), namespace)  # noqa: S102
    act, count = namespace["act"], namespace["count"]

    class Plain:
        def __init__(self):
            self.x, self.d = [[0], [1], [2]], {0: 0}

    class Table(Process, Plain):
        @may
        def first(self, index: bool):
            act(self, int(index))

        @may
        def second(self, index: bool):
            count(self, int(index))

    report = search(lambda: System(table=Table()), engines=[COMPILED])
    assert reachable(Plain(), [act, count]) == counts(report)
    assert subscripts


PRELUDE = """
import collections, copy, dataclasses, heapq, operator
from collections.abc import Hashable, Mapping

@dataclasses.dataclass
class Box:
    items: list

    @property
    def size(self):
        return self.items[0]

def attempt(function):
    try:
        return function()
    except (IndexError, TypeError) as error:
        return "list" in str(error)
"""

EXPRESSIONS = [
    "type(s.x) is list",
    "s.x.__class__ is list",
    "isinstance(s.x, list) and isinstance(s.d, Mapping)",
    "isinstance(s.x, (Hashable, Mapping)) or isinstance(s.box, Hashable) or callable(s.box)",
    "dataclasses.is_dataclass(s.box)",
    "dataclasses.asdict(Box([s.box]))['items'][0] == {'items': [1]}",
    "dataclasses.replace(s.box).size",
    "[[1]] + s.x == [[1], [1], [0]]",
    "heapq.nsmallest(1, s.x)[0][0] + (heapq.heapify(s.x[1]) is None)",
    "collections.defaultdict(int, {0: [1]}) == s.d",
    "collections.OrderedDict({0: [1]}) == s.d",
    "({} | s.d)[0][0]",
    "f'{s.x}{s.d}{s.box}'.count('1') > 1",
    "copy.deepcopy([s.box, s.d])[0] == Box([1])",
    "(0, [1]) in s.d.items() or [1] in s.d.values()",
    "operator.iadd(mine := [], s.x[0]) and mine[0]",
    "s.x[0] is s.x[0] and s.x[0][0]",
    "attempt(lambda: heapq.heapify(s.x[0]) or s.x[0][0])",
    "attempt(lambda: s.x[0][s.x[0][0]])",
    "isinstance(collections.defaultdict(int) | s.d, collections.defaultdict)",
    "isinstance(s.d | collections.OrderedDict(), collections.OrderedDict)",
    "(view := s.d.values()) == view",
    "hasattr(s.x, 'keys') or hasattr(s.box, 'append')",
]


@pytest.mark.parametrize("expression", EXPRESSIONS)
def test_no_expression_tells_a_proxy_from_its_value(expression):
    namespace = {"__name__": __name__}
    exec(compile(f"{PRELUDE}def value(s):\n    return int({expression})", __file__, "exec"), namespace)  # noqa: S102
    value, box = namespace["value"], namespace["Box"]

    class Values(Process):
        def __init__(self):
            self.x, self.d, self.box, self.seen = [[0], [0]], {0: [0]}, box([0]), ()

        @may
        def flip(self):
            leaf = (self.x[0], self.d[0], self.box.items)[choose(range(3))]
            leaf[0] = 1 - leaf[0]

        @may
        def look(self):
            self.seen = (value(self),) * (1 + value(self))

    def is_right(before, after):
        return before.seen == after.seen or after.seen[0] == value(before)

    assert not steps(search(lambda: System(values=Values()), each_step=is_right))


@pytest.fixture
def runs(monkeypatch):
    """The name of the function in each call of proven code."""
    names, run = [], ProvenRunner.run
    monkeypatch.setattr(ProvenRunner, "run", lambda *args: names.append(args[1][0].__name__) or run(*args))
    return names


def test_a_step_does_not_depend_on_a_nested_item_that_it_never_reads(runs):
    class Store(Process):
        objects = {"db": {"spec": 0, "status": 0}}

        @may
        def scale(self):
            self.objects["db"]["spec"] = min(self.objects["db"]["spec"] + 1, 9)

        @may
        def report(self):
            self.objects["db"]["status"] = min(self.objects["db"]["status"] + 1, 9)

    assert (100, 180) == counts(search(lambda: System(store=Store()), engines=[COMPILED]))
    assert runs.count("scale") == 10


class Pods(Process):
    objects = UnorderedDict({"a": 0, "b": 0, "c": 0, "d": 0})
    evicted = None

    def _names(self):
        return [name for name, value in self.objects.items() if name != "a" and not value]


def test_a_list_of_options_is_built_in_one_order(runs):
    class Evicts(Pods):
        @may
        def directly(self):
            self.evicted = choose([name for name in self.objects if name != "a"])

        @may
        def with_a_helper(self):
            names = self._names()
            require(names)
            self.evicted = choose(names)

    assert (4, 18) == counts(search(lambda: System(pods=Evicts())))
    assert runs.count("directly") == runs.count("with_a_helper") == 4 * 3


@pytest.mark.parametrize(
    "use",
    [
        lambda names: names[0],
        lambda names: choose(names) + names[0],
        lambda names: choose(names) and names,
        lambda names: names.pop() and choose(names),
        lambda names: choose(names) and tuple(names),
    ],
)
def test_any_other_use_of_such_a_list_is_still_refused(use):
    class Evicts(Pods):
        @may
        def evict(self):
            self.evicted = use(self._names())

    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        search(lambda: System(pods=Evicts()), engines=[COMPILED])


class Counting(Pods):
    tickets = 0

    @property
    def ticket(self):
        self.tickets = min(self.tickets + 1, 3)
        return self.tickets

    @may
    def evict(self):
        self.evicted = choose([name for name in self.objects if self.ticket < 2])


class Consuming(Pods):
    @may
    def evict(self):
        letters = iter("ab")
        self.evicted = choose([(name, "b" in letters) for name in self.objects])


class Capturing(Pods):
    @may
    def evict(self):
        self.evicted = choose([lambda: name for name in self.objects])()  # noqa: B023  # the point


class Intersecting(Pods):
    @may
    def evict(self):
        numbers, keys = iter([1]), {1: 0}.keys()
        self.evicted = choose([name for name in self.objects if keys & numbers])


class Catching(Pods):
    @may
    def evict(self):
        names = self._names()
        choose(names)
        try:
            self.evicted = ([0] + names)[1]  # noqa: RUF005  # a proxy is refused here
        except TypeError:
            self.evicted = 0


class Unpacking(Pods):
    @may
    def evict(self):
        numbers = iter([1])
        pairs = UnorderedDict(dict.fromkeys(sorted(self.objects), numbers))
        self.evicted = choose([name for name, (*rest,) in pairs.items() if rest])


class CountingLikeAnEnum(Pods):
    tickets = 0
    ticket = enum.property(Counting.ticket.fget)
    evict = Counting.evict


class Wrapper:
    def __init__(self, iterator):
        self.iterator = iterator

    def __contains__(self, item):
        return item in self.iterator

    def __iter__(self):
        return self.iterator

    def __len__(self):
        return 3


class Numbering(defaultdict):
    pass


def numbered_first(names, numbers):
    return choose(name for name in names if numbers[name] == 0)


class Turns(Process):
    names = {"a", "b", "c"}
    tickets = 0
    result = None

    @property
    def ticket(self):
        self.tickets = self.tickets % 3 + 1
        return self.tickets

    @property
    def last(self):
        return "c"

    def __contains__(self, name):
        return self.ticket == 1


@pytest.mark.parametrize("engine", [COMPILED, REFERENCE])
@pytest.mark.parametrize(
    "reduce",
    [
        lambda s, letters: all(name in letters for name in s.names),
        lambda s, letters: sum(name in letters for name in s.names),
        lambda s, letters: sorted(name for name in s.names if name in letters),
        lambda s, letters: choose(name for name in s.names if name in letters),
        lambda s, letters: all(name in box[0] for box in [[letters]] for name in s.names),
        lambda s, letters: all(name in max(box) for box in [[letters]] for name in s.names),
        lambda s, letters: all(any(letter == name for letter in letters) for name in s.names),
        lambda s, letters: min(name for box in [[letters]] for name in s.names for (*rest,) in box if rest),
        lambda s, letters: all(name in box for box in [Wrapper(letters)] for name in s.names),
        lambda s, _: numbered_first(s.names, Numbering(count().__next__)),
        lambda s, _: numbered_first(s.names, ChainMap(defaultdict(count().__next__))),
        lambda s, _: min(
            name for box in [[1, 2, 3]] for name in s.names if max([0], key=box.pop) + len(box) == 2
        ),
        lambda s, _: choose([name for name in s.names if name != me][0] for me in "a"),  # noqa: RUF015
        lambda s, _: max({len(name): name for name in s.names}[size] for size in [1]),
        lambda s, _: choose(name for name in s.names if s.ticket == 1),
        lambda s, _: any(s.ticket == 1 and name == "c" for name in s.names),
        lambda s, _: max(name for name in s.names if name in s),
    ],
)
def test_a_generator_with_a_hidden_side_effect_is_refused(reduce, engine):
    class Reduces(Turns):
        @may
        def act(self):
            self.result = reduce(self, iter("abc"))

    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        search(lambda: System(turns=Reduces()), engines=[engine])


@pytest.mark.parametrize("engine", [COMPILED, REFERENCE])
@pytest.mark.parametrize("wrap", [iter, Wrapper])
def test_a_generator_leaves_the_rest_of_the_models_iterator(wrap, engine):
    class Reduces(Turns):
        @may
        def act(self):
            numbers = iter([1, 2, 3])
            assert any(number == 1 for number in wrap(numbers) for _ in self.names)
            self.result = list(numbers)

    def is_python(turns):
        return turns.result in (None, [2, 3])

    assert (2, 1) == counts(search(lambda: System(turns=Reduces()), always=is_python, engines=[engine]))


def test_a_generator_without_side_effects_runs_in_one_order(runs):
    class Reduces(Turns):
        @may
        def act(self):
            self.result = all(sum(name <= other <= self.last for other in self.names) for name in self.names)
            self.result &= any(name == wanted for wanted in ["a", "b"] for name in self.names)
            self.result &= any(name == "a" for name in self.names)

    assert (2, 1) == counts(search(lambda: System(turns=Reduces())))
    assert 1 <= runs.count("act") <= 2


@pytest.mark.parametrize(
    "cls", [Counting, Consuming, Capturing, Intersecting, Catching, Unpacking, CountingLikeAnEnum]
)
def test_a_comprehension_with_a_hidden_side_effect_is_still_refused(cls):
    with pytest.raises(WrongUsage, match="depends on the iteration order"):
        search(lambda: System(pods=cls()), engines=[COMPILED])


def test_a_message_with_the_keys_of_a_dict_holds_its_real_values():
    class Echo(Process):
        table = {"a": 0}

        @may
        def flip(self):
            self.table["a"] = 1 - self.table["a"]

        @may
        def send(self):
            remote(self).drop(self.table.keys())

        def drop(self, keys):
            pass

    assert counts(search(lambda: System(echo=Echo(), limits={"copies": 1})))[0] == 8


def test_an_item_that_is_stored_twice_stays_an_alias():
    class Rows(Process):
        rows = [[0], [0]]

        @may
        def link(self):
            self.rows[1] = self.rows[0]

        @may
        def write(self):
            self.rows[0][0] = 1

    report = search(lambda: System(rows=Rows()), always=lambda rows: rows.rows[1] == [0])
    assert len(steps(report)) == 2


def test_a_shadowed_builtin_gets_the_real_field():
    namespace = {"__name__": __name__, "len": lambda values: values[1]}
    exec(compile("def size(s):\n    return len(s.x)", __file__, "exec"), namespace)  # noqa: S102
    size = namespace["size"]

    class Sized(Process):
        x = [0, 0]
        seen = 0

        @may
        def write(self):
            self.x[1] = 7

        @may
        def read(self):
            self.seen = size(self)

    assert len(steps(search(lambda: System(sized=Sized()), always=lambda sized: sized.seen != 7))) == 2


class Memory(Shared):
    cells: dict


class Writer(Process):
    memory: Memory

    @may
    def write(self):
        self.memory.cells[choose(self.memory.cells)] = choose([0, 1, 2])


@pytest.mark.parametrize("kind", [dict, UnorderedDict])
def test_a_step_runs_once_for_each_value_of_the_item_that_it_uses(kind, monkeypatch):
    calls, run = [], ProvenRunner.run
    monkeypatch.setattr(ProvenRunner, "run", lambda *args: calls.append(1) or run(*args))
    report = search(
        lambda: System(
            memory=Memory(kind.fromkeys("abcde", 0) if kind is dict else kind(dict.fromkeys("abcde", 0))),
            writer=Writer(),
        ),
        engines=[COMPILED],
    )
    assert (3**5, 3**5 * 5 * 2) == counts(report)
    assert 0 < len(calls) <= 5 * 3 * 3


class Bit(Process):
    value = 0
    noise = 0

    @may
    def flip(self):
        self.value = 1 - self.value

    @may
    def hum(self):
        self.noise = 1 - self.noise


def bits():
    return System(bits=[Bit() for _ in range(6)])


def test_a_property_with_many_patterns_of_reads_misses_nothing():
    def is_quiet(bits):
        """It reads another set of fields for each combination of values."""
        return [bit.noise for bit in bits if bit.value] != [1, 0, 1, 1]

    assert len(steps(search(bits, always=is_quiet))) == 7


def test_a_pair_that_was_checked_in_the_initial_state_hides_no_other():
    def differ(first: Bit, second: Bit):
        return not (first.value and second.noise)

    assert len(steps(search(bits, always=differ))) == 2


def test_reading_is_stopped_without_the_attribute_reader_is_noticed():
    def runs(bits):
        return not all(bit.value and object.__getattribute__(bit, "is_stopped") for bit in bits)

    assert len(steps(search(lambda: System(bits=[Bit(), Bit()], stops=2), always=runs))) == 4


def test_a_state_without_messages_hides_none_with_one():
    class Echo(Process):
        sent = False

        @may
        def start(self):
            require(not self.sent)
            self.sent = True
            remote(self).ping(1)

        def ping(self, number):
            remote(self).ping(min(number + 1, 3))

    def is_small(echo, message: InFlight):
        return message.arguments["number"] < 3 or not echo.sent

    assert len(steps(search(lambda: System(echo=Echo()), always=is_small))) == 3


def test_a_shared_object_that_starts_beyond_its_limit_prunes_alike_in_both_engines():
    class Count(Shared):
        n = 3

    class Reset(Process):
        count: Count

        @may
        def reset(self):
            self.count.n = 0

    assert (1, 0) == counts(search(lambda: System(count=Count(), reset=Reset(), limits={"count.n": 1})))
