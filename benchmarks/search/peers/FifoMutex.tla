------------------------------ MODULE FifoMutex ------------------------------
(* benchmarks/search/shapes/fifo_mutex.py in TLA+: Lamport's mutual exclusion over FIFO links.                     *)
EXTENDS Naturals, Sequences

CONSTANTS Nodes, MaxClock  \* the number of nodes, and the limit on their clocks

VARIABLES
    clock,   \* each node's logical clock
    asked,   \* asked[n][p] is the timestamp of p's pending request as n knows it, or 0
    acks,    \* the nodes that have acknowledged each node's request
    inside,  \* whether each node is in the critical section
    links    \* links[p][n] is the queue of messages from p to n
vars == <<clock, asked, acks, inside, links>>

Group == 1..Nodes
Max(a, b) == IF a > b THEN a ELSE b

Init ==
    /\ clock = [n \in Group |-> 1]
    /\ asked = [n \in Group |-> [p \in Group |-> 0]]
    /\ acks = [n \in Group |-> {}]
    /\ inside = [n \in Group |-> FALSE]
    /\ links = [p \in Group |-> [n \in Group |-> <<>>]]

SendToPeers(n, message) ==
    links' = [links EXCEPT ![n] = [p \in Group |-> IF p = n THEN <<>> ELSE Append(links[n][p], message)]]

\* Send a timestamped request to every peer.
Ask(n) ==
    /\ asked[n][n] = 0
    /\ asked' = [asked EXCEPT ![n][n] = clock[n]]
    /\ acks' = [acks EXCEPT ![n] = {n}]
    /\ SendToPeers(n, [method |-> "request", timestamp |-> clock[n]])
    /\ UNCHANGED <<clock, inside>>

\* The other pending requests that are older than n's. The lower id wins a tie.
Older(n) ==
    {p \in Group : asked[n][p] # 0 /\ (asked[n][p] < asked[n][n] \/ (asked[n][p] = asked[n][n] /\ p < n))}

\* Enter if all nodes have acknowledged the request and it is the oldest.
Enter(n) ==
    /\ ~inside[n]  \* seatrial drops an action that changes nothing, so neither tool counts it
    /\ acks[n] = Group
    /\ Older(n) = {}
    /\ inside' = [inside EXCEPT ![n] = TRUE]
    /\ UNCHANGED <<clock, asked, acks, links>>

\* Leave the critical section and withdraw the request.
Leave(n) ==
    /\ inside[n]
    /\ inside' = [inside EXCEPT ![n] = FALSE]
    /\ acks' = [acks EXCEPT ![n] = {}]
    /\ asked' = [asked EXCEPT ![n][n] = 0]
    /\ SendToPeers(n, [method |-> "release"])
    /\ UNCHANGED clock

\* Record a request, advance the clock past it, and acknowledge it.
Request(p, n, message) ==
    /\ message.method = "request"
    /\ LET time == Max(message.timestamp, clock[n]) + 1
       IN  time <= MaxClock /\ clock' = [clock EXCEPT ![n] = time]
    /\ asked' = [asked EXCEPT ![n][p] = message.timestamp]
    /\ links' = [links EXCEPT ![p][n] = Tail(@), ![n][p] = Append(@, [method |-> "ack"])]
    /\ UNCHANGED <<acks, inside>>

\* Record an acknowledgement.
Ack(p, n, message) ==
    /\ message.method = "ack"
    /\ acks' = [acks EXCEPT ![n] = @ \union {p}]
    /\ links' = [links EXCEPT ![p][n] = Tail(@)]
    /\ UNCHANGED <<clock, asked, inside>>

\* Forget a withdrawn request.
Release(p, n, message) ==
    /\ message.method = "release"
    /\ asked' = [asked EXCEPT ![n][p] = 0]
    /\ links' = [links EXCEPT ![p][n] = Tail(@)]
    /\ UNCHANGED <<clock, acks, inside>>

Receive(p, n) ==
    /\ links[p][n] # <<>>
    /\ LET message == Head(links[p][n])
       IN  Request(p, n, message) \/ Ack(p, n, message) \/ Release(p, n, message)

Next ==
    \E n \in Group :
        \/ Ask(n) \/ Enter(n) \/ Leave(n)
        \/ \E p \in Group \ {n} : Receive(p, n)

Spec == Init /\ [][Next]_vars

MutualExclusion == \A a, b \in Group : a # b => ~(inside[a] /\ inside[b])
==============================================================================
