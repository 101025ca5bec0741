"""Scenarios, which combine a system with its parameters, properties and mutants, and their display hooks."""

# ruff: noqa: ARG002  # default implementations of hooks ignore their arguments

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import Any

from attrs import Attribute, Factory, field, frozen

from seatrial.core.console import Console
from seatrial.core.errors import WrongUsage, check_tuple, unknown_name
from seatrial.core.guard import no_failure
from seatrial.core.headline import Headline
from seatrial.core.incidents import FailureModel
from seatrial.core.liveness import LivenessProperty
from seatrial.core.note import Note, ReportContext
from seatrial.core.parameter import OptionalParameter, Parameter, ParameterValue
from seatrial.core.picture import Picture, Route
from seatrial.core.property import Property, PropertyKind
from seatrial.core.recovery import Recovery
from seatrial.core.reduction import Reduction
from seatrial.core.renamed import refuse_former_names
from seatrial.core.rule import Mutant, mutant_of
from seatrial.core.system import System
from seatrial.core.verbs import Verbs
from seatrial.core.view import ClusterView

AnyProperty = Property | LivenessProperty

Fields = Sequence[tuple[str, Any]]
"""Names and values in display order."""


@frozen
class Box:
    """One cell of a `Figure`, such as a log entry.

    Args:
        text: The label.
        epoch: A number that selects the colour, or 0 for none.
        is_final: Whether to draw it as committed.

    Example:
        >>> entry = Box("x=1", epoch=2, is_final=True)
    """

    text: str
    epoch: int = 0
    is_final: bool = False


@frozen
class Figure:
    """The drawing of a process on an HTML page.

    Args:
        role: The main label.
        era: The label for `epoch`.
        epoch: A number that selects the colour, such as a Raft term, or 0 for none.
        note: An additional line of text.
        boxes: A row of cells, such as a log.
        stands_out: Whether to highlight the process.

    Example:
        >>> figure = Figure("leader", era="term 2", epoch=2, boxes=(Box("x=1"),), stands_out=True)
    """

    role: str
    era: str = ""
    epoch: int = 0
    note: str = ""
    boxes: tuple[Box, ...] = ()
    stands_out: bool = False


@frozen
class Hosted:
    """A component of a process, drawn inside the host that it runs on."""

    host: str
    name: str
    figure: Figure
    is_down: bool = False


