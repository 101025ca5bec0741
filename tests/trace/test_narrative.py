"""Trace narratives: actors, message lifetimes, rule deviations and divergence from the correct run."""

from typing import Any

import dining
import pytest
from attrs import evolve, frozen
from hypothesis import given, settings
from hypothesis import strategies as st
from narratives import (
    TRACES,
    ZOO_MUTANTS,
    each_trace,
    narrate_trace,
    replay_of_run,
    runs,
    trace_of,
    zoo_narrative,
)
from postmen import letters_narrative
from toys import Count, count, counters

from seatrial.checker.case import make_case
from seatrial.checker.description.views import FieldView, StateView
from seatrial.checker.monitoring.monitor import RuleMonitor
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.process import Bound, Event, Outcome, ProcessId
from seatrial.core.property import PropertyKind
from seatrial.core.rule import mutant_of, rule
from seatrial.core.system import System
from seatrial.render import phrases
from seatrial.render.html.page import trace_html
from seatrial.render.markdown import trace_markdown
from seatrial.render.narration.divergence import prevented_in
from seatrial.render.narration.narrative import Deviation, Difference, Flight, Narrative, Prevented
from seatrial.render.narration.narrator import narrate
from seatrial.render.text.trace import render_trace

pytestmark = pytest.mark.slow


def test_vote_twice() -> None:
    """The full six-step narrative: n2 elects n1, then n3 becomes a candidate and n1 also votes for it."""
    narrative = zoo_narrative("vote-twice")
    assert [moment.actors for moment in narrative.moments] == [
        *((), ("n1",), ("n2",), ("n1",), ("n3",), ("n1",), ("n3",))
    ]
    assert [moment.received for moment in narrative.moments] == [None, None, "m1", "m3", None, "m4", "m6"]
    assert narrative.flight("m4") == Flight(
        id="m4",
        label="RequestVote, term 1",
        text="RequestVote(term 1, last log index 0 of term 0)",
        source="n3",
        destination="n1",
        sender="n3",
        sent_after=4,
        ended_at=5,
        ending="received",
    )
    assert [(moment.number, moment.deviations) for moment in narrative.moments if moment.deviations] == [
        (
            5,
            (
                Deviation(
                    process="n1",
                    rule="vote_is_free",
                    arguments=(("voted_for", "n1"), ("candidate", "n3")),
                    mutated="True",
                    correct="False",
                ),
            ),
        )
    ]
    last = narrative.moments[-1]
    assert "n1 and n3 were both elected in term 1" == narrative.message
    status = last.status_of("election-safety")
    assert status is not None
    assert (False, 6, narrative.message) == (status.holds, status.since, status.message)
    assert "seatrial check raft --mutant vote-twice --property election-safety" == narrative.command


def test_divergence_from_the_correct_protocol() -> None:
    """A correct n1 refuses n3, so the next step is impossible: no granted vote is in flight."""
    divergence = zoo_narrative("vote-twice").divergence
    assert divergence is not None
    assert (5, 6) == (divergence.at, divergence.stopped_at)
    assert (
        "the message is not in flight: RequestVoteResponse(term 1, granted) from n1 to n3"
        == divergence.reason
    )
    (refused,) = divergence.moments
    assert "follower in term 1, log [], commit 0" != refused.state("n1").summary
    assert [flight.label for flight in divergence.flights if flight.sent_after == 5] == [
        "vote refused, term 1"
    ]
    assert divergence.differences == (
        Difference("n1", "voted for", mutated="n3", correct="n1"),
        Difference("n1", "sent", mutated="vote granted, term 1 to n3", correct="vote refused, term 1 to n3"),
    )


def test_correct_run_continues_after_diverging() -> None:
    narrative = zoo_narrative("leader-grants-prevote")
    assert (
        "this is the last step, and without the bug leader-grants-no-pre-vote holds"
        == phrases.describe_correct_run(narrative)
    )
    assert narrative.divergence is not None
    contrasts = [phrases.describe_difference(difference) for difference in narrative.divergence.differences]
    assert contrasts == [
        "n1: pre-votes granted as leader, in terms: none (with the mutant: [1])",
        "n1: sent nothing (with the mutant: pre-vote granted, term 2 to n2)",
    ]
    earlier = evolve(narrative, divergence=evolve(narrative.divergence, at=6, moments=narrative.moments[6:]))
    expected = "it takes the remaining steps, too, and leader-grants-no-pre-vote is violated as well"
    assert expected == phrases.describe_correct_run(earlier)


