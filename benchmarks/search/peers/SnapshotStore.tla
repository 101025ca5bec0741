---------------------------- MODULE SnapshotStore ----------------------------
(* benchmarks/search/shapes/snapshot_store.py in TLA+: two transactions write two keys under snapshot isolation.   *)
EXTENDS Naturals

CONSTANT Values  \* a key has a value in 1..Values, or 0 if it is absent

VARIABLES
    data,      \* the committed value of each key
    open,      \* the open transactions
    snapshot,  \* each transaction's private copy of the data
    written,   \* the keys that it has written
    missed     \* the keys that others have committed since it began
vars == <<data, open, snapshot, written, missed>>

Transactions == {0, 1}
Keys == {0, 1}
Empty == [k \in Keys |-> 0]

Init ==
    /\ data = Empty
    /\ open = {}
    /\ snapshot = [t \in Transactions |-> Empty]
    /\ written = [t \in Transactions |-> {}]
    /\ missed = [t \in Transactions |-> {}]

\* Open a transaction on a snapshot of the data.
Begin(t) ==
    /\ t \notin open
    /\ open' = open \union {t}
    /\ snapshot' = [snapshot EXCEPT ![t] = data]
    /\ UNCHANGED <<data, written, missed>>

\* Add, change or remove a key in the snapshot.
Write(t, k, v) ==
    /\ t \in open
    /\ snapshot[t][k] # v
    /\ snapshot' = [snapshot EXCEPT ![t][k] = v]
    /\ written' = [written EXCEPT ![t] = @ \union {k}]
    /\ UNCHANGED <<data, open, missed>>

Close(t) ==
    /\ open' = open \ {t}
    /\ snapshot' = [snapshot EXCEPT ![t] = Empty]
    /\ written' = [written EXCEPT ![t] = {}]

\* Discard a transaction.
Abort(t) ==
    /\ t \in open
    /\ Close(t)
    /\ missed' = [missed EXCEPT ![t] = {}]
    /\ UNCHANGED data

\* Apply the writes of a transaction that has no write conflict.
Commit(t) ==
    /\ t \in open
    /\ written[t] \intersect missed[t] = {}
    /\ Close(t)
    /\ data' = [k \in Keys |-> IF k \in written[t] THEN snapshot[t][k] ELSE data[k]]
    /\ missed' = [u \in Transactions |-> IF u \in open' THEN missed[u] \union written[t] ELSE {}]

Next ==
    \E t \in Transactions :
        \/ Begin(t) \/ Abort(t) \/ Commit(t)
        \/ \E k \in Keys, v \in 0..Values : Write(t, k, v)

Spec == Init /\ [][Next]_vars

DifferencesAreTracked ==
    \A t \in open, k \in Keys : snapshot[t][k] = data[k] \/ k \in written[t] \union missed[t]
==============================================================================
