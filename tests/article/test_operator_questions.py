"""``seatrial ask`` finds the right question for an operator's own words.

The questions are model-labelled: a language model wrote them, and chose their answers, before it had read the
matcher.
"""

import re

import pytest

from seatrial import WrongUsage
from seatrial.article.questions import find_question

pytestmark = pytest.mark.slow

ANSWERS = {
    "what happens if I lose two control plane nodes?": "lost-quorum",
    "2 out of 3 masters are down and kubectl times out": "lost-quorum",
    "etcdserver: no leader after we lost most of the etcd nodes": "lost-quorum",
    "how many masters do I need to survive two outages at once?": "two-failures",
    "is 4 etcd nodes better than 3?": "two-failures",
    "we have two sites and the WAN link went down, which side keeps working?": "two-datacentres",
    "split brain between our two data centers": "two-datacentres",
    "should I put a witness node in a third availability zone?": "three-datacentres",
    "can the cluster survive the loss of a whole AZ?": "three-datacentres",
    "kubectl apply gave a timeout, was my change saved?": "timed-out-write",
    "can the old etcd leader return stale data?": "deposed-leader",
    "how do I scale etcd from 3 to 5 nodes?": "three-to-five-members",
    "joined a 2nd master and the whole cluster froze": "second-member",
    "kubeadm join fails with etcdserver: unhealthy cluster": "dead-member",
    "how to replace a failed etcd node": "dead-member",
    "I deleted /var/lib/etcd on one master, can it rejoin?": "wiped-disk",
    "why was there a leader election when the node reconnected?": "returning-member",
    "do I need to restart kubelets after restoring an etcd backup?": "restored-snapshot",
    "a worker's credentials were stolen, how bad is it?": "leaked-certificate",
    "kubectl get shows outdated objects from one API server": "old-cache",
    "do my apps keep running if all masters are down?": "no-control-plane",
    "postgres-0 is stuck in Terminating after its node crashed": "stateful-pod",
    "haproxy still sends requests to a crashed API server": "dead-apiserver",
    "two kube-schedulers are active at the same time": "two-component-leaders",
    "all nodes went NotReady at once, will my pods be evicted?": "silent-nodes",
    "connection refused from a Service after a pod was deleted": "dead-backend",
    "my deployment has more replicas than I asked for": "too-many-pods",
    "does the order of --etcd-servers matter if one is down?": "first-endpoint",
    "what breaks if kube-proxy or the scheduler stops?": "components",
    "how to migrate the masters to new VMs without downtime": "replace-control-planes",
}


def offered(query):
    try:
        return [find_question([query]).id]
    except WrongUsage as error:
        return re.findall(r"seatrial ask ([\w-]+)", "\n".join(getattr(error, "__notes__", ())))


@pytest.mark.parametrize(("query", "answer"), ANSWERS.items())
def test_the_right_question_is_among_the_first_three(query, answer):
    assert answer in offered(query)[:3]
