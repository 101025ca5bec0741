"""Scenarios: a system, its parameters, what it must satisfy, its mutants, and how its values are shown."""

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any

from attrs import Attribute, Factory, field, frozen

from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage, check_tuple, unknown
from seatrial.core.guard import no_failure
from seatrial.core.liveness import LivenessProperty
from seatrial.core.parameter import Parameter
from seatrial.core.property import Kind, Property
from seatrial.core.rule import Mutant, mutant_of
from seatrial.core.system import Action, System

Statement = Property | LivenessProperty

Fields = Sequence[tuple[str, Any]]
"""Names and values, in the order in which a reader wants them."""


@frozen
class Box:
    """An entry of a process as it is drawn; `is_final` if it is there to stay."""

    text: str
    epoch: int = 0
    is_final: bool = False


@frozen
class Figure:
    """How a process is drawn: what it is now, a note, and its entries as boxes.

    An `epoch` is a number that a colour stands for, 0 for none; `era` says it in words. The one to look at
    first `stands_out`.
    """

    role: str
    era: str = ""
    epoch: int = 0
    note: str = ""
    boxes: tuple[Box, ...] = ()
    stands_out: bool = False


@frozen
class Hosted:
    """What of a process runs on a host, by a short `name`, and how it is drawn."""

    host: str
    name: str
    figure: Figure
    is_down: bool = False


class Description:
    """How a scenario's values are shown to a reader. This is the default, which shows them as they are.

    Override what you care about: a line about a local state, which fields matter, what stands on an arrow.
    """

    def process(self, identity: str) -> str:
        """Return a short name of a process."""
        return str(identity)

    def is_background(self, identity: str) -> bool:  # noqa: ARG002  # another description may look
        """Return whether a process is an environment, which readers care less about."""
        return False

    def summary(self, local: Any) -> str | None:  # noqa: ARG002  # as above
        """Return one line about a local state."""
        return None

    def fields(self, local: Any) -> Fields | None:  # noqa: ARG002  # as above
        """Return what matters of a local state."""
        return None

    def export(self, value: Any) -> Any:
        """Return a local state or a message's payload as the Python value that other tools get, as in ITF."""
        return value

    def figure(self, local: Any) -> Figure | None:  # noqa: ARG002  # as above
        """Return how a process is drawn on a page; None: its summary is written."""
        return None

    def hosted(self, identity: str, local: Any) -> Sequence[Hosted]:  # noqa: ARG002  # as above
        """Return what of a process runs on which host; nothing: the page shows it by itself."""
        return ()

    def epoch(self, message: Any) -> int:  # noqa: ARG002  # as above
        """Return the epoch of a message, which gives it its colour; 0: it has none."""
        return 0

    def look(self, value: Any) -> Any:  # noqa: ARG002  # as above
        """Return what states must have in common for a calm search to keep one of them.

        That is a frozen value, of a local state or of a late message; None: all but the names.
        """
        return None

    def is_down(self, local: Any) -> bool:  # noqa: ARG002  # as above
        """Return whether a process is crashed."""
        return False

    def message(self, message: Any) -> str | None:  # noqa: ARG002  # as above
        """Return a few words for a message, as they stand on an arrow."""
        return None

    def plainly(
        self,
        message: Any,  # noqa: ARG002  # as above
        before: Any,  # noqa: ARG002  # as above
        after: Any,  # noqa: ARG002  # as above
        sent: Sequence[Any],  # noqa: ARG002  # as above
    ) -> str | None:
        """Return what comes of a message that arrives, in plain words: “n3 votes for n2”.

        `before` and `after` are the receiver's states, `sent` what it sends. None: that it arrives is said.
        """
        return None

    def cuts(self, local_states: tuple[Any, ...]) -> Sequence[Collection[str]]:  # noqa: ARG002  # as above
        """Return the links that are cut: each as its two ends, or as one that reaches nobody."""
        return ()

    def account(
        self,
        stated: str,  # noqa: ARG002  # as above
        run: Sequence[tuple[Any, ...]],  # noqa: ARG002  # as above
        actions: Sequence[Any],  # noqa: ARG002  # as above
    ) -> str | None:
        """Return more about how the property `stated` came to be violated at the end of a run.

        The run is the local states at each moment, and the actions between them.
        """
        return None

    def refusal(self, process: str, local: Any, event: Any) -> str | None:  # noqa: ARG002  # as above
        """Return why a process does not accept an event in a state, as a sentence without its full stop."""
        return None

    def fate(self, action: Any) -> str | None:  # noqa: ARG002  # as above
        """Return what happens to the message of an action: ``received``, ``lost``, ``duplicated``, ``read``.

        A `duplicated` message arrives as a copy, or gets one in flight; one that is `read` is acted on, and
        stays in flight. None: a message that leaves the network is received if an event has it, else lost;
        one that stays is duplicated.
        """
        return None


