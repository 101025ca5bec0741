---------------------------- MODULE PaxosRegister ----------------------------
(* examples/classics/paxos.py in TLA+: single-decree Paxos as a linearizable write-once register.           *)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS Servers, Clients  \* the number of each. A client writes its own id

VARIABLES
    server,   \* each server's state
    history,  \* each client's operations: a write, then a read
    messages  \* the messages in flight. None is sent twice
vars == <<server, history, messages>>

Group == 0..Servers - 1
Users == 0..Clients - 1
Majority == Servers \div 2 + 1
None == -1
NoVote == [ballot |-> <<0, 0>>, value |-> None]

\* A ballot is a round and the id of its leader.
Below(a, b) == a[1] < b[1] \/ (a[1] = b[1] /\ a[2] < b[2])

Message(method, from, to, body) == [method |-> method, from |-> from, to |-> to, body |-> body]
ToPeers(method, s, body) == {Message(method, s, p, body) : p \in Group \ {s}}
Answer(m, replies) == messages' = (messages \ {m}) \union replies

\* `after` is the number of each client's operations that had returned before the call.
Call(value, after) == [value |-> value, after |-> after, returned |-> FALSE]
Returned(c) == Cardinality({i \in DOMAIN history[c] : history[c][i].returned})

Init ==
    /\ server = [s \in Group |-> [ballot |-> <<0, 0>>, vote |-> NoVote, decided |-> FALSE,
                                  proposal |-> None, promises |-> <<>>, voters |-> {}]]
    /\ history = [c \in Users |-> <<Call(c, [d \in Users |-> 0])>>]
    /\ messages = {Message("put", c, c % Servers, <<>>) : c \in Users}

\* A server that has not yet led starts a ballot for a client's value.
Put(m, s) ==
    /\ m.method = "put" /\ ~server[s].decided /\ server[s].proposal = None
    /\ LET ballot == <<server[s].ballot[1] + 1, s>>
       IN  /\ server' = [server EXCEPT ![s].proposal = m.from, ![s].ballot = ballot,
                                       ![s].promises = s :> server[s].vote]
           /\ Answer(m, ToPeers("prepare", s, [ballot |-> ballot]))

\* A server promises to ignore lower ballots, and reports its latest vote.
Prepare(m, s) ==
    /\ m.method = "prepare" /\ ~server[s].decided /\ Below(server[s].ballot, m.body.ballot)
    /\ server' = [server EXCEPT ![s].ballot = m.body.ballot]
    /\ Answer(m, {Message("promise", s, m.from, [ballot |-> m.body.ballot, vote |-> server[s].vote])})

\* With promises from a majority, the leader proposes the value of their latest vote, or its own.
Promise(m, s) ==
    /\ m.method = "promise" /\ ~server[s].decided /\ m.body.ballot = server[s].ballot
    /\ LET promises == (m.from :> m.body.vote) @@ server[s].promises
           votes == {promises[p] : p \in DOMAIN promises}
           latest == CHOOSE v \in votes : \A other \in votes : ~Below(v.ballot, other.ballot)
           value == IF latest = NoVote THEN server[s].proposal ELSE latest.value
           vote == [ballot |-> m.body.ballot, value |-> value]
       IN  IF Cardinality(DOMAIN promises) = Majority
           THEN /\ server' = [server EXCEPT ![s].promises = promises, ![s].proposal = value,
                                            ![s].vote = vote, ![s].voters = @ \union {s}]
                /\ Answer(m, ToPeers("accept", s, vote))
           ELSE /\ server' = [server EXCEPT ![s].promises = promises]
                /\ Answer(m, {})

\* A server votes for a proposal, unless it has promised not to.
Accept(m, s) ==
    /\ m.method = "accept" /\ ~server[s].decided /\ ~Below(m.body.ballot, server[s].ballot)
    /\ server' = [server EXCEPT ![s].ballot = m.body.ballot, ![s].vote = m.body]
    /\ Answer(m, {Message("accepted", s, m.from, [ballot |-> m.body.ballot])})

\* With votes from a majority, the leader announces the decision.
Accepted(m, s) ==
    /\ m.method = "accepted" /\ ~server[s].decided /\ m.body.ballot = server[s].ballot
    /\ LET voters == server[s].voters \union {m.from}
           decided == Cardinality(voters) = Majority
           value == server[s].proposal
           news == ToPeers("learn", s, [ballot |-> m.body.ballot, value |-> value])
       IN  /\ server' = [server EXCEPT ![s].voters = voters, ![s].decided = decided]
           /\ Answer(m, IF decided THEN news \union {Message("put_ok", s, value, <<>>)} ELSE {})

\* A server adopts the decision.
Learn(m, s) ==
    /\ m.method = "learn" /\ ~server[s].decided
    /\ server' = [server EXCEPT ![s].ballot = m.body.ballot, ![s].vote = m.body, ![s].decided = TRUE]
    /\ Answer(m, {})

\* A server answers a read once it knows the decision.
Get(m, s) ==
    /\ m.method = "get" /\ server[s].decided
    /\ Answer(m, {Message("get_ok", s, m.from, [value |-> server[s].vote.value])})
    /\ UNCHANGED server

\* When the write returns, the client reads from the next server.
PutOk(m, c) ==
    /\ m.method = "put_ok" /\ Len(history[c]) = 1
    /\ history' = [history EXCEPT ![c] = <<[@[1] EXCEPT !.returned = TRUE],
                                           Call(None, [d \in Users |-> Returned(d)])>>]
    /\ Answer(m, {Message("get", c, (c + 1) % Servers, <<>>)})

\* The read returns.
GetOk(m, c) ==
    /\ m.method = "get_ok"
    /\ history' = [history EXCEPT ![c][2].value = m.body.value, ![c][2].returned = TRUE]
    /\ Answer(m, {})

AtServer(m, s) ==
    Put(m, s) \/ Prepare(m, s) \/ Promise(m, s) \/ Accept(m, s) \/ Accepted(m, s) \/ Learn(m, s) \/ Get(m, s)

Next ==
    \E m \in messages :
        \/ AtServer(m, m.to) /\ UNCHANGED history
        \/ (PutOk(m, m.to) \/ GetOk(m, m.to)) /\ UNCHANGED server

Spec == Init /\ [][Next]_vars

\* Whether the remaining operations have a legal order, when `done[c]` of each client's have left `value`.
RECURSIVE CanOrder(_, _)
CanOrder(done, value) ==
    \/ \A c \in Users : done[c] >= Returned(c)
    \/ \E c \in Users :
        /\ done[c] < Len(history[c])
        /\ LET operation == history[c][done[c] + 1]
           IN  /\ \A d \in Users : done[d] >= operation.after[d]
               /\ done[c] = 0 \/ (operation.returned /\ operation.value = value)
               /\ CanOrder([done EXCEPT ![c] = @ + 1], operation.value)

Linearizable == CanOrder([c \in Users |-> 0], None)
==============================================================================