class Description:
    """Hooks that control how traces display a scenario's states and messages.

    Override any of them. A hook that returns None selects the default display. Among the arguments,
    `identity` is a process id and `local` is a local state.

    Example:
        >>> class ClockDescription(Description):
        ...     def summary(self, local):
        ...         return f"{local} o'clock"
        >>> ClockDescription().summary(3)
        "3 o'clock"
    """

    is_verbatim = False
    """Whether the names of processes and fields, and their values, stay as they are in every language."""

    is_folded = False
    """Whether the text of a trace has only its `headlines`, unless it is verbose."""

    hidden_fields: Collection[str] = ()
    """The names of bookkeeping fields, whose changes the text of a trace omits."""

    cluster_view: type[ClusterView] = ClusterView
    """The form in which scripts and added properties see a state."""

    cluster_verbs: type[Verbs] = Verbs
    """The verbs of a scripted run."""

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        refuse_former_names(cls)

    def process(self, identity: str) -> str:
        """Return the display name of a process."""
        return str(identity)

    def is_background(self, identity: str) -> bool:
        """Return whether to de-emphasize a process, such as the environment."""
        return False

    def summary(self, local: Any) -> str | None:
        """Return a one-line summary of a local state."""
        return None

    def fields(self, local: Any) -> Fields | None:
        """Return the ``(name, value)`` pairs to display for a local state."""
        return None

    def export(self, value: Any) -> Any:
        """Convert a local state or payload to the Python value to export, for example as ITF."""
        return value

    def figure(self, local: Any) -> Figure | None:
        """Return the drawing of a process. By default, pages show its summary."""
        return None

    def hosted(self, identity: str, local: Any) -> Sequence[Hosted]:
        """Return the components of a process with their hosts. By default, it is drawn separately."""
        return ()

    def picture(self, local_states: tuple[Any, ...]) -> Picture | None:
        """Return the drawing of a whole state as rows of hosts. By default, each process is drawn alone."""
        return None

    def request_route(self, before: tuple[Any, ...], after: tuple[Any, ...], action: Any) -> Route | None:
        """Return the path to draw on the `picture` for a step, given all local states before and after it."""
        return None

    def play_console(self, local_states: tuple[Any, ...]) -> type[Console] | None:
        """Return the class that offers verbs in ``seatrial play``, given the initial local states."""
        return None

    def epoch(self, message: Any) -> int:
        """Return the number that selects the colour of a message, or 0 for none."""
        return 0

    def projection(self, value: Any) -> Any:
        """Return a hashable key for a local state or delayed message, for the macro-step search.

        That search keeps one state per key. By default, the key is the value without process names.
        """
        return None

    def is_down(self, local: Any) -> bool:
        """Return whether a process has crashed."""
        return False

    def message(self, message: Any) -> str | None:
        """Return the label for a message's arrow."""
        return None

    def delivery(self, message: Any, before: Any, after: Any, sent: Sequence[Any]) -> str | None:
        """Describe the effect of delivering a message, such as "n3 votes for n2".

        `before` and `after` are the receiver's local states, and `sent` the messages that it sends.
        """
        return None

    def milestone(self, identity: str, before: Any, after: Any) -> str | None:
        """Describe a change of a local state that ends and titles a phase in the summary of a trace.

        Return a short clause, such as "n1 commits v1", or None for a routine change.
        """
        return None

    def headlines(
        self, before: tuple[Any, ...], after: tuple[Any, ...], action: Any
    ) -> Sequence[Headline] | None:
        """Return the events of a step that a reader must see, given all local states before and after it.

        A summary then describes a run by its headlines alone, in place of its steps and milestones.
        """
        return None

    def highlights(self, run: Sequence[tuple[Any, ...]]) -> Mapping[int, str]:
        """Return a clause for each step, by its number, that makes the point of a run. A summary keeps it."""
        return {}

    def figure_panels(self, run: Sequence[tuple[Any, ...]]) -> Mapping[int, tuple[str, str]]:
        """Return the label and title of each state of a published figure, by step. A summary shows these."""
        return {}

    def reword(self, text: str) -> str:
        """Return a message, a step's description or a value as it is displayed. Files keep the original."""
        return text

    def cuts(self, local_states: tuple[Any, ...]) -> Sequence[Collection[str]]:
        """Return the failed links, each as its two ends or as one isolated process."""
        return ()

    def timeline(self, run: Sequence[tuple[Any, ...]]) -> Sequence[str]:
        """Return the lines of a drawing in a fixed-width font. `run` has the local states after each step."""
        return ()

    def explain_violation(
        self, prop: str, run: Sequence[tuple[Any, ...]], actions: Sequence[Any]
    ) -> str | None:
        """Explain how a run violates the property named `prop`.

        `run` has a tuple of local states for each state, and `actions` the steps between them.
        """
        return None

    def explain_stall(self, prop: str, local_states: tuple[Any, ...]) -> str | None:
        """Return what keeps the goal of the liveness property `prop` from being met in a state.

        A trace shows this clause if it is the same in all the states that a fair run stays in forever.
        """
        return None

    def describe_faults(self, local_states: tuple[Any, ...]) -> Sequence[str] | None:
        """Return a clause for each fault in force. By default, these follow from `is_down` and `cuts`."""
        return None

    def process_aliases(self, identity: str) -> Collection[str]:
        """Return further words by which the message of a violation may refer to a process."""
        return ()

    def disabled_reason(self, process: str, local: Any, event: Any) -> str | None:
        """Return why an event is disabled in a local state, without a final period."""
        return None

    def message_status(self, action: Any) -> str | None:
        """Return whether an action's message is ``received``, ``lost``, ``duplicated`` or ``read``.

        The last two leave it in flight. By default, a consumed message is received if an event contains it
        and lost otherwise, and any other message is duplicated.
        """
        return None


@frozen
class MutationTest:
    """A mutant, the property that it must violate, and how to search for that. See `mutation_test`."""

    mutant: Mutant
    killed_by: str
    parameters: Mapping[str, int | None]
    weights: Mapping[str, float] = Factory(dict)
    late: int | None = None
    needs_fuzzing: bool = False
    """Whether the scenario is too large for any systematic search, so that random failures find the bug."""

    @property
    def is_exhaustible(self) -> bool:
        """Whether a search can visit all states of the correct protocol."""
        return self.late is None and not self.needs_fuzzing


