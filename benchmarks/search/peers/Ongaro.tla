------------------------------- MODULE Ongaro -------------------------------
(* The `ongaro` scenario: a Raft group with the transitions of Diego Ongaro's specification. There is only  *)
(* one client value, so a log is a sequence of terms. At most one copy of each message is in flight.        *)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Servers, Terms, Entries, InFlight  \* group size; maximum term, log length and messages in flight

VARIABLES server, messages
vars == <<server, messages>>

Server == 1..Servers
Nobody == 0

Last(log) == IF log = <<>> THEN 0 ELSE log[Len(log)]
TermAt(log, index) == IF index = 0 THEN 0 ELSE log[index]
Min(a, b) == IF a < b THEN a ELSE b
IsQuorum(servers) == 2 * Cardinality(servers) > Servers

Started(term, vote, log) == [
    term |-> term, vote |-> vote, log |-> log,
    role |-> "follower", commit |-> 0, answered |-> {}, granted |-> {},
    next |-> [peer \in Server |-> 1], match |-> [peer \in Server |-> 0]]

Init == messages = {} /\ server = [i \in Server |-> Started(1, Nobody, <<>>)]

Set(i, s) == server' = [server EXCEPT ![i] = s]

Send(m) ==
    /\ Cardinality(messages) < InFlight
    /\ m \notin messages
    /\ messages' = messages \union {m}

Reply(m, answer) ==
    LET others == messages \ {m} IN answer \notin others /\ messages' = others \union {answer}

----------------------------------------------------------------------------
(* Actions that a server initiates. *)

Restart(i) == LET s == server[i] IN Set(i, Started(s.term, s.vote, s.log)) /\ UNCHANGED messages

TimeOut(i) ==
    /\ server[i].role # "leader" /\ server[i].term < Terms
    /\ Set(i, [server[i] EXCEPT
            !.role = "candidate", !.term = @ + 1, !.vote = Nobody, !.answered = {}, !.granted = {}])
    /\ UNCHANGED messages

RequestVote(i, peer) == LET s == server[i] IN
    /\ s.role = "candidate" /\ peer \notin s.answered
    /\ Send([type |-> "ask", term |-> s.term, from |-> i, to |-> peer,
             lastTerm |-> Last(s.log), lastIndex |-> Len(s.log)])
    /\ UNCHANGED server

BecomeLeader(i) == LET s == server[i] IN
    /\ s.role = "candidate" /\ IsQuorum(s.granted)
    /\ Set(i, [s EXCEPT !.role = "leader", !.next = [peer \in Server |-> Len(s.log) + 1],
                        !.match = [peer \in Server |-> 0]])
    /\ UNCHANGED messages

ClientRequest(i) ==
    /\ server[i].role = "leader" /\ Len(server[i].log) < Entries
    /\ Set(i, [server[i] EXCEPT !.log = Append(@, server[i].term)])
    /\ UNCHANGED messages

SendEntries(i, peer) == LET s == server[i]  next == s.next[peer]  last == Min(Len(s.log), next) IN
    /\ s.role = "leader" /\ peer # i
    /\ Send([type |-> "append", term |-> s.term, from |-> i, to |-> peer,
             index |-> next - 1, previous |-> TermAt(s.log, next - 1),
             entries |-> SubSeq(s.log, next, last), commit |-> Min(s.commit, last)])
    /\ UNCHANGED server

AdvanceCommit(i) ==
    LET s == server[i]
        agreed == {n \in 1..Len(s.log) : IsQuorum({i} \union {peer \in Server : s.match[peer] >= n})}
        most == CHOOSE n \in agreed : \A other \in agreed : other <= n
    IN  /\ s.role = "leader"
        /\ IF agreed # {} /\ s.log[most] = s.term
           THEN Set(i, [s EXCEPT !.commit = most])
           ELSE UNCHANGED server
        /\ UNCHANGED messages

----------------------------------------------------------------------------
(* Message handlers. Some leave the message in flight, to be handled again in a later step. *)

UpdateTerm(i, m) ==
    /\ m.term > server[i].term
    /\ Set(i, [server[i] EXCEPT !.term = m.term, !.role = "follower", !.vote = Nobody])
    /\ UNCHANGED messages

Vote(i, m) ==
    LET s == server[i]
        isCurrent == m.lastTerm > Last(s.log) \/ (m.lastTerm = Last(s.log) /\ m.lastIndex >= Len(s.log))
        grants == m.term = s.term /\ isCurrent /\ s.vote \in {Nobody, m.from}
    IN  /\ m.type = "ask" /\ m.term <= s.term
        /\ IF grants THEN Set(i, [s EXCEPT !.vote = m.from]) ELSE UNCHANGED server
        /\ Reply(m, [type |-> "vote", term |-> s.term, from |-> i, to |-> m.from, granted |-> grants])

CountVote(i, m) ==
    /\ m.type = "vote" /\ m.term = server[i].term
    /\ Set(i, [server[i] EXCEPT !.answered = @ \union {m.from},
                                !.granted = IF m.granted THEN @ \union {m.from} ELSE @])
    /\ messages' = messages \ {m}

Follow(i, m) ==
    LET s == server[i]
        next == m.index + 1
        matches == m.index <= Len(s.log) /\ TermAt(s.log, m.index) = m.previous
        accepts == m.entries = <<>> \/ (Len(s.log) >= next /\ s.log[next] = m.entries[1])
        Answer(success, match) == Reply(m, [type |-> "appended", term |-> s.term, from |-> i, to |-> m.from,
                                            success |-> success, match |-> match])
        Change(changed) == Set(i, changed) /\ UNCHANGED messages
    IN  /\ m.type = "append" /\ m.term <= s.term
        /\ IF m.term < s.term \/ (s.role = "follower" /\ ~matches) THEN Answer(FALSE, 0) /\ UNCHANGED server
           ELSE IF s.role = "candidate" THEN Change([s EXCEPT !.role = "follower"])
           ELSE /\ s.role = "follower"
                /\ IF accepts
                   THEN Set(i, [s EXCEPT !.commit = m.commit]) /\ Answer(TRUE, m.index + Len(m.entries))
                   ELSE Change([s EXCEPT !.log = IF Len(@) < next THEN Append(@, m.entries[1])
                                                                 ELSE SubSeq(@, 1, Len(@) - 1)])

CountAppended(i, m) ==
    /\ m.type = "appended" /\ m.term = server[i].term
    /\ Set(i, IF m.success
              THEN [server[i] EXCEPT !.next[m.from] = m.match + 1, !.match[m.from] = m.match]
              ELSE [server[i] EXCEPT !.next[m.from] = IF @ > 1 THEN @ - 1 ELSE 1])
    /\ messages' = messages \ {m}

IgnoreStale(i, m) ==
    /\ m.type \in {"vote", "appended"} /\ m.term < server[i].term
    /\ messages' = messages \ {m} /\ UNCHANGED server

Lose(m) == messages' = messages \ {m} /\ UNCHANGED server

Next ==
    \/ \E i \in Server :
        \/ Restart(i) \/ TimeOut(i) \/ BecomeLeader(i) \/ ClientRequest(i) \/ AdvanceCommit(i)
        \/ \E peer \in Server : RequestVote(i, peer) \/ SendEntries(i, peer)
    \/ \E m \in messages :
        \/ UpdateTerm(m.to, m) \/ Vote(m.to, m) \/ CountVote(m.to, m)
        \/ Follow(m.to, m) \/ CountAppended(m.to, m) \/ IgnoreStale(m.to, m) \/ Lose(m)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
Committed(s) == SubSeq(s.log, 1, s.commit)

ElectionSafety == \A i, j \in Server :
    i # j /\ server[i].role = "leader" /\ server[j].role = "leader" => server[i].term # server[j].term

LogMatching == \A i, j \in Server : \A n \in 1..Min(Len(server[i].log), Len(server[j].log)) :
    server[i].log[n] = server[j].log[n] => SubSeq(server[i].log, 1, n) = SubSeq(server[j].log, 1, n)

CommitIndexWithinLog == \A i \in Server : server[i].commit <= Len(server[i].log)

StateMachineSafety == \A i, j \in Server : \A n \in 1..Min(server[i].commit, server[j].commit) :
    server[i].log[n] = server[j].log[n]

LeaderCompleteness == \A i, j \in Server :
    server[j].role = "leader" /\ server[j].term >= server[i].term =>
        LET prefix == Committed(server[i]) IN
        Len(prefix) <= Len(server[j].log) /\ SubSeq(server[j].log, 1, Len(prefix)) = prefix

LeaderAppendOnly == [][\A i \in Server :
    server[i].role = "leader" /\ server'[i].role = "leader" /\ server[i].term = server'[i].term =>
        Len(server[i].log) <= Len(server'[i].log)
        /\ SubSeq(server'[i].log, 1, Len(server[i].log)) = server[i].log]_vars
=============================================================================
