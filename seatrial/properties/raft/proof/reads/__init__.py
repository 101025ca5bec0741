"""An inductive proof that a ReadIndex read sees everything committed before it began, for any cluster size.

It adds relations, steps and conjuncts to `seatrial.properties.raft.proof`, and changes none. Start with the
argument at the top of `invariant`.
"""

from attrs import evolve

from seatrial.properties.raft.proof import RAFT_IS_SAFE
from seatrial.properties.raft.proof.reads.invariant import INVARIANT, reads_are_fresh
from seatrial.properties.raft.proof.reads.refinement import ABSTRACTION, build
from seatrial.properties.raft.proof.reads.steps import RELATIONS, SORTS, STEPS
from seatrial.properties.raft.service import properties as service

READS_ARE_FRESH = evolve(
    RAFT_IS_SAFE,
    name="raft-reads",
    description="A ReadIndex read sees everything committed before it began, for any number of servers, "
    "terms, log entries and reads.",
    limitations="leases, membership changes, snapshots, client sessions, leadership transfer and liveness.",
    conformance="tests check crashes and several reads (docs/guides/lemmas.md)",
    sorts={**RAFT_IS_SAFE.sorts, **SORTS},
    relations={**RAFT_IS_SAFE.relations, **RELATIONS},
    steps=(*RAFT_IS_SAFE.steps, *STEPS),
    invariant=(*RAFT_IS_SAFE.invariant, *INVARIANT),
    conclusions=(reads_are_fresh, *RAFT_IS_SAFE.conclusions),
    abstraction=ABSTRACTION,
    scenario="raft-reads",
    arguments=(
        *RAFT_IS_SAFE.arguments,
        (
            "Reads are linearizable: order each just after the index that it reads. Operations return "
            "only at committed indices, so reads-are-fresh gives real-time order. The state machine is a "
            "function of the applied log, so state-machine-safety gives the values."
        ),
    ),
    refinements=(
        # A leader is deposed during a read.
        {"writes": 0, "retries": 0, "entries": 2},
        # A read and its retry race with a write.
        {"servers": 2, "terms": 1, "entries": 2},
    ),
    witnesses=(service.deposed_leader_drops_read, service.follower_serves_read, service.write_observed),
    build=build,
    extends=RAFT_IS_SAFE.name,
)
