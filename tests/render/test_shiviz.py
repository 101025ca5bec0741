"""ShiViz logs, read by an independent parser and checked against ShiViz's vector clock rules."""

import json
import re
from collections import Counter
from functools import partial
from typing import Any

import pytest
from attrs import evolve, frozen
from hypothesis import given, settings
from hypothesis import strategies as st
from narratives import ZOO_MUTANTS, each_trace, replay_of_run, runs, zoo_narrative

from seatrial.checker.case import make_case
from seatrial.render import shiviz
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate
from seatrial.render.shiviz import trace_shiviz

pytestmark = pytest.mark.slow

DEFAULT_PATTERN = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})"
"""ShiViz's default event pattern, from its documentation."""

RUNS = (
    ("raft-faults", {}),
    ("raft-partition", {}),
    ("ongaro", {"copies": 2, "in-flight": 3}),
    ("kubernetes-writes", {}),
    ("kubernetes-stateful-set", {}),
    ("dining:scenario", {}),
)


@frozen
class Event:
    text: str
    host: str
    clock: dict[str, int]


def parse_log(log: str) -> list[list[Event]]:
    """Parse a log as ShiViz does: the event pattern, the delimiter, then the executions."""
    expression, delimiter, *lines = log.split("\n")
    assert expression == DEFAULT_PATTERN
    executions: list[list[str]] = [[]]
    if delimiter:
        separator = re.compile(delimiter.replace("?<", "?P<"))
        executions = []
        for line in lines:
            if separator.match(line):
                executions.append([])
            else:
                executions[-1].append(line)
    else:
        executions = [lines]
    return [parse_execution("\n".join(execution)) for execution in executions]


def parse_execution(text: str) -> list[Event]:
    """Parse the events of one execution, failing on any unmatched text."""
    pattern = re.compile(DEFAULT_PATTERN.replace("?<", "?P<") + r"\n?")
    events, offset = [], 0
    while offset < len(text):
        match = pattern.match(text, offset)
        assert match is not None, f"not an event: {text[offset : offset + 200]!r}"
        events.append(Event(match["event"], match["host"], json.loads(match["clock"])))
        offset = match.end()
    return events


def assert_valid_clocks(events: list[Event]) -> None:
    """Assert that an execution's vector clocks meet ShiViz's requirements."""
    known: dict[tuple[str, int], dict[str, int]] = {}
    last: dict[str, int] = {}
    for event in events:
        own = event.clock.get(event.host)
        assert own == last.get(event.host, 0) + 1, "a host's own counter starts at 1 and increments by 1"
        last[event.host] = own
        known[event.host, own] = event.clock
    for event in events:
        for host, value in event.clock.items():
            assert isinstance(value, int)
            assert 1 <= value <= last.get(host, 0), "clocks refer only to existing events"
            seen = known[host, value]
            for other, other_value in seen.items():
                assert event.clock.get(other, 0) >= other_value, "causality is transitive"
    for (host, own), clock in known.items():
        before = known.get((host, own - 1), {})
        assert all(clock[other] >= value for other, value in before.items()), "clocks never decrease"


def expected_clocks(narrative: Narrative) -> list[tuple[str, dict[str, int]]]:
    """Compute each event's host and vector clock directly from the happened-before relation.

    An event follows earlier events of its process, earlier events of its step, and the send of any message
    that it receives. Its clock counts, per process, the event itself and its transitive predecessors.
    """
    events = [(moment, actor) for moment in narrative.steps() for actor in (moment.actors or (None,))]
    indices = {(moment.number, actor): index for index, (moment, actor) in enumerate(events)}
    ancestors: list[set[int]] = []
    for index, (moment, actor) in enumerate(events):
        predecessors = {earlier for earlier in range(index) if events[earlier][1] == actor}
        predecessors |= {earlier for earlier in range(index) if events[earlier][0] is moment}
        received = [
            flight
            for flight in narrative.flights
            if flight.id in (moment.received, moment.read) and flight.destination == actor
        ]
        predecessors |= {indices[flight.sent_after, flight.sender] for flight in received if flight.sender}
        ancestors.append(predecessors.union(*(ancestors[earlier] for earlier in predecessors)))
    return [
        (
            str(actor or "network"),
            Counter(str(events[earlier][1] or "network") for earlier in {*ancestors[index], index}),
        )
        for index, (_, actor) in enumerate(events)
    ]


def assert_clocks_match_causality(narrative: Narrative, events: list[Event]) -> None:
    assert expected_clocks(narrative) == [(event.host, event.clock) for event in events]


@each_trace(ZOO_MUTANTS)
def test_clocks_for_every_mutant(name: str) -> None:
    """Checks both the mutant's trace and the correct run that is logged with it."""
    narrative = zoo_narrative(name)
    executions = parse_log(trace_shiviz(narrative))
    assert len(executions) == (2 if narrative.divergence is not None and narrative.divergence.moments else 1)
    for events in executions:
        assert_valid_clocks(events)
    assert_clocks_match_causality(narrative, executions[0])
    if len(executions) == 2:
        divergence = narrative.divergence
        assert divergence is not None
        moments = (*narrative.moments[: divergence.at], *divergence.moments)
        assert_clocks_match_causality(
            evolve(narrative, moments=moments, flights=divergence.flights), executions[1]
        )