def test_state_has_a_summary_and_marks_changed_fields() -> None:
    narrative = zoo_narrative("vote-twice")
    state = narrative.moments[3].state("n1")
    assert "leader of term 1, log [], commit 0" == state.summary
    assert ["role", "progress of n2", "progress of n3", "elected in terms", "votes"] == [
        field.name for field in state.fields if field.changed
    ]
    assert FieldView("votes", "none", changed=True, is_gone=True) == state.fields[-1]
    assert not narrative.moments[3].state("n2").changed


def test_default_description_lists_fields() -> None:
    narrative = narrate_trace(trace_of("dining:scenario", "dining:Grabs", "no-fork-is-snatched"))
    assert narrative.moments[1].state("p1") == StateView(
        "p1", "holds {f1}", (FieldView("holds", "{f1}", changed=True),)
    )
    assert narrative.moments[2].actors == ("p2", "f1")
    assert ("True", "False") == (
        narrative.moments[2].deviations[0].mutated,
        narrative.moments[2].deviations[0].correct,
    )
    assert (
        "seatrial check dining:scenario --mutant dining:Grabs --property no-fork-is-snatched"
        == narrative.command
    )
    assert dining.scenario.summary == narrative.scenario_summary


@each_trace(ZOO_MUTANTS)
def test_message_lifetimes_are_consistent(name: str) -> None:
    """Every message is sent once and ends at most once, and only its destination receives it."""
    narrative = zoo_narrative(name)
    sent = [flight for moment in narrative.moments for flight in moment.sent]
    assert sorted(sent) == sorted(flight.id for flight in narrative.flights if flight.copy_of is None)
    for flight in narrative.flights:
        sender = flight.sender
        assert sender is None or sender in narrative.moments[flight.sent_after].actors
        if flight.ended_at is None:
            assert flight.ending == "still"
            continue
        assert flight.ended_at >= flight.sent_after
        last_step = narrative.moments[flight.ended_at]
        assert flight.id == (last_step.received if flight.ending == "received" else last_step.lost)
        if flight.ending == "received":
            assert flight.destination in (*last_step.actors, *last_step.others)


STALLED = {"leave-what-failed", "first-endpoint-only"}


@each_trace(ZOO_MUTANTS)
def test_every_zoo_trace_shows_a_deviation(name: str) -> None:
    """The mutated rule is called and returns a different result from the correct rule.

    The exceptions are three traces that stall forever: their bug is an action that never becomes possible.
    """
    narrative = zoo_narrative(name)
    deviations = [deviation for moment in narrative.moments for deviation in moment.deviations]
    if name in STALLED:
        assert (narrative.loop, deviations) == (len(narrative.steps()), [])
        return
    if name == "transfer-never-abandoned":  # heartbeats go on
        assert narrative.loop < len(narrative.steps())
        assert [] == deviations
        return
    assert deviations
    assert {narrative.rule} == {deviation.rule for deviation in deviations}
    assert all(deviation.mutated != deviation.correct for deviation in deviations)
    assert diverges_after_first_deviation(narrative)


def diverges_after_first_deviation(narrative: Narrative) -> bool:
    """Return whether the runs diverge no earlier than the mutated rule's first deviation."""
    first = next(moment.number for moment in narrative.moments if moment.deviations)
    return narrative.divergence is not None and narrative.divergence.at >= first


RUNS = (
    ("raft-faults", {}),
    ("raft-partition", {}),
    ("raft-check-quorum", {}),
    ("raft-joint", {}),
    ("ongaro", {"copies": 2, "in-flight": 3}),
    ("kubernetes-restore", {}),
    ("kubernetes-stateful-set", {}),
    ("kubernetes-on-raft", {}),
    ("dining:scenario", {}),
)


