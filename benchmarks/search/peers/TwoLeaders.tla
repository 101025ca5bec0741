----------------------------- MODULE TwoLeaders -----------------------------
(* The scenario `kubernetes-two-leaders` in TLA+: schedulers elect a leader by a lease in the store, and    *)
(* bind pods to nodes that can hold one pod each. Each key in the store has the revision of its last write. *)
EXTENDS Naturals

CONSTANT Revisions  \* the maximum store revision

VARIABLES revision, lease, pods, scheduler, requests
vars == <<revision, lease, pods, scheduler, requests>>

Schedulers == 1..2
Pods == 1..2
Nodes == 1..2  \* node 0 means an unbound pod, and holder 0 a free lease

First(S) == CHOOSE x \in S : \A y \in S : x <= y
Last(S) == CHOOSE x \in S : \A y \in S : x >= y

Init ==
    LET free == [holder |-> 0, renewals |-> 0, transitions |-> 0]
        nowhere == [pod \in Pods |-> 0]
    IN  /\ revision = 4
        /\ lease = [value |-> free, at |-> 0]
        /\ pods = [pod \in Pods |-> [node |-> 0, at |-> 2 + pod]]
        /\ scheduler = [s \in Schedulers |->
                [lists |-> {}, leads |-> FALSE, seen |-> free, assumed |-> nowhere]]
        /\ requests = {}

(* A list request snapshots the pod bindings and the lease with its revision. The response arrives later. *)
List(s) ==
    /\ scheduler[s].lists = {}
    /\ scheduler' = [scheduler EXCEPT ![s].lists =
            {[lease |-> lease, node |-> [pod \in Pods |-> pods[pod].node]]}]
    /\ UNCHANGED <<revision, lease, pods, requests>>

(* The leader renews its lease. Another takes it if it was not renewed between two lists. *)
Campaign(s, held, seen) ==
    LET Update(value) == {[client |-> s, lease |-> value, at |-> held.at]} IN
    IF held.value.holder = s THEN Update([held.value EXCEPT !.renewals = @ + 1])
    ELSE IF held.value = seen THEN Update([
        holder |-> s, renewals |-> 0, transitions |-> IF seen.holder = 0 THEN 0 ELSE seen.transitions + 1])
    ELSE {}

(* The leader binds a pending pod to the first free node, and assumes that binding until a list response    *)
(* shows the pod as bound. The second scheduler starts with the last pod.                                   *)
Receive(s, list) ==
    LET leads == list.lease.value.holder = s
        assumed == [pod \in Pods |-> IF list.node[pod] = 0 THEN scheduler[s].assumed[pod] ELSE 0]
        waiting == {pod \in Pods : list.node[pod] = 0 /\ assumed[pod] = 0}
        free == {node \in Nodes : \A pod \in Pods : list.node[pod] # node /\ assumed[pod] # node}
        binds == leads /\ waiting # {} /\ free # {}
        pod == IF s = 1 THEN First(waiting) ELSE Last(waiting)
    IN  /\ scheduler' = [scheduler EXCEPT ![s] = [
                lists |-> {}, leads |-> leads, seen |-> list.lease.value,
                assumed |-> IF ~leads THEN @.assumed
                            ELSE IF binds THEN [assumed EXCEPT ![pod] = First(free)] ELSE assumed]]
        /\ requests' = requests \union Campaign(s, list.lease, scheduler[s].seen)
                \union IF binds THEN {[client |-> s, pod |-> pod, node |-> First(free)]} ELSE {}
        /\ UNCHANGED <<revision, lease, pods>>

(* The apiserver updates the lease only if its revision is unchanged, and binds only unbound pods. *)
Admit(request) ==
    /\ requests' = requests \ {request} /\ UNCHANGED scheduler
    /\ IF "lease" \in DOMAIN request
       THEN IF request.at = lease.at
            THEN /\ revision < Revisions /\ revision' = revision + 1
                 /\ lease' = [value |-> request.lease, at |-> revision'] /\ UNCHANGED pods
            ELSE UNCHANGED <<revision, lease, pods>>
       ELSE IF pods[request.pod].node = 0
            THEN /\ revision < Revisions /\ revision' = revision + 1
                 /\ pods' = [pods EXCEPT ![request.pod] = [node |-> request.node, at |-> revision']]
                 /\ UNCHANGED lease
            ELSE UNCHANGED <<revision, lease, pods>>

Next ==
    \/ \E s \in Schedulers : List(s) \/ \E list \in scheduler[s].lists : Receive(s, list)
    \/ \E request \in requests : Admit(request)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
LeadsByTheLease == \A s \in Schedulers : scheduler[s].leads => scheduler[s].seen.holder = s

BoundOnce == [][\A pod \in Pods : pods[pod].node \in {0, pods'[pod].node}]_vars

NoUpdateIsLost == [][
    LET was == lease.value  is == lease'.value IN
    \/ is = was \/ was.holder = 0 \/ is = [was EXCEPT !.renewals = @ + 1]
    \/ is.renewals = 0 /\ is.transitions = was.transitions + 1]_vars

LeaseIsTakenWhenExpired == [][\A request \in requests' \ requests : "lease" \in DOMAIN request =>
    LET s == scheduler[request.client] IN
    \A list \in s.lists : list.lease.value.holder \in {0, request.client} \/ list.lease.value = s.seen]_vars
=============================================================================
