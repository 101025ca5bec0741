"""Let a server use another configuration than that of its log, if a rule says so at its restart."""

from typing import cast

from seatrial.core.process import Outcome, replace
from seatrial.model.raft.rules import Raft, Rules
from seatrial.model.raft.state import Log, Misconfiguration, Server, Volatile
from seatrial.model.raft.variants.membership import Membership


def begin_misconfiguration(rules: Raft, log: Log, volatile: Volatile) -> Volatile:
    """Return a restarted server's volatile state, with a `Misconfiguration` if it has one.

    It has one if `configuration_after_restart` returns a membership other than the one in its log.
    """
    if not isinstance(rules, Membership):
        return volatile
    logged = rules.configuration(log, volatile.commit_index)
    used = rules.configuration_after_restart(logged)
    if used == logged:
        return volatile
    return replace(volatile, misconfiguration_=Misconfiguration(used, logged))


def as_misconfigured(rules: Rules, server: Server) -> Rules:
    """Return the rules with the wrong membership that a server adopted at its restart, if there is one.

    The rules are unchanged if their membership is no longer the one that the log had at that restart.
    """
    wrong = server.volatile and server.volatile.misconfiguration_
    if wrong and isinstance(rules, Membership) and rules.current == wrong.logged:
        servers = tuple(sorted(wrong.used.voters | wrong.used.outgoing))
        return replace(rules, current=wrong.used, servers=servers, previous=None)
    return rules


def end_misconfiguration(rules: Raft, outcome: Outcome) -> Outcome:
    """Clear a server's `Misconfiguration` if the membership in its log has changed since its restart."""
    server = outcome.local
    volatile = server.volatile
    if volatile is None or volatile.misconfiguration_ is None:
        return outcome
    logged = cast("Membership", rules).configuration(server.durable.log, volatile.commit_index)
    if logged == volatile.misconfiguration_.logged:
        return outcome
    return replace(outcome, local=replace(server, volatile=replace(volatile, misconfiguration_=None)))