@pytest.mark.parametrize(("scenario", "parameters"), RUNS)
def test_random_runs_are_narrated_consistently(scenario: str, parameters: dict[str, int]) -> None:
    """Exactly the changed states are marked, and the tracked messages match those in flight."""
    system = make_case(scenario, parameters).system

    @settings(max_examples=4, deadline=None)
    @given(st.data())
    def check_run(data: st.DataObject) -> None:
        run = data.draw(runs(system))
        narrative = narrate(replay_of_run(scenario, run, **parameters))
        global_state, visited = system.initial(), [system.initial()]
        for moment, action in zip(narrative.steps(), run, strict=True):
            before, global_state = global_state, system.step(global_state, action)[0]
            for state, old, new in zip(moment.states, before.locals, global_state.locals, strict=True):
                assert state.changed == (old != new)
                assert state.summary
                assert "\n" not in state.summary
            in_flight = [
                flight.text
                for flight in narrative.flights
                if (flight.copied_at or flight.sent_after) <= moment.number
                and (flight.ended_at is None or flight.ended_at > moment.number)
            ]
            assert sorted(str(message.payload) for message in global_state.messages) == sorted(in_flight)
            assert moment.same_as == (visited.index(global_state) if global_state in visited else None)
            visited.append(global_state)
            assert moment.actors or moment.lost or moment.duplicated
            assert set(moment.actors) | set(moment.others) == {process for process, _ in action.parts}

    check_run()


def run_by_prefixes(system: Any, *prefixes: str) -> list[Any]:
    """Build a run by taking, for each prefix, the first enabled action whose description starts with it."""
    global_state, run = system.initial(), []
    for prefix in prefixes:
        enabled = system.actions(global_state)
        action, global_state = next(
            (candidate, after) for candidate, after, _ in enabled if str(candidate).startswith(prefix)
        )
        run.append(action)
    return run


def narrate_kinds(scenario: str, *kinds: str, **parameters: int) -> Narrative:
    """Return the narrative of a run that takes the first enabled action of each kind."""
    system = make_case(scenario, {name.replace("_", "-"): value for name, value in parameters.items()}).system
    global_state, run = system.initial(), []
    for kind in kinds:
        enabled = system.actions(global_state)
        action, global_state = next(
            (candidate, after)
            for candidate, after, exceeded in enabled
            if candidate.kind == kind and not exceeded
        )
        run.append(action)
    return narrate(replay_of_run(scenario, run, **parameters))


def test_lost_message() -> None:
    """A loss ends the message's lifetime. Its actor is the environment, a background process."""
    narrative = narrate_kinds("raft-faults", "time-out", "lose")
    lost = narrative.moments[2]
    assert (None, "m1", ("environment",)) == (lost.received, lost.lost, lost.actors)
    assert (2, "lost") == (narrative.flight("m1").ended_at, narrative.flight("m1").ending)
    assert [process.id for process in narrative.processes if process.background] == ["environment"]


def test_duplicated_message() -> None:
    """The duplicate is tracked as a separate message, and the original stays in flight."""
    narrative = narrate_kinds("raft-faults", "time-out", "lose", "duplicate")
    arrived = narrative.moments[3]
    assert (arrived.duplicated, arrived.actors) == ("m2", ("n3",))
    assert arrived.received is not None
    copied = narrative.flight(arrived.received)
    assert ("m2", 3, 3, 1) == (copied.copy_of, copied.copied_at, copied.ended_at, copied.sent_after)
    assert narrative.flight("m2").ending == "still"


def test_crash_and_restart() -> None:
    """A crashed server is marked as down and described by its durable state until it restarts."""
    narrative = narrate_kinds("raft-faults", "time-out", "crash", "restart")
    assert [moment.state("n1").down for moment in narrative.moments] == [False, False, True, False]
    assert "down; on its disk term 1, voted for n1, log []" == narrative.moments[2].state("n1").summary


def test_ongaro_reads_messages_without_consuming_them() -> None:
    """A handled message that stays in flight is marked as read. Duplicates and drops have no actor."""
    bag = {"copies": 2, "in_flight": 3}
    narrative = narrate_kinds("ongaro", "time-out", "ask-vote", "duplicate", "drop", **bag)
    copied, dropped = narrative.moments[3:]
    assert (copied.duplicated, copied.received, copied.sent) == ("m1", None, ())
    assert (dropped.lost, narrative.flight("m2").copy_of) == ("m1", "m1")
    assert ((), ()) == (copied.actors, dropped.actors)
    system = make_case("ongaro", {}).system
    run = run_by_prefixes(system, "n1 times out", "n1 sends RequestVote to n2", "n2 adopts the term of")
    read = narrate(replay_of_run("ongaro", run)).moments[-1]
    assert ("m1", None, None, ("n2",)) == (read.read, read.received, read.lost, read.actors)


