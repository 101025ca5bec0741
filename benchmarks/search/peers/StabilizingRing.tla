--------------------------- MODULE StabilizingRing ---------------------------
(* examples/classics/token_ring.py in TLA+: Dijkstra's self-stabilizing token ring.                         *)
EXTENDS Naturals, FiniteSets

CONSTANTS Nodes, Values  \* the number of nodes, and of values that a counter can have

VARIABLE counters

Ring == 0..Nodes - 1

Init == counters \in [Ring -> 0..Values - 1]

HasToken(n) == IF n = 0 THEN counters[0] = counters[Nodes - 1] ELSE counters[n] # counters[n - 1]

\* Node 0 increments its counter, and any other node copies its predecessor's.
PassToken(n) ==
    /\ HasToken(n)
    /\ counters' = [counters EXCEPT ![n] = IF n = 0 THEN (@ + 1) % Values ELSE counters[n - 1]]

Next == \E n \in Ring : PassToken(n)

Spec == Init /\ [][Next]_counters /\ \A n \in Ring : WF_counters(PassToken(n))

OneToken == <>[](Cardinality({n \in Ring : HasToken(n)}) = 1)
==============================================================================
