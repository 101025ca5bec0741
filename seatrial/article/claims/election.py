"""The article's claims about Raft leader election."""

from seatrial.article.claim import Claim, always, never, some_run
from seatrial.article.evidence import raft_properties as group
from seatrial.article.evidence import subjects, trials
from seatrial.article.evidence.raft_scenarios import CONNECTED, CONNECTED_PREVOTE, GROUP, LED, LED_IN_LEASE, TIMELY, TIMELY_PREVOTE
from seatrial.model.raft.mutants import votes
from seatrial.properties.lemmas import quorum as quorum_lemmas
from seatrial.properties.raft import liveness, reachability, safety, steps
from seatrial.properties.raft.pre_vote import leader_deposed
from seatrial.scenarios.raft.liveness_scenarios import FOLLOWERS, PARTIAL, PARTIAL_PREVOTE, PROGRESS, SPLIT_VOTES
from seatrial.teaching.timing.clock import MS

# Search bounds: elections only, the same with more messages in flight, and elections with one log entry.
VOTES = {"terms": 2, "entries": 0, "requests": 0}
ALL_VOTES = {**VOTES, "in_flight": 4}
ONE_ENTRY = {"terms": 2, "entries": 1, "requests": 1}

NO_LEADER_ALL_CANDIDATES = Claim(
    "no-leader-all-candidates",
    "While there is no leader, every etcd member is a candidate.",
    reason="A group starts with no leader, and all its members are followers. A member becomes a candidate only when its own timer expires.",
    as_said=(always(GROUP, group.without_a_leader_all_are_candidates, VOTES),),
    as_corrected=(
        always(GROUP, group.whoever_starts_follows, VOTES, crashes=1),
        always(GROUP, group.a_candidate_stands_for_itself, VOTES),
    ),
    also_about=(subjects.ELECTION,),
)

RANDOM_TIMERS = Claim(
    "random-timers",
    "An election requires every candidate to wait for a random time.",
    reason=(
        "Only if nothing else staggers the timers. Equal timeouts cause repeated split votes. A few milliseconds of randomness prevent this, but so do distinct fixed timeouts."
    ),
    correction=(
        "An election needs timers that do not all expire at once. Randomness achieves this without coordination. If all timers expire together, votes can be split forever, "
        "but no timing ever produces two leaders in one term."
    ),
    as_said=(
        trials.crashes(
            "with fixed timeouts staggered by 10 ms, no leader is elected within 10 s",
            trials.no_leader_elected,
            trials.describe_leader_counts,
            (150, 150),
            number=25,
            apart=10 * MS,
            logs_differ=False,
        ),
    ),
    under_condition=(
        some_run(SPLIT_VOTES, liveness.a_leader_is_elected),
        trials.crashes(
            "with equal timeouts no leader is elected within 10 s; with 5 or 50 ms of randomness one always is",
            trials.needs_randomness,
            trials.describe_leader_counts,
            (150, 150),
            (150, 155),
            (150, 200),
            number=25,
        ),
    ),
    as_corrected=(
        always(PROGRESS, liveness.a_leader_is_elected, entries=0, requests=0),
        always(GROUP, safety.election_safety, ALL_VOTES),
    ),
    about=(subjects.ELECTION,),
)

VOTES_IF_NO_LEADER = Claim(
    "votes-if-no-leader",
    "A member grants a candidate's vote request if there is no leader yet.",
    reason="Only once per term, and only if the candidate's log is up to date. In plain Raft a member may also vote while the leader of an older term is still up.",
    correction=(
        "A member votes once per term, and only for a candidate whose log is at least as up to date as its own. It refuses for three reasons: it has voted for another "
        "server, it is in a later term, or its own log is more up to date. CheckQuorum adds a fourth: it is the leader or has recently heard from the leader."
    ),
    as_said=(
        always(LED, group.votes_are_given_without_a_leader),
        always(GROUP, group.without_a_leader_nobody_is_refused, terms=1, entries=0, requests=0, in_flight=4),
    ),
    under_condition=(
        always(GROUP, steps.one_vote_per_term, ALL_VOTES),
        always(GROUP, group.nobody_votes_for_less_than_it_has, ONE_ENTRY),
        always(GROUP, group.a_refusal_has_a_reason, ONE_ENTRY),
        some_run(GROUP, group.nobody_votes_for_another, terms=1, entries=0, requests=0),
        always(GROUP, safety.leader_completeness, ONE_ENTRY),
    ),
    as_corrected=(
        some_run(LED, group.nobody_in_a_lease_votes),
        always(LED_IN_LEASE, group.nobody_in_a_lease_votes),
        some_run(LED_IN_LEASE, reachability.leader_replaced),
        some_run(GROUP, safety.election_safety, terms=1, entries=0, requests=0, in_flight=None, protocol=votes.VoteTwice),
        some_run(GROUP, safety.leader_completeness, ONE_ENTRY, protocol=votes.NoLogCheckInVote),
    ),
    about=(subjects.ELECTION,),
    also_about=(subjects.ELECTION & subjects.WRITE, subjects.QUORUM_CHECK),
)

