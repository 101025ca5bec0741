---------------------------- MODULE ResourcePool -----------------------------
(* examples/classics/allocator.py in TLA+: clients compete for sets of resources.                           *)
EXTENDS Naturals

CONSTANTS Clients, Resources  \* the number of each

VARIABLES wanted, held  \* the resources that each client waits for, and those that it has
vars == <<wanted, held>>

Group == 1..Clients
Pool == 1..Resources
Taken == UNION {held[c] : c \in Group}
Some(resources) == (SUBSET resources) \ {{}}

Init == wanted = [c \in Group |-> {}] /\ held = [c \in Group |-> {}]

\* A client that neither wants nor holds anything asks for some resources.
Request(c) ==
    /\ wanted[c] = {} /\ held[c] = {}
    /\ \E asked \in Some(Pool) : wanted' = [wanted EXCEPT ![c] = asked]
    /\ UNCHANGED held

\* A client gets some of the free resources that it wants.
Acquire(c) ==
    \E granted \in Some(wanted[c] \ Taken) :
        /\ wanted' = [wanted EXCEPT ![c] = @ \ granted]
        /\ held' = [held EXCEPT ![c] = @ \union granted]

\* A client can return resources at any time.
ReleaseSome(c) ==
    /\ \E released \in Some(held[c]) : held' = [held EXCEPT ![c] = @ \ released]
    /\ UNCHANGED wanted

\* A client eventually returns all that it holds.
ReleaseAll(c) ==
    /\ held[c] # {}
    /\ held' = [held EXCEPT ![c] = {}]
    /\ UNCHANGED wanted

Next == \E c \in Group : Request(c) \/ Acquire(c) \/ ReleaseSome(c) \/ ReleaseAll(c)

Spec == Init /\ [][Next]_vars /\ \A c \in Group : SF_vars(Acquire(c)) /\ WF_vars(ReleaseAll(c))

Exclusive == \A a, b \in Group : a # b => held[a] \intersect held[b] = {}

ResourcesAreReturned == \A c \in Group : wanted[c] = {} ~> held[c] = {}

RequestsAreSatisfied == \A c \in Group : []<>(wanted[c] = {})
==============================================================================