@frozen
class Hunt:
    """How a mutant is found: the property that it violates, and parameters that suffice.

    `weights` are factors for kinds of action, by name. They make rare runs likely in random walks; a search
    needs none. `late` is None where a search breadth first finds the mutant, and exhausts the correct
    protocol. Else there are too many states for that, and a calm search with so many late messages finds it.
    """

    mutant: Mutant
    killed_by: str
    parameters: Mapping[str, int | None]
    weights: Mapping[str, float] = Factory(dict)
    late: int | None = None


def hunt(
    protocol: type,
    killed_by: Property | LivenessProperty,
    parameters: Mapping[str, int | None],
    weights: Mapping[str, float] | None = None,
    *,
    late: int | None = None,
    **more: int | None,
) -> Hunt:
    """Return the hunt for a class marked as a mutant; `more` parameters are named as in Python."""
    told: Mutant = protocol.__mutant__  # type: ignore[attr-defined]  # @mutant has put it there
    named = {name.replace("_", "-"): value for name, value in more.items()}
    return Hunt(told, killed_by.name, {**parameters, **named}, weights or {}, late)


def _is_tuple(_: object, attribute: "Attribute[Any]", value: object) -> None:
    check_tuple(attribute.name, value)


@frozen
class Scenario:
    """A system with bounds, the properties that it must satisfy, and the expected verdict.

    `build(parameters, protocol)` makes the system; `protocol` is None for the correct one, which is the
    scenario's own `protocol`, a class of rules, if it has one.
    `objection(parameters)` returns what is wrong with a combination of parameters, or None. `liveness` is
    what must eventually happen. `hunts` are its mutants, each with the property that it violates. The
    `description` says how its values are shown to a reader.
    """

    name: str
    sentence: str
    parameters: tuple[Parameter, ...] = field(validator=_is_tuple)
    build: Callable[[Mapping[str, Any], type | None], System] = field(eq=False)
    properties: tuple[Property, ...] = field(validator=_is_tuple)
    liveness: tuple[LivenessProperty, ...] = field(default=(), validator=_is_tuple)
    hunts: tuple[Hunt, ...] = ()
    protocol: type | None = None
    expected: str = "holds"
    objection: Callable[[Mapping[str, Any]], str | None] = field(default=lambda _: None, eq=False)
    description: Description = field(factory=Description, eq=False)
    never: tuple[str, ...] = ()
    """Witnesses, properties and kinds of action that the default parameters leave out, as is intended."""
    playing: Mapping[str, int | None] = field(factory=dict)
    """Parameters that give a page to play with more room, where none is given."""
    apart: Mapping[str, str] = field(factory=dict)
    """Properties that answer a question of their own, by name the question: a violation ends no search."""

    @property
    def promises(self) -> tuple[LivenessProperty, ...]:
        """Alias of `liveness`, its name in the first release."""
        return self.liveness

    def describe_mutant(self, protocol: type, name: str) -> Mutant:
        """Describe a subclass of the protocol as a mutant; raises TypeError unless it overrides one rule."""
        return mutant_of(protocol, name=name, correct=self.protocol)

    def said(self, message: Json) -> Json:
        """Return what a message of a trace says; None if nothing in it can have another name by now.

        Raises WrongUsage if its destination is known not to take it.
        """
        return message.get("payload") if isinstance(message, dict) else None

    def remarks(self, parameters: Mapping[str, Any]) -> Sequence[str]:  # noqa: ARG002  # another may look
        """Return what else a report says of what was searched, a line each; asked when the search is over."""
        return ()

    def never_received(self, system: System) -> Sequence[str]:  # noqa: ARG002  # another may look
        """Name the messages that nobody received in a system that was searched, where that is known."""
        return ()

    def for_trace(self, actions: Sequence[Json]) -> "Scenario":  # noqa: ARG002  # for subclasses
        """Return the scenario on which to replay these stored actions, which may be in an earlier format."""
        return self

    def as_released(self, system: System, action: Action) -> Action:  # noqa: ARG002  # for subclasses
        """Return an action with its values as earlier releases recorded them, to find it in their traces."""
        return action

    def is_stable_text(self, text: str) -> bool:  # noqa: ARG002  # for subclasses
        """Return whether a replay must reproduce the values in this text of a stored trace."""
        return True

    def at(self, values: Mapping[str, Any]) -> "Scenario":  # noqa: ARG002  # another scenario may look
        """Return the scenario with the properties that it has for these values of its parameters."""
        return self

    @property
    def statements(self) -> tuple[Statement, ...]:
        """Return its properties, witnesses included, and its liveness properties."""
        return (*self.properties, no_failure, *self.liveness)

    @property
    def has_property(self) -> bool:
        """Whether it states more than that no reaction fails, and what is reachable."""
        return bool(self.liveness) or not all(one.is_witness for one in self.properties)

    def named(self, name: str) -> tuple[Statement, ...]:
        """Return the property with exactly this name, or else the liveness properties of this family.

        Underscores and hyphens are interchangeable.
        """
        name = name.replace("_", "-")
        exact = tuple(prop for prop in self.statements if prop.name.replace("_", "-") == name)
        return exact or tuple(prop for prop in self.liveness if prop.family == name)

    def not_required(self, values: Mapping[str, Any]) -> set[str]:
        """Return the names in `never`, and those enabled by a parameter that the user has switched off."""
        off = (p for p in self.parameters if p.enables and values[p.name] == 0 and p.by_default(values) != 0)
        return {*self.never, *(name for parameter in off for name in parameter.enables)}

    def kind_of(self, name: str) -> Kind | None:
        """Return the kind of the property of that name; None if there is none, as of a deadlock."""
        return next((stated.kind for stated in self.statements if stated.name == name), None)

    def complete(self, given: Mapping[str, object]) -> dict[str, int | None]:
        """Return the value of every parameter: what was given, else the default.

        Raises WrongUsage for an unknown parameter, a value out of range, or an impossible combination.
        """
        names = [parameter.name for parameter in self.parameters]
        for name in given:
            if name not in names:
                raise unknown(f"parameter of {self.name}", name, names)
        values: dict[str, int | None] = {}
        for parameter in self.parameters:
            value = given[parameter.name] if parameter.name in given else parameter.by_default(values)
            values[parameter.name] = parameter.checked(value, values)
        objection = self.objection(values)
        if objection is not None:
            raise WrongUsage(objection)
        return values

    def shown(self, values: Mapping[str, int | None]) -> dict[str, int | str | None]:
        """Return the values of parameters for readers: sets by their names."""
        by_name = {parameter.name: parameter for parameter in self.parameters}
        return {
            name: by_name[name].shown(value, values) if name in by_name else value
            for name, value in values.items()
        }
