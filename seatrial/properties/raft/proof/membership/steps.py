"""The abstract steps of Raft with membership changes. Quorums come from the leader's latest configuration."""

from typing import Any

from attrs import evolve

from seatrial.core.lemma import Formula, Transition, Updates, implies, step
from seatrial.properties.raft.proof import steps as raft
from seatrial.properties.raft.proof.membership.relations import earlier, intersect, same_position


def _adjacent(s: Any, t: Any, i: Any, u: Any, j: Any) -> Formula:
    """Return the formula that two configurations are equal or one replaced the other."""
    return same_position(t, i, u, j) | s.replaced(t, i, u, j) | s.replaced(u, j, t, i)


def _extend(transition: Transition, conditions: Any, updates: Updates) -> Transition:
    return evolve(
        transition,
        conditions={**transition.conditions, **conditions},
        updates={**transition.updates, **updates},
    )


@step("{n} is elected in term {t}")
def lead(s: Any, n: Any, t: Any, q: Any, i: Any, u: Any, x: Any, v: Any, j: Any) -> Transition:
    """A candidate becomes leader with the votes of a quorum of its latest configuration."""
    transition = _extend(
        raft.lead.transition(s, n, t, q, i, u, x),
        {
            "the log of {n} ends under the configuration of term {v} at {j}": s.under(x, v, j),
            "the quorum belongs to this configuration": s.quorum(v, j, q),
        },
        {
            "uses": lambda w, v1, i1: s.uses(w, v1, i1) | ((w == t) & same_position(v1, i1, v, j)),
            "began": lambda w, v1, i1: s.began(w, v1, i1) | ((w == t) & same_position(v1, i1, v, j)),
            "missed_by": lambda w, i1, y, w1: (
                s.missed_by(w, i1, y, w1) | ((w1 == t) & (w < t) & ~s.lost(w, i1, w, y) & ~s.log(n, i1, w, y))
            ),
        },
    )
    consequences = {
        "its configuration has a base entry": s.exists(lambda k: s.based(v, j, k)),
        "if its last entry was overtaken, some commit was the first to do so": implies(
            s.passed(t, u, i),
            s.exists(
                lambda w, c, v1, i1, k: (
                    s.passed_by(t, u, i, w, c) & s.counted_by(w, c, v1, i1) & s.based(v1, i1, k)
                )
            ),
        ),
        "that commit used an equal or adjacent configuration": s.forall(
            lambda w, c, v1, i1, k: implies(
                s.passed_by(t, u, i, w, c) & s.counted_by(w, c, v1, i1) & s.based(v1, i1, k),
                _adjacent(s, v, j, v1, i1),
            )
        ),
        "its last entry was not overtaken": ~s.passed(t, u, i),
        "it has every entry committed in earlier terms": s.forall(
            lambda w, c, y: implies(s.counted(w, c) & (w < t) & s.book(w, c, w, y), s.log(n, c, w, y))
        ),
        "any other leader of the term was elected under some configuration": implies(
            s.exists(lambda i1, v1, y: s.book(t, i1, v1, y)),
            s.exists(
                lambda m, r, v1, i1, k: (
                    s.led(m, t, r) & s.began(t, v1, i1) & s.quorum(v1, i1, r) & s.based(v1, i1, k)
                )
            ),
        ),
        "that configuration is equal or adjacent": s.forall(
            lambda v1, i1, k: implies(s.began(t, v1, i1) & s.based(v1, i1, k), _adjacent(s, v, j, v1, i1))
        ),
    }
    return evolve(transition, consequences={**consequences, **transition.consequences})


@step("{n} appends an entry at {i}")
def request(s: Any, n: Any, t: Any, i: Any, x: Any, v: Any, j: Any) -> Transition:
    """A leader appends an entry that does not change the configuration."""
    return _extend(
        raft.request.transition(s, n, t, i, x),
        {"the entry is under the configuration that {n} uses": s.uses(t, v, j) & s.under(x, v, j)},
        {},
    )


