"""Operators' questions about adding, removing and recovering etcd members."""

from seatrial.article.claim import Count, ValueTable, always, never, some_run
from seatrial.article.evidence import subjects
from seatrial.article.evidence.components import pods_fail_without_quorum
from seatrial.article.evidence.growth import GROWTH, quorum_is_up, write_after_change
from seatrial.article.evidence.outages import SURVIVOR
from seatrial.article.evidence.readings import ChangeOnCommit, NewClusterOfOne, WipedDisk
from seatrial.article.question import Question, line
from seatrial.article.studies.study import Row, column
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.properties.kubernetes.store import acknowledged_survives
from seatrial.properties.raft import pre_vote, safety
from seatrial.properties.raft.reachability import configuration_changed as changed
from seatrial.properties.raft.reachability import entry_committed as committed
from seatrial.scenarios.raft.liveness_scenarios import PROGRESS
from seatrial.scenarios.raft.operations import REPLACED, REPLACED_ONE
from seatrial.scenarios.raft.scenarios import RAFT, RETURN, RETURN_PREVOTE

STEPS = (
    ("three members", 3, 3),
    ("the fourth is a learner", 3, 3),
    ("the fourth has caught up and is a voter", 4, 4),
    ("the fifth is a learner", 4, 4),
    ("the fifth has caught up and is a voter", 5, 5),
    ("or: the fourth is a voter before it has started", 4, 3),
    ("or: both are voters before either has started", 5, 3),
)
"""Each step from three members to five, with the number of voters and how many of them are up."""


def _growth_rows(_: type | None) -> tuple[Row, ...]:
    return tuple({"step": step, "voters": voters, "needed": majority(voters), "spare": up - majority(voters)} for step, voters, up in STEPS)


GROWTH_TABLE = ValueTable(
    "From three members to five: how many may fail at each step",
    {
        "step": column("step"),
        "voters": column("voters"),
        "must be up": column("needed"),
        "may fail": column("spare"),
    },
    _growth_rows,
)

THREE_TO_FIVE = Question(
    "three-to-five-members",
    "How do I go from three etcd members to five? In which order, and what if one fails along the way?",
    short=(
        line(
            "Add one member as a learner, promote it to voter when it has caught up, and only then add the next.",
            "Adding learners one at a time does not help.",
            some_run(GROWTH, write_after_change),
            about=[subjects.LEARNER_ADDED & subjects.PROMOTION & subjects.WRITE],
        ),
        line(
            "In this order, a quorum remains if any one member fails during the change, and writes can continue even if it is the leader.",
            "Even in this order, writes stop if a member fails during the change.",
            always(GROWTH, quorum_is_up, fails="n1,n2,n3,n4,n5"),
            *(some_run(GROWTH, write_after_change, changes=changes, fails="n1", terms=2) for changes in (1, 2, 3, 4)),
            about=[subjects.LEARNER_ADDED & subjects.PROMOTION & subjects.LEADER_CRASH & subjects.WRITE],
        ),
    ),
    more=(
        line(
            "A member added as a voter raises the quorum before it starts. If one of the original three then fails, writes stop.",
            "A voter that has not started does no harm, even if one of the three fails.",
            never(GROWTH, write_after_change, servers=4, learners=0, dead="n4", fails="n3"),
            about=[subjects.VOTER_ADDED & subjects.MEMBER_DOWN & subjects.CRASH & subjects.WRITE],
        ),
        line(
            "A learner that has not started does no such harm.",
            "A learner that has not started does the same harm.",
            some_run(GROWTH, write_after_change, servers=4, changes=1, dead="n4", fails="n3"),
            about=[subjects.LEARNER_ADDED & subjects.MEMBER_DOWN & subjects.CRASH & subjects.WRITE],
        ),
        line(
            "Raft can switch between any two configurations at once if a majority of each is up.",
            "Raft cannot change all members at once.",
            some_run(REPLACED, changed, target="n3,n4,n5"),
            never(REPLACED, changed, target="n3,n4,n5", dead="n4,n5"),
            about=[subjects.VOTER_ADDED & subjects.REMOVAL],
        ),
    ),
    limitations="the time a new member needs to catch up. Also, etcd changes one member at a time, although its Raft library supports more.",
    tables=(GROWTH_TABLE,),
    keywords="add grow scale expand learner promote control-plane",
)

