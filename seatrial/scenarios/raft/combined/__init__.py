"""Scenarios with any set of Raft's features, such as ``raft+joint+transfer``.

`names` reads the features from a name. `scenarios` builds the scenario from the `parameters` and
`properties` of those features. The model is `seatrial.model.raft.combined`.
"""
