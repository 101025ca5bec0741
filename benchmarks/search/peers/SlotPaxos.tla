------------------------------ MODULE SlotPaxos ------------------------------
(* benchmarks/search/ports/multi_paxos.py in TLA+: a log replicated by Paxos, with a set of all messages sent.     *)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS N, Writes, Reads, Ballots

Ids == 1..N
Nobody == 0
Commands == 1..(Writes + Reads)  \* the first Writes of them are writes
NoCommand == 0
Slots == Commands

VARIABLES replicas, sent, todo, events
vars == <<replicas, sent, todo, events>>

Msg(kind, src, ballot, slot, command, votes) ==
    [kind |-> kind, src |-> src, ballot |-> ballot, slot |-> slot, command |-> command, votes |-> votes]
Vote(ballot, command) == [status |-> "accepting", command |-> command, vote |-> <<ballot, command>>]
Least(S) == CHOOSE x \in S : \A y \in S : x <= y
Position(event) == {i \in DOMAIN events : events[i] = event}
Record(event) == events' = IF Position(event) = {} THEN Append(events, event) ELSE events

Init ==
    /\ replicas = [i \in Ids |-> [
           log |-> [s \in Slots |-> [status |-> "empty", command |-> NoCommand, vote |-> <<0, NoCommand>>]],
           leader |-> Nobody, value |-> NoCommand, committed |-> 0, prepared |-> 0, ballot |-> 0,
           finished |-> FALSE]]
    /\ sent = {} /\ todo = Commands /\ events = <<>>

Become(i, r) == replicas' = [replicas EXCEPT ![i] = r]
Leads(i, r) == r.leader = i /\ r.prepared = r.ballot

Promise(i, r, leader, ballot, others) ==
    /\ Become(i, [r EXCEPT !.leader = leader, !.ballot = ballot, !.log = [s \in Slots |->
           IF r.log[s].status = "accepting" THEN [r.log[s] EXCEPT !.status = "preparing"] ELSE r.log[s]]])
    /\ sent' = sent \cup others \cup {Msg("promise", i, ballot, 0, NoCommand, [s \in Slots |-> r.log[s].vote])}
    /\ UNCHANGED <<todo, events>>

Campaign(i, r) ==
    /\ r.leader # i
    /\ \E b \in (r.ballot + 1)..Ballots :
          /\ \A m \in sent : ~(m.kind = "prepare" /\ m.ballot = b)
          /\ Promise(i, [r EXCEPT !.prepared = 0], i, b, {Msg("prepare", i, b, 0, NoCommand, <<>>)})

Follow(i, r) == \E m \in sent : m.kind = "prepare" /\ m.ballot > r.ballot /\ Promise(i, r, m.src, m.ballot, {})

TakeOver(i, r) ==
    /\ r.leader = i /\ r.prepared = 0
    /\ LET promises == {m \in sent : m.kind = "promise" /\ m.ballot = r.ballot}
           Latest(s) == (CHOOSE m \in promises : \A o \in promises : m.votes[s][1] >= o.votes[s][1]).votes[s][2]
           Resumes(s) == r.log[s].status = "preparing" \/ (r.log[s].status = "empty" /\ Latest(s) # NoCommand)
           log == [s \in Slots |->
               [r.log[s] EXCEPT !.command = Latest(s), !.status = IF Resumes(s) THEN "accepting" ELSE @]]
       IN /\ 2 * Cardinality(promises) > N
          /\ Become(i, [r EXCEPT !.prepared = r.ballot, !.log = log])
          /\ sent' = sent \cup {Msg("accept", i, r.ballot, s, log[s].command, <<>>) :
                                   s \in {t \in Slots : log[t].status = "accepting"}}
    /\ UNCHANGED <<todo, events>>

Propose(i, r) ==
    /\ Leads(i, r)
    /\ LET free == {s \in Slots : r.log[s].status = "empty"}
           new == {c \in todo : \A s \in Slots : r.log[s].command # c}
       IN /\ free # {} /\ new # {}
          /\ Become(i, [r EXCEPT !.log[Least(free)] = Vote(r.ballot, Least(new))])
          /\ sent' = sent \cup {Msg("accept", i, r.ballot, Least(free), Least(new), <<>>),
                                Msg("accepted", i, r.ballot, Least(free), NoCommand, <<>>)}
          /\ Record(<<"call", Least(new), NoCommand>>)
    /\ UNCHANGED todo

