"""Resolve a scenario, its parameters and an optional mutant into a model that is ready to check."""

import re
import sys
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from itertools import repeat
from operator import is_
from pkgutil import resolve_name
from types import MappingProxyType
from typing import Any, Self

from attrs import evolve, field, frozen

from seatrial.checker.added import (
    AddedProperty,
    allow_properties,
    has_requirements,
    prepare_scenario,
    refuse_idle_checks,
    with_properties,
)
from seatrial.checker.monitoring.coverage import RuleCoverage, build_with_coverage
from seatrial.checker.monitoring.deviation import RuleCalls
from seatrial.checker.monitoring.monitor import RuleMonitor, build_system
from seatrial.checker.search.liveness.validation import validate_lasso, without_fairness
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Violation
from seatrial.checker.start import ReplayedStory, Start, inherited_properties, recorded_run, start_of
from seatrial.checker.trace.captions import SETTLING
from seatrial.checker.trace.choices import Choices
from seatrial.checker.trace.file import Caption, Trace, make_trace, remember_if_fixed
from seatrial.checker.trace.readings import warn_of_reading
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import no_failure
from seatrial.core.lists import read_names
from seatrial.core.liveness import LivenessProperty
from seatrial.core.moments import Moment
from seatrial.core.note import Note, NoteKind, Output, ReportContext, select, texts_of
from seatrial.core.parameter import Parameter, RoomParameter
from seatrial.core.process import ProcessId
from seatrial.core.property import Property, PropertyKind, Shape
from seatrial.core.recovery import ENDLESS_STEPS, Recovery
from seatrial.core.rule import probe_of, rules_of
from seatrial.core.scenario import Scenario
from seatrial.core.strategy import strategy_of
from seatrial.core.system import Action, System
from seatrial.core.view import warn_without_raising
from seatrial.registry.catalogue import (
    find_listed,
    find_mutant,
    find_properties,
    find_scenario,
    reference_name,
    scenario_name,
    scenario_of,
)
from seatrial.registry.components import COMPONENTS
from seatrial.registry.local import LocalName
from seatrial.registry.modules import is_reference
from seatrial.stored.corrections import as_in_model
from seatrial.stored.history import history_of
from seatrial.stored.names import stored_reference
from seatrial.support.text import Identifier, as_typed, say

OLDER_MODEL = say("this ran on the older model of an earlier release, which has known errors")


@frozen
class CaseSettings:
    """The user's settings that decide which model is checked. `build_case` turns them into a `Case`.

    Attributes:
        scenario: The scenario.
        name: The name by which traces find it.
        given: Parameter values that override the defaults. With a mutant, the defaults are those of its
            mutation test.
        mutant: A mutant class or name, to check instead of the correct protocol.
        property: The name of the only property to check, or several names with commas between them.
        properties: Properties to add to the scenario's.
        start_from: A `Cluster` or a trace, at whose end the case begins. Its parameters and its mutant are
            the defaults, and its added properties are checked too.
        coverage: Whether to count the distinct arguments of each protocol rule, which slows a search.
        is_random: Whether to take the scenario's defaults for random runs.
        asked: The scenario that the user has named, if the mutant has selected `scenario` in its place.
        related: The settings with which the mutant is checked afterwards. `follow_mutant` sets both.
        categories: The categories of a cluster's faults that runs may have, or None for all.
        is_scripted: Whether scripts choose every step, so that `Scenario.restricted` does not apply.
        omits_added: Whether to leave out the added properties, except those of liveness. A cluster's own
            properties are then checked with arbitrary delays.
    """

    scenario: Scenario
    name: str
    given: Mapping[str, object]
    mutant: type | str | None = None
    property: str | None = None
    properties: Sequence[AddedProperty] = field(default=(), converter=allow_properties)
    start_from: Any = None
    coverage: bool = False
    is_random: bool = False
    asked: str | None = None
    related: "tuple[CaseSettings, ...]" = ()
    categories: Collection[str] | None = None
    is_scripted: bool = False
    omits_added: bool = False

    @classmethod
    def of(cls, scenario: Scenario | str, *others: Any, name: str | None = None, **more: Any) -> Self:
        """Return the settings for a scenario or its name. Raises WrongUsage if there is no such scenario."""
        if isinstance(scenario, str):
            name = scenario_name(scenario)
            return cls(find_scenario(name), name, *others, **more)
        found = resolve_scenario(scenario)
        name = name or _importable_name(scenario, find_listed(found.name), found.name)
        return cls(found, name, *others, **more)

    def selected_names(self) -> list[str]:
        """Return the names in `property`, with hyphens for underscores."""
        return [] if self.property is None else read_names(self.property.replace("_", "-"))


