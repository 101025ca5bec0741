-------------------------------- MODULE Safra --------------------------------
(* benchmarks/search/ports/ewd998.py in TLA+: Safra's termination detection on a ring.                             *)
EXTENDS Integers

CONSTANT N  \* the number of nodes

VARIABLES
    busy,     \* whether each node is working
    dirty,    \* whether it has received work since it last passed the token
    balance,  \* the number of messages that it has sent, less those that it has received
    work,     \* the number of messages in flight to it
    token
vars == <<busy, dirty, balance, work, token>>

Ring == 0..N - 1
MaxBalance == 2

Init ==
    /\ busy \in [Ring -> BOOLEAN]
    /\ dirty = [n \in Ring |-> TRUE]
    /\ balance = [n \in Ring |-> 0]
    /\ work = [n \in Ring |-> 0]
    /\ token = [holder |-> 0, total |-> 0, dirty |-> TRUE]

\* A busy node sends work to another.
HandOutWork(n) ==
    /\ busy[n]
    /\ balance[n] < MaxBalance
    /\ balance' = [balance EXCEPT ![n] = @ + 1]
    /\ \E to \in Ring \ {n} : work' = [work EXCEPT ![to] = @ + 1]
    /\ UNCHANGED <<busy, dirty, token>>

\* Receiving work makes a node busy and dirty.
TakeWork(n) ==
    /\ work[n] > 0
    /\ work' = [work EXCEPT ![n] = @ - 1]
    /\ balance' = [balance EXCEPT ![n] = @ - 1]
    /\ busy' = [busy EXCEPT ![n] = TRUE]
    /\ dirty' = [dirty EXCEPT ![n] = TRUE]
    /\ UNCHANGED token

\* A node finishes its work.
Rest(n) ==
    /\ busy[n]
    /\ busy' = [busy EXCEPT ![n] = FALSE]
    /\ UNCHANGED <<dirty, balance, work, token>>

RoundIsConclusive == ~token.dirty /\ ~dirty[0] /\ token.total + balance[0] = 0

\* Node 0 starts another round if the last one was inconclusive.
StartRound ==
    /\ token.holder = 0
    /\ ~RoundIsConclusive
    /\ token' = [holder |-> N - 1, total |-> 0, dirty |-> FALSE]
    /\ dirty' = [dirty EXCEPT ![0] = FALSE]
    /\ UNCHANGED <<busy, balance, work>>

\* Any other node passes the token on when it is idle.
PassToken(n) ==
    /\ token.holder = n
    /\ ~busy[n]
    /\ token' = [holder |-> n - 1, total |-> token.total + balance[n], dirty |-> token.dirty \/ dirty[n]]
    /\ dirty' = [dirty EXCEPT ![n] = FALSE]
    /\ UNCHANGED <<busy, balance, work>>

Next ==
    \/ \E n \in Ring : HandOutWork(n) \/ TakeWork(n) \/ Rest(n)
    \/ StartRound
    \/ \E n \in Ring \ {0} : PassToken(n)

Spec == Init /\ [][Next]_vars

DetectionIsSound ==
    token.holder = 0 /\ RoundIsConclusive /\ ~busy[0] => \A n \in Ring : work[n] = 0 /\ ~busy[n]
==============================================================================