def test_resent_message() -> None:
    """A set network keeps one copy of equal messages, so the second is reported as resent."""
    system = make_case("raft", {"terms": 1, "in-flight": 4}).system
    elected = ("n1 times out", "n2 receives", "n1 receives")
    run = run_by_prefixes(system, *elected, *["n1 sends AppendEntries to n2"] * 2)
    last = narrate(replay_of_run("raft", run, terms=1, in_flight=4)).moments[-1]
    assert ((), 1) == (last.sent, len(last.resent))


def test_lasso() -> None:
    """The narrative gives the loop start, and the property's status shows whether its goal is met."""
    narrative = narrate_trace(trace_of("feast:race_for_ever"))
    assert (0, PropertyKind.LIVENESS) == (narrative.loop, narrative.property_kind)
    status = narrative.moments[0].status_of(narrative.property)
    assert status is not None
    assert (status.kind, status.holds) == (PropertyKind.LIVENESS, False)


def test_deadlock() -> None:
    """A deadlock has no property kind, and the correct protocol diverges from it."""
    narrative = narrate_trace(trace_of("dining:scenario", "dining:LeftFirst", deadlock=True))
    assert ("deadlock", None) == (narrative.property, narrative.property_kind)
    assert narrative.divergence is not None
    assert (2, "p2 does not accept Take in its current state") == (
        narrative.divergence.at,
        narrative.divergence.reason,
    )


IN_TERM_1 = "n1 was elected in term 1 with the votes of n1 and n2; "
IN_TERM_2 = "n3 was elected in term 2 with the votes of n1 and n3"
EXPLANATIONS = {
    "vote-twice": f"{IN_TERM_1}n3 was elected in term 1 with the votes of n1 and n3: n1 voted twice",
    "vote-not-persisted": f"{IN_TERM_1}n3 was elected in term 1 with the votes of n1 and n3: n1 voted twice",
    "quorum-half": (
        "n1 was elected in term 1 with the votes of n1; n2 was elected in term 1 with the votes of n2: "
        "no server voted for both"
    ),
    "stale-term-vote-counted": (
        "n1 was elected in term 2 with the votes of n1 and n2; n2 was elected in term 2 with the votes of n2 "
        "and n3: the vote of n2 was counted for both, but cast for only one of them in that term"
    ),
    "term-not-persisted": (
        f"{IN_TERM_1}n1 was elected in term 1 with the votes of n1 and n3: "
        "it had forgotten the first election"
    ),
    "no-log-check-in-vote": f"{IN_TERM_2}; of these, n1 had v1 (term 1) at index 1",
    "ack-before-fsync": f"{IN_TERM_2}, none of whom had v1 (term 1) at index 1: it was in the log of n2",
    "commit-index-regress": "",
    "no-stepdown-on-higher-term": "",
}


@pytest.mark.parametrize("mutant", EXPLANATIONS)
def test_election_explanations(mutant: str) -> None:
    """The explanation names each leader's voters, and which of them had the entry that the leader lacks."""
    assert EXPLANATIONS[mutant] == zoo_narrative(mutant).explanation


def test_kubernetes_components_are_described() -> None:
    """Each component has a one-line summary. Failed and partitioned components are marked."""
    narrative = zoo_narrative("write-on-one-disk")
    assert "led by db1, 3 of 3 members up, revision 0: empty" == narrative.moments[0].state("etcd").summary
    crashed = narrate_kinds("kubernetes-one-control-plane", "die")
    assert [crashed.moments[number].state("apiserver-cp1").summary for number in (0, 1)] == ["up", "down"]
    assert crashed.moments[1].state("etcd").down
    (isolated,) = narrate_kinds("kubernetes-silent-node", "cut").moments[1].cuts
    assert isolated[0].startswith("kubelet-")


# Actions that a mutant prevents

NO_STORE = Deviation("can_reach_etcd", (("members_up", "[no, yes, yes]"),), "False", "True", "etcd")
NO_RESTART = Deviation("should_restart_container", (("state", "failed"),), "False", "True", "kubelet-w1")