def fixes_bounds(scenario: Scenario, mutant: type | str | None, start: object, *, has_witness: bool) -> bool:
    """Return whether a check keeps to the given bounds, and so leaves out the scenario's extra searches.

    It does for a mutant that has a mutation test, for a starting run, and for a selected witness.
    """
    return scenario.find_mutation_test(mutant) is not None or start is not None or has_witness


def follow_mutant(settings: CaseSettings) -> CaseSettings:
    """Return the settings with `related` set to the other scenarios that exercise the mutant's changed rules.

    If the user's scenario refuses the mutant, or lacks the selected property, the first suitable scenario
    replaces it.
    """
    if not isinstance(settings.mutant, type | str) or settings.start_from is not None:
        return settings
    scenario = settings.scenario
    candidates = strategy_of(scenario).scenarios_for(settings.mutant)
    names = settings.selected_names()
    with_property = [other for other in candidates if all(map(other.named, names))]
    first, *others = with_property or candidates
    selected = evolve(settings, scenario=first, name=first.name, asked=scenario.name)
    # The user's properties may not suit the others, so they are checked there only if one is selected.
    properties = () if with_property else settings.properties
    related = tuple(
        evolve(selected, scenario=other, name=other.name, properties=properties) for other in others
    )
    return evolve(settings if first.name == scenario.name else selected, related=related)


def refusal_note(related: CaseSettings, error: WrongUsage) -> Note:
    """Return the note for a related scenario that refuses the user's settings, and is therefore skipped."""
    return Note(NoteKind.REMARK, say("{} could not run: {}.", related.name, str(error).rstrip(".?")))


