"""Let a server use another configuration than that of its log, if a rule says so at its restart."""

from typing import TypeVar, cast

from seatrial.core.process import Outcome, replace
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Log, Misconfiguration, Server, Volatile
from seatrial.model.raft.variants.membership import Membership

Rules = TypeVar("Rules", bound=Raft)


def begin_misconfiguration(rules: Raft, log: Log, volatile: Volatile) -> Volatile:
    """Note in the state after a restart that its configuration differs from that of the log, if it does."""
    if not isinstance(rules, Membership):
        return volatile
    logged = rules.configuration(log, volatile.commit_index)
    used = rules.configuration_after_restart(logged)
    if used == logged:
        return volatile
    return replace(volatile, misconfiguration_=Misconfiguration(used, logged))


def as_misconfigured(rules: Rules, server: Server) -> Rules:
    """Return the rules under the configuration from a server's restart, while that lasts."""
    wrong = server.volatile and server.volatile.misconfiguration_
    if wrong and isinstance(rules, Membership) and rules.current == wrong.logged:
        servers = tuple(sorted(wrong.used.voters | wrong.used.outgoing))
        return replace(rules, current=wrong.used, servers=servers, previous=None)
    return rules


def end_misconfiguration(rules: Raft, outcome: Outcome) -> Outcome:
    """Forget a configuration from the restart once the log has given the server another."""
    server = outcome.local
    volatile = server.volatile
    if volatile is None or volatile.misconfiguration_ is None:
        return outcome
    logged = cast("Membership", rules).configuration(server.durable.log, volatile.commit_index)
    if logged == volatile.misconfiguration_.logged:
        return outcome
    return replace(outcome, local=replace(server, volatile=replace(volatile, misconfiguration_=None)))
