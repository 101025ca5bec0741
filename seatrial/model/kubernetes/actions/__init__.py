"""The actions of the Kubernetes model: the steps among which a search chooses.

An event is the input of one process. An action is a sequence of (process, event) pairs that
happens atomically, and only if every handler accepts its event. So a pair can serve as a guard: an action of
a client that may be partitioned includes an event that the faults process refuses during the partition.
The same process counts the faults, and the budgets bound those counts.

Start with `kinds.kinds_of`, which lists every kind of action. Delivering, admitting and rejecting depend on a
message in flight. All other actions are enumerated once from the `Spec`, and their handlers decide when they
are enabled. Keep their order: it decides which of several shortest traces a search finds.
"""
