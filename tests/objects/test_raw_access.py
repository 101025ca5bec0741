"""Code that bypasses the attributes of a process gets the result of plain Python, or is refused."""

import sys

import pytest
from source_models import load  # noqa: F401  # a fixture

from seatrial import WrongUsage
from seatrial.checker.check import check
from seatrial.checker.search.engines import COMPILED, REFERENCE, Engine
from seatrial.objects.guard.proof import Proof

pytestmark = pytest.mark.slow

# ruff: noqa: F811  # the fixture

SOURCE = """
import builtins, copy, inspect, time
from typing import Annotated, Protocol, get_args, runtime_checkable
from seatrial import InFlight, Process, System, may, remote, require, scenario

@runtime_checkable
class HasLevel(Protocol):
    level: int

@runtime_checkable
class CanBoot(Protocol):
    def boot(self): ...

@runtime_checkable
class CallsLevel(Protocol):
    def level(self): ...

@runtime_checkable
class HasMore(HasLevel, Protocol):
    more: int

WITH_PROTOCOL = Annotated[int, HasLevel]
WITH_CLOCK = Annotated[int, time.time]
WITH_LIST = Annotated[int, []]
parent = super

def read(x):
    return {expression}

class Server(Process):
    client: "Client"

    def __init__(self):
        self.level = 0
        self.SIZE = 3
        self.is_up = False
        self.seen = False

    @may
    def boot(self):
        require(not self.is_up)
        self.is_up = True
        self.level = 1
        self.client.hello(self, [self])

    def size(self):
        return self.SIZE

    @may
    def look(self):
        self.seen = {own}

class Client(Process):
    server: Server
    seen = False

    def hello(self, sender, route):
        self.seen = {other}

@scenario
def model():
    return System(server=Server(), client=Client(), stops={stops})

@model.{kind}
def never_true({parameters}):
    return not ({condition})
"""
DEFAULTS = {
    "own": "False",
    "other": "False",
    "kind": "always",
    "parameters": "server, client",
    "condition": "server.seen or client.seen",
}
PLACES = {
    "step": {"own": "self.is_up and read(self)"},
    "property": {"condition": "server.is_up and read(server)"},
    "peer": {"other": "read(sender)"},
    "remote": {"other": "read(remote(sender))"},
    "link": {
        "kind": "each_step",
        "parameters": "before: System, after: System",
        "condition": "read(after.client.server)",
    },
    "message": {"parameters": "message: InFlight", "condition": "read(message.source)"},
}


@pytest.fixture(params=[COMPILED, REFERENCE])
def becomes_true(request, load):
    """Return a function that tells whether a check finds an expression about the server to be true."""

    def run(expression, place, stops=0):
        source = SOURCE.format(expression=expression, stops=stops, **DEFAULTS | PLACES[place])
        violation = check(load(source).model, engine=Engine(request.param)).result.violation
        return violation is not None and "raised" not in violation.message

    return run


@pytest.mark.parametrize("place", ["step", "property"])
@pytest.mark.parametrize(
    "expression",
    [
        "x.size is not x.size",
        "isinstance(x, get_args(WITH_PROTOCOL)[1])",
        "vars(super(Server, x)).get('level') == 1",
        "'level' in '{0.__dict__}'.format(super(Server, x))",
        "'level' in dir(parent(Server, x))",
        "'level' in dir(builtins.super(Server, x))",
    ],
)
def test_a_process_looks_as_in_plain_python(becomes_true, expression, place):
    assert becomes_true(expression, place)


@pytest.mark.skipif(sys.version_info < (3, 12), reason="isinstance reads the value of the field")
@pytest.mark.parametrize("place", ["peer", "remote", "link", "message"])
def test_a_protocol_sees_which_fields_a_reference_has(becomes_true, place):
    assert becomes_true("isinstance(x, HasLevel) and not isinstance(x, HasMore)", place)


def test_a_stop_is_seen_through_super(becomes_true):
    assert becomes_true("super(Server, x).is_stopped", "property", stops=1)


@pytest.mark.parametrize("place", ["peer", "remote", "link", "message"])
@pytest.mark.parametrize(
    "expression", ["isinstance(x, CallsLevel)", "inspect.getattr_static(x, 'level', 0) == 1"]
)
def test_a_field_of_a_reference_is_private(becomes_true, expression, place):
    with pytest.raises(WrongUsage, match=r"server\.level"):
        becomes_true(expression, place)


@pytest.mark.parametrize(
    "expression",
    [
        "object.__getattribute__(x, 'level') == 1",
        "object.__setattr__(x, 'level', 2)",
        "1 in vars(super(Server, x)).values()",
        "{**vars(super(Server, x))}['level'] == 1",
        "'True' in '{0.__dict__}'.format(super(Server, x))",
    ],
)
def test_the_dictionary_of_a_peer_is_private(becomes_true, expression):
    with pytest.raises(WrongUsage, match="by another process; send"):
        becomes_true(expression, "peer")


@pytest.mark.parametrize(
    ("expression", "place"),
    [
        ("isinstance(x, CanBoot) and inspect.getattr_static(x, 'SIZE', 0) == 3", "remote"),
        ("isinstance(x, CanBoot) and copy.copy(x).startswith('server')", "message"),
        ("not hasattr(x, '__dict__')", "message"),
    ],
)
def test_a_reference_shows_what_is_public(becomes_true, expression, place):
    assert becomes_true(expression, place)


@pytest.mark.parametrize(
    ("expression", "message"),
    [
        ("get_args(WITH_CLOCK)[1]() < 0", "calls time.time"),
        ("get_args(WITH_LIST)[1].append(1)", "changes the global WITH_LIST"),
    ],
)
def test_the_metadata_of_an_annotation_is_guarded(becomes_true, expression, message):
    with pytest.raises(WrongUsage, match=message):
        becomes_true(expression, "step")


def test_ordinary_uses_of_super_and_typing_are_proven(load):
    module = load("""
from typing import Annotated, Generic, Literal, NewType, Optional, TypeVar, cast
T = TypeVar("T")
Id = NewType("Id", int)
Size = Annotated[Optional[Literal[1]], "bytes"]

class Log(list, Generic[T]):
    def append(self, item):
        super().append(Id(cast(T, item)))
        super(Log, self).append(cast(Size, item))
""")
    assert Proof([module.Log]).holds
