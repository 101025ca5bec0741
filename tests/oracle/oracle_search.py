"""Breadth-first search that executes the whole path again for every step it tries."""

from dataclasses import dataclass, field

from oracle_api import FAULTS, Disabled, Refused, Undecided
from oracle_execution import Execution, actions, describe
from oracle_properties import in_state, in_step, liveness


@dataclass(frozen=True)
class Outcome:
    verdict: str
    states: int | None = None
    """None after an exception: the semantics do not define the state that it leaves."""
    length: int | None = None
    """Steps in the shortest run to a safety violation or a deadlock."""
    violated: tuple[str, ...] = ()
    witnesses: tuple[str, ...] = ()
    detail: str = field(default="", compare=False)
    transitions: int | None = None
    """Only after an exhaustive search."""


@dataclass(eq=False)
class Node:
    execution: Execution
    path: tuple
    edges: list = field(default_factory=list)
    obligations: set = field(default_factory=set)
    """The enabled steps that are subject to fairness."""
    is_cut_short: bool = False
    """Whether a limit forbids a step that is subject to fairness."""


EXHAUSTIVE = {"holds", "vacuous", "undetermined", "liveness violated"}


class Search:
    def __init__(self, scenario):
        self.scenario = scenario
        self.nodes, self.depth, self.transitions = {}, 0, 0
        self.violated, self.witnesses, self.occurred = set(), set(), set()
        self.refused_calls, self.handled_calls = set(), set()
        self.initial_globals = self._globals()
        self.constructed, self.initial, self.is_start_cut_short = Execution(scenario, ()), [], False

    def run(self, *, deadlock=False, max_states=float("inf")):
        """Return the outcome. It is incomplete if a level, number `self.depth`, exceeds `max_states`."""
        try:
            level = self.initial = self._start()
        except Refused as error:
            return Outcome("refused", detail=str(error))
        while level and not self.violated:
            if len(self.nodes) > max_states:
                return self._outcome("incomplete")
            known = len(self.nodes)
            try:
                can_move = [self._expand(node) for node in level]
            except Refused as error:
                return Outcome("refused", detail=str(error))
            if deadlock and not all(can_move):
                return self._outcome("deadlock", self.depth)
            level = list(self.nodes.values())[known:]
            self.depth += 1
        return self._outcome("violated", self.depth) if self.violated else self._exhausted()

    def _start(self):
        """Return the initial nodes. If there are several, choosing one is a step, and subject to limits."""
        starts = list(self._branches((), ("start",)))
        if not starts or not all(execution for _, execution in starts):
            raise Refused("no initial state, or an exception in one")
        self.depth = int(len(starts) > 1)
        if not self.depth and starts[0][1].exceeded_limits() & {"messages", "copies"}:
            raise Refused("too many messages at the start")
        for path, execution in starts:
            if self.depth and execution.exceeded_limits():
                self.is_start_cut_short = True
            else:
                self._visit(execution, path)
        return list(self.nodes.values())

    def _branches(self, path, step, picks=()):
        """Yield the path and the execution for each sequence of choices with which a step is enabled."""
        longer = (*path, (step, picks))
        try:
            execution = self._execute(longer)
        except Disabled:
            return
        except Undecided as options:
            for index in range(options.args[0]):
                yield from self._branches(path, step, (*picks, index))
        else:
            yield longer, execution

    def _globals(self):
        namespace = self.scenario.build.__globals__
        return [describe(value, {}) for name, value in namespace.items() if name.isupper()]

    def _properties(self, *kinds):
        return [prop for prop in self.scenario.properties if prop[0] in kinds]

    def _visit(self, execution, path):
        state = execution.state()
        if state not in self.nodes:
            self.nodes[state] = Node(execution, path)
            for _, function, _ in self._properties("always"):
                self._record(function, in_state(function, execution))
            for _, function, _ in self._properties("sometimes"):
                if any(in_state(function, execution)):
                    self.witnesses.add(function.__name__)
        return self.nodes[state]

    def _record(self, function, results):
        if results:
            self.occurred.add(function.__name__)
        if not all(results):
            self.violated.add(function.__name__)

    def _execute(self, path):
        """Return the execution of a path, or None if its last step raises an exception."""
        try:
            return Execution(self.scenario, path)
        except (Exception, SystemExit):  # noqa: BLE001  # whatever the model raises
            return None
        finally:
            if self._globals() != self.initial_globals:
                raise Refused("a change of a global variable")

    def _expand(self, node):
        """Try every step, and return whether any but a fault is enabled."""
        enabled, state = set(), node.execution.state()
        for step in node.execution.candidates():
            kind = step[0]
            mode, obligation = _classify(node.execution, step)
            if mode == "timeout" and "deliver" in enabled:
                continue
            branches = list(self._branches(node.path, step))
            if kind == "deliver" and node.execution.can_arrive(message := node.execution.messages[step[1]]):
                (self.handled_calls if branches else self.refused_calls).add(node.execution.handler(message))
            for path, execution in branches:
                if execution and kind == "act" and not execution.has_sent and execution.state() == state:
                    node.edges.append((obligation, node))  # not a step, but it satisfies fairness
                else:
                    self._take(
                        node, path, execution, (step[2], mode == "timeout") if mode else kind, obligation
                    )
                    enabled.add(kind)
        return bool(enabled - set(FAULTS))

    def _take(self, node, path, execution, kind, obligation):
        node.obligations |= {obligation} - {None}
        if execution is None:
            self.violated.add("no_failure")
        elif not execution.exceeded_limits():
            self.transitions += 1
            self.occurred.add(kind)
            node.edges.append((obligation, self._visit(execution, path)))
            for _, function, _ in self._properties("each_step"):
                self._record(function, in_step(function, node.execution, execution))
        elif obligation:
            node.is_cut_short = True

    def _exhausted(self):
        nodes = list(self.nodes.values())
        verdicts = {
            goal.__name__: liveness(nodes, self.initial, kind, goal, trigger) if nodes else "untriggered"
            for kind, goal, trigger in self._properties(
                "eventually", "always_eventually", "eventually_always"
            )
        }
        self.violated = {name for name in verdicts if verdicts[name] == "violated"}
        self.occurred |= self.witnesses | {name for name in verdicts if verdicts[name] == "holds"}
        if self.violated:
            return self._outcome("liveness violated")
        if "undetermined" in verdicts.values() or (verdicts and self.is_start_cut_short):
            return self._outcome("undetermined")
        execution = self.constructed
        expected = {function.__name__ for _, function, _ in self.scenario.properties}
        has_stepped = any(kind == "deliver" or isinstance(kind, tuple) for kind in self.occurred)
        for process, member in execution.members.items():
            expected |= {
                (name, mode == "timeout")
                for name, mode in actions(type(member)).items()
                if not has_stepped
                or (any(execution.choices(process, name)) and not execution.lacks_peers(process, name))
            }
        expected |= {fault for fault in FAULTS if execution.budgets[fault]}
        if "deliver" in self.occurred:  # otherwise that name stands for every handler, and is excused
            expected |= self.refused_calls - self.handled_calls
        missing = expected - self.occurred - set(self.scenario.never)
        return self._outcome("vacuous" if missing else "holds", detail=str(missing))

    def _outcome(self, verdict, length=None, detail=""):
        states = None if "no_failure" in self.violated else len(self.nodes)
        violated = () if verdict == "deadlock" else tuple(sorted(self.violated))
        transitions = self.transitions if verdict in EXHAUSTIVE else None
        return Outcome(verdict, states, length, violated, tuple(sorted(self.witnesses)), detail, transitions)


def _classify(execution, step):
    """Return the decorator of a step and the fairness obligation that it discharges. Either may be None.

    An obligation starts with whether it is strong.
    """
    match step:
        case "deliver", index:
            message, system = execution.messages[index], execution.system
            if system.fair_loss and system.ordered:
                return None, (True, message.source, message.destination)
            return None, (system.fair_loss, describe(message, {}))
        case "act", name, action, processes, _:
            mode = actions(type(execution.members[name]))[action]
            return mode, None if mode == "may" else (mode == "strong", name, action, processes)
    return None, None
