---------------------------- MODULE MeetingPlace -----------------------------
(* benchmarks/search/ports/chameneos.py in TLA+: creatures change colour when two of them meet.                    *)
EXTENDS Integers

CONSTANTS Creatures, Meetings

Ids == 1..Creatures
Nobody == 0
Colours == {"blue", "red", "yellow"}

VARIABLES colours, met, waiting, meetings
vars == <<colours, met, waiting, meetings>>

Complement(first, second) ==
    IF first = second THEN first ELSE CHOOSE colour \in Colours : colour \notin {first, second}

Init == colours \in [Ids -> Colours] /\ met = [c \in Ids |-> 0] /\ waiting = Nobody /\ meetings = 0

\* A creature that finds the place empty waits there, or fades if all meetings have been held.
Arrive(c) ==
    /\ waiting = Nobody
    /\ IF meetings < Meetings
       THEN waiting' = c /\ UNCHANGED colours
       ELSE colours' = [colours EXCEPT ![c] = "faded"] /\ UNCHANGED waiting
    /\ UNCHANGED <<met, meetings>>

\* It meets the one that waits, and both take the complement of their colours.
Meet(c) ==
    /\ waiting \notin {Nobody, c}
    /\ LET colour == Complement(colours[c], colours[waiting])
       IN colours' = [colours EXCEPT ![c] = colour, ![waiting] = colour]
    /\ met' = [met EXCEPT ![c] = @ + 1, ![waiting] = @ + 1]
    /\ waiting' = Nobody
    /\ meetings' = meetings + 1

Next == \E c \in Ids : colours[c] # "faded" /\ (Arrive(c) \/ Meet(c))

Spec == Init /\ [][Next]_vars

EachMeetingCountsTwice ==
    LET total[c \in 0..Creatures] == IF c = 0 THEN 0 ELSE total[c - 1] + met[c]
    IN meetings < Meetings \/ total[Creatures] = 2 * Meetings
==============================================================================
