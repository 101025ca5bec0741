"""The scenario of a Python model: a function that returns a `System`, and its properties."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache, partial
from inspect import isfunction, unwrap
from operator import itemgetter
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, TypeVar, cast, overload

from attrs import evolve, frozen

from seatrial.core import system as core
from seatrial.core.argument import Argument
from seatrial.core.encoding import Json, encode
from seatrial.core.errors import ModelError, WrongUsage, unknown_name
from seatrial.core.interpreter import require_tested_python
from seatrial.core.liveness import LivenessProperty, TemporalOperator
from seatrial.core.note import Note, NoteKind, ReportContext
from seatrial.core.parameter import Parameter
from seatrial.core.property import Property, PropertyKind
from seatrial.core.rule import Mutant, description_of, probe_of
from seatrial.core.scenario import Description, Fields
from seatrial.core.scenario import Scenario as CoreScenario
from seatrial.objects import earlier_models
from seatrial.objects.construction.budgets import Surroundings
from seatrial.objects.declarations.build import BUILD, Build
from seatrial.objects.declarations.fields import user_bases
from seatrial.objects.declarations.marks import action_methods
from seatrial.objects.guard.determinism import evaluate
from seatrial.objects.history import linearizable
from seatrial.objects.inspection.bytecode import defined_at
from seatrial.objects.inspection.origin import is_generated, is_user_module, user_location
from seatrial.objects.message import UNBOUND, Call, handler_label, handler_of, remote_only_handlers
from seatrial.objects.predicates.properties import PropertyDefinition, PropertyFunction, property_functions
from seatrial.objects.process import MUTANT, Participant, Process, handler_names, mutant_base
from seatrial.objects.review import ignored_declarations
from seatrial.objects.review.build import idle_faults, is_idle_parameter
from seatrial.objects.state.scope import SCOPE, Scope, clear_caches
from seatrial.objects.state.snapshot import Thawer
from seatrial.objects.state.survey import register_function
from seatrial.objects.steps.actions import ANY_ACTION, compile_system, kind_names
from seatrial.objects.steps.anonymous import Mailbox
from seatrial.objects.steps.events import Dequeue, Do, Offer, With, call_of
from seatrial.objects.steps.start import Unstarted
from seatrial.objects.system import MAILBOX, State, System
from seatrial.objects.timeline import timelines
from seatrial.objects.vacuity import expects_messages, kinds_without_arguments, kinds_without_peers
from seatrial.objects.view import ProcessesView
from seatrial.registry.catalogue import property_name
from seatrial.stored.history import History, history_of
from seatrial.stored.migrations import mentions_instance
from seatrial.support.annotations import class_annotations, signature
from seatrial.support.text import Identifier, say

__all__ = ["ObjectDescription"]

F = TypeVar("F", bound=PropertyFunction)

_OMITTED: Any = object()
"""The default for the function that a decorator takes, which shows that it was written with parentheses."""


class Scenario:
    """A system with its parameters and properties. Create one with `scenario`.

    Each decorator below adds a function as a property and returns it unchanged, or raises `WrongUsage` if it
    is not callable. The function's parameters select processes, by name or by annotation, and scenario
    parameters. It returns a bool or a violation message, or uses ``assert``.

    Attributes:
        never: Names of properties and action kinds that need not occur.
        enables: For each parameter, the names that need not occur if the user sets it to 0.
        wide: For each parameter that only keeps a search small, a larger value that random runs also try.
        description: Controls how traces display states and messages.

    Example:
        >>> class Counter(Process):
        ...     n = 0
        ...     @will
        ...     def count(self):
        ...         self.n = min(self.n + 1, 3)
        >>> model = scenario(lambda: System(counter=Counter()))
        >>> @model.always
        ... def bounded(counter):
        ...     return counter.n <= 3
        >>> _ = model.each_step(lambda before, after: after.n > before.n)
        >>> _ = model.sometimes(lambda counter: counter.n == 2)
        >>> _ = model.eventually(lambda counter: counter.n == 2, after=lambda counter: counter.n == 1)
        >>> _ = model.always_eventually(lambda counter: counter.n > 0)
        >>> _ = model.eventually_always(lambda counter: counter.n == 3)
        >>> print(check(model).verdict)
        holds
    """

    def __init__(self, make: Callable[..., System]) -> None:
        if not callable(make):
            raise WrongUsage("@scenario takes no arguments; put it on a function that returns a System")
        self.make = make
        self.name = property_name(make)
        self.definitions: list[PropertyDefinition] = []
        self.enables: Mapping[str, Collection[str]] = {}
        self.wide: Mapping[str, int] = {}
        self.never: Collection[str] = ()
        self.description: Description = ObjectDescription()

    if not TYPE_CHECKING:  # a type checker would accept every name

        def __setattr__(self, name: str, value: object) -> None:
            if name == "statements":  # nothing reads it, so the check would pass without those properties
                raise WrongUsage("statements is now called definitions; assign the properties to that")
            super().__setattr__(name, value)

    def __repr__(self) -> str:
        return f"<Scenario {self.name}>"

    def always(self, function: F = _OMITTED) -> F:
        """Add an invariant, which must hold in every reachable state."""
        return self._add(function, PropertyKind.ALWAYS)

    def each_step(self, function: F = _OMITTED) -> F:
        """Add a property of every step that changes a process: ``def f(before: Server, after: Server)``."""
        return self._add(function, PropertyKind.STEP)

    def sometimes(self, function: F = _OMITTED) -> F:
        """Add a reachability property (a witness). If no state satisfies it, the verdict is vacuous."""
        return self._add(function, PropertyKind.SOMETIMES)

    @overload
    def eventually(self, function: F, *, after: PropertyFunction | None = None) -> F: ...
    @overload
    def eventually(self, *, after: PropertyFunction | None = None) -> Callable[[F], F]: ...
    def eventually(self, function: Any = _OMITTED, *, after: PropertyFunction | None = None) -> Any:
        """Add a goal that every fair run must reach; with ``after=``, whenever that function is true."""
        return self._add(
            function, TemporalOperator.EVENTUALLY if after is None else TemporalOperator.LEADS_TO, after
        )

    def always_eventually(self, function: F = _OMITTED) -> F:
        """Add a goal that every fair run must reach infinitely often."""
        return self._add(function, TemporalOperator.ALWAYS_EVENTUALLY)

    def eventually_always(self, function: F = _OMITTED) -> F:
        """Add a goal that must hold from some point on in every fair run."""
        return self._add(function, TemporalOperator.EVENTUALLY_ALWAYS)

    def _add(
        self, function: F, when: PropertyKind | TemporalOperator, after: PropertyFunction | None = None
    ) -> F:
        if function is _OMITTED:
            return cast("F", partial(self._add, when=when, after=after))
        if function is linearizable:
            raise WrongUsage("linearizable needs a specification; write always(linearizable(YourClass))")
        given: list[object] = [function] if after is None else [function, after]
        for value in given:
            if not callable(value):
                raise WrongUsage(f"a property or trigger of {self.name} is {value!r}; pass a function")
        name = property_name(function)
        if getattr(function, "__name__", "<lambda>") == "<lambda>":  # anonymous, so number the repeats
            earlier = sum(property_name(definition.function) == name for definition in self.definitions)
            name += f"-{earlier + 1}" if earlier else ""
        if BUILD.get() and any(definition.name == name for definition in self.definitions):
            raise WrongUsage(
                f"{name} is added each time a system is built; define it after the scenario function"
            )
        self.definitions.append(PropertyDefinition(name, function, when, after))
        if (witness := getattr(function, "witness_", None)) is not None:  # see `linearizable`
            self.sometimes(witness)
        return function

    def name_of(self, prop: object) -> str:
        """Return the name of a property that is given as its function or by name."""
        names = (definition.name for definition in self.definitions if definition.function is prop)
        return next(names, property_name(prop))

    def arguments(self, parameters: Mapping[str, Any]) -> dict[str, Any]:
        """Return the keyword arguments of the scenario function, given the parameters by command-line name.

        Hyphens become underscores, and an integer becomes a bool where the default is one.
        """
        return {
            name: type(parameter.default)(parameters[name.replace("_", "-")])
            for name, parameter in signature(self.make).parameters.items()
        }

    def system(
        self, parameters: Mapping[str, Any], mutant: type | None = None, scope: Scope | None = None
    ) -> System:
        """Build the system, with `mutant` in place of its base class.

        `scope` is that of an earlier build in the same check. It identifies the defaults that are sentinels.
        """
        SCOPE.set(scope.derive() if scope else Scope())
        if scope is None:
            clear_caches()
            for function in property_functions(self.definitions):
                register_function(function)

        def attempt(call: Callable[..., Any]) -> System:
            build = Build(self, parameters, created={})
            BUILD.set(build)
            system = call(self.make, **self.arguments(parameters))
            if not isinstance(system, System):
                found = "None" if system is None else f"a {type(system).__name__}"
                raise WrongUsage(
                    f"{self.name}{defined_at(self.make)} returns {found}; return one System(...)"
                )
            system.build = build
            return system

        token = MUTANT.set(mutant)
        build_token = BUILD.set(None)
        try:
            system = evaluate(attempt, _initial_states, is_setup=True)
        except (ModelError, WrongUsage) as error:
            where = "" if ", line " in str(error) else user_location(error)
            raise WrongUsage(f"{error} ({where})" if where else str(error)) from None
        finally:
            MUTANT.reset(token)
            BUILD.reset(build_token)
        if mutant is not None and not any(
            isinstance(process, mutant) for process in system.participants.values()
        ):
            raise WrongUsage(
                f"{mutant.__name__} replaces no process or shared object, because {self.name} has no "
                f"{mutant_base(mutant).__name__}; derive the mutant from a class in the System"
            )
        return system

    def as_scenario(self) -> CoreScenario:
        """Compile the scenario for the engines, with its default parameters."""
        declared = signature(self.make).parameters
        for name in (*self.enables, *self.wide):
            if name not in declared:
                raise unknown_name("parameter", name, declared, owner=self.name)
        with _locating(self.make):
            parameters = tuple(
                _parameter(given, self.enables.get(name, ()), self.wide.get(name, 0))
                for name, given in declared.items()
            )
        return _compile(self, parameters, {parameter.name: parameter.default for parameter in parameters})


def scenario(make: Callable[..., System] = _OMITTED) -> Scenario:
    """Turn a function that returns a `System` into a `Scenario`.

    Args:
        make: The function. Each of its parameters needs an int or bool default, and becomes a command-line
            option and a keyword argument of `check`.

    Returns:
        The scenario, whose decorators add properties.

    Raises:
        WrongUsage: If `make` is not callable.

    Example:
        >>> class Server(Process):
        ...     term = 0
        >>> @scenario
        ... def cluster(servers=3):
        ...     return System(servers=[Server() for _ in range(servers)])
    """
    return cast("Scenario", Scenario) if make is _OMITTED else Scenario(make)


@contextmanager
def _locating(make: Callable[..., System]) -> Iterator[None]:
    """Add the location of the scenario function to errors that have none."""
    try:
        yield
    except WrongUsage as error:
        if ", line " in str(error):
            raise
        raise WrongUsage(f"{error}{defined_at(make)}") from None


def _is_written_by_user(method: Any) -> bool:
    """Return whether a class attribute is a method that neither Python nor a library has generated."""
    function = unwrap(method) if isfunction(method) else None
    if not isfunction(function) or function.__name__ == "__annotate__":
        return False
    return is_user_module(function.__globals__) and not is_generated(function.__code__)


def _objects_of(system: core.System) -> System:
    """Return the system of objects that a core system was compiled from."""
    return next(state.system_ for state in system.initial_locals if isinstance(state, State | Unstarted))


def _initial_states(system: System) -> object:
    """Return the initial states in a form that is comparable between two builds of a system."""
    return {name: [*map(encode, state.snapshots_of_())] for name, state in system.start.items()}


def _parameter(given: Any, enables: Collection[str], wide: int) -> Parameter:
    if not isinstance(given.default, int):
        found = "has no default" if given.default is given.empty else f"is {given.default!r}"
        raise WrongUsage(
            f"the parameter {given.name} {found}; give it an int or bool default: {given.name}=1"
        )
    maximum = 1 if isinstance(given.default, bool) else None
    name = given.name.replace("_", "-")
    names = (enables,) if isinstance(enables, str) else tuple(enables)
    if type(wide) is not int or wide < 0:
        raise WrongUsage(f"the wide value of {given.name} is {wide!r}; use an integer above its default")
    return Argument(
        name,
        name.replace("-", " "),
        int(given.default),
        maximum=maximum,
        enables=names,
        wide=wide,
        is_fault=name in {"crashes", "losses", "duplicates", "cuts"},
    )


def _compile(source: Scenario, parameters: tuple[Parameter, ...], values: Mapping[str, Any]) -> CoreScenario:
    """Return the engines' form of a scenario, with its properties bound to the processes for some `values`.

    The values of the parameters matter because they decide which processes exist.
    """
    require_tested_python("checking a Python model rewrites its bytecode")
    system, arguments = source.system(values), source.arguments(values)
    properties = [prop for definition in source.definitions for prop in definition.compile(system, arguments)]
    impossible_kinds = tuple(kinds_without_arguments(system))

    def build(given: Mapping[str, Any], mutant: type | None) -> core.System:
        with _locating(source.make):
            built = source.system(given, mutant, system.scope)
            built.records_messages = system.records_messages  # compiling a property may have set it
            return compile_system(built)

    return _Compiled(
        name=source.name,
        summary=description_of(source.make) or source.name,
        parameters=parameters,
        build=build,
        properties=tuple(prop for prop in properties if isinstance(prop, Property)),
        liveness=tuple(prop for prop in properties if isinstance(prop, LivenessProperty)),
        protocol=Participant,
        description=source.description,
        never=(source.never,) if isinstance(source.never, str) else tuple(source.never),
        source=source,
        scope=system.scope,
        is_ordered=system.ordered,
        classes=system.classes,
        action_kinds=frozenset(kind_names(system).values()),
        impossible_kinds=impossible_kinds,
        peerless_kinds=kinds_without_peers(system),
        expects_messages=cache(
            partial(expects_messages, system, [source.make, *property_functions(source.definitions)])
        ),
    )


@frozen(repr=False, eq=False, kw_only=True)
class _Compiled(CoreScenario):
    """A compiled Python model. Any subclass of one of its process or shared classes can be a mutant.

    It is compared only by the fields of its base class.
    """

    source: Scenario
    scope: Scope
    is_ordered: bool
    classes: Mapping[str, type]
    """The class of each process, by name."""
    action_kinds: Collection[str]
    impossible_kinds: tuple[str, ...]
    peerless_kinds: Collection[str]
    expects_messages: Callable[[], bool]

    def not_required(self, values: Mapping[str, Any]) -> set[str]:
        unexpected = set() if self.expects_messages() else {"deliver"}
        if not self.action_kinds:
            unexpected.add(ANY_ACTION)
        return super().not_required(values).union(self.impossible_kinds, self.peerless_kinds, unexpected)

    def excused(self, values: Mapping[str, Any], taken: Mapping[str, int]) -> set[str]:
        """Return the `sometimes` properties and action kinds that need not occur for the verdict "holds".

        `values` has the parameters, and `taken` the number of steps of each kind. A kind that lacks a peer or
        a handler is normally excused, but not if the model takes no step at all.
        """
        steps = (*self.action_kinds, "deliver") if self.action_kinds else taken
        if any(taken.get(kind) for kind in steps):
            return self.not_required(values)
        required = set(self.action_kinds or ["deliver", ANY_ACTION]) - super().not_required(values)
        return self.not_required(values) - required

    def report_notes(self, context: ReportContext) -> Iterator[Note]:
        yield from super().report_notes(context)
        for kind in self.impossible_kinds:
            text = say(
                "{} was not checked: it has no possible argument, such as another process", Identifier(kind)
            )
            yield Note(NoteKind.REMARK, text)
        if not self.action_kinds and not context.has_moved:
            text = say("No method is an action. Put @may above each one that a process can start by itself.")
            yield Note(NoteKind.CONCLUSION, text)
        if not self.has_property:
            decorator = Identifier(f"@{getattr(self.source.make, '__name__', 'SCENARIO')}.always")
            yield Note(NoteKind.CONCLUSION, say("To declare a property, put {} above a function.", decorator))

    def never_received(self, system: core.System) -> Sequence[str]:
        objects = _objects_of(system)
        classes = {cls for cls in objects.classes.values() if issubclass(cls, Process)}
        labels = {label for cls in classes for label in remote_only_handlers(cls)}
        return sorted(label for label in labels if not objects.deliveries.get(label))

    def sent_messages(self, system: core.System) -> Mapping[str, bool]:
        return _objects_of(system).deliveries

    def handlers(self) -> Collection[str]:
        return {handler_label(cls, name) for cls in self.classes.values() for name in handler_names(cls)}

    def ignored_declarations(self, system: core.System) -> Sequence[str]:
        return ignored_declarations(_objects_of(system))

    def idle_faults(self, system: core.System) -> Iterator[str]:
        return idle_faults(_objects_of(system))

    def ignores(self, system: core.System, parameter: str) -> bool:
        return is_idle_parameter(_objects_of(system), parameter)

    def at(self, values: Mapping[str, Any]) -> CoreScenario:
        return _compile(self.source, self.parameters, values)

    def prepare_for(self, added: Sequence[object]) -> None:
        """Register the properties added to a check, so that the next build of the system analyzes them.

        A property may observe the order of attributes, which must then be part of the state.
        """
        self.scope.properties.extend(added)

    def adopt_mutant(self, protocol: type) -> type | None:
        if not issubclass(protocol, Participant):
            raise TypeError("it must be a subclass of one of the model's Process or Shared classes")
        return None

    def observe_mutant(self, mutant: Mutant) -> Sequence[str]:
        from seatrial.objects.overrides import observe_overrides  # noqa: PLC0415  # `bytecode` is slow to import

        return observe_overrides(mutant.protocol, self.classes.values(), probe_of(mutant.name))

    def describe_mutant(self, protocol: type, name: str) -> Mutant:
        known = {name for base in protocol.__mro__[1:] for name in (*vars(base), *class_annotations(base))}
        own = [name for name in (*vars(protocol), *protocol.__annotations__) if not name.startswith("__")]
        own += [name for name, value in vars(protocol).items() if _is_written_by_user(value)]
        if issubclass(protocol, Process):
            known.add("restart")  # an optional hook
        changed = [name for name in own if name in known]
        base = mutant_base(protocol)
        if base in user_bases(protocol):
            changed += [name for name in action_methods(protocol) if not hasattr(base, name)]
        if not changed:
            raise TypeError(
                "it overrides nothing; override a method or a field of its base class, or add an action"
            )
        return Mutant(name, description_of(protocol), "", protocol, rule=changed[0])


@history_of.register(_Compiled)
class _CompiledHistory(History[_Compiled]):
    """Release 0.1 numbered the messages of ordered links, and took other snapshots of arguments."""

    def stored_payload(self, message: Json) -> Json:
        match message:
            case {"destination": str(to), "payload": {"method": str(method), "arguments": list(arguments)}}:
                pairs = (pair for pair in arguments if isinstance(pair, list) and len(pair) == 2)
                given = {str(name): value for name, value in pairs}
                cls = self.scenario.classes.get(to, Process)
                if method not in handler_names(cls) or given.keys() - {
                    *handler_of(cls, method).signature.parameters,
                    *UNBOUND,
                }:
                    raise WrongUsage(f"{to} has no handler {method}({', '.join(given)})")
                return given.get("message") if method == "receive" else None  # see Process.send
        return None

    def for_trace(self, actions: Sequence[Json]) -> CoreScenario:
        return self.with_released_states() if earlier_models.has_sequence_numbers(actions) else self.scenario

    def with_released_states(self) -> CoreScenario:
        def build(given: Mapping[str, Any], mutant: type | None) -> core.System:
            return earlier_models.compile_with_sequence_numbers(
                self.scenario.source.system(given, mutant, self.scenario.scope)
            )

        return evolve(self.scenario, build=build) if self.scenario.is_ordered else self.scenario

    def as_released(self, system: core.System, action: core.Action) -> core.Action:
        return earlier_models.with_released_snapshots(action, _objects_of(system).references)

    def is_stable_text(self, text: str) -> bool:
        return not mentions_instance(text)


@frozen
class ObjectDescription(Description):
    """The default description of a Python model, which shows each process by its fields."""

    is_verbatim = True
    cluster_view = ProcessesView

    def is_background(self, identity: str) -> bool:
        return identity in {"environment", MAILBOX}

    def fields(self, local: Any) -> Fields | None:
        return local.shown_() if isinstance(local, State) else None

    def export(self, value: Any) -> Any:
        thaw = Thawer(str).thaw  # one for all fields, in order: they may share objects
        if isinstance(value, Call):
            arguments = SimpleNamespace(**{name: thaw(argument) for name, argument in value.arguments})
            order = {} if value.number is None else {"number": value.number}
            return SimpleNamespace(method=value.method, arguments=arguments, **order)
        if isinstance(value, State):
            fields = {name: thaw(getattr(value, name)) for name in value.names_}
            stopped = {"is_stopped": value.is_stopped_} if value.system_.faults["stops"] else {}
            shown = {name: fields[name] for name, _ in value.shown_()}
            if value.system_.ordered and value.system_.records_messages:
                links = sorted(value.links_, key=itemgetter(0))
                shown["queues_"] = {str(to): [*map(self.export, queue)] for to, queue in links}
            return SimpleNamespace(**shown, **stopped)
        return str(value) if isinstance(value, Unstarted | Mailbox) else value

    def timeline(self, run: Sequence[tuple[Any, ...]]) -> Sequence[str]:
        return timelines(run)

    def is_down(self, local: Any) -> bool:
        return isinstance(local, State) and local.is_stopped_

    def message(self, message: Any) -> str | None:
        return str(message.payload)

    def cuts(self, local_states: tuple[Any, ...]) -> Any:
        environment = local_states[-1]
        return sorted(map(sorted, environment.cut_links)) if isinstance(environment, Surroundings) else ()

    def disabled_reason(self, process: str, local: Any, event: Any) -> str | None:
        call = event.event if isinstance(event, With | Offer) else event
        if isinstance(call, Dequeue) and process != MAILBOX:
            return f"an earlier message from {process} must arrive first"
        if isinstance(call, Do) and call.at is not None:
            return f"{process} cannot continue from {call.at} now"
        return f"{process} cannot run {call_of(call).method} now" if isinstance(local, State) else None

    def message_status(self, action: Any) -> str | None:
        return {"deliver": "received", "lose": "lost", "duplicate": "duplicated"}.get(action.kind)