def mutation_test(
    protocol: type,
    killed_by: Property | LivenessProperty,
    parameters: Mapping[str, int | None],
    weights: Mapping[str, float] | None = None,
    *,
    late: int | None = None,
    **more: int | None,
) -> MutationTest:
    """Declare that a mutant must violate a property. ``seatrial zoo`` runs these tests.

    Args:
        protocol: A class decorated with `mutant`.
        killed_by: The property that it must violate.
        parameters: Scenario parameters that expose the bug.
        weights: Factors for action kinds, by name, that make the bug more likely in random simulation.
        late: Use the macro-step search, with this many delayed messages. For state spaces that are too large
            for breadth-first search.
        **more: Further scenario parameters, with underscores for hyphens.

    Returns:
        An item for ``Scenario(mutation_tests=...)``.

    Example:
        >>> from seatrial.model.raft.mutants.votes import VoteTwice
        >>> from seatrial.properties.raft.safety import election_safety
        >>> mutation_test(VoteTwice, election_safety, {"servers": 3}).killed_by
        'election-safety'
    """
    mutant: Mutant = protocol.__mutant__  # type: ignore[attr-defined]  # set by @mutant
    extra = {name.replace("_", "-"): value for name, value in more.items()}
    return MutationTest(mutant, killed_by.name, {**parameters, **extra}, weights or {}, late)


@frozen
class ExtraSearch:
    """A search that ``check`` runs after the one with the default parameters.

    No single set of bounds is both quick to exhaust and wide in every direction.

    Args:
        purpose: What the search covers, for its line in the report.
        parameters: The values that differ from the scenario's defaults.
        max_states: A limit for a search that may be too large to finish, but finds shallow bugs.
        flexible: The parameters that only keep the search small. A user's value replaces one of these, and
            rules the search out if it contradicts any other.
        reduction: The scenario's own way to search, instead of an engine.
        capped: The parameters for which a user's value is only an upper limit.

    Example:
        >>> search = ExtraSearch("a contested election", {"terms": 1, "in-flight": None})
    """

    purpose: str
    parameters: Mapping[str, int | None]
    max_states: int | None = None
    flexible: frozenset[str] = frozenset()
    reduction: Reduction | None = field(default=None, kw_only=True)
    capped: frozenset[str] = field(default=frozenset(), kw_only=True)


def _is_tuple(_: object, attribute: "Attribute[Any]", value: object) -> None:
    check_tuple(attribute.name, value)


