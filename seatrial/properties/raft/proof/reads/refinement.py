"""The refinement mapping from the executable ReadIndex model to the abstract system of its proof.

A heartbeat response confirms the reads that had begun when its context was first used. A leader may count it
for a read only because it never uses a context twice in a term.
"""

from collections.abc import Iterator, Mapping
from functools import reduce
from operator import or_
from typing import Any

from attrs import evolve

from seatrial.core.lemma import Constraints, Formula, implies
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.raft.events import ElectionTimeout
from seatrial.model.raft.service.events import Return, Submit
from seatrial.model.raft.service.messages import (
    Heartbeat,
    HeartbeatResponse,
    ReadIndexRequest,
    ReadIndexResponse,
)
from seatrial.model.raft.service.state import Replica
from seatrial.model.raft.store import GET, Command
from seatrial.properties.raft.proof import refinement as raft
from seatrial.properties.raft.proof.reads.formatting import format_state
from seatrial.registry.catalogue import built_in_scenario
from seatrial.support.text import say


def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build the scenario, but search the election of n1 in term 1 instead of starting after it."""
    system = built_in_scenario("raft-reads").build(parameters, protocol)
    first = system.processes[0]

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if isinstance(event, ElectionTimeout) and (process == first) != (local.durable.current_term == 0):
            return None
        return system.react(process, local, event)

    timeout = Action("first-election", ((first, ElectionTimeout()),))
    election = ActionKind("first-election", "n1 stands for election in term 1", (timeout,))
    initial = (Replica(local.id) if isinstance(local, Replica) else local for local in system.initial_locals)
    return evolve(system, initial_locals=tuple(initial), kinds=(*system.kinds, election), react=react)


def domains(system: System) -> raft.Domains:
    """Return the servers, terms, indices and contexts that can occur within the system's bounds."""
    limits = {bound.name: bound.limit or 0 for bound in system.bounds}
    requests = next(kind.static for kind in system.kinds if kind.name == "request")
    rounds = len(requests) + limits["retries"] + limits.get("duplicates", 0)
    return {
        "server": [local.id for local in system.initial_locals if isinstance(local, Replica)],
        "term": range(limits["terms"] + 2),
        "index": range(limits["entries"] + 2),
        "context": range(1, rounds + 2),
    }


def _name(command: Command) -> str:
    return f"{command.client}.{command.serial}"


def constraints(s: Any, subject: Any) -> Constraints:
    """Return the constraints that a server or an in-flight message puts on the abstract state."""
    formulas = dict(raft.constraints(s, subject))
    if isinstance(subject, Message):
        formulas |= _message_constraints(s, subject)
    if isinstance(subject, Replica):
        for name, index in sorted((_name(read.command), read.index) for read in subject.confirmed):
            label = say("that the read {} was released at {}", name, index)
            formulas[label] = s.released(s.of("a", name), s.of("i", index))
        if subject.leads():
            formulas |= _leader_constraints(s, subject)
    return formulas


def _leader_constraints(s: Any, leader: Replica) -> Constraints:
    t = s.of("t", leader.durable.current_term)
    committed = s.of("i", leader.running().commit_index)
    contexts = [s.of("e", number) for number in range(1, leader.rounds + 1)]
    was_elected = s.exists(lambda q: s.led(s.of("n", leader.id), t, q))  # so nobody else acts in its term
    formulas: dict[str, Formula] = {
        say("its latest commit"): was_elected & s.forall(lambda c: implies(s.counted(t, c), c <= committed)),
        say("its heartbeat contexts"): was_elected
        & s.forall(lambda e: reduce(or_, (e == used for used in contexts), ~s.opened(t, e))),
    }
    reads = []
    for number, read in enumerate(leader.pending, start=1):
        a = s.of("a", _name(read.command))
        reads.append(a)
        progress = s.begun(a)
        for server in sorted(read.acks):
            progress &= s.heard(s.of("n", server), t, a)
        if read.index is not None:
            progress &= s.indexed(a, t, s.of("i", read.index))
            e = s.of("e", read.context)
            is_new = s.opened(t, e)
            for earlier in reads:
                is_new &= s.covers(t, e, earlier)
            formulas[say("that its pending read {} has a new context", number)] = is_new
        formulas[say("its pending read {}", number)] = progress
    return formulas


def _message_constraints(s: Any, message: Message) -> Constraints:
    match message.payload:
        case ReadIndexRequest(command):
            return {say("the forwarded read"): s.begun(s.of("a", _name(command)))}
        case ReadIndexResponse(_, command, index):
            return {say("the read index"): s.released(s.of("a", _name(command)), s.of("i", index))}
        case Heartbeat(term, index, context):
            t = s.of("t", term)
            i = s.of("i", index)
            formula = s.opened(t, s.of("e", context))
            if index:
                formula &= s.acked(s.of("n", message.destination), t, i)
                formula &= s.exists(lambda u, c: s.counted(u, c) & (u <= t) & (i <= c))
            return {say("the heartbeat's context and commit index"): formula}
        case HeartbeatResponse(term, context) if context:
            t = s.of("t", term)
            e = s.of("e", context)
            m = s.of("n", message.source)
            confirms = s.forall(lambda a: implies(s.covers(t, e, a), s.heard(m, t, a)))
            return {say("the heartbeat response"): s.opened(t, e) & confirms}
    return {}


def steps(before: Replica, event: Event, outcome: Outcome) -> Iterator[raft.StepCall]:
    """Yield the abstract steps that correspond to a server's handling of one event."""
    yield from raft.steps(before, event, outcome)
    after: Replica = outcome.local
    payload = event.message.payload if isinstance(event, Receive) else None
    waiting = [read.command for read in before.pending if read.index is None]
    if isinstance(event, Submit) and event.command.method == GET:
        yield "begin", {"n": after.id, "a": _name(event.command)}
        waiting.append(event.command)
    if isinstance(payload, ReadIndexRequest):
        waiting.append(payload.command)
    server = {"n": after.id, "t": after.durable.current_term}
    for context, command in zip(range(before.rounds + 1, after.rounds + 1), waiting, strict=False):
        index = after.running().commit_index
        term, value = raft.entry(after.durable.log, index)
        yield "choose", {**server, "a": _name(command), "e": context, "i": index, "u": term, "x": value}
    if isinstance(payload, Heartbeat) or after.rounds > before.rounds:
        yield "respond", {"m": after.id, "t": after.durable.current_term}
    if not isinstance(payload, ReadIndexResponse):
        for name, index in _released(before, outcome):
            yield "release", {**server, "a": name, "i": index}
    if isinstance(outcome.passes, Return) and outcome.passes.command.method == GET:
        command = outcome.passes.command
        index = min((read.index for read in before.confirmed if read.command == command), default=0)
        yield "answer", {"n": after.id, "a": _name(command), "i": index, "j": before.machine.applied}


def _released(before: Replica, outcome: Outcome) -> list[tuple[str, int]]:
    """Return the name and index of each read that a leader has just released."""
    sent = [message.payload for message in outcome.sends if isinstance(message.payload, ReadIndexResponse)]
    kept = outcome.local.confirmed - before.confirmed
    return sorted((_name(read.command), read.index) for read in (*kept, *sent))


ABSTRACTION = evolve(
    raft.ABSTRACTION, domains=domains, constraints=constraints, steps=steps, format_state=format_state
)