@frozen(repr=False)
class Case:
    """A built model and the properties to check on it.

    Attributes:
        name: The name that traces use to find the scenario again.
        checked: The selected safety properties, and the witnesses (reachability properties).
        liveness: The selected liveness properties.
        witness: The witness selected with ``--property``, if any. It is checked as an invariant ("never
            reached"), so that the counterexample is a run that reaches it.
        rule_monitor: Records calls of the mutated rule, if there is a mutant.
        coverage: Records which rules are called, if there is no mutant.
        secondary: Properties that get a verdict of their own, such as availability beside safety.
        start: The run after which `system` begins, if the user gave one.
        notes: The notes that searches and stages have added; see `all_notes`.
        choices: Which of the settings that `parameters` omits the user has given.
        unset: The parameters that the user has not set, on which their properties therefore cannot rely.
        origin: The settings from which it was built, with their names resolved.
        goals: The added properties that are judged only in settled states.
        boot: The steps to a cluster's first settled state, if `system` begins there.
        unrestricted: The system before `Scenario.restricted` has changed it, if it has.
    """

    scenario: Scenario
    name: str
    parameters: Mapping[str, Any]
    mutant: str | None
    checked: tuple[Property, ...]
    system: System
    liveness: tuple[LivenessProperty, ...] = ()
    witness: Property | None = None
    rule_monitor: RuleMonitor | None = None
    coverage: RuleCoverage | None = None
    secondary: tuple[Property, ...] = ()
    start: Start | None = None
    notes: tuple[Note, ...] = ()
    choices: Choices = field(factory=Choices)
    unset: frozenset[str] = field(default=frozenset(), kw_only=True, eq=False)
    origin: CaseSettings | None = field(default=None, kw_only=True, eq=False)
    goals: tuple[Property, ...] = field(default=(), kw_only=True)
    boot: tuple[Action, ...] = field(default=(), kw_only=True)
    unrestricted: System | None = field(default=None, kw_only=True, eq=False)

    def rebuilt(self, values: Mapping[str, object], **changes: Any) -> "Case":
        """Return this case with other parameter values, and any `changes` to its other settings.

        The values are seatrial's choice rather than the user's, so they add nothing to `choices`.
        """
        assert self.origin is not None
        given = {**self.values, **values}
        case = build_case(evolve(self.origin, given=given, **changes))
        return evolve(case, choices=self.choices, unset=self.unset)

    @property
    def values(self) -> dict[str, Any]:
        """The value of every parameter, including the optional ones that `parameters` omits."""
        return self.scenario.with_defaults(self.parameters)

    @property
    def shown_parameters(self) -> dict[str, Any]:
        """The `parameters`, with their values as users type them."""
        return self.scenario.display_values(self.parameters, is_brief=True)

    def parameters_at_zero(self) -> list[Parameter]:
        """Return the parameters whose value 0 may turn a fault or a feature off."""
        values = self.values
        return [
            parameter
            for parameter in self.scenario.parameters
            if values[parameter.name] == 0 and not self.scenario.ignores(self.whole_system, parameter.name)
        ]

    @property
    def whole_system(self) -> System:
        """The system on which traces run: from the scenario's own initial state."""
        return (self.unrestricted or self.system) if self.start is None else self.start.system

    @property
    def earlier_actions(self) -> tuple[Action, ...]:
        """The steps from the initial state of `whole_system` to that of `system`."""
        return self.boot if self.start is None else self.start.actions

    @property
    def requirements(self) -> list[Property]:
        """The added properties of states and steps that are checked, including the `goals`."""
        return [prop for prop in (*self.checked, *self.goals) if prop.source is not None]

    @property
    def is_timely(self) -> bool:
        """Whether timeouts expire only after a fault, as they do in a cluster that has `requirements`."""
        return bool(self.requirements) and self.scenario.failure_model() is not None and not self.is_outdated

    def with_any_timing(self) -> "Case":
        """Return the case in which the scenario's own properties are checked with arbitrary delays."""
        assert self.origin is not None
        return build_case(evolve(self.origin, omits_added=True)) if self.is_timely else self

    @property
    def recovery_steps(self) -> int:
        """The default length of the recovery after a random run. Only a recovery judges the `goals`."""
        return self.scenario.recovery_steps or (ENDLESS_STEPS if self.goals else 0)

    @property
    def chosen_parameters(self) -> Mapping[str, Any]:
        """The values that rebuild this case: `parameters`, plus capacities explicitly set to the default."""
        return self.choices.added_to(self.parameters, self.scenario)

    @property
    def added(self) -> list[str]:
        """The names of the properties that the user has added to the scenario."""
        return [prop.name for prop in self.scenario.all_properties if prop.source is not None]

    @property
    def has_users_code(self) -> bool:
        """Whether there is a property or a mutant that is not one of seatrial's own."""
        return bool(self.added) or is_reference(self.mutant)

    @property
    def is_outdated(self) -> bool:
        """Whether the parameters select the model of an earlier release."""
        return history_of(self.scenario).is_outdated(self.parameters)

    @property
    def has_own_bounds(self) -> bool:
        """Whether a check keeps to the bounds of this case; see the function `fixes_bounds`."""
        return fixes_bounds(self.scenario, self.mutant, self.start, has_witness=self.witness is not None)

    def recovery(self) -> Recovery | None:
        """Return the scenario's own recovery check, if it has one."""
        return self.scenario.recovery(self.parameters, self.whole_system)

    def settings(self) -> dict[str, Json]:
        """Return the parameter values, added properties and starting trace that a checkpoint must match."""
        values = self.scenario.display_values(self.values)
        settings: dict[str, Json] = {
            "added properties": self.added,
            "start": self.start and self.start.trace.id,
        }
        return values | {name: value for name, value in settings.items() if value}

    @property
    def fixed(self) -> tuple[str, ...]:
        return self.choices.fixed

    @property
    def warnings(self) -> tuple[str, ...]:
        """The texts of the `notes`."""
        return tuple(texts_of(select(self.notes, Output.REPORT)))

    @property
    def context(self) -> ReportContext:
        return ReportContext(self.parameters, self.mutant, self.origin.given if self.origin else {})

    def all_notes(self, context: ReportContext | None = None) -> Iterator[Note]:
        """Yield the `notes`, those of the scenario, and those on how the case differs from a plain one."""
        if self.origin and self.origin.asked:
            names = Identifier(self.name), Identifier(self.origin.asked)
            text = say("The mutant ran in {}, because {} may not exercise its change.", *names)
            yield Note(NoteKind.REMARK, text)
        yield from self.notes
        for ignored in self.scenario.ignored_declarations(self.whole_system):
            yield Note(NoteKind.IGNORED, Identifier(ignored), outputs=Output.JSON)  # `review` has warned
        yield from self.scenario.report_notes(context or self.context)
        if self.is_outdated:
            yield Note(NoteKind.REMARK, OLDER_MODEL)
        if self.start is not None:
            steps = len(self.start.actions)
            text = say("only runs that continue {} after step {} were checked", self.start.trace.id, steps)
            yield Note(NoteKind.REMARK, text)

    def remarks(self) -> list[str]:
        """Return the sentences that directly follow the verdict, which are ``remarks`` in JSON."""
        return texts_of(
            select(self.all_notes(), Output.JSON, {NoteKind.LAPSE, NoteKind.REMARK, NoteKind.SURVIVOR})
        )

    def review(self, violation: Violation | None) -> list[Note]:
        """Raise WrongUsage for a declaration that had no effect. After a safety violation, only warn.

        Returns a note for each function that may be a property without its decorator.
        """
        is_unsafe = violation is not None and any(prop.name == violation.property for prop in self.checked)
        for ignored in self.scenario.ignored_declarations(self.whole_system):
            if not is_unsafe:
                raise WrongUsage(ignored)
            warn_without_raising(ignored, stacklevel=1)
        if violation is None and hasattr(self.scenario, "source"):  # a Python model
            from seatrial.checker.undecorated import review_undecorated  # noqa: PLC0415  # slow to import

            return list(review_undecorated(self.scenario, self.parameters))
        return []

    def survival_note(self, runs: int) -> Note:
        """Return the note "It also survived in <this scenario>", for the main report of a mutant."""
        text = say("It also survived a search of {}.", Identifier(self.name))
        if runs:
            text = say("It also survived in {} (random runs: {}).", Identifier(self.name), f"{runs:,}")
        return Note(NoteKind.SURVIVOR, text)

    def with_notes(self, *notes: Note) -> "Case":
        return evolve(self, notes=(*self.notes, *notes))

    def __repr__(self) -> str:
        return f"Case(name={self.name!r}, parameters={self.parameters!r}, mutant={self.mutant!r})"

    def trace_of(self, violation: Violation, *, fair: bool = True) -> Trace:
        """Return the trace of a violation that was found on `system`."""
        prop = next((prop for prop in self.scenario.all_properties if prop.name == violation.property), None)
        captions: tuple[Caption, ...] = ()
        length = len(self.earlier_actions)
        if self.start is not None or self.boot:
            loop = None if violation.loop is None else violation.loop + length
            violation = evolve(violation, actions=(*self.earlier_actions, *violation.actions), loop=loop)
            if isinstance(prop, LivenessProperty):  # its message has step numbers
                assumed = prop if fair else without_fairness(prop)
                validation = validate_lasso(self.whole_system, assumed, violation.actions, loop)
                violation = evolve(violation, message=validation.message or violation.message)
        if self.boot:
            kinds = {kind.name for kind in self.whole_system.kinds if kind.fault or kind.repair}
            steps = enumerate(violation.actions)
            reword = self.scenario.description.reword
            incidents = (
                Caption(index, str(reword(str(step)))) for index, step in steps if step.kind in kinds
            )
            captions = (Caption(0, SETTLING), *incidents)
        if self.start is not None:
            captions = tuple(caption for caption in self.start.trace.captions if caption.start < length)
            story = as_typed(self.start.trace.title or self.start.trace.id)
            captions += (Caption(length, say("After {}", story)),)
        parameters = history_of(self.scenario).to_stored(self.parameters)
        trace = make_trace(self.name, parameters, self.mutant, self.whole_system, violation, fair=fair)
        source = prop.source if prop else None
        trace = evolve(trace, captions=captions, property_source=source, settled=prop in self.goals)
        return self.choices.written_to(trace, self.scenario)

    def without_secondary(self) -> "Case":
        """Return a copy in which violations of `secondary` properties do not stop the search."""
        checked = (
            evolve(prop, kind=PropertyKind.SOMETIMES) if prop in self.secondary else prop
            for prop in self.checked
        )
        return evolve(self, checked=tuple(checked))

    def checking_determinism(self) -> AbstractContextManager[None]:
        """Return a context manager that raises WrongUsage on exit if the mutated rule is not pure."""
        return nullcontext() if self.rule_monitor is None else self.rule_monitor.checking_determinism()

    def rule_calls(self) -> RuleCalls | None:
        """Return call statistics for the mutated rule, or None without a mutant."""
        return None if self.rule_monitor is None else self.rule_monitor.rule_calls()

    def uncalled_overrides(self) -> tuple[str, ...]:
        """Return the mutant's rules or methods if none has run so far, in any case of the running check."""
        probe = probe_of(self.mutant)
        return () if probe.has_run else tuple(probe.overrides)


