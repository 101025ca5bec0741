---- MODULE OwnRaft ----
\* The state space of own_raft.py. A log is a sequence of terms, and 0 stands for no vote.
EXTENDS Naturals, Sequences, FiniteSets
CONSTANTS Terms, Entries, Messages
VARIABLES server, network
S == 1..3
Max(a, b) == IF a > b THEN a ELSE b
Min(a, b) == IF a < b THEN a ELSE b
TermAt(s, k) == IF k = 0 THEN 0 ELSE s.log[k]
Prefix(s, k) == SubSeq(s.log, 1, Min(k, Len(s.log)))
Init == /\ network = {}
        /\ server = [i \in S |-> [term |-> 0, voted |-> 0, log |-> <<>>, role |-> "F", commit |-> 0,
                                  votes |-> {}, next |-> <<>>, match |-> <<>>]]
Step(i, s, rest, sent) == /\ sent \cap rest = {} /\ Cardinality(rest \cup sent) <= Messages
                          /\ server' = [server EXCEPT ![i] = s] /\ network' = rest \cup sent
Observe(s, t) == IF t <= s.term THEN s
                 ELSE [s EXCEPT !.term = t, !.role = "F", !.voted = 0, !.votes = {}, !.next = <<>>, !.match = <<>>]
Act(i) == LET s == server[i] IN
  \/ /\ s.role # "L" /\ s.term < Terms
     /\ Step(i, [s EXCEPT !.term = @ + 1, !.role = "C", !.voted = i, !.votes = {i}], network,
             {[k |-> "request", i |-> j, j |-> i, t |-> s.term + 1, n |-> Len(s.log), u |-> TermAt(s, Len(s.log))] : j \in S \ {i}})
  \/ s.role = "L" /\ Len(s.log) < Entries /\ Step(i, [s EXCEPT !.log = Append(@, s.term)], network, {})
  \/ s.role = "L" /\ \E j \in S \ {i} : LET p == s.next[j] - 1 IN
       Step(i, s, network, {[k |-> "append", i |-> j, j |-> i, t |-> s.term, n |-> p, u |-> TermAt(s, p),
                             new |-> SubSeq(s.log, p + 1, Len(s.log)), c |-> s.commit]})
Receive(m) ==
  LET old == server[m.i]  s == Observe(old, m.t)  last == TermAt(s, Len(s.log))
      Do(after, sent) == Step(m.i, after, network \ {m}, sent)
      Reply(ok, n) == {[k |-> "appended", i |-> m.j, j |-> m.i, t |-> s.term, ok |-> ok, n |-> n]}
  IN CASE m.k = "request" ->
            IF m.t = s.term /\ (m.u > last \/ (m.u = last /\ m.n >= Len(s.log))) /\ s.voted \in {0, m.j}
            THEN Do([s EXCEPT !.voted = m.j], {[k |-> "vote", i |-> m.j, j |-> m.i, t |-> m.t]}) ELSE Do(s, {})
       [] m.k = "vote" ->
            IF old.role = "C" /\ m.t = old.term
            THEN Do([old EXCEPT !.votes = @ \cup {m.j}, !.role = "L", !.match = [j \in S \ {m.i} |-> 0],
                                !.next = [j \in S \ {m.i} |-> Len(old.log) + 1]], {})
            ELSE Do(old, {})
       [] m.k = "append" ->
            IF m.t < s.term THEN Do(s, Reply(FALSE, 0))
            ELSE IF m.n > Len(s.log) \/ TermAt(s, m.n) # m.u THEN Do([s EXCEPT !.role = "F"], Reply(FALSE, 0))
            ELSE LET end == m.n + Len(m.new)  log == Prefix(s, m.n) \o m.new IN
                 Do([s EXCEPT !.role = "F", !.log = IF Prefix(s, end) = log THEN @ ELSE log,
                              !.commit = Max(@, Min(m.c, end))], Reply(TRUE, end))
       [] m.k = "appended" ->
            IF s.role # "L" \/ m.t # s.term THEN Do(s, {})
            ELSE IF ~m.ok THEN Do([s EXCEPT !.next[m.j] = Max(1, @ - 1)], {})
            ELSE LET n == Max(s.match[m.j], m.n) IN
                 Do([s EXCEPT !.match[m.j] = n, !.next[m.j] = n + 1,
                              !.commit = IF TermAt(s, n) = s.term THEN Max(@, n) ELSE @], {})
Next == (\E i \in S : Act(i)) \/ \E m \in network : Receive(m)
Spec == Init /\ [][Next]_<<server, network>>
Safe == \A i, j \in S : LET a == server[i]  b == server[j] IN
          /\ (i # j /\ a.role = "L" /\ b.role = "L") => a.term # b.term
          /\ (a.commit >= b.commit \/ (a.role = "L" /\ a.term >= b.term)) => Prefix(a, b.commit) = Prefix(b, b.commit)
====
