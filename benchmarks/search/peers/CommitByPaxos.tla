---------------------------- MODULE CommitByPaxos ----------------------------
(* benchmarks/search/ports/paxos_commit.py in TLA+: a transaction with one instance of Paxos for each vote.        *)
EXTENDS Integers, FiniteSets

CONSTANTS Instances, N, Ballots

Ids == 1..N
Managers == 1..Instances
Rounds == 0..(Ballots - 1)
Majorities == {Q \in SUBSET Ids : Cardinality(Q) = N \div 2 + 1}
NoVote == <<-1, "none">>

VARIABLES status, promised, votes, sent
vars == <<status, promised, votes, sent>>

Msg(kind, instance, ballot, acceptor, vote) ==
    [kind |-> kind, instance |-> instance, ballot |-> ballot, acceptor |-> acceptor, vote |-> vote]
Outcome(kind) == Msg(kind, 0, -1, 0, NoVote)
Post(m) == sent' = sent \cup {m}

Init ==
    /\ status = [i \in Managers |-> "working"]
    /\ promised = [a \in Ids |-> [i \in Managers |-> 0]]
    /\ votes = [a \in Ids |-> [i \in Managers |-> NoVote]]
    /\ sent = {}

Vote(i) ==
    /\ status[i] = "working"
    /\ \E v \in {"prepared", "aborted"} : status' = [status EXCEPT ![i] = v] /\ Post(Msg("2a", i, 0, 0, <<0, v>>))

Learn(i) ==
    \E v \in {"committed", "aborted"} : Outcome(v) \in sent /\ status' = [status EXCEPT ![i] = v] /\ UNCHANGED sent

Propose(i, b) ==
    LET own == {m \in sent : m.instance = i /\ m.ballot = b}
    IN /\ \A m \in own : m.kind # "2a"
       /\ \E Q \in Majorities :
             LET promises == {m \in own : m.kind = "1b" /\ m.acceptor \in Q}
                 latest == (CHOOSE m \in promises : \A other \in promises : m.vote[1] >= other.vote[1]).vote
             IN /\ Cardinality(promises) = Cardinality(Q)
                /\ Post(Msg("2a", i, b, 0, <<b, IF latest = NoVote THEN "aborted" ELSE latest[2]>>))

IsDecided(i, v) == \E b \in Rounds, Q \in Majorities : \A a \in Q : Msg("2b", i, b, a, <<b, v>>) \in sent

Lead ==
    \/ \E i \in Managers, b \in Rounds \ {0} : Post(Msg("1a", i, b, 0, NoVote)) \/ Propose(i, b)
    \/ IF \A i \in Managers : IsDecided(i, "prepared") THEN Post(Outcome("committed")) ELSE FALSE
    \/ IF \E i \in Managers : IsDecided(i, "aborted") THEN Post(Outcome("aborted")) ELSE FALSE

Promise(a, m) ==
    /\ m.kind = "1a" /\ m.ballot > promised[a][m.instance]
    /\ promised' = [promised EXCEPT ![a][m.instance] = m.ballot]
    /\ Post(Msg("1b", m.instance, m.ballot, a, votes[a][m.instance]))
    /\ UNCHANGED votes

Accept(a, m) ==
    /\ m.kind = "2a" /\ m.ballot >= promised[a][m.instance]
    /\ promised' = [promised EXCEPT ![a][m.instance] = m.ballot]
    /\ votes' = [votes EXCEPT ![a][m.instance] = m.vote]
    /\ Post(Msg("2b", m.instance, m.ballot, a, m.vote))

Next ==
    \/ \E i \in Managers : (Vote(i) \/ Learn(i)) /\ UNCHANGED <<promised, votes>>
    \/ Lead /\ UNCHANGED <<status, promised, votes>>
    \/ \E a \in Ids : \E m \in sent : (Promise(a, m) \/ Accept(a, m)) /\ UNCHANGED status

Spec == Init /\ [][Next]_vars

WellTyped ==
    /\ \A m \in sent : m.kind \in {"committed", "aborted"} \/ (m.instance \in Managers /\ m.ballot \in Rounds)
    /\ \A a \in Ids, i \in Managers :
          promised[a][i] \in Rounds /\ votes[a][i][2] \in {"none", "prepared", "aborted"}

Consistent == ~({"committed", "aborted"} \subseteq {status[i] : i \in Managers})
==============================================================================