def make_case(*settings: Any, **more: Any) -> Case:
    """Build a case from the arguments of `CaseSettings.of`."""
    return build_case(CaseSettings.of(*settings, **more))


def build_case(settings: CaseSettings) -> Case:
    """Build the model and select its properties. Raises WrongUsage for an unknown name or invalid value."""
    case = _begin(settings) if settings.start_from is None else _continue_story(settings)
    return case if settings.is_scripted else _restrict(case, settings.categories)


def _restrict(case: Case, categories: Collection[str] | None) -> Case:
    """Limit a case to the runs that the user assumes. Those of a cluster begin once it has booted."""
    system = case.system
    boot = resolve_name(COMPONENTS["boot"])(case) if case.is_timely and case.start is None else ()
    if boot:
        settled = states_of(system, boot)[-1]
        system = evolve(system, initial_locals=settled.locals, initial_messages=settled.messages)
    system = case.scenario.restricted(system, case.values, categories, is_timely=case.is_timely)
    return case if system is case.system else evolve(case, system=system, boot=boot, unrestricted=case.system)


def _begin(settings: CaseSettings) -> Case:
    """Build a case that begins in the scenario's initial state."""
    scenario = settings.scenario
    unset = frozenset(parameter.name for parameter in scenario.parameters).difference(settings.given)
    if settings.is_random and not history_of(scenario).is_outdated(settings.given):
        settings = evolve(settings, given={**scenario.random_parameters, **settings.given})
    return evolve(_assemble(settings), unset=unset)


