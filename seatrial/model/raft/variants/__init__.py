"""Variants of Raft, each a subclass of `seatrial.model.raft.rules.Raft` that overrides or adds rules.

PreVote, CheckQuorum, no-ops, membership changes and etcd's differences fit in the basic server state, so they
consist of rules alone, and the basic handlers apply them. Snapshots, leadership transfer and clients need
more state, so each has a package beside this one, with its own server class and handlers.
`extension.extended` puts those of the first two into a cluster. The rules in `clients` and `reads` are
applied by `seatrial.model.raft.service`.

Rules combine by multiple inheritance, as in ``class NoOpChange(NoOp, SingleChange)``. If two bases override
the same rule, the first one wins. `seatrial.scenarios.raft.features` builds the class for any set of
features, and `seatrial.model.raft.combined` its cluster.
"""
