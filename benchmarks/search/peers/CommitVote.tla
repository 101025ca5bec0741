----------------------------- MODULE CommitVote ------------------------------
(* examples/classics/two_phase.py in TLA+: two-phase commit over a network that only grows.                 *)
EXTENDS Naturals

CONSTANT Participants  \* the number of participants

VARIABLES
    state,     \* each participant's state
    prepared,  \* the participants that have voted to commit
    votes,     \* the votes that the coordinator has received
    decision
vars == <<state, prepared, votes, decision>>

Group == 1..Participants

Init == state = [p \in Group |-> "working"] /\ prepared = {} /\ votes = {} /\ decision = "none"

\* A participant votes to commit.
Prepare(p) ==
    /\ state[p] = "working"
    /\ state' = [state EXCEPT ![p] = "prepared"]
    /\ prepared' = prepared \union {p}
    /\ UNCHANGED <<votes, decision>>

\* A participant that has not voted aborts on its own.
Abort(p) ==
    /\ state[p] = "working"
    /\ state' = [state EXCEPT ![p] = "aborted"]
    /\ UNCHANGED <<prepared, votes, decision>>

\* A participant adopts the coordinator's decision.
Learn(p) ==
    /\ decision \notin {"none", state[p]}
    /\ state' = [state EXCEPT ![p] = decision]
    /\ UNCHANGED <<prepared, votes, decision>>

\* The coordinator receives a new vote.
CountVote ==
    /\ decision = "none"
    /\ \E p \in prepared \ votes : votes' = votes \union {p}
    /\ UNCHANGED <<state, prepared, decision>>

\* The coordinator can abort, or commit once it has every vote.
Decide ==
    /\ decision = "none"
    /\ decision' = "aborted" \/ (votes = Group /\ decision' = "committed")
    /\ UNCHANGED <<state, prepared, votes>>

Next == CountVote \/ Decide \/ \E p \in Group : Prepare(p) \/ Abort(p) \/ Learn(p)

Spec == Init /\ [][Next]_vars

Consistent == \A a, b \in Group : ~(state[a] = "committed" /\ state[b] = "aborted")
==============================================================================
