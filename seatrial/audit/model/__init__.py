"""A pure model of how Kubernetes evicts pods and places their replacements.

- `problem` holds the constants of one failure. It has no labels or selectors: a set of nodes is a bit mask
  (see `masks`), and records refer to each other by index.
- `state` holds the phase and node of each replica, the nodes that have been tainted, and the current stage of
  the drain. `schedule` lists those stages.
- `rules` decides which steps are enabled in a state. Start reading there.
- `scheduler` filters nodes but does not score them. The model therefore allows every placement that the real
  scheduler could choose, and some that it would not.
- `preemption` chooses victims as the real scheduler does.

A *replica* is a pod together with its successive replacements. A state is *settled* when none of its enabled
steps is required to happen. The answers of the audit describe settled states.

Traces store the problem, so its fields must not be renamed.
"""
