"""Find which components exchange messages, by enumerating all states of small clusters."""

from collections.abc import Iterator
from functools import cache

from seatrial.article.claim import Count, ValueTable
from seatrial.article.evidence.kubernetes_scenarios import NODE, STORE_ON_RAFT
from seatrial.article.evidence.outages import DOOR
from seatrial.article.studies.study import column
from seatrial.checker.search.reachable import reachable_steps
from seatrial.core.process import Message, ProcessId
from seatrial.core.scenario import Scenario
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.rules import Raft
from seatrial.support.text import say

APISERVER, MEMBER = "kube-apiserver", "etcd"

KINDS = {
    "apiserver": APISERVER,
    "scheduler": "kube-scheduler",
    **dict.fromkeys(("replicaset", "statefulset", "nodelifecycle", "endpoints"), "kube-controller-manager"),
    "kubelet": "kubelet",
    "proxy": "kube-proxy",
    "user": "user",
    "balancer": "load balancer",
    "n": MEMBER,
}
"""The article's name for each component, by process name without its host or number."""


def kind_of(process: ProcessId) -> str:
    """Return the article's name for a process, or its own name if the article has none."""
    return KINDS.get(process.partition("-")[0].rstrip("0123456789"), process)


def messages_in(scenario: Scenario, mutant: type | None, **parameters: int) -> Iterator[Message]:
    """Yield the in-flight messages of every state that is reachable within the bounds.

    The mutant is applied only if it subclasses the scenario's protocol.
    """
    assert scenario.protocol is not None
    applies = mutant is not None and issubclass(mutant, scenario.protocol)
    system = scenario.build(scenario.complete(parameters), mutant if applies else None)
    yield from system.initial().messages
    for _, _, successor in reachable_steps(system):
        yield from successor.messages


@cache
def channels(mutant: type | None) -> tuple[tuple[str, str], ...]:
    """Return the (sender, receiver) pairs in pod scheduling, user requests and etcd replication."""
    messages = {
        *messages_in(NODE, mutant),
        *messages_in(DOOR, mutant, balancer=0),
        *messages_in(STORE_ON_RAFT, mutant, terms=1, crashes=0),
    }
    return tuple(sorted({(kind_of(message.source), kind_of(message.destination)) for message in messages}))


def _apiserver_or_members(mutant: type | None) -> str | None:
    """Check that the only channel that bypasses the apiservers is between etcd members."""
    pairs = channels(mutant)
    for sender, receiver in pairs:
        if APISERVER not in {sender, receiver} and (sender, receiver) != (MEMBER, MEMBER):
            return say("{} sends messages to {}", sender, receiver)
    return None if (MEMBER, MEMBER) in pairs else say("no two etcd members exchange messages")


CHANNELS = Count(
    "channels",
    "every message is to or from a kube-apiserver, or between etcd members",
    "every message in every state of article-node, of article-door without a load balancer, and of "
    "article-on-raft with one term and no crash",
    _apiserver_or_members,
    ValueTable(
        (
            "Message senders and receivers (a kube-apiserver request and its etcd access are modelled as "
            "one step)"
        ),
        {"sender": column("sender"), "receiver": column("receiver")},
        lambda mutant: [{"sender": sender, "receiver": receiver} for sender, receiver in channels(mutant)],
    ),
    protocols=(Kubernetes, Raft),
)
