"""An inductive proof of Raft's safety for any number of servers, terms and log entries.

The proof is about an abstract model in first-order logic. Read `relations` first, for its state, and then
`steps`. Z3 shows that each conjunct of `invariant` holds initially and after every step, and that together
they imply the properties in `safety`.

`refinement` ties the result to the executable model, by mapping each of its steps to abstract steps. That
mapping is checked on small clusters, not proved. An unsafe mutant fails it at the precondition it breaks.

The names of relations and variables are passed to Z3 and affect its running time. The hints in
`seatrial.checker.proof` refer to conjuncts by name: run ``make hints`` after changing the invariant.

``README.md`` explains the argument, and the proofs of the features.
"""

from seatrial.core.lemma import Induction
from seatrial.properties.lemmas.quorum import majorities_intersect
from seatrial.properties.raft.proof.invariant import INVARIANT
from seatrial.properties.raft.proof.refinement import ABSTRACTION
from seatrial.properties.raft.proof.relations import (
    CONSTANTS,
    RELATIONS,
    SORTS,
    initial_state,
    quorums_intersect,
)
from seatrial.properties.raft.proof.safety import CONCLUSIONS, PRESERVED
from seatrial.properties.raft.proof.steps import STEPS

RAFT_IS_SAFE = Induction(
    name="raft",
    description="Raft is safe for any number of servers, terms and log entries.",
    fault_model="Messages may be lost, delayed, reordered or duplicated; servers may crash and restart.",
    limitations="client sessions and liveness. For membership changes, reads, snapshots and leadership "
    "transfer, see raft-single-change, raft-reads, raft-snapshots and raft-transfer.",
    conformance="tests check that it refines these steps in small clusters (docs/guides/lemmas.md)",
    sorts=SORTS,
    ordered=("term", "index"),
    constants=CONSTANTS,
    fixed={"member": "nq"},
    relations=RELATIONS,
    axioms=(quorums_intersect,),
    initial=initial_state,
    steps=STEPS,
    invariant=INVARIANT,
    conclusions=CONCLUSIONS,
    preserved=PRESERVED,
    abstraction=ABSTRACTION,
    lemmas={quorums_intersect.name: (majorities_intersect,)},
    arguments=(
        (
            "Faults need no steps: the abstract state holds only durable state and past events, and a sent "
            "message is a fact that stays true."
        ),
        "The model runs the same handlers at every size, so it should refine the steps beyond the bounds.",
    ),
)
