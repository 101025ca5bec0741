"""Append clients' commands to the log, apply them, and reply (§8)."""

from seatrial.core.process import Outcome, replace
from seatrial.model.raft.replication import advance_commit
from seatrial.model.raft.service.events import Return
from seatrial.model.raft.service.state import Machine, Proposal, Replica
from seatrial.model.raft.state import Entry, Log
from seatrial.model.raft.store import Command, Session, execute
from seatrial.model.raft.variants.clients import Sessions


def propose(rules: Sessions, server: Replica, command: Command) -> Outcome | None:
    """Append a command. A leader does not look for an earlier copy: the state machine will."""
    durable = server.durable
    if not rules.accepts_requests(server.running().role):
        return None
    log = rules.log_after_request(durable.log, Entry(durable.current_term, command))  # type: ignore[arg-type]  # any value serves
    proposals = server.proposals | {Proposal(command, len(log))}
    return Outcome(
        advance_commit(rules, replace(server, durable=replace(durable, log=log), proposals=proposals))
    )


def apply_committed(rules: Sessions, server: Replica) -> Replica:
    """Execute the newly applied entries, and record the results for which clients are waiting here."""
    machine, proposals = server.machine, server.proposals
    for entry in server.durable.log[machine.applied : server.applied_index()]:
        machine, result = _apply(rules, machine, entry.value)
        decided = {proposal for proposal in proposals if proposal.index == machine.applied}
        proposals = proposals - decided | {
            replace(proposal, result=result)
            for proposal in decided
            if result is not None and rules.matches_proposal(entry.value, proposal.command)
        }
    return replace(server, machine=machine, proposals=proposals)


def machine_after(rules: Sessions, log: Log) -> Machine:
    """Return the state machine that has applied some entries."""
    machine = Machine()
    for entry in log:
        machine, _ = _apply(rules, machine, entry.value)
    return machine


def _apply(rules: Sessions, machine: Machine, command: object) -> tuple[Machine, str | None]:
    """Return the next state and the result. A no-op has none, nor has a copy whose result is forgotten."""
    machine = replace(machine, applied=machine.applied + 1)
    if not isinstance(command, Command):
        return machine, None
    session = next((session for session in machine.sessions if session.client == command.client), None)
    if rules.is_duplicate(command, session):
        return machine, session.result if session and session.serial == command.serial else None
    store, result = execute(machine.store, command.method, command.key, command.value)
    sessions = machine.sessions - {session} | {Session(command.client, command.serial, result)}
    return replace(machine, store=store, sessions=sessions), result


def reply(server: Replica, command: Command) -> Outcome | None:
    """Reply to the latest copy of a command that has a result. The client has given up on earlier ones."""
    copies = {proposal for proposal in server.proposals if proposal.command == command}
    result = max(copies, key=lambda proposal: proposal.index).result if copies else None
    if result is None:
        return None
    return Outcome(replace(server, proposals=server.proposals - copies), passes=Return(command, result))