Accept(i, r) ==
    \E m \in sent :
        /\ m.kind = "accept" /\ m.ballot >= r.ballot /\ m.ballot > r.log[m.slot].vote[1]
        /\ Become(i, [r EXCEPT !.leader = m.src, !.ballot = m.ballot, !.log[m.slot] = Vote(m.ballot, m.command)])
        /\ sent' = sent \cup {Msg("accepted", i, m.ballot, m.slot, NoCommand, <<>>)}
        /\ UNCHANGED <<todo, events>>

Decided(s) == Msg("commit", Nobody, 0, s, NoCommand, <<>>)
Apply(i, r, s) ==
    Become(i, [r EXCEPT !.log[s].status = "committed", !.committed = s,
                        !.value = IF r.log[s].command <= Writes THEN r.log[s].command ELSE @])

Commit(i, r, s) ==
    /\ Leads(i, r)
    /\ 2 * Cardinality({m \in sent : m.kind = "accepted" /\ m.ballot = r.ballot /\ m.slot = s}) > N
    /\ Record(<<"return", r.log[s].command, r.value>>)
    /\ todo' = todo \ {r.log[s].command}
    /\ sent' = sent \cup {Decided(s)}
    /\ Apply(i, r, s)

Learn(i, r, s) == r.leader # i /\ Decided(s) \in sent /\ Apply(i, r, s) /\ UNCHANGED <<sent, todo, events>>

Act(i, r) ==
    IF todo = {} THEN ~r.finished /\ Become(i, [r EXCEPT !.finished = TRUE]) /\ UNCHANGED <<sent, todo, events>>
    ELSE \/ Campaign(i, r) \/ Follow(i, r) \/ TakeOver(i, r) \/ Propose(i, r) \/ Accept(i, r)
         \/ /\ r.committed + 1 \in Slots /\ r.log[r.committed + 1].status = "accepting"
            /\ Commit(i, r, r.committed + 1) \/ Learn(i, r, r.committed + 1)

Next == \E i \in Ids : Act(i, replicas[i])

Spec == Init /\ [][Next]_vars

Known == Commands \cup {NoCommand}

WellTyped ==
    /\ \A m \in sent :
          /\ m.kind \in {"prepare", "promise", "accept", "accepted", "commit"}
          /\ m.kind = "commit" \/ (m.src \in Ids /\ m.ballot \in 1..Ballots)
          /\ m.slot = 0 \/ m.slot \in Slots
    /\ \A i \in Ids : LET r == replicas[i] IN
          /\ r.leader \in 0..N /\ r.value \in Known
          /\ r.committed <= Writes + Reads /\ r.prepared <= Ballots /\ r.ballot <= Ballots
          /\ \A s \in Slots :
                /\ r.log[s].status \in {"empty", "preparing", "accepting", "committed"}
                /\ r.log[s].command \in Known /\ r.log[s].vote[1] <= Ballots /\ r.log[s].vote[2] \in Known
    /\ todo \subseteq Commands
    /\ Cardinality({events[i] : i \in DOMAIN events}) = Len(events) /\ Len(events) <= 2 * (Writes + Reads)

First(kind, c) == Least({i \in DOMAIN events : events[i][1] = kind /\ events[i][2] = c})

Explains(order) ==
    LET value[i \in 0..(Writes + Reads)] ==
            IF i = 0 THEN NoCommand ELSE IF order[i] <= Writes THEN order[i] ELSE value[i - 1]
    IN \A i \in Slots :
          /\ Position(<<"return", order[i], value[i - 1]>>) # {}
          /\ \A j \in i..(Writes + Reads) : First("return", order[j]) > First("call", order[i])

Orders == {order \in [Slots -> Commands] : {order[i] : i \in Slots} = Commands}

Linearizable == todo # {} \/ \E order \in Orders : Explains(order)
==============================================================================
