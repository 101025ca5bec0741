"""Safety properties of membership changes. They read configurations from the log, not from the rules."""

from functools import cache

from seatrial.core.property import Property, PropertyResult, Shape, always, each_step, replaceable
from seatrial.model.raft.state import ConfChange, Configuration, Role, Server, ServerId, format_servers
from seatrial.model.raft.variants.membership import (
    configuration_of,
    configurations_in,
    replaced_configuration,
)
from seatrial.properties.raft import projections
from seatrial.properties.raft.safety import has_entry
from seatrial.support.text import say


def first_servers(count: int) -> Configuration:
    """Return the initial configuration, whose voters are the first `count` servers."""
    return Configuration(frozenset(ServerId(f"n{number}") for number in range(1, count + 1)))


@cache
def membership_properties(members: int) -> tuple[Property, Property]:
    """Return the properties for a cluster that starts with `members` voters."""
    initial = first_servers(members)

    def excluding(server: Server) -> Configuration | None:
        """Return a server's configuration, unless it is a voter there or its removal is uncommitted."""
        log = server.durable.log
        latest = configurations_in(log, initial)[-1]
        previous = replaced_configuration(log, server.running().commit_index, initial) or latest
        if isinstance(latest, ConfChange):  # in etcd, an uncommitted change gives nobody a vote
            latest = configuration_of(server, initial)
            previous = latest
        voters = latest.voters | latest.outgoing | previous.voters | previous.outgoing
        return None if server.id in voters else latest

    @each_step(Server, cites="Ongaro's dissertation §4.2.1, §4.2.2; hashicorp/raft#483")
    def only_voters_campaign(before: Server, after: Server) -> PropertyResult:
        """A learner or a removed server starts no election, once it knows that its status is committed."""
        if after.volatile is None or after.volatile.role is Role.FOLLOWER or before.leads():
            return None
        configuration = excluding(after)
        if configuration is None:
            return None
        return say("{} stands for election, but is no voter in {}", after.id, configuration)

    @always(Shape.ONE, Server, cites="Raft paper §6")
    def removed_leader_steps_down(server: Server) -> PropertyResult:
        """No server leads after it has committed a configuration in which it is not a voter."""
        configuration = excluding(server) if server.leads() else None
        if configuration is None:
            return None
        return say("{} leads, but is no voter in {}", server.id, configuration)

    return only_voters_campaign, removed_leader_steps_down


@cache
def commit_property(members: int) -> Property:
    """Return the form of ``committed-on-majority`` for a cluster that starts with `members` voters."""
    initial = first_servers(members)

    @always(Shape.ALL, Server, cites="Raft paper §5.3, §5.4, §6", projection=projections.log_and_history)
    def committed_on_majority(servers: tuple[Server, ...]) -> PropertyResult:
        """A committed entry is on the disks of a majority.

        Only each server's last commit is examined. Log Matching extends the result to the earlier ones.
        """
        for server in servers:
            if not server.history.committed:
                continue
            last = server.history.committed[-1]
            holders = frozenset(
                peer.id for peer in servers if has_entry(peer.stored_log(), last.index, last.entry)
            )
            entries = tuple(item.entry for item in server.history.committed)
            configurations = configurations_in(entries, initial)
            configuration = configurations[-2 if _needed_only_old_voters(server) else -1]
            if not _are_enough(holders, server, configuration):
                return say(
                    "{} (as {} knows), is on the disks of {}, which is not a quorum of {}",
                    last,
                    server.id,
                    format_servers(holders),
                    configuration,
                )
        return None

    return replaceable(committed_on_majority)


def _needed_only_old_voters(server: Server) -> bool:
    """Return whether a server's last commit was decided by the voters from before etcd's latest change."""
    last = server.history.committed[-1]
    is_change = isinstance(last.entry.value, ConfChange)
    return is_change or last.index == server.history.committed_with_change_


def _are_enough(holders: frozenset[ServerId], server: Server, configuration: Configuration) -> bool:
    """Return whether enough servers hold a server's last commit, for which `configuration` was in force."""
    last = server.history.committed[-1]
    suffix = server.durable.log[last.index :]
    has_led = last.term in server.history.elected and all(entry.term <= last.term for entry in suffix)
    if has_led and last.index != server.history.committed_with_lost_change_:
        # It committed the entry as the leader, and still has the configuration by which it counted.
        adopted = tuple(entry for entry in suffix if not isinstance(entry.value, ConfChange))
        return any(candidate.has_quorum(holders) for candidate in configurations_in(adopted, configuration))
    # The leader may have counted by the next configuration, which this log lacks, or in etcd by the previous
    # one. Their quorums overlap.
    return not configuration.has_quorum((configuration.voters | configuration.outgoing) - holders)


committed_on_majority = commit_property(3)
only_voters_campaign, removed_leader_steps_down = membership_properties(3)
"""The properties as scenarios list them. `RaftScenario.at` selects those for the actual number of voters."""