@frozen(repr=False)
class Scenario:
    """A parameterized system with the properties that it must satisfy.

    Args:
        name: The name in reports.
        summary: A one-sentence description.
        parameters: A tuple of `Parameter`.
        build: ``build(values, protocol)`` returns the `System`. `protocol` is a mutant class, or None.
        properties: A tuple of safety properties and witnesses.
        liveness: A tuple of liveness properties.
        mutation_tests: A tuple of results of `mutation_test`.
        protocol: The class with the correct rules, from which mutants derive.
        expected: The expected verdict.
        check_parameters: Returns an error message for an invalid combination of values, or None.
        description: Controls how traces are displayed.
        never: Properties and action kinds that need not occur.
        play_parameters: Default parameter values for ``seatrial play``.
        independent_properties: Properties whose violation does not stop the search, as a mapping from each
            name to the question that it answers.
        extra_searches: Given the scenario, or one derived from it, returns a tuple of `ExtraSearch`.
        random_parameters: Default parameter values for `Fuzz` and ``seatrial simulate``.
        recovery_steps: Their default length of a recovery check, or 0 for none.
        fuzz_runs: The examples of a `Fuzz` test, unless the user chooses a number.

    Raises:
        WrongUsage: If `parameters`, `properties` or `liveness` is not a tuple.

    Example:
        >>> from seatrial.core.process import Outcome
        >>> from seatrial.core.property import Shape, always
        >>> from seatrial.core.system import Action, ActionKind, System
        >>> def build(values, protocol):
        ...     tick = ActionKind("tick", "the clock ticks", (Action("tick", (("clock", "tick"),)),))
        ...     return System(("clock",), (0,), lambda _, n, e: Outcome((n + 1) % values["hours"]), (tick,))
        >>> @always(Shape.ONE, int, cites="")
        ... def in_range(hour):
        ...     return None if hour < 12 else f"the hour is {hour}"
        >>> clock = Scenario("clock", "A clock.", (Parameter("hours", "dial size", 12),), build, (in_range,))
        >>> from seatrial import check
        >>> print(check(clock).verdict)
        holds
    """

    name: str
    summary: str
    parameters: tuple[Parameter, ...] = field(validator=_is_tuple)
    build: Callable[[Mapping[str, Any], type | None], System] = field(eq=False)
    properties: tuple[Property, ...] = field(validator=_is_tuple)
    liveness: tuple[LivenessProperty, ...] = field(default=(), validator=_is_tuple)
    mutation_tests: tuple[MutationTest, ...] = ()
    protocol: type | None = None
    expected: str = "holds"
    check_parameters: Callable[[Mapping[str, Any]], str | None] = field(default=lambda _: None, eq=False)
    description: Description = field(factory=Description, eq=False)
    never: tuple[str, ...] = ()
    play_parameters: Mapping[str, int | None] = field(factory=dict)
    independent_properties: Mapping[str, str] = field(factory=dict)
    extra_searches: Callable[["Scenario"], tuple[ExtraSearch, ...]] = field(
        default=lambda _: (), kw_only=True, eq=False
    )
    random_parameters: Mapping[str, int | None] = field(factory=dict, kw_only=True)
    recovery_steps: int = field(default=0, kw_only=True)
    fuzz_runs: int = field(default=100, kw_only=True)

    def __init_subclass__(cls) -> None:
        refuse_former_names(cls)

    def __repr__(self) -> str:
        return f"<Scenario {self.name}>"

    def describe_mutant(self, protocol: type, name: str) -> Mutant:
        """Describe a subclass of the protocol as a mutant; raises TypeError unless it overrides a rule."""
        return mutant_of(protocol, name=name, correct=self.protocol)

    def observe_mutant(self, mutant: Mutant) -> Sequence[str]:
        """Return the `Probe.overrides` of a mutant. Those that are not rules must then set its probe."""
        return mutant.rules

    def adopt_mutant(self, protocol: type) -> type | None:
        """Return a mutant of a related protocol as a subclass of this one's, or None if it is unrelated.

        Raises TypeError, with the reason, if its rule does not apply here.
        """
        return None

    def correct_rules(self, mutant: type) -> type | None:
        """Return the protocol with which a mutant's run is compared, or None for the scenario's own."""
        return None

    def find_mutation_test(self, mutant: type | str | None) -> MutationTest | None:
        """Return the scenario's own test of a mutant class or name, if it has one."""
        tests = (test for test in self.mutation_tests if mutant in (test.mutant.name, test.mutant.protocol))
        return next(tests, None)

    def parameter_hint(self, name: str) -> str | None:
        """Return a remedy for a parameter that the scenario does not have, if there is a specific one."""
        return None

    def unknown_parameter(self, name: str, known: Sequence[str]) -> WrongUsage:
        """Return the error for a parameter that is not among the `known` ones."""
        if hint := self.parameter_hint(name.replace("_", "-")):
            return WrongUsage(f"{self.name} has no parameter {name!r}; {hint}")
        return unknown_name("parameter", name, known, owner=self.name)

    def recovery(self, values: Mapping[str, Any], system: System) -> Recovery | None:
        """Return the scenario's own recovery check for a system that it has built, if it has one."""
        return None

    def settled_goals(self) -> Sequence[Property]:
        """Return the goals that a trace can leave unmet in its last state. A goal may have several forms."""
        model = self.failure_model()
        return () if model is None else tuple(model.goals.values())

    def failure_model(self) -> type[FailureModel] | None:
        """Return the model for a search over sequences of failures, if the scenario has one."""
        return None

    def parameters_for_added(self, given: Mapping[str, object]) -> Mapping[str, int]:
        """Return the values that parameters get in place of their defaults if the user adds a property."""
        return {}

    def restricted(
        self,
        system: System,
        values: Mapping[str, Any],
        categories: Collection[str] | None,
        *,
        is_timely: bool,
    ) -> System:
        """Return a system whose runs keep the user's assumptions about faults. Scripts ignore those.

        `categories` selects the faults. In a run that `is_timely`, no timeout expires without a fault.
        """
        return system

    def report_notes(self, context: ReportContext) -> Iterable[Note]:
        """Return the scenario's notes for a report, such as its model and its omissions, after a search."""
        return ()

    def impossible(self, parameters: Mapping[str, Any]) -> frozenset[str]:
        """Return the witnesses, properties and action kinds that cannot occur at this size."""
        return frozenset()

    def never_received(self, system: System) -> Sequence[str]:
        """Return the names of the message handlers that a search of `system` never ran, if known."""
        return ()

    def handlers(self) -> Collection[str]:
        """Return the names of the message handlers, if known."""
        return ()

    def sent_messages(self, system: System) -> Mapping[str, bool]:
        """Return whether each handler has ever run, of those for which `system` has had a message."""
        return {}

    def ignored_declarations(self, system: System) -> Sequence[str]:
        """Return an error for each declaration of the model that has no effect on `system`."""
        return ()

    def idle_faults(self, system: System) -> Iterable[str]:
        """Return those of the `ignored_declarations` that ask for a fault which cannot occur."""
        return ()

    def ignores(self, system: System, parameter: str) -> bool:
        """Return whether a parameter is known to have no effect, so that no report claims or suggests it."""
        return False

    def prepare_for(self, added: Sequence[object]) -> None:
        """Learn of added properties before the system is built. Called on the result of `at`."""

    def at(self, values: Mapping[str, Any]) -> "Scenario":
        """Return the scenario specialized to these parameter values, on which its properties may depend."""
        return self

    @property
    def all_properties(self) -> tuple[AnyProperty, ...]:
        """The safety properties, witnesses and liveness properties, including ``no-failure``."""
        return (*self.properties, no_failure, *self.liveness)

    def has_other_rules(self, mutant: type | str | None) -> bool:
        """Return whether there is a mutant, or a protocol that is not seatrial's own."""
        return bool(mutant) or self.protocol is None or not self.protocol.__module__.startswith("seatrial.")

    @property
    def has_property(self) -> bool:
        """Whether the scenario declares a safety or liveness property."""
        return bool(self.liveness) or not all(prop.is_witness for prop in self.properties)

    def named(self, name: str) -> tuple[AnyProperty, ...]:
        """Return the property with exactly this name, or else the liveness properties of this family.

        Underscores and hyphens are interchangeable.
        """
        name = name.replace("_", "-")
        exact = tuple(prop for prop in self.all_properties if prop.name.replace("_", "-") == name)
        return exact or tuple(prop for prop in self.liveness if prop.family == name)

    def excused(self, values: Mapping[str, Any], taken: Mapping[str, int]) -> set[str]:
        """Return the properties and action kinds that need not have occurred, given the actions `taken`."""
        return self.not_required(values)

    def not_required(self, values: Mapping[str, Any]) -> set[str]:
        """Return the names in `never`, and those enabled by a parameter that the user has switched off."""
        values = self.with_defaults(values)
        switched_off = (
            p for p in self.parameters if p.enables and values[p.name] == 0 and p.default_value(values) != 0
        )
        disabled = (name for parameter in switched_off for name in parameter.enables)
        return {*self.never, *disabled}

    def kind_of(self, name: str) -> PropertyKind | None:
        """Return the kind of the named property, or None for any other name, such as ``deadlock``."""
        return next((prop.kind for prop in self.all_properties if prop.name == name), None)

    def complete(self, given: Mapping[str, object]) -> dict[str, Any]:
        """Return the `given` parameter values, completed with defaults, but see `OptionalParameter`.

        Raises WrongUsage for an unknown parameter, a value out of range, or an impossible combination.
        """
        names = [parameter.name for parameter in self.parameters]
        for name in given:
            if name not in names:
                raise self.unknown_parameter(name, names)
        for parameter in self.parameters:
            if parameter.name in given:
                given = {**parameter.implied_values(given[parameter.name]), **given}
        values: dict[str, Any] = {}
        for parameter in self.parameters:
            value = given[parameter.name] if parameter.name in given else parameter.default_value(values)
            values[parameter.name] = parameter.validate(value, values)
        problem = self.check_parameters(values)
        if problem is not None:
            raise WrongUsage(problem)
        for parameter in reversed(self.parameters):
            is_optional = isinstance(parameter, OptionalParameter)
            if is_optional and values[parameter.name] == parameter.default_value(values):
                del values[parameter.name]
        return values

    def with_defaults(self, values: Mapping[str, Any]) -> dict[str, Any]:
        """Return the result of `complete` with a value for every parameter, even an `OptionalParameter`."""
        full: dict[str, Any] = {}
        for parameter in self.parameters:
            name = parameter.name
            full[name] = values[name] if name in values else parameter.default_value(full)
        return full

    def display_values(
        self, values: Mapping[str, Any], *, is_brief: bool = False
    ) -> dict[str, ParameterValue]:
        """Return stored parameter values in the form that users type; see also `Parameter.brief_value`."""
        shown = {item.name: item.brief_value if is_brief else item.display_value for item in self.parameters}
        before = {**values, **self.with_defaults(values)}
        return {
            name: shown[name](value, before) if name in shown else value for name, value in values.items()
        }
