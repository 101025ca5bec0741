---------------------------- MODULE TwoTurnstiles ----------------------------
(* benchmarks/search/ports/barrier.py in TLA+: a reusable barrier of two turnstiles.                               *)
EXTENDS Integers, FiniteSets

CONSTANT N  \* the number of workers

VARIABLES
    locked,  \* whether a worker holds the lock
    gates,   \* the number of workers that each turnstile will let through
    inside,  \* the number of workers between the turnstiles
    pc,      \* each worker's next step
    gate     \* the turnstile that it is approaching
vars == <<locked, gates, inside, pc, gate>>

Workers == 1..N

Init ==
    /\ locked = FALSE
    /\ gates = [g \in {0, 1} |-> 0]
    /\ inside = 0
    /\ pc = [w \in Workers |-> "work"]
    /\ gate = [w \in Workers |-> 0]

Goto(w, label) == pc' = [pc EXCEPT ![w] = label]

\* Finish a round of work.
Work(w) ==
    /\ pc[w] = "work"
    /\ Goto(w, "lock")
    /\ UNCHANGED <<locked, gates, inside, gate>>

\* Take the lock.
Lock(w) ==
    /\ pc[w] = "lock"
    /\ ~locked
    /\ locked' = TRUE
    /\ Goto(w, "count")
    /\ UNCHANGED <<gates, inside, gate>>

\* Count in at the first turnstile, and out at the second.
Count(w) ==
    /\ pc[w] = "count"
    /\ inside' = IF gate[w] = 0 THEN inside + 1 ELSE inside - 1
    /\ Goto(w, "test")
    /\ UNCHANGED <<locked, gates, gate>>

\* Only the last worker to arrive opens the turnstile.
Test(w) ==
    /\ pc[w] = "test"
    /\ Goto(w, IF inside = (IF gate[w] = 0 THEN N ELSE 0) THEN "open" ELSE "unlock")
    /\ UNCHANGED <<locked, gates, inside, gate>>

\* Open the turnstile for all workers.
Open(w) ==
    /\ pc[w] = "open"
    /\ gates' = [gates EXCEPT ![gate[w]] = @ + N]
    /\ Goto(w, "unlock")
    /\ UNCHANGED <<locked, inside, gate>>

\* Release the lock.
Unlock(w) ==
    /\ pc[w] = "unlock"
    /\ locked' = FALSE
    /\ Goto(w, "pass")
    /\ UNCHANGED <<gates, inside, gate>>

\* Pass an open turnstile.
Pass(w) ==
    /\ pc[w] = "pass"
    /\ gates[gate[w]] > 0
    /\ gates' = [gates EXCEPT ![gate[w]] = @ - 1]
    /\ gate' = [gate EXCEPT ![w] = 1 - @]
    /\ Goto(w, IF gate[w] = 0 THEN "lock" ELSE "work")
    /\ UNCHANGED <<locked, inside>>

Next == \E w \in Workers : Work(w) \/ Lock(w) \/ Count(w) \/ Test(w) \/ Open(w) \/ Unlock(w) \/ Pass(w)

Spec == Init /\ [][Next]_vars

OneHolder ==
    Cardinality({w \in Workers : pc[w] \in {"count", "test", "open", "unlock"}}) = IF locked THEN 1 ELSE 0

OneGateIsShut == gates[0] = 0 \/ gates[1] = 0

IsReleased(w) == pc[w] \in {"unlock", "pass"} /\ gate[w] = 1 /\ gates[1] > 0
Arrived == {w \in Workers : pc[w] # "work" /\ ~IsReleased(w)}

\* One worker arrives, or all leave together.
RefinesSimpleBarrier ==
    [][(Arrived = Workers /\ Arrived' = {}) \/ \E w \in Workers : Arrived' = Arrived \union {w}]_Arrived
==============================================================================
