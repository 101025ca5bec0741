-------------------------------- MODULE Synod --------------------------------
(* benchmarks/search/ports/synod.py in TLA+: Paxos for a single value, with a set of all messages sent.            *)
EXTENDS Integers, FiniteSets

CONSTANTS N, Values, Ballots

Ids == 1..N
Majorities == {Q \in SUBSET Ids : Cardinality(Q) = N \div 2 + 1}

\* 0 stands for no acceptor, no ballot and no value.
VARIABLES acceptors, sent
vars == <<acceptors, sent>>

Msg(kind, ballot, acceptor, votedIn, value) ==
    [kind |-> kind, ballot |-> ballot, acceptor |-> acceptor, votedIn |-> votedIn, value |-> value]

Init == acceptors = [a \in Ids |-> [promised |-> 0, votedIn |-> 0, value |-> 0]] /\ sent = {}

Prepare(b) == sent' = sent \cup {Msg("1a", b, 0, 0, 0)}

Propose(b) ==
    /\ \A m \in sent : ~(m.kind = "2a" /\ m.ballot = b)
    /\ \E Q \in Majorities :
          LET promises == {m \in sent : m.kind = "1b" /\ m.ballot = b /\ m.acceptor \in Q}
              latest == CHOOSE m \in promises : \A other \in promises : m.votedIn >= other.votedIn
          IN /\ {m.acceptor : m \in promises} = Q
             /\ \E v \in IF latest.value = 0 THEN 1..Values ELSE {latest.value} :
                   sent' = sent \cup {Msg("2a", b, 0, 0, v)}

Promise(a, m) ==
    /\ m.kind = "1a" /\ m.ballot > acceptors[a].promised
    /\ acceptors' = [acceptors EXCEPT ![a].promised = m.ballot]
    /\ sent' = sent \cup {Msg("1b", m.ballot, a, acceptors[a].votedIn, acceptors[a].value)}

Vote(a, m) ==
    /\ m.kind = "2a" /\ m.ballot >= acceptors[a].promised
    /\ acceptors' = [acceptors EXCEPT ![a] = [promised |-> m.ballot, votedIn |-> m.ballot, value |-> m.value]]
    /\ sent' = sent \cup {Msg("2b", m.ballot, a, 0, m.value)}

Next ==
    \/ \E b \in 1..Ballots : (Prepare(b) \/ Propose(b)) /\ UNCHANGED acceptors
    \/ \E a \in Ids : \E m \in sent : Promise(a, m) \/ Vote(a, m)

Spec == Init /\ [][Next]_vars

MessagesMatchAcceptors ==
    /\ \A a \in Ids : LET own == acceptors[a] IN own.votedIn <= own.promised /\ (own.votedIn = 0 <=> own.value = 0)
    /\ \A m \in sent :
          /\ m.kind = "1b" => acceptors[m.acceptor].promised >= m.ballot
          /\ m.kind = "2b" => Msg("2a", m.ballot, 0, 0, m.value) \in sent

IsChosen(v) == \E b \in 1..Ballots, Q \in Majorities : \A a \in Q : Msg("2b", b, a, 0, v) \in sent

OneValueIsChosen == Cardinality({v \in 1..Values : IsChosen(v)}) <= 1
==============================================================================