def _continue_story(settings: CaseSettings) -> Case:
    """Build a case that begins where the run in ``start_from`` ends."""
    scenario = settings.scenario
    story = settings.start_from
    is_new = not isinstance(story, ReplayedStory)
    run = recorded_run(story)
    trace = run.trace
    if run.scenario.name != scenario.name:
        raise WrongUsage(f"cannot start {settings.name} from {trace.id}; that is a run of {trace.scenario}")
    remember_if_fixed(trace)  # the report names it by its id
    values = {**_recorded_values(scenario, trace), **settings.given}
    ambiguous = Choices.read(trace, scenario, settings.given).ambiguous
    if is_new:  # a search over events has replayed the story already, and compares the verdicts instead
        story = ReplayedStory(run, inherited_properties(story, trace))
        for parameter, value in ambiguous:
            if value != scenario.with_defaults(values)[parameter]:
                warn_of_reading(trace, scenario, values, parameter, value)
    settings = evolve(settings, given=values, mutant=settings.mutant or trace.mutant, start_from=story)

    def continued_on(model: Scenario) -> Case:
        case = _assemble(evolve(settings, scenario=model), story.added_properties)
        unchecked = [prop for prop in case.without_secondary().checked if prop.source or not story.is_checked]
        start = start_of(run, case.system, unchecked)
        liveness = tuple(part for prop in case.liveness for part in start.remaining(prop))
        choices = evolve(case.choices, ambiguous=ambiguous)
        return evolve(case, system=start.rest(), liveness=liveness, start=start, choices=choices)

    try:
        return continued_on(scenario)
    except WrongUsage:
        earlier = as_in_model(scenario, run.model_number)
        if earlier is scenario:
            raise
    case = continued_on(earlier)
    warn_without_raising(f"{trace.id} continues on an older model with known errors; record it again", 4)
    return case


