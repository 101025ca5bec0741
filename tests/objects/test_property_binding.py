"""How the parameters of a property are bound."""

from collections.abc import Sequence
from functools import cached_property, partial
from typing import Annotated

import pytest

from seatrial import InFlight, ModelWarning, Process, System, WrongUsage, may, require, scenario, will
from seatrial.checker.check import check

pytestmark = pytest.mark.slow


class Counting:
    """A mixin."""


class Server(Counting, Process):
    count = 0
    last = None

    def put(self, sender):
        self.count += 1
        self.last = sender


class Client(Counting, Process):
    server: Server
    count = 0

    @may
    def ask(self):
        require(not self.count)
        self.count = 1
        self.server.put(self)


def annotate(function, **annotations):
    function.__annotations__ = annotations
    return function


def service(limit=1):
    return System(server=Server(), clients=[Client(), Client()])


def verdict(kind, function, make=service, **options):
    model = scenario()(make)
    getattr(model, kind)(**options)(function)
    return check(model).verdict


@pytest.mark.parametrize("hint", [Counting, Process, Client | Server, "Server | None", Annotated[Server, 1]])
def test_annotation(hint):
    assert "holds" == verdict("always", annotate(lambda p: p.count <= 2, p=hint))
    assert "violated" == verdict("always", annotate(lambda p: p.count <= 1, p=hint))


@pytest.mark.parametrize(
    "hint", [list[Counting], Sequence["Counting"], tuple[Client | Server, ...], set[Process]]
)
def test_collection(hint):
    assert "holds" == verdict("sometimes", annotate(lambda ps: sum(p.count for p in ps) == 4, ps=hint))


@pytest.mark.parametrize(
    ("kind", "function", "expected"),
    [
        ("always", lambda *, server, limit: server.count <= limit, "violated"),
        ("always", lambda server, /, bound=2: server.count <= bound, "holds"),
        ("always", partial(lambda limit, server: server.count <= limit, limit=2), "holds"),
        ("always", annotate(lambda c, clients: c in clients, c=Client), "holds"),
        ("always", annotate(lambda clients, c: c is clients[0], c=Client), "violated"),
        ("always", annotate(lambda c: c.server.count <= c.count + 1, c=Client), "holds"),
        ("always", annotate(lambda c: c.server.count <= 1, c=Client), "violated"),
        ("always", lambda server: server.last is None or server.last.count == 1, "holds"),
        ("always", annotate(lambda m, limit: len(m.arguments) == limit, m=InFlight), "holds"),
        ("always", annotate(lambda m: m.arguments["sender"] == m.source, m=InFlight), "holds"),
        ("always", annotate(lambda m: not isinstance(m.arguments["sender"], Client), m=InFlight), "violated"),
        ("each_step", lambda old, new, limit: new.count - old.count == limit, "holds"),
        ("each_step", annotate(lambda old, new: old.count == 0, **{"return": bool}), "violated"),
        ("each_step", annotate(lambda limit, old, new: new.count == limit, old=Client), "holds"),
    ],
)
def test_parameters(kind, function, expected):
    assert expected == verdict(kind, function)


@pytest.mark.parametrize(
    ("goal", "after", "expected"),
    [
        (lambda server: server.count > 0, None, "violated"),
        (lambda server: server.count > 0, lambda client2: client2.count, "holds"),
        (lambda server: server.count > 0, annotate(lambda c: c.count, c=Client), "holds"),
        (lambda client1: client1.count > 0, annotate(lambda c: c.count, c=Client), "violated"),
        (annotate(lambda c: c.count > 0, c=Client), lambda c, limit: c.count == limit, "holds"),
        (lambda server: server.count == 0, lambda server: server.count, "violated"),
    ],
)
def test_trigger(goal, after, expected):
    model = scenario(service)
    model.eventually(goal, after=after)
    assert expected == check(model).verdict


@pytest.mark.parametrize(
    ("kind", "function", "message"),
    [
        ("always", lambda sever: True, "did you mean server"),
        ("always", lambda limit: True, "takes no process"),
        ("always", lambda *args: True, "functools.wraps"),
        ("always", True, "pass a function"),
        ("always", annotate(lambda server: True, server="Missing"), "cannot evaluate the annotation"),
        ("always", annotate(lambda a, b: True, a=Server, b=Server), "more distinct processes"),
        ("always", annotate(lambda m, n: True, m=InFlight, n=InFlight), "several parameters for messages"),
        ("always", annotate(lambda ms: True, ms=set[InFlight]), "passed in a list"),
        ("always", annotate(lambda m: m.source.server, m=InFlight), "only the names"),
        ("always", annotate(lambda m: bool(m.arguments.pop("sender")), m=InFlight), "changes the message"),
        ("always", lambda client1: not client1.server.put(client1), "changes server"),
        ("eventually", annotate(lambda m: True, m=InFlight), "cannot take one message"),
        ("each_step", lambda server: True, "one process before and after"),
        ("each_step", lambda old, new, server: True, "one process before and after"),
        ("each_step", annotate(lambda old, new: True, old=list[Client]), "one process before and after"),
    ],
)
def test_invalid_signature_is_rejected(kind, function, message):
    with pytest.raises(WrongUsage, match=message):
        verdict(kind, function)


@pytest.mark.parametrize(
    ("names", "function", "expected", "message"),
    [
        ("a b", lambda a, b: a.rank < b.rank, "violated", "makes it each of a, b"),
        ("primary backup", lambda primary, backup: primary.rank < backup.rank, "holds", "bound by name"),
        ("primary backup spare", lambda primary, backup: backup.rank < 2, "violated", "makes it each of"),
    ],
)
def test_name_and_annotation_disagree(names, function, expected, message):
    class Node(Process):
        rank: int
        has_started = False

        @may
        def start(self):
            self.has_started = True

    def make():
        return System(**{name: Node(rank) for rank, name in enumerate(names.split())})

    with pytest.warns(ModelWarning, match=message) as caught:
        assert expected == verdict(
            "always", annotate(function, **dict.fromkeys(names.split()[:2], "Node")), make
        )
    assert 1 == len(caught)


class Worker(Process):
    @will
    def run(self):
        yield "outside"
        yield "inside"


MISSPELLED = {"insde"}


@pytest.mark.parametrize(
    "function",
    [
        lambda t: t.at not in {"insde", "done"},
        lambda t: t.at not in MISSPELLED,
        lambda t: {t.at} != {"insde"},
    ],
)
def test_unknown_thread_label_in_a_set(function):
    with pytest.raises(WrongUsage, match="did you mean inside"):
        verdict("always", function, lambda: System(t=Worker()))


def test_known_thread_labels_in_a_set():
    assert "violated" == verdict(
        "always", lambda t: t.at not in {"inside", "done"}, lambda: System(t=Worker())
    )


class Config:
    @cached_property
    def quorum(self):
        return 2


class Totals(Process):
    config = Config()
    count = 0

    @cached_property
    def double(self):
        return 2 * self.count

    @may
    def add(self):
        self.count = 1


def test_reading_a_cached_property_is_not_a_change():
    assert "holds" == verdict("always", lambda p: p.count < p.config.quorum, lambda: System(p=Totals()))
    assert "violated" == verdict("always", lambda p: p.double == 0, lambda: System(p=Totals()))
