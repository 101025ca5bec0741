"""The question of how to replace every control-plane node. It comes last, so that the others keep their numbers."""

from seatrial.article.claim import Count, never, some_run
from seatrial.article.evidence import subjects
from seatrial.article.evidence.growth import GROWTH, write_after_change
from seatrial.article.evidence.replacement import replacement_fails
from seatrial.article.question import Question, line
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.properties.raft.reachability import configuration_changed
from seatrial.scenarios.raft.operations import REPLACED_ONE

REPLACE_ALL = Question(
    "replace-control-planes",
    "How do I replace all control plane nodes (masters), one by one?",
    short=(
        line(
            "Join a new node as a learner, promote it, remove one old member, and only then shut down its host. Repeat that for each node. "
            "Writes work after every step if the load balancer checks `/readyz`. With a TCP check, it also uses the API server beside a learner, where writes fail.",
            "Even when the nodes are replaced one at a time, writes stop.",
            some_run(GROWTH, write_after_change),
            Count(
                "writes-outlive-the-replacement",
                "A write succeeds after every step.",
                "a scripted run of kubernetes-stacked, in which all three control-plane nodes are replaced",
                replacement_fails,
                protocols=(Kubernetes,),
            ),
            about=[subjects.LEARNER_ADDED & subjects.PROMOTION & subjects.WRITE],
        ),
        line(
            "If an old node is already dead, remove its member first. Until then, it still counts towards the quorum.",
            "A dead member does not stand in the way of a new one.",
            never(REPLACED_ONE, configuration_changed, target="n1,n2,n3,n4", dead="n3,n4"),
            some_run(REPLACED_ONE, configuration_changed, target="n1,n2", dead="n3"),
            about=[subjects.REMOVAL & subjects.MEMBER_DOWN],
        ),
    ),
    background="kubeadm adds and promotes the learner by itself, by default since Kubernetes 1.29. Clients must use an address that outlives the old nodes. "
    "To try a failure after each step of your own procedure, copy `examples/runbook.py` from seatrial's repository.",
    pages=("https://kubernetes.io/blog/2023/09/25/kubeadm-use-etcd-learner-mode/",),
    keywords="every three new machines hosts migrate move rotate rolling swap kubeadm learner",
)
