"""Storage for a search's visited set, frontier and predecessors, in memory or on disk.

The search submits successors as fingerprints with step keys, and the store says which are new. Keys sort in
discovery order, and the smallest key of a fingerprint wins. A store may therefore answer at once, as `memory`
does, or at the end of the level, without changing the result. `disk` defers its answer once the visited set
has reached the memory limit: `candidates` holds the undecided successors until one sequential scan has
compared them with the fingerprints on disk.

The same files serve as a checkpoint. `compiled.resume` trusts them only after evaluating the stored reactions
and properties again on the current model. Start at `memory`, which defines the interface.
"""
