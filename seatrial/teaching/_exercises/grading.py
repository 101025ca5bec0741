"""Check a student's rule with the reference engine.

Small searches cannot expose every wrong rule, and no safety property fails for a rule that refuses
everything. So a rule without a counterexample is also compared with Raft's, call by call.
"""

from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import Case, make_case
from seatrial.checker.search import reference
from seatrial.checker.search.verdict import Verdict, Violation
from seatrial.checker.trace.file import Caption
from seatrial.checker.trace.replay import replay_in
from seatrial.core.errors import WrongUsage
from seatrial.core.property import properties_in
from seatrial.core.system import Action, System
from seatrial.model.raft.rules import Raft
from seatrial.properties.raft import safety
from seatrial.render.bilingual import text_pair
from seatrial.scenarios.raft.figures import figure_builder
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.support.platform import BROWSER
from seatrial.support.text import as_typed, joined, say
from seatrial.teaching._exercises.answer import (
    InvalidAnswerError,
    describe_call,
    protocol_with,
    result_of,
    result_type,
    with_converted_results,
)
from seatrial.teaching._exercises.catalogue import EXERCISES, Call, Exercise, Search
from seatrial.teaching.running.frames import record
from seatrial.teaching.running.setup import Setup

PROPERTIES = tuple(properties_in(safety))


@frozen
class Difference:
    """A call for which the student's rule and Raft's decide differently."""

    call: Call
    actual: Any
    expected: int

    @property
    def is_strict(self) -> bool:
        return self.expected if isinstance(self.expected, bool) else self.actual > self.expected


def respond(request: Any) -> dict[str, Any]:
    """Grade the ``source`` for an ``exercise``. The page's first request has neither, and only starts Python.

    Raises WrongUsage outside a browser, so that no server can be made to run code.
    """
    if not BROWSER:
        raise WrongUsage("a rule runs only in its author's browser; use seatrial gallery --live")
    return grade(EXERCISES[request["exercise"]], request["source"]) if request else {}


def grade(exercise: Exercise, source: str) -> dict[str, Any]:
    """Return the ``verdict`` on an answer, and ``sentences`` in both languages. The first is the headline.

    The verdict is ``holds`` or ``differs`` with its ``searches``, ``violated`` with a recorded ``run``, or
    ``invalid`` with a ``line``.
    """
    try:
        return _grade(exercise, protocol_with(exercise.rule, source))
    except InvalidAnswerError as error:
        return _verdict("invalid", say("Your rule cannot be checked."), *error.sentences, line=error.line)
    except WrongUsage as error:  # for example, the rule's results vary
        return _verdict("invalid", say("Your rule cannot be checked."), as_typed(str(error)), line=None)


def _grade(exercise: Exercise, protocol: type[Raft]) -> dict[str, Any]:
    differences = _differences(exercise, protocol)
    searched = []
    for search in exercise.searches:
        case = _case(search, with_converted_results(protocol, exercise.rule))
        with case.checking_determinism():
            result = reference.search(_restricted(case.system, search), case.checked)
        if result.violation is not None:
            return _counterexample(case, search, result.violation)
        if result.verdict is not Verdict.HOLDS:
            raise WrongUsage(f"the search did not finish: {result.stopped_by}")
        searched.append(text_pair(_describe_bounds(search, result.states)))
    bounds = say(
        "These searches, in which no server crashes, found no violation of Raft's safety properties:"
    )
    harmful = [item for item in differences if item.call not in exercise.harmless_calls]
    if harmful:
        difference = min(harmful, key=lambda item: item.is_strict)
        return _verdict("differs", *_explain(exercise, difference), bounds, searches=searched)
    agreement = exercise.if_harmless if differences else say("It agrees with Raft's rule in every test call.")
    return _verdict(
        "holds", say("Your rule holds within these bounds."), agreement, bounds, searches=searched
    )


def _differences(exercise: Exercise, protocol: type[Raft]) -> list[Difference]:
    convert = result_type(exercise.rule)
    differences = []
    for call in exercise.calls():
        actual = result_of(protocol, exercise.rule, call)
        expected = result_of(Raft, exercise.rule, call)
        if convert(actual) != expected:
            differences.append(Difference(call, actual, expected))
    return differences


def _case(search: Search, protocol: type[Raft]) -> Case:
    scenario = evolve(RAFT, build=figure_builder(search.start), properties=PROPERTIES, mutation_tests=())
    requests = search.requests + sum(len(entries) for _, entries in search.start)
    parameters = {
        "servers": search.servers,
        "terms": len(search.start) + 1,
        "entries": requests,
        "requests": requests,
        "in-flight": search.in_flight,
    }
    return make_case(scenario, parameters, protocol, name=scenario.name)


def _restricted(system: System, search: Search) -> System:
    def is_allowed(action: Action) -> bool:
        if action.kind == "time-out":
            server, _ = action.parts[0]
            return server in search.candidates
        return action.kind != "send" or search.replicates

    kinds = (evolve(kind, static=tuple(filter(is_allowed, kind.static))) for kind in system.kinds)
    return evolve(system, kinds=tuple(kinds), symmetries=())


def _describe_bounds(search: Search, states: int) -> str:
    bounds = [say("servers: {}", search.servers)]
    if search.candidates:
        bounds.append(say("candidates for term {}: {}", len(search.start) + 1, list(search.candidates)))
    bounds.append(say("new entries: {}", search.requests) if search.replicates else say("no replication"))
    if search.in_flight is not None:
        bounds.append(say("messages in flight: at most {}", search.in_flight))
    return say("{} Checked all {} states ({}).", search.description, f"{states:,}", joined("; ", bounds))


def _counterexample(case: Case, search: Search, violation: Violation) -> dict[str, Any]:
    trace = evolve(case.trace_of(violation), captions=(Caption(0, search.description),))
    run = record(Setup.playing(replay_in(case.scenario, case.system, trace)))
    headline = say("Your rule violates {}.", violation.property)
    story = say("{} After {} steps, {}.", search.description, len(violation.actions), violation.message)
    return _verdict("violated", headline, story, run=run)


def _explain(exercise: Exercise, difference: Difference) -> tuple[str, ...]:
    if difference.is_strict:
        headline = say("Your rule is too strict.")
        harm = exercise.if_strict
    else:
        headline = say("Your rule allows too much, in a case that the searches do not reach.")
        harm = exercise.if_lenient
    actual = as_typed(f"{difference.actual!r:.80}")
    expected = as_typed(repr(difference.expected))
    results = say("Your rule returned {}, but Raft's returns {}.", actual, expected)
    return headline, results, describe_call(difference.call), harm


def _verdict(verdict: str, *sentences: str, **details: Any) -> dict[str, Any]:
    return {"verdict": verdict, "sentences": [text_pair(sentence) for sentence in sentences], **details}
