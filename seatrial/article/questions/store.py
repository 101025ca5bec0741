"""Operators' questions about etcd placement, cluster size, and read and write guarantees."""

from itertools import count

from attrs import evolve

from seatrial.article.claim import always, never, some_run
from seatrial.article.evidence import subjects
from seatrial.article.evidence.counts import practice_table
from seatrial.article.question import Question, line
from seatrial.model.kubernetes.topology import external, stacked
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.properties.kubernetes import liveness as kubernetes
from seatrial.properties.kubernetes import reachability, store
from seatrial.properties.lemmas import quorum, topology
from seatrial.properties.raft import liveness
from seatrial.properties.raft import reachability as raft
from seatrial.scenarios.kubernetes.scenarios import DEPOSED, RETRY, TOPOLOGY
from seatrial.scenarios.raft.liveness_scenarios import PARTIAL, PARTIAL_PREVOTE
from seatrial.scenarios.raft.operations import PARTITIONED, PARTITIONED_CHECK_QUORUM

committed, eventually_committed = raft.entry_committed, liveness.leader_commits_its_entries

TWO_DATACENTRES = Question(
    "two-datacentres",
    "Five etcd members are split three and two across two datacentres, and the link between them is cut. Who can write? What if the three then lose one?",
    short=(
        line(
            "The side with three can write, wherever the leader was.",
            "Not even the side with three can always write.",
            some_run(PARTITIONED, committed, split="3+2", clients=1),
            always(PARTITIONED, eventually_committed, split="3+2", clients=1),
            some_run(PARTITIONED, committed, split="2+3", clients=2),
            always(PARTITIONED, eventually_committed, split="2+3", clients=2),
            about=[subjects.PARTITION & subjects.WRITE],
        ),
        line(
            "The side with two cannot.",
            "The side with two can also write, so the two sides may diverge.",
            never(PARTITIONED, committed, split="3+2", clients=2),
            never(PARTITIONED, committed, split="2+3", clients=1),
            about=[subjects.PARTITION & subjects.WRITE & subjects.ELECTION],
        ),
        line(
            "If one of the three then fails, neither side can write.",
            "If one of the three then fails, one side can still write.",
            never(PARTITIONED, committed, split="3+2", clients=1, dead="n3"),
            never(PARTITIONED, committed, split="3+2", clients=2, dead="n3"),
            about=[subjects.PARTITION & subjects.MEMBER_DOWN & subjects.WRITE],
        ),
    ),
    more=(
        line(
            "An old leader on the side with two accepts writes for about one election timeout, acknowledges none, and steps down (CheckQuorum).",
            "An old leader on the side with two remains leader.",
            some_run(PARTITIONED_CHECK_QUORUM, raft.leader_steps_down, split="2+3", clients=1),
            never(PARTITIONED_CHECK_QUORUM, committed, split="2+3", clients=1),
            about=[subjects.PARTITION & subjects.WRITE & subjects.QUORUM_CHECK],
        ),
    ),
    pages=("https://etcd.io/docs/latest/op-guide/failures/",),
    keywords="partition network split-brain minority site region WAN side",
)

THREE_DATACENTRES = Question(
    "three-datacentres",
    "A cluster is stretched over two or three datacentres, and one fails. Does etcd keep working, and does an arbiter help?",
    short=(
        line(
            "With two datacentres, the loss of the larger one stops all writes, however many members there are.",
            "With two datacentres, writes continue even if the larger one is lost.",
            never(PARTITIONED, committed, split="3+2", dead="n1,n2,n3", clients=2),
            quorum.majorities_intersect,
            about=[subjects.QUORUM_DOWN],
        ),
        line(
            (
                "An arbiter, a single member at a third site, lets writes continue after the loss of any one site, provided that every site has fewer than half of the members: "
                "for example 2+2+1, but not 3+1+1."
            ),
            "A member at a third site does not let writes continue after the loss of any one site, even with 2+2+1.",
            some_run(PARTITIONED, committed, split="2+3", dead="n1,n2", clients=2),
            always(PARTITIONED, eventually_committed, split="2+3", dead="n1,n2", clients=2),
            some_run(PARTITIONED, committed, split="4+1", dead="n5", clients=1),
            never(PARTITIONED, committed, split="3+2", dead="n1,n2,n3", clients=2),
            never(PARTITIONED, committed, servers=4, split="2+2", dead="n1,n2", clients=2),
            about=[subjects.MEMBER_DOWN & subjects.WRITE, subjects.QUORUM_DOWN],
        ),
    ),
    more=(
        line(
            "If all links between the three sites are cut at once, no site can write.",
            "Even if all links between the three sites are cut, one site can write.",
            *(never(PARTITIONED, committed, split="2+2+1", clients=part) for part in (1, 2, 3)),
            about=[subjects.PARTITION & subjects.WRITE],
        ),
        line(
            "If only the link between the two large sites is cut, they can repeatedly depose each other's leader through the arbiter.",
            "If only the link between the two large sites is cut, leadership is stable.",
            some_run(PARTIAL, liveness.a_leader_stays),
            about=[subjects.PARTITION & subjects.ELECTION],
        ),
        line(
            "With PreVote and CheckQuorum, leadership is stable.",
            "PreVote and CheckQuorum do not help there.",
            always(PARTIAL_PREVOTE, liveness.a_leader_stays),
            about=[subjects.PARTITION & subjects.QUORUM_CHECK],
        ),
    ),
    background="PreVote is the default since etcd 3.5.",
    limitations="latency between sites. A leader waits for the nearest majority, so distance slows every write.",
    keywords="zone region site witness tiebreaker survive outage",
)