def unbuilt_case(settings: CaseSettings) -> Case:
    """Return a placeholder for a report, if a limit has interrupted building the model. Never search it."""
    name = settings.name
    mutant = settings.mutant.__qualname__ if isinstance(settings.mutant, type) else settings.mutant
    given: Mapping[str, Any] = settings.given
    system = System((ProcessId(name),), (None,), lambda *_: None, ())
    parameters = tuple(Parameter(key, key, None) for key in given)
    return Case(Scenario(name, name, parameters, lambda *_: system, ()), name, given, mutant, (), system)


def recorded_case(trace: Trace) -> Case:
    """Build the case in which a trace was recorded."""
    scenario = find_scenario(scenario_name(trace.scenario))
    case = make_case(trace.scenario, _recorded_values(scenario, trace), trace.mutant)
    return evolve(case, choices=evolve(case.choices, ambiguous=Choices.read(trace, scenario).ambiguous))


def _recorded_values(scenario: Scenario, trace: Trace) -> Mapping[str, Any]:
    """Return a trace's parameter values, including capacities that the user had set to their defaults."""
    return Choices(trace.fixed).added_to(history_of(scenario).from_stored(trace.parameters), scenario)


@contextmanager
def parameter_values(
    scenario: Scenario, keywords: Mapping[str, Any], others: Mapping[str, str] = MappingProxyType({})
) -> Iterator[dict[str, Any]]:
    """Convert Python keyword arguments to parameter values, such as ``in_flight=2`` to ``{"in-flight": 2}``.

    This context manager yields the converted values. If its block raises WrongUsage, command-line options in
    the message are replaced by the keywords, or by their values in `others`. An unknown or repeated
    keyword raises WrongUsage too.
    """
    __tracebackhide__ = True
    names, written = [parameter.name for parameter in scenario.parameters], dict[str, str]()
    labelled = {parameter.label: parameter.name for parameter in scenario.parameters if parameter.label}
    for keyword in keywords:
        name = keyword if keyword in names else str(keyword).replace("_", "-")
        name = labelled.get(name, name)
        if name not in names:
            shown = [parameter.shown_name for parameter in scenario.parameters]
            known = shown if "-" in str(keyword) else [name.replace("-", "_") for name in shown]
            raise scenario.unknown_parameter(str(keyword), known)
        if name in written:
            raise WrongUsage(f"{written[name]} and {keyword} are the same parameter; remove one")
        written[name] = keyword
    try:
        yield {
            name: int(value) if isinstance(value := keywords[key], bool) else value
            for name, key in written.items()
        }
    except WrongUsage as error:
        options = dict(others) | {
            parameter.option: written.get(parameter.name, parameter.shown_name.replace("-", "_"))
            for parameter in scenario.parameters
        }
        text = re.sub(r"--(set |method )?[\w-]+", lambda match: options.get(match[0], match[0]), str(error))
        error.args = (text,) if text != str(error) else error.args
        raise


