"""The routine actions of etcd's members."""

from collections.abc import Iterator
from itertools import permutations

from seatrial.core.system import Action
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole.actions.parts import PASSED, survey, through_servers
from seatrial.model.kubernetes.whole.events import Abandon, ApplyLog, Campaign, Lead, MissLeader, MissQuorum
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.raft.events import SendAppendEntries
from seatrial.support.text import say


def proposals(group: Group) -> Iterator[Action]:
    for server in map(group.server_on, group.hosts):
        parts = ((server, Lead()), (FAULTS, PASSED), (ETCD, PASSED), (server, PASSED))
        yield Action("propose", parts, description=say("{} appends the queued requests to its log", server))


def sends(group: Group) -> Iterator[Action]:
    for leader, peer in permutations(map(group.server_on, group.hosts), 2):
        text = say("{} sends AppendEntries to {}", leader, peer)
        yield Action("send", ((leader, SendAppendEntries(peer)),), description=text)


def applications(group: Group) -> Iterator[Action]:
    for host in group.hosts:
        server = group.server_on(host)
        parts = ((server, ApplyLog(host)), (FAULTS, PASSED), (ETCD, PASSED))
        yield Action("apply", parts, description=say("{} applies its committed entries on {}", server, host))


def abandonments(group: Group) -> Iterator[Action]:
    for host in group.hosts:
        text = say("the requests that wait at the member on {} time out", host)
        yield Action("abandon", survey(group, Abandon(host)), description=text)


def timeouts(group: Group) -> Iterator[Action]:
    for host in group.hosts:
        parts = (*survey(group, MissLeader(host)), *through_servers(group))
        text = say("{} times out and asks for pre-votes", group.server_on(host))
        yield Action("time-out", parts, description=text)


def early_timeouts(group: Group) -> Iterator[Action]:
    """With PreVote, an early timeout matters only if the others have missed their heartbeats too."""
    for host in group.hosts:
        event = Campaign(host, frozenset(group.hosts))
        parts = tuple((server, event) for server in map(group.server_on, group.hosts))
        text = say("heartbeats stall, and {} asks for pre-votes", group.server_on(host))
        yield Action("early-time-out", parts, description=text)


def quorum_checks(group: Group) -> Iterator[Action]:
    for host in group.hosts if len(group.hosts) > 1 else ():
        server = group.server_on(host)
        parts = (*survey(group, MissQuorum(host)), (server, PASSED))
        yield Action("quorum", parts, description=say("{} hears from no quorum, and steps down", server))