SECOND_MEMBER = Question(
    "second-member",
    "I added a second member to my only one, and now nothing can be written. Why?",
    short=(
        line(
            "A quorum now needs both members, and the second has not started yet.",
            "The second member is not the cause: one of two is enough.",
            never(GROWTH, write_after_change, servers=2, members=1, learners=0, dead="n2"),
            about=[subjects.VOTER_ADDED & subjects.MEMBER_DOWN & subjects.WRITE],
        ),
        line(
            "Start it, and writes resume.",
            "Even with both up, nothing can be written.",
            some_run(GROWTH, write_after_change, servers=2, members=1, learners=0, dead="n2", starts=1),
            about=[subjects.VOTER_ADDED & subjects.RESTART & subjects.WRITE],
        ),
    ),
    more=(
        line(
            "Do not stop at two members: two tolerate {} failures, and three tolerate {}.",
            "Under these rules a third member does not help: two tolerate {} failures, and three tolerate {}.",
            never(PROGRESS, committed, servers=2, down=1),
            some_run(PROGRESS, committed, servers=3, down=1),
            arguments=lambda: (tolerated(2), tolerated(3)),
            about=[subjects.QUORUM_DOWN, subjects.MEMBER_DOWN & subjects.WRITE],
        ),
        line(
            "If the second member cannot start, it cannot be removed either, because the removal must be committed.",
            "If the second cannot start, simply remove it.",
            never(REPLACED_ONE, changed, servers=2, members=2, target="n1", dead="n2", protocol=ChangeOnCommit),
            about=[subjects.REMOVAL & subjects.QUORUM_DOWN],
        ),
    ),
    background="To recover, start the first member with `--force-new-cluster`. It keeps its data and becomes a single-member cluster again.",
    pages=("https://etcd.io/docs/latest/op-guide/runtime-configuration/",),
    sources=("https://github.com/etcd-io/etcd/issues/7820", "https://github.com/etcd-io/etcd/issues/3505"),
    keywords="two join joined single grow stuck hang broke",
)

DEAD_MEMBER = Question(
    "dead-member",
    "One of three members is dead for good, and etcd refuses to add another. Why?",
    short=(
        line(
            "Adding one would make four members with a quorum of {}, and only two are up until the new one starts.",
            "It has no reason to refuse: four members have a quorum of {}, and two are enough.",
            never(REPLACED_ONE, changed, target="n1,n2,n3,n4", dead="n3,n4"),
            arguments=lambda: (majority(4),),
            about=[subjects.VOTER_ADDED & subjects.MEMBER_DOWN],
        ),
        line(
            "Remove the dead one first, and then add the new one.",
            "The dead one cannot be removed.",
            some_run(REPLACED_ONE, changed, target="n1,n2", dead="n3"),
            some_run(REPLACED_ONE, changed, servers=3, members=2, target="n1,n2,n3"),
            about=[subjects.REMOVAL & subjects.MEMBER_DOWN, subjects.VOTER_ADDED],
        ),
    ),
    sources=("https://github.com/etcd-io/etcd/issues/10499", "https://github.com/etcd-io/etcd/issues/6103"),
    keywords="replace replacement remove join kubeadm cannot still list stale old new unhealthy healthy control plane node",
)