def resolve_scenario(value: object) -> Scenario:
    """Return the scenario for a name or an object. Raises WrongUsage if it is not one."""
    found = find_scenario(value) if isinstance(value, str) else scenario_of(value)
    if not isinstance(found, Scenario):
        name = getattr(value, "__name__", f"an object of type {type(value).__name__}")
        raise WrongUsage(
            f"{name} is not a scenario; decorate a function that returns a System with @scenario"
        )
    return found


def build_by_name(
    name: str, given: Mapping[str, object], mutant: str | None, only: str | None
) -> tuple[System, Sequence[Property]]:
    """Build a system and its properties from names, for a worker of a distributed search."""
    case = make_case(name, given, mutant, only)
    return case.system, case.checked


def _assemble(settings: CaseSettings, inherited: Sequence[AddedProperty] = ()) -> Case:
    """Build a case from its initial state. The `inherited` properties are those of a starting run."""
    scenario = settings.scenario
    name = settings.name
    mutant = settings.mutant
    given = settings.given
    properties = settings.properties
    selection = settings.property
    unchecked_mutant: object = mutant
    if not isinstance(unchecked_mutant, type | str | None):
        kind = type(mutant).__name__
        raise WrongUsage(f"the mutant is an instance of {kind}; pass the class itself: mutant={kind}")
    if isinstance(mutant, type):
        known = {test.mutant.name: test.mutant.protocol for test in scenario.mutation_tests}
        mutant = _importable_name(mutant, known, mutant.__name__)
    elif mutant is not None:
        mutant = reference_name(mutant)
    origin = evolve(settings, mutant=mutant)
    mutation, defaults = find_mutant(scenario, mutant) if mutant is not None else (None, {})
    implied = scenario.parameters_for_added(given) if has_requirements([*properties, *inherited]) else {}
    parameters = scenario.complete({**defaults, **given, **({} if settings.omits_added else implied)})
    scenario = evolve(scenario.at(parameters), mutation_tests=scenario.mutation_tests)
    prepare_scenario(scenario, [*properties, *inherited])
    if mutation is not None:
        probe_of(mutation.name).overrides = scenario.observe_mutant(mutation)
    rule_monitor, coverage = None, None
    if mutation is None and scenario.protocol is not None and rules_of(scenario.protocol):
        system, coverage = build_with_coverage(
            scenario, parameters, scenario.protocol, counts=settings.coverage
        )
    else:
        system, rule_monitor = build_system(scenario, parameters, mutation)
    _validate_properties(scenario, name, system)
    if (extended := with_properties(scenario, system, properties, inherited)) is not scenario:
        _validate_properties(scenario := extended, name, system)
        refuse_idle_checks(scenario)
    checked, liveness, witness = (*scenario.properties, no_failure), scenario.liveness, None
    if selection is not None:
        selected = _select_properties(scenario, selection)
        only, has_added = selected[0], any(prop.source for prop in selected)
        added = [prop for prop in scenario.all_properties if prop.source and not has_added]
        liveness = tuple(prop for prop in liveness if prop in {*selected, *added})
        checked = tuple(
            prop for prop in checked if prop in {*selected, *added, no_failure} or prop.is_witness
        )
        if isinstance(only, Property) and only.is_witness:
            if added:
                raise WrongUsage(
                    f"a search for the witness {only.name} would not check {added[0].name}; run two checks"
                )
            witness, is_step = only, only.shape in {Shape.STEP, Shape.TRANSITION}
            checked = (
                evolve(only, kind=PropertyKind.STEP if is_step else PropertyKind.ALWAYS),
                no_failure,
            )
    secondary = tuple(
        prop for prop in checked if prop.name in scenario.independent_properties and selection is None
    )
    rooms = (item.name for item in scenario.parameters if isinstance(item, RoomParameter))
    fixed = tuple(room for room in rooms if room in given and room not in parameters)
    case = Case(
        scenario,
        name,
        parameters,
        mutant,
        checked,
        system,
        liveness,
        witness,
        rule_monitor,
        coverage,
        secondary,
        choices=Choices(fixed),
        origin=origin,
    )
    return _by_moment(case, omits_added=settings.omits_added)