@step("{n} changes the members at {i}")
def change_members(
    s: Any, n: Any, t: Any, i: Any, x: Any, k: Any, w: Any, y: Any, v: Any, j: Any, g: Any
) -> Transition:
    """A leader appends an entry that holds a new configuration, and uses it from then on."""
    transition = _extend(
        raft.request.transition(s, n, t, i, x),
        {
            "the entry at {k} is of term {t}": w == t,
            "the entry at {k} was committed": s.counted(w, k) & (w <= t) & s.log(n, k, w, y),
            "no configuration came after it": s.under(y, v, j) & s.uses(t, v, j),
            "all old and new quorums intersect": s.forall(
                lambda q, r: implies(s.quorum(v, j, q) & s.elects(r, g), intersect(s, q, r))
            ),
            "the new entry holds the configuration": s.under(x, t, i),
        },
        {
            "uses": lambda t1, u1, i1: (
                ((t1 != t) & s.uses(t1, u1, i1)) | ((t1 == t) & same_position(u1, i1, t, i))
            ),
            "quorum": lambda t1, i1, q: s.quorum(t1, i1, q) | (same_position(t1, i1, t, i) & s.elects(q, g)),
            "based": lambda t1, i1, k1: s.based(t1, i1, k1) | (same_position(t1, i1, t, i) & (k1 == k)),
            "replaced": lambda t1, i1, v1, j1: (
                s.replaced(t1, i1, v1, j1) | (same_position(t1, i1, t, i) & same_position(v1, j1, v, j))
            ),
        },
    )
    return evolve(
        transition,
        consequences={
            "this configuration is new": s.forall(
                lambda q, k1, u1, j1: (
                    ~s.quorum(t, i, q)
                    & ~s.based(t, i, k1)
                    & ~s.replaced(t, i, u1, j1)
                    & ~s.replaced(u1, j1, t, i)
                )
            )
        },
    )


@step("{n} commits the entry at {i} in term {t}")
def commit(s: Any, n: Any, t: Any, q: Any, i: Any, u: Any, x: Any, v: Any, j: Any) -> Transition:
    """A leader commits up to an entry that a quorum of its configuration has acknowledged."""

    def overtakes(w: Any, u1: Any, i1: Any) -> Formula:
        return (t < w) & earlier(u1, i1, t, i)

    transition = _extend(
        raft.commit.transition(s, n, t, q, i, u, x),
        {
            "the quorum belongs to the configuration that {n} uses": s.uses(t, v, j) & s.quorum(v, j, q),
            "{n} has committed no later entry": s.forall(lambda c: implies(s.counted(t, c), c < i)),
        },
        {
            "counted_by": lambda w, c, v1, j1: (
                s.counted_by(w, c, v1, j1) | (same_position(w, c, t, i) & same_position(v1, j1, v, j))
            ),
            "passed": lambda w, u1, i1: s.passed(w, u1, i1) | overtakes(w, u1, i1),
            "passed_by": lambda w, u1, i1, w1, c: (
                s.passed_by(w, u1, i1, w1, c)
                | (overtakes(w, u1, i1) & ~s.passed(w, u1, i1) & same_position(w1, c, t, i))
            ),
        },
    )
    consequences = {
        "its configuration has a base entry": s.exists(lambda k: s.based(v, j, k)),
        "if a later leader lacked it, some leader was the first": implies(
            s.lost(t, i, t, x),
            s.exists(
                lambda w, m, r, v1, j1, k: (
                    s.missed_by(t, i, x, w)
                    & s.led(m, w, r)
                    & s.began(w, v1, j1)
                    & s.quorum(v1, j1, r)
                    & s.based(v1, j1, k)
                )
            ),
        ),
        "that leader was elected under an equal or adjacent configuration": s.forall(
            lambda w, v1, j1, k: implies(
                s.missed_by(t, i, x, w) & s.began(w, v1, j1) & s.based(v1, j1, k), _adjacent(s, v, j, v1, j1)
            )
        ),
        "so no later leader lacked it": ~s.lost(t, i, t, x),
    }
    return evolve(transition, consequences=consequences)


STEPS = (
    *(raft.adopt, raft.stand, raft.vote, lead, request, change_members),
    *(raft.append, raft.confirm, commit, raft.apply),
)