LOST_QUORUM = Question(
    "lost-quorum",
    "Two of three etcd members are gone for good, and there is no leader. What now?",
    short=(
        line(
            "Writes are impossible, and the two cannot be removed either, because the removal must be committed.",
            "The surviving member can still commit writes.",
            never(PROGRESS, committed, servers=3, down=2),
            never(REPLACED_ONE, changed, target="n1,n2", dead="n2,n3"),
            about=[subjects.REMOVAL & subjects.QUORUM_DOWN],
        ),
        line(
            "Pods that are running keep answering meanwhile.",
            "Running pods do not always keep answering.",
            Count(
                "pods-outlive-the-quorum",
                "One running pod reaches another at its address.",
                "a scripted run of kubernetes-stacked, in which two of three control-plane nodes die",
                pods_fail_without_quorum,
                protocols=(Kubernetes,),
            ),
        ),
        line(
            "Create a new cluster from the surviving member. Writes that it had not received are lost, even if they were acknowledged.",
            "Create a new cluster from the surviving member. No acknowledged write is lost.",
            some_run(SURVIVOR, acknowledged_survives, protocol=NewClusterOfOne),
            about=[subjects.WRITE & subjects.QUORUM_DOWN & subjects.ELECTION],
        ),
        line(
            "Then add others, one at a time.",
            "No members can be added to it.",
            some_run(REPLACED_ONE, changed, servers=2, members=1, target="n1,n2"),
            about=[subjects.VOTER_ADDED],
        ),
    ),
    documented=(
        "To create the new cluster, stop the apiservers, save a snapshot of the surviving member (`etcdctl snapshot save`) and restore it as a new cluster "
        "(`etcdutl snapshot restore`), or start that member once with `--force-new-cluster`. An older snapshot loses more data."
    ),
    pages=("https://etcd.io/docs/latest/op-guide/recovery/",),
    keywords="majority most recover disaster force-new-cluster control-plane nodes",
)

WIPED_DISK = Question(
    "wiped-disk",
    "The disk of one member was wiped. Can I just start it again?",
    short=(
        line(
            "No. The member has lost the entries that it confirmed, so an acknowledged write could be lost.",
            "Yes. No data is lost.",
            some_run(RAFT, safety.leader_completeness, protocol=WipedDisk, terms=2, entries=1, requests=1, crashes=1),
            about=[subjects.WRITE & subjects.CRASH & subjects.RESTART],
        ),
        line(
            "Remove it, and add it again as a new member.",
            "It cannot be removed while it is down.",
            some_run(REPLACED_ONE, changed, target="n1,n2", dead="n3"),
            some_run(REPLACED_ONE, changed, servers=3, members=2, target="n1,n2,n3"),
            about=[subjects.REMOVAL & subjects.MEMBER_DOWN, subjects.VOTER_ADDED],
        ),
    ),
    more=(
        line(
            "It has also lost the record of its vote, so two elections can be won in one term.",
            "Its lost vote does no harm: no two elections are won in one term.",
            some_run(RAFT, safety.election_safety, protocol=WipedDisk, terms=1, entries=0, requests=0, in_flight=None, crashes=1),
            about=[subjects.CRASH & subjects.RESTART & subjects.ELECTION],
        ),
    ),
    documented=(
        "etcd normally refuses to start or panics. With `--initial-cluster-state new` the member exits with `member … has already been bootstrapped`. With `existing` it "
        "panics with `tocommit(…) is out of range` when the leader's heartbeat arrives. Do not rely on either: the first needs a reachable peer, and the second a leader "
        "that remembers the member's old log."
    ),
    sources=("https://github.com/etcd-io/etcd/issues/3453",),
    keywords="data directory var lib deleted empty erased corrupt reinstalled formatted rejoin control-plane",
)

RETURNING_MEMBER = Question(
    "returning-member",
    "A member was cut off for a while. It came back, and the leader changed. Why?",
    short=(
        line(
            "While isolated, it kept starting elections. When it returns with a higher term, the leader steps down.",
            "The returning member is not the cause: it never makes a leader step down.",
            some_run(RETURN, pre_vote.leader_deposed),
            about=[subjects.PARTITION & subjects.ELECTION & subjects.RECONNECTION],
        ),
        line(
            "PreVote prevents this.",
            "PreVote does not prevent it.",
            never(RETURN_PREVOTE, pre_vote.leader_deposed),
            about=[subjects.PARTITION & subjects.ELECTION & subjects.RECONNECTION],
        ),
    ),
    background="PreVote is the default since etcd 3.5.",
    sources=("https://github.com/etcd-io/etcd/issues/8499", "https://github.com/etcd-io/etcd/issues/14893"),
    keywords="prevote partition election reconnect flapping isolated term",
)
