---------------------------- MODULE RegisterRing -----------------------------
(* benchmarks/search/shapes/register_ring.py in TLA+: each thread sets its register, then reads its neighbour's.   *)
EXTENDS Naturals

CONSTANT Threads  \* the number of threads

VARIABLES
    registers,  \* the values that a read of each register may return
    pc,         \* each thread's progress
    seen        \* the value that it has read
vars == <<registers, pc, seen>>

Ring == 1..Threads
Previous(t) == IF t = 1 THEN Threads ELSE t - 1

Init ==
    /\ registers = [t \in Ring |-> {0}]
    /\ pc = [t \in Ring |-> "idle"]
    /\ seen = [t \in Ring |-> 0]

\* During a write, a read may return the old value or the new one.
BeginWrite(t) ==
    /\ pc[t] = "idle"
    /\ registers' = [registers EXCEPT ![t] = {0, 1}]
    /\ pc' = [pc EXCEPT ![t] = "writing"]
    /\ UNCHANGED seen

\* After the write, only the new value remains.
FinishWrite(t) ==
    /\ pc[t] = "writing"
    /\ registers' = [registers EXCEPT ![t] = {1}]
    /\ pc' = [pc EXCEPT ![t] = "written"]
    /\ UNCHANGED seen

\* Read the register of the previous thread.
Read(t) ==
    /\ pc[t] = "written"
    /\ \E value \in registers[Previous(t)] : seen' = [seen EXCEPT ![t] = value]
    /\ pc' = [pc EXCEPT ![t] = "done"]
    /\ UNCHANGED registers

Next == \E t \in Ring : BeginWrite(t) \/ FinishWrite(t) \/ Read(t)

Spec == Init /\ [][Next]_vars

SomeThreadSeesAWrite == \E t \in Ring : pc[t] # "done" \/ seen[t] = 1

FinishedWritesAreStable == \A t \in Ring : pc[t] \in {"written", "done"} => registers[t] = {1}
==============================================================================