@pytest.mark.parametrize(
    ("name", "prevented", "deviation"),
    [
        (
            "first-endpoint-only",
            (
                Prevented(1, "apiserver-cp1 allows a request of user: create pod p1", (NO_STORE,)),
                Prevented(1, "scheduler-cp1 lists through apiserver-cp1", (NO_STORE,)),
                Prevented(1, "kubelet-w1 lists through apiserver-cp1", (NO_STORE,)),
            ),
            "can_reach_etcd (members_up [no, yes, yes]) returned False; the correct rule returns True",
        ),
        (
            "leave-what-failed",
            (Prevented(4, "kubelet-w1 restarts container 1 of p1 by itself", (NO_RESTART,)),),
            "should_restart_container (state failed) returned False; the correct rule returns True",
        ),
    ],
)
def test_prevented_actions(name: str, prevented: tuple[Prevented, ...], deviation: str) -> None:
    """If the bug disables actions, the narrative lists those that the correct rule would enable."""
    narrative = zoo_narrative(name)
    assert all(not moment.deviations for moment in narrative.moments), "no step shows a deviation"
    assert prevented == narrative.prevented
    first, *lines = phrases.describe_prevented(narrative)
    assert prevented[0].description in first
    assert [f"the mutated rule {deviation}"] == lines


@frozen
class Counting:
    """A counting protocol."""

    @rule(cites="")
    def may_increment(self, number: int) -> bool:
        """A counter may always be incremented."""
        return True


class Stops(Counting):
    """No counter may be incremented."""

    def may_increment(self, number: int) -> bool:
        return False


def counting(rules: Counting) -> System:
    """Return two counters, starting at 0 and 1, with an upper bound of 1."""
    base = counters(None, None, bounds=[Bound("small", 1, Count, lambda local: local.number)])

    def react(process: ProcessId, local: Count, event: Event) -> Outcome | None:
        return count(process, local, event) if rules.may_increment(local.number) else None

    return evolve(base, initial_locals=(Count(0), Count(1)), react=react)


def test_action_beyond_a_bound_is_not_listed_as_prevented() -> None:
    """The mutant blocks both counters, but only c1 is within the bound. Only c1's rule call is listed."""
    monitor = RuleMonitor(mutant_of(Stops, name="stops"))
    prevented = prevented_in(counting(Counting()), counting(monitor.protocol()), monitor, (), 0)
    deviation = Deviation("may_increment", (("number", "0"),), "False", "True", "c1")
    assert [Prevented(0, "c1 adds 1", (deviation,))] == list(prevented)


def test_no_prevented_actions() -> None:
    """Nothing is listed for finite runs, or for loops in which both protocols enable the same actions."""
    for name in ("prevote-deadlock", "keep-old-backends", "vote-twice"):
        assert () == zoo_narrative(name).prevented
        assert [] == list(phrases.describe_prevented(zoo_narrative(name)))


def test_prevented_actions_appear_in_text_markdown_and_html() -> None:
    replayed = replay(load(TRACES / "zoo" / "leave-what-failed.json"))
    narrative, action = narrate(replayed), "kubelet-w1 restarts container 1 of p1 by itself"
    assert f"the correct rule would enable: {action}" in render_trace(
        replayed.trace, replayed.scenario, narrative
    )
    assert f"- the correct rule would enable: {action}" in trace_markdown(narrative, replayed)
    assert action in trace_html(narrative).partition('<section class="state"')[0]


def test_short_step_summaries() -> None:
    """The end of Figure 8 of the Raft paper: an old entry is committed, and the next leader lacks it."""
    summaries = [str(moment.summary) for moment in zoo_narrative("commit-old-term-by-count").moments]
    assert summaries[17:] == [
        "n1 wins the election of term 3",
        "n1 sends AppendEntries to n3",
        "n3 lacks earlier entries and rejects n1",
        "n1 learns that n3 lacks earlier entries",
        "n1 sends AppendEntries to n3",
        "n3 stores v1",
        "n1 commits v1",
        "n2 times out and becomes a candidate",
        "n1 votes for n2 in term 4",
        "n2 wins the election of term 4",
    ]
    letters = [moment.summary for moment in letters_narrative().moments[1:]]
    assert "lost: hello 2 from anna to bert" in letters
