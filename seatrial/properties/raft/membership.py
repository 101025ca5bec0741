"""Safety properties of membership changes. They read configurations from the log, not from the rules."""

from functools import cache

from seatrial.core.property import Property, PropertyResult, Shape, always, each_step
from seatrial.model.raft.state import Configuration, Role, Server, ServerId
from seatrial.model.raft.variants.membership import configurations_in, replaced_configuration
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


only_voters_campaign, removed_leader_steps_down = membership_properties(3)
"""The properties as scenarios list them. `RaftScenario.at` selects those for the actual number of voters."""
