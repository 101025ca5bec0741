"""Scenarios with any set of Raft's features, such as ``raft+joint+transfer``.

`names` reads the features from a name. `scenarios` builds the scenario from the records of those
features, with its `parameters` and `searches`. The model is `seatrial.model.raft.combined`.
"""
