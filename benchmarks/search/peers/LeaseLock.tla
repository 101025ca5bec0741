------------------------------ MODULE LeaseLock ------------------------------
(* The system `lease-lock` in TLA+: two clients share a lock with leases; the storage checks their tokens.  *)
EXTENDS Naturals, Sequences

CONSTANTS Leases, Writes  \* maximum numbers of leases and writes

VARIABLES free, leases, writes, client, messages
vars == <<free, leases, writes, client, messages>>

Clients == {1, 2}

Init ==
    /\ free = TRUE /\ leases = 0 /\ writes = <<>>
    /\ client = [c \in Clients |-> [asked |-> FALSE, token |-> 0]]
    /\ messages = {}

Send(c, method, token) ==
    LET message == [from |-> c, method |-> method, token |-> token]
    IN  message \notin messages /\ messages' = messages \union {message}

Ask(c) ==
    /\ ~client[c].asked
    /\ client' = [client EXCEPT ![c].asked = TRUE]
    /\ Send(c, "acquire", 0)
    /\ UNCHANGED <<free, leases, writes>>

Write(c) ==
    /\ client[c].token # 0
    /\ Send(c, "write", client[c].token)
    /\ UNCHANGED <<free, leases, writes, client>>

GiveBack(c) ==
    /\ client[c].token # 0
    /\ Send(c, "release", client[c].token)
    /\ client' = [client EXCEPT ![c] = [asked |-> FALSE, token |-> 0]]
    /\ UNCHANGED <<free, leases, writes>>

Expire == ~free /\ free' = TRUE /\ UNCHANGED <<leases, writes, client, messages>>

Acquire(m) ==
    /\ m.method = "acquire" /\ free /\ leases < Leases
    /\ free' = FALSE /\ leases' = leases + 1
    /\ messages' = (messages \ {m}) \union {[from |-> m.from, method |-> "grant", token |-> leases']}
    /\ UNCHANGED <<writes, client>>

Grant(m) ==
    /\ m.method = "grant"
    /\ client' = [client EXCEPT ![m.from].token = m.token]
    /\ messages' = messages \ {m}
    /\ UNCHANGED <<free, leases, writes>>

Release(m) ==
    /\ m.method = "release"
    /\ free' = IF m.token = leases THEN TRUE ELSE free
    /\ messages' = messages \ {m}
    /\ UNCHANGED <<leases, writes, client>>

Store(m) ==
    /\ m.method = "write"
    /\ IF \A n \in DOMAIN writes : m.token >= writes[n]
       THEN Len(writes) < Writes /\ writes' = Append(writes, m.token)
       ELSE UNCHANGED writes
    /\ messages' = messages \ {m}
    /\ UNCHANGED <<free, leases, client>>

Next ==
    \/ \E c \in Clients : Ask(c) \/ Write(c) \/ GiveBack(c)
    \/ Expire
    \/ \E m \in messages : Acquire(m) \/ Grant(m) \/ Release(m) \/ Store(m)

Spec == Init /\ [][Next]_vars

NoStaleWrite == \A n \in 2..Len(writes) : writes[n - 1] <= writes[n]
==============================================================================
