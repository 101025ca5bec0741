"""A state machine that lags behind the commit index (Figure 2: lastApplied): the feature ``async-apply``.

A step applies the next committed entry. `state.Applied` has the index that a server believes to have applied,
and the entries that its state machine really holds. `handlers` surrounds the handlers of all other features,
and asks the `rules` on which index a snapshot, a read, a restart and a campaign rely.

The state machine is volatile: after a crash, it starts again from the snapshot.
"""
