------------------------------ MODULE WheelTree ------------------------------
(* benchmarks/search/ports/spanning_tree.py in TLA+: the nodes of a wheel find a shortest path to a root.          *)
EXTENDS Integers

CONSTANTS N, Far

Ids == 0..(N - 1)
Root == 0
Hub == N - 1

Neighbours(i) == IF i = Hub THEN Ids \ {Hub} ELSE {(i + Hub - 1) % Hub, (i + 1) % Hub, Hub}

VARIABLES distances, parents
vars == <<distances, parents>>

Init == distances = [i \in Ids |-> IF i = Root THEN 0 ELSE Far] /\ parents = [i \in Ids |-> i]

Improve(i, parent) ==
    \E distance \in (distances[parent] + 1)..(distances[i] - 1) :
        /\ distances' = [distances EXCEPT ![i] = distance]
        /\ parents' = [parents EXCEPT ![i] = parent]

Next == \E i \in Ids : \E parent \in Neighbours(i) : Improve(i, parent)

Spec == Init /\ [][Next]_vars

WellTyped == \A i \in Ids : distances[i] \in 0..Far /\ parents[i] \in Ids

EndsWithShortestPaths ==
    \/ \E i \in Ids : \E other \in Neighbours(i) : distances[other] + 1 < distances[i]
    \/ \A i \in Ids \ {Root} : distances[i] = distances[parents[i]] + 1
==============================================================================