def _by_moment(case: Case, *, omits_added: bool) -> Case:
    """Move the properties of settled states to `Case.goals`. Raises WrongUsage if nothing can judge them."""
    properties = [prop for prop in case.checked if prop.source is None or not omits_added]
    goals = tuple(prop for prop in properties if prop.moment is not Moment.EVERY_STEP)
    if goals and case.recovery() is None:
        raise WrongUsage(
            f"{case.name} has no recovery after which {goals[0].name} could be judged; remove its "
            f"@{goals[0].moment.value}, so that it is checked after every step"
        )
    return evolve(case, checked=tuple(prop for prop in properties if prop not in goals), goals=goals)


def _select_properties(scenario: Scenario, names: str) -> tuple[Property | LivenessProperty, ...]:
    """Return the properties with one name, or with several that are separated by commas."""
    listed = [names] if scenario.named(names) else [*dict.fromkeys(read_names(names))]
    selected = tuple(prop for name in listed for prop in find_properties(scenario, name))
    for prop in selected:
        if prop.is_witness and len(listed) > 1:
            raise WrongUsage(f"a search for the witness {prop.name} checks no other property; run two checks")
    return selected


def _importable_name(target: object, known: Mapping[str, object], fallback: str) -> str:
    """Return the catalogue name or ``module:attribute`` reference of a scenario or mutant.

    An object with neither gets a `LocalName`: its traces replay from memory, but not from a file.
    """
    for name, value in known.items():
        if value is target:
            return name
    for module in list(sys.modules.values()):
        members = getattr(module, "__dict__", {})
        if not any(map(is_, members.values(), repeat(target))):  # much faster than the loop below
            continue
        for name, value in list(members.items()):
            if value is target and not re.fullmatch(r"_+\d*", name):  # a notebook's output history
                return stored_reference(f"{module.__name__}:{name}")
    return LocalName.of(target, fallback)


def _validate_properties(scenario: Scenario, name: str, system: System) -> None:
    """Raise WrongUsage if a property has the wrong type, a duplicate name or no matching process."""
    fields: dict[str, tuple[object, type]] = {
        "properties": (scenario.properties, Property),
        "liveness": (scenario.liveness, LivenessProperty),
    }
    for key, (value, kind) in fields.items():
        if not isinstance(value, tuple | list) or not all(isinstance(prop, kind) for prop in value):
            raise WrongUsage(f"{key} of {name} must be a tuple of {kind.__name__}, not {value!r}")
    for prop_name, count in Counter(prop.name for prop in scenario.all_properties).items():
        if count > 1:
            raise WrongUsage(f"{name} has {count} properties named {prop_name}; give each a unique name")
    process_types = tuple(dict.fromkeys(type(local) for local in system.initial().locals))
    for prop in scenario.liveness:
        if not system.start_kind and not any(issubclass(process, prop.of) for process in process_types):
            raise WrongUsage(
                f"{prop.name} applies to {prop.of.__name__}, but {name} has no such process; use one of: "
                f"{', '.join(process.__name__ for process in process_types)}"
            )