@pytest.mark.parametrize(("scenario", "parameters"), RUNS)
def test_clocks_for_random_runs(scenario: str, parameters: dict[str, int]) -> None:
    """The runs include losses, duplicates, crashes, partitions and multi-process steps."""
    system = make_case(scenario, parameters).system

    @settings(max_examples=8, deadline=None)
    @given(st.data())
    def draw(data: st.DataObject) -> None:
        run = data.draw(runs(system))
        narrative = narrate(replay_of_run(scenario, run, **parameters))
        (events,) = parse_log(trace_shiviz(narrative))
        assert_valid_clocks(events)
        assert_clocks_match_causality(narrative, events)
        assert len({event.text.partition(".")[0] for event in events}) == len(run)

    draw()


def test_receiver_merges_sender_clock() -> None:
    """n1 becomes a candidate, n2 votes for it, and n1 receives the vote."""
    first, second, third, *_ = parse_log(trace_shiviz(zoo_narrative("vote-twice")))[0]
    assert [event.clock for event in (first, second, third)] == [
        *({"n1": 1}, {"n1": 1, "n2": 1}, {"n1": 2, "n2": 1})
    ]
    assert "2. n2 receives RequestVote(term 1, last log index 0 of term 0) from n1" == second.text


def test_multi_process_step_is_ordered() -> None:
    """In a single step a kubelet makes a request and etcd is read. The read follows the request."""
    narrative = zoo_narrative("remove-without-kubelet")
    events = parse_log(trace_shiviz(narrative))[0]
    assert ("kubelet-w2", "etcd") == narrative.moments[9].actors
    request, read = (event for event in events if event.text.startswith("9. "))
    assert {"kubelet-w2": 1} == request.clock
    assert ("etcd", 1) == (read.host, read.clock["kubelet-w2"])
    previous = next(event for event in reversed(events[: events.index(read)]) if event.host == "etcd")
    assert {**previous.clock, "kubelet-w2": 1, "etcd": previous.clock["etcd"] + 1} == read.clock
    (response,) = (event for event in events if event.text.startswith("10. "))
    assert {**read.clock, "kubelet-w2": 2} == response.clock


def test_independent_events_are_concurrent() -> None:
    narrative = narrate(replay_of_run("raft", two_candidates_run()))
    first, second = parse_log(trace_shiviz(narrative))[0]
    assert ({"n1": 1}, {"n2": 1}) == (first.clock, second.clock)


def two_candidates_run() -> list[Any]:
    system = make_case("raft", {}).system
    state, run = system.initial(), []
    for name in ("n1", "n2"):
        action, state, _ = next(
            transition
            for transition in system.actions(state)
            if str(transition[0]).startswith(f"{name} times")
        )
        run.append(action)
    return run


@given(st.lists(st.text(st.sampled_from("ab _%025\u3000\ufeff")) | st.text(), unique=True))
def test_host_names_are_unique_and_have_no_whitespace(names: list[str]) -> None:
    """ShiViz uses JavaScript's definition of whitespace."""
    hosts = [shiviz.host(name) for name in names]
    assert len(names) == len(set(hosts))
    whitespace = "\t\n\v\f\r \u00a0\u1680\u2028\u2029\u202f\u205f\u3000\ufeff" + "".join(
        map(chr, range(0x2000, 0x200B))
    )
    assert not set(whitespace) & set("".join(hosts))


def test_host_names_are_percent_encoded() -> None:
    assert ["a%20b", "a_b", "a%2520b", "apiserver-cp1"] == [
        shiviz.host(name) for name in ("a b", "a_b", "a%20b", "apiserver-cp1")
    ]


def test_network_host_does_not_collide_with_process_name() -> None:
    narrative = narrate(replay_of_run("ongaro", run_ending_in_loss(), copies=2))

    def states(moment):
        return tuple(evolve(state, process=state.process.replace("n3", "network")) for state in moment.states)

    renamed = [evolve(moment, find_states=partial(states, moment)) for moment in narrative.moments]
    (plain,), (other,) = (
        parse_log(trace_shiviz(narrative)),
        parse_log(trace_shiviz(evolve(narrative, moments=tuple(renamed)))),
    )
    assert "network" == plain[-1].host
    assert "network%" == other[-1].host


def run_ending_in_loss() -> list[Any]:
    system = make_case("ongaro", {"copies": 2}).system
    state, run = system.initial(), list[Any]()
    while not run or narrate(replay_of_run("ongaro", run, copies=2)).moments[-1].lost is None:
        steps = list(system.actions(state))
        action, state, _ = next((step for step in steps if step[0].kind == "drop"), steps[0])
        run.append(action)
    return run


def test_invalid_clocks_are_detected() -> None:
    """Guards against `assert_valid_clocks` passing vacuously."""
    for clocks in (
        [("a", {"a": 2})],
        [("a", {"b": 1})],
        [("a", {"a": 1, "b": 1})],
        [("a", {"a": 1}), ("a", {"a": 3})],
        [("a", {"a": 1}), ("b", {"a": 1, "b": 1}), ("c", {"b": 1, "c": 1})],
    ):
        with pytest.raises(AssertionError):
            assert_valid_clocks([Event("", host, clock) for host, clock in clocks])
