"""The optional features of Raft.

`catalogue` has one `record.Feature` for each. `selection` combines the records that a scenario's name
selects, and `seatrial.scenarios.raft.combined` builds the scenario from them.
"""