TIMED_OUT_WRITE = Question(
    "timed-out-write",
    "A write timed out. Did it happen? Can I retry it?",
    short=(
        line(
            "A timeout leaves the outcome unknown: the write may have been applied or lost.",
            "The timeout shows whether the write was applied.",
            some_run(RETRY, store.unknown_write_applied),
            some_run(RETRY, store.unacknowledged_write_lost),
            about=[subjects.WRITE & subjects.TIMEOUT, subjects.WRITE & subjects.CRASH],
        ),
        line(
            "You can safely retry creating an object with a fixed name: it is never created twice.",
            "Do not simply retry: the object may be created twice.",
            always(RETRY, store.created_once),
            about=[subjects.WRITE & subjects.TIMEOUT],
        ),
    ),
    more=(
        line(
            "If the retry reports that the object already exists, your first request may have created it.",
            "A retry is never rejected because the first request succeeded.",
            some_run(RETRY, store.retry_already_exists),
            about=[subjects.WRITE & subjects.TIMEOUT],
        ),
    ),
    limitations=(
        "objects with `generateName`, for which a retry creates a second object under another name, and unconditional writes such as a plain etcd put. A late retry of those "
        "can overwrite other clients' changes, so make the write conditional on the revision that you read."
    ),
    keywords="timeout idempotent deadline exceeded request saved applied again",
)

DEPOSED_LEADER = Question(
    "deposed-leader",
    "A leader was deposed and does not know it yet. Can it serve a read?",
    short=(
        line(
            "Yes, if the read is serializable. It responds from local data, which may lack a write that its successor has acknowledged.",
            "No. It never returns stale data.",
            some_run(DEPOSED, store.deposed_leader_answers),
            about=[subjects.PARTITION & subjects.ELECTION & subjects.WRITE & subjects.READ],
        ),
        line(
            "A linearizable read is never stale: it waits for a majority, which the old leader cannot reach.",
            "A linearizable read can also be stale.",
            always(DEPOSED, store.quorum_read_is_current),
            about=[subjects.PARTITION & subjects.ELECTION & subjects.WRITE & subjects.READ],
        ),
    ),
    background="Reads in etcd are linearizable by default.",
    sources=("https://github.com/etcd-io/etcd/issues/741",),
    keywords="stale linearizable old former previous",
)


def _sizes_for_two_failures() -> tuple[object, ...]:
    """Return the numbers of apiservers, etcd members and stacked hosts needed to tolerate two failures."""
    members = next(number for number in count(1) if tolerated(number) >= 2)
    apiservers = next(number for number in count(1) if external(number, members).tolerated >= 2)
    return apiservers, members, next(number for number in count(1) if stacked(number).tolerated >= 2)


PLACEMENTS = "Hosts needed for each level of fault tolerance, and annual control-plane downtime if each host is up independently with probability 99/100 (last row: 3 + 3)"

TWO_FAILURES = Question(
    "two-failures",
    "How many apiservers and etcd members do I need to tolerate two failures? Does a fourth member help?",
    short=(
        line(
            "You need {} apiservers and {} etcd members, or {} hosts that run both.",
            "Under these rules, {} apiservers and {} members, or {} hosts that run both, do not tolerate every pair of failures.",
            topology.minimum_hosts_per_topology,
            *(always(TOPOLOGY, kubernetes.the_pod_runs, control_planes=3, members=5, dead=dead) for dead in ("cp1,cp2", "cp1,db1", "db1,db2")),
            arguments=_sizes_for_two_failures,
            about=[subjects.APISERVER_DOWN & subjects.MEMBER_DOWN & subjects.WRITE],
        ),
        line(
            "A fourth member does not help: {} of three may fail, and {} of four, while each write waits for {} disks instead of {}.",
            "A fourth member tolerates one more failure: {} of three may fail, and {} of four, while each write waits for {} disks instead of {}.",
            never(TOPOLOGY, reachability.pod_runs, control_planes=3, members=4, dead="db1,db2"),
            some_run(TOPOLOGY, kubernetes.the_pod_runs, control_planes=3, members=4, dead="db1,db2"),
            arguments=lambda: (tolerated(3), tolerated(4), majority(4), majority(3)),
            about=[subjects.QUORUM_DOWN & subjects.WRITE],
        ),
    ),
    tables=(evolve(practice_table("placements"), title=PLACEMENTS),),
    keywords="stacked external topology even odd three four five better size hosts control-plane availability survive",
)
