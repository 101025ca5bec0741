---- MODULE Operator ----
\* The state space of operator_model.py. Slot 0 is the database; an absent pod has revision 0.
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Revisions, Link
VARIABLES revision, objects, cache, queued, events, requests
Pods == 1..3
Absent == [rev |-> 0]
Init == /\ revision = 1 /\ queued = TRUE /\ events = <<>> /\ requests = <<>>
        /\ objects = [s \in 0..3 |-> IF s = 0 THEN [rev |-> 1, replicas |-> 1, ready |-> 0] ELSE Absent]
        /\ cache = objects
Stamp(v) == IF v = Absent THEN v ELSE [v EXCEPT !.rev = revision + 1]
Write(s, v) == /\ revision < Revisions /\ Len(events) < Link /\ revision' = revision + 1
               /\ objects' = [objects EXCEPT ![s] = Stamp(v)] /\ events' = Append(events, <<s, Stamp(v)>>)
               /\ UNCHANGED <<cache, queued>>
World == /\ \/ \E n \in Pods \ {objects[0].replicas} : Write(0, [objects[0] EXCEPT !.replicas = n])
            \/ \E s \in Pods : /\ objects[s].rev > 0
                               /\ Write(s, Absent) \/ (~objects[s].running /\ Write(s, [objects[s] EXCEPT !.running = TRUE]))
         /\ UNCHANGED requests
Serve == /\ requests # <<>> /\ requests' = Tail(requests)
         /\ LET r == Head(requests) IN
            CASE r[1] = "create" /\ objects[r[2]].rev = 0 -> Write(r[2], [rev |-> 1, running |-> FALSE])
              [] r[1] = "delete" /\ objects[r[2]].rev = r[3] -> Write(r[2], Absent)
              [] r[1] = "status" /\ objects[0].rev = r[3] -> Write(0, [objects[0] EXCEPT !.ready = r[2]])
              [] OTHER -> UNCHANGED <<revision, objects, cache, queued, events>>
Watch == /\ events # <<>> /\ events' = Tail(events) /\ queued' = TRUE
         /\ cache' = [cache EXCEPT ![Head(events)[1]] = Head(events)[2]] /\ UNCHANGED <<revision, objects, requests>>
Reconcile ==
  LET wrong == {s \in Pods : (s <= cache[0].replicas) # (cache[s].rev > 0)}
      s == CHOOSE x \in wrong : \A y \in wrong : x <= y
      ready == Cardinality({p \in Pods : cache[p].rev > 0 /\ cache[p].running})
      sent == IF wrong # {} THEN << <<IF cache[s].rev = 0 THEN "create" ELSE "delete", s, cache[s].rev>> >>
              ELSE IF ready # cache[0].ready THEN << <<"status", ready, cache[0].rev>> >> ELSE <<>>
  IN /\ queued /\ queued' = FALSE /\ requests' = requests \o sent /\ Len(requests') <= Link
     /\ UNCHANGED <<revision, objects, cache, events>>
Next == World \/ Serve \/ Watch \/ Reconcile
Spec == Init /\ [][Next]_<<revision, objects, cache, queued, events, requests>>
Safe == objects[0].ready <= 3 /\ \A s \in 0..3 : objects[s].rev > 0 => cache[s].rev <= objects[s].rev
====
