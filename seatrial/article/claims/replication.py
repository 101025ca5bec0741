"""The article's claims about log replication, commitment and the number of etcd members."""

from seatrial.article.claim import Claim, always, never, some_run
from seatrial.article.evidence import kubernetes_properties as cluster
from seatrial.article.evidence import lemmas, subjects
from seatrial.article.evidence import raft_properties as group
from seatrial.article.evidence.kubernetes_scenarios import COPIES, CUT_SHORT, WRITES
from seatrial.article.evidence.raft_scenarios import GROUP, UNSYNCED
from seatrial.article.evidence.readings import MajorityOfFollowers
from seatrial.properties.kubernetes import store
from seatrial.properties.lemmas import availability
from seatrial.properties.lemmas import quorum as quorum_lemmas
from seatrial.properties.raft import reachability, safety, steps

LEADER_LOGS_FIRST = Claim(
    "leader-logs-first",
    "The leader appends a command to its log and sends it to all followers, which store and acknowledge it. Only then is it executed.",
    reason="Every executed command is on the disks of a majority.",
    correction=(
        "The leader has every entry from its own term that a follower has. A follower may have entries from older terms that the leader lacks (Figure 7 of the Raft paper); "
        "these are overwritten. An entry must be on disk before it counts: if the leader counts its own copy or a follower acknowledges any earlier, one crash can lose a "
        "committed command."
    ),
    as_said=(
        always(GROUP, group.a_leader_has_what_is_of_its_term, requests=1),
        always(GROUP, steps.leader_append_only, requests=1),
        always(GROUP, safety.committed_on_majority, requests=1),
        always(UNSYNCED, safety.leader_completeness),
        some_run(GROUP, reachability.entry_committed, terms=1, requests=1),
    ),
    as_corrected=(
        some_run(GROUP, reachability.entry_overwritten),
        some_run(UNSYNCED, safety.leader_completeness, leader_loses=1),
        some_run(UNSYNCED, safety.leader_completeness, follower_loses=1),
    ),
    about=(subjects.WRITE,),
    also_about=(subjects.WRITE & subjects.LEADER_CRASH,),
)

MAJORITY_OF_FOLLOWERS = Claim(
    "majority-of-followers",
    "A command is executed once (N/2) + 1 followers have confirmed it.",
    reason="The leader counts itself, so a group of three needs one follower to confirm, not two.",
    as_said=(always(GROUP, group.committed_on_majority_of_followers, terms=1, requests=1),),
    as_corrected=(
        always(GROUP, safety.committed_on_majority, requests=1),
        never(GROUP, reachability.entry_committed, down=1, terms=1, requests=1, protocol=MajorityOfFollowers),
        some_run(GROUP, reachability.entry_committed, down=1, terms=1, requests=1),
        quorum_lemmas.followers_only_tolerates_one_fewer,
    ),
    about=(subjects.WRITE,),
)

BELOW_MAJORITY_IS_VOID = Claim(
    "below-majority-is-void",
    "A command with fewer than (N/2) + 1 confirmations is void.",
    reason="Its outcome is unknown, not void. Two of five members had the command when the leader crashed and the client gave up, yet the next leader committed it.",
    correction="The command may be lost, or the next leader may commit it even after the client has given up. Only an acknowledged command has a known outcome.",
    as_said=(always(CUT_SHORT, cluster.what_a_dead_leader_left_is_void),),
    as_corrected=(
        some_run(WRITES, store.unacknowledged_write_lost, revisions=1, give_ups=1),
        some_run(GROUP, group.only_its_own_leader_commits, entries=2, requests=2),
        always(COPIES, store.acknowledged_survives, members=3, deaths=1),
    ),
    about=(subjects.WRITE & subjects.LEADER_CRASH & subjects.TIMEOUT & subjects.ELECTION,),
)

EVEN_STOPS_AT_ONE_LOSS = Claim(
    "even-stops-at-one-loss",
    "An etcd cluster with an even number of members cannot commit anything after losing one.",
    reason="If one of four members fails, the remaining three are still a majority. Only a group of two stops.",
    as_said=(never(GROUP, reachability.entry_committed, servers=4, down=1, terms=1, requests=1),),
    as_corrected=(
        never(GROUP, reachability.entry_committed, servers=2, down=1, terms=2, requests=1),
        never(GROUP, reachability.entry_committed, servers=4, down=1, terms=1, requests=1, protocol=MajorityOfFollowers),
        quorum_lemmas.even_group_survives_one_loss,
        quorum_lemmas.even_member_adds_nothing,
    ),
    about=(subjects.MEMBER_DOWN & subjects.WRITE,),
    also_about=(subjects.QUORUM_DOWN,),
)

MUST_BE_ODD = Claim(
    "must-be-odd",
    "The number of etcd members must be odd and greater than one.",
    reason="Four members work, and so does one. However, an even-sized group tolerates no more failures than a group with one member fewer.",
    as_said=(
        never(GROUP, reachability.entry_committed, servers=4, terms=1, requests=1),
        never(GROUP, reachability.entry_committed, servers=1, terms=1, requests=1),
        lemmas.even_group_tolerates_less,
    ),
    as_corrected=(
        quorum_lemmas.even_member_adds_nothing,
        availability.even_member_lowers_availability,
    ),
    about=(subjects.WRITE,),
)
