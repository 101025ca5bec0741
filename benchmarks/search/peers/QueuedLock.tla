----------------------------- MODULE QueuedLock ------------------------------
(* benchmarks/search/ports/readers_writers.py in TLA+: a queue in front of a readers-writers lock.                 *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANT Actors  \* the number of actors

VARIABLES
    reading,  \* the actors that hold the lock to read
    writing,  \* those that hold it to write
    queue     \* the waiting requests
vars == <<reading, writing, queue>>

Group == 1..Actors
Modes == {"read", "write"}

Init == reading = {} /\ writing = {} /\ queue = <<>>

\* Join the queue, unless the same request is already waiting.
Ask(a, mode) ==
    LET request == [actor |-> a, mode |-> mode]
    IN  /\ \A i \in DOMAIN queue : queue[i] # request
        /\ queue' = Append(queue, request)
        /\ UNCHANGED <<reading, writing>>

\* Grant the oldest request. A writer waits for all readers.
Admit ==
    /\ queue # <<>>
    /\ writing = {}
    /\ queue' = Tail(queue)
    /\ IF Head(queue).mode = "write"
       THEN reading = {} /\ writing' = {Head(queue).actor} /\ UNCHANGED reading
       ELSE reading' = reading \union {Head(queue).actor} /\ UNCHANGED writing

\* Some holder releases the lock.
Release ==
    \E a \in reading \union writing :
        /\ reading' = reading \ {a}
        /\ writing' = writing \ {a}
        /\ UNCHANGED queue

Next == Admit \/ Release \/ \E a \in Group, mode \in Modes : Ask(a, mode)

Fairness == WF_vars(Admit) /\ WF_vars(Release) /\ \A a \in Group, mode \in Modes : WF_vars(Ask(a, mode))

Spec == Init /\ [][Next]_vars /\ Fairness

Exclusive == Cardinality(writing) <= 1 /\ (reading = {} \/ writing = {})

Reads == \A a \in Group : []<>(a \in reading)
Writes == \A a \in Group : []<>(a \in writing)
StopsReading == \A a \in Group : []<>(a \notin reading)
StopsWriting == \A a \in Group : []<>(a \notin writing)
==============================================================================
