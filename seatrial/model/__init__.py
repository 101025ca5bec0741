"""The models: which steps a system can take. They use no clock, randomness or I/O.

- `raft` is the Raft consensus algorithm, with its variants and planted bugs.
- `kubernetes` is a Kubernetes cluster, whose etcd can run on `raft`.
- `ongaro` is a port of Raft's TLA+ specification, for comparing state counts with TLC.

A model is a set of processes with one transition function on immutable values, ``react(process, local, event)
-> Outcome | None``. Every nondeterministic choice is an explicit action (see `seatrial.core.system`).

Read these three files first:

1. ``raft/rules.py`` has Raft's decisions, each with its place in the paper.
2. ``raft/handlers.py`` turns an event into a server's next state and its messages.
3. ``kubernetes/rules.py`` has the decisions of the Kubernetes components.
"""