MAJORITY_LEADS = Claim(
    "majority-leads",
    "A candidate that wins more than half of the votes becomes the leader, and the others follow it.",
    reason="It needs votes from a majority of all members, including those that are down. No term has two leaders, but leaders of different terms can coexist.",
    correction=(
        "A term has at most one leader. An old leader remains leader of its own term until it learns of the new one, but the new leader has every entry that the old one "
        "knows to be committed."
    ),
    as_said=(
        always(GROUP, group.nobody_stands_who_has_won, ALL_VOTES),
        always(GROUP, group.a_leader_had_a_majority, ALL_VOTES),
        always(GROUP, safety.election_safety, ALL_VOTES),
        always(FOLLOWERS, liveness.candidates_follow, losses=0),
    ),
    as_corrected=(
        quorum_lemmas.majorities_intersect,
        some_run(LED, group.one_leader_at_a_time),
        always(GROUP, safety.leader_completeness, ONE_ENTRY),
        never(CONNECTED, reachability.leader_elected, down=2),
    ),
    about=(subjects.ELECTION,),
    also_about=(subjects.ELECTION & subjects.MEMBER_DOWN, subjects.ELECTION & subjects.WRITE),
)

HEARTBEATS = Claim(
    "heartbeats",
    "The leader's heartbeats keep followers from becoming candidates.",
    reason="No follower becomes a candidate while heartbeats arrive on time. A single late heartbeat can trigger an election.",
    correction=(
        "If one heartbeat is late, a follower may become a candidate in a new term. In plain Raft a healthy leader steps down when it sees that term. With PreVote and "
        "CheckQuorum, a single partitioned follower cannot depose the leader."
    ),
    as_said=(
        always(TIMELY, group.nobody_stands_beside_a_leader),
        some_run(TIMELY, group.nobody_stands_beside_a_leader, cuts=1),
    ),
    as_corrected=(
        some_run(LED, group.nobody_stands_beside_a_leader),
        always(LED, group.a_leader_gives_way),
        some_run(LED, leader_deposed),
        some_run(TIMELY, leader_deposed, cuts=1),
        never(TIMELY_PREVOTE, leader_deposed, cuts=1),
    ),
    about=(subjects.PARTITION & subjects.ELECTION,),
    also_about=(subjects.PARTITION & subjects.QUORUM_CHECK,),
)

REELECTION = Claim(
    "reelection",
    "When the leader fails, the followers stop hearing from it and elect a new one.",
    reason="Only if a majority is up: with two of three members down, no leader is elected. A majority is sufficient if all live members can reach each other.",
    correction=(
        "A new leader is elected if a majority is up and all live members can reach each other. This is sufficient but not necessary: with PreVote and CheckQuorum, three "
        "members keep a leader even if two of them cannot reach each other. In plain Raft those two may depose each other forever."
    ),
    as_said=(always(CONNECTED_PREVOTE, group.a_failed_leader_is_replaced, crashes=1, down=1, terms=1),),
    under_condition=(
        always(CONNECTED, group.a_failed_leader_is_replaced, crashes=1),
        always(CONNECTED, liveness.a_leader_stays, crashes=1),
        some_run(CONNECTED, reachability.leader_replaced, crashes=1),
    ),
    as_corrected=(
        never(CONNECTED, reachability.leader_elected, down=2),
        some_run(PARTIAL, liveness.a_leader_stays),
        always(PARTIAL_PREVOTE, liveness.a_leader_stays),
    ),
    about=(subjects.LEADER_CRASH & subjects.ELECTION,),
    also_about=(subjects.QUORUM_DOWN, subjects.PARTITION & subjects.ELECTION),
)

FASTEST_TIMER_WINS = Claim(
    "fastest-timer-wins",
    "The member whose timer expires first is the most likely to become the leader.",
    reason="In simulated elections with timeouts of 150 to 300 ms, it wins more often than any other member, whether all logs are equal or two of four are behind.",
    correction=(
        "This requires a wide timeout range, such as the paper's 150 to 300 ms. A member whose log is behind a majority's never wins, however early its timer expires. With "
        "timeouts of 150 to 151 ms and unequal logs, the member with the longest log wins more often."
    ),
    as_said=(
        trials.crashes("with equal logs, the first member to time out wins most often", trials.first_wins_most, trials.describe_wins, (150, 300), logs_differ=False),
        trials.crashes("with logs of decreasing length, it also wins most often", trials.first_wins_most, trials.describe_wins, (150, 300)),
    ),
    as_corrected=(
        trials.crashes(
            "it wins more than half of the trials in which its log is sufficiently up to date", trials.wins_when_up_to_date, trials.describe_wins_if("first_can_win"), (150, 300)
        ),
        trials.crashes("it wins no trial in which its log is behind", trials.never_wins_behind, trials.describe_wins_if("first_is_behind"), (150, 300)),
        trials.crashes("with timeouts of 150 to 151 ms, the member with the longest log (n2) wins more often", trials.longest_log_wins_more, trials.describe_wins, (150, 151)),
        always(GROUP, safety.leader_completeness, ONE_ENTRY),
    ),
    also_about=(subjects.ELECTION & subjects.WRITE,),
)
