"""Distributed breadth-first search: a `coordinator` drives several `node` processes over a `transport`.

Each node holds a contiguous range of the current level and one hash partition of the visited set. It sends
each successor's fingerprint to the owning node, with the step key ``row << 24 | action index``. The owner
keeps the smallest key for each new fingerprint, and the node that sent that key builds the state. The next
level is therefore in contiguous ranges again, and in the order of a single-process search, so the trace is
the same. Rows move only for load balancing.

Small levels are searched locally, and a level is retried if a node is lost. Only `ray_transport` imports Ray,
so the tests can run nodes in one process. Start at `coordinator`.

Every node evaluates the model itself and keeps its partition in memory, so ``--max-memory`` limits only the
coordinator. Other limits are checked between batches, so a search can overshoot them. Checkpoints are written
between levels. Without one, losing a node restarts the search from the first distributed level.
"""
