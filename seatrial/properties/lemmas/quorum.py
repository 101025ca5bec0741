"""Lemmas about majority quorums and failure tolerance, proved for every nonzero cluster size.

Each lemma evaluates the functions of `seatrial.model.raft.quorum` on symbolic integers, so it verifies the
code that the model runs. Sets of members are encoded exactly by `seatrial.properties.lemmas.venn`.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any

from z3 import And, ForAll, Implies, Not

from seatrial.core.lemma import Lemma, lemma
from seatrial.model.raft import quorum
from seatrial.properties.lemmas.definitions import QUORUM, quorum_lemma
from seatrial.properties.lemmas.venn import Venn
from seatrial.support.symbolic import symbolic_int
from seatrial.support.text import say

Counterexample = Mapping[str, Any]

# n members, f failures, s members in a set, and k for the even and odd sizes 2k and 2k ± 1
n, f, k, s = symbolic_int("N"), symbolic_int("f"), symbolic_int("k"), symbolic_int("s")
SETS = Venn(("A", "B"), is_built_in=True)
set_lemma = partial(lemma, definitions={**QUORUM, **SETS.definitions})


def _members(members: int) -> str:
    return say("{} member" if members == 1 else "{} members", members)


def _describe_disjoint(model: Counterexample) -> str:
    sets = SETS.format_sets(model)
    return say("of {}, {} and {} are disjoint", _members(sum(model.values())), sets["A"], sets["B"])


def _describe_overlap(size: int, members: int) -> str:
    always = "always" if 2 * size > members else "need not"
    return f"of {_members(members)}, two sets of {size} {always} intersect"


def _describe_failures(model: Counterexample) -> str:
    members, failures = model["N"], model["f"]
    return (
        f"with {failures} of {_members(members)} down, {members - failures} remain, and the quorum is "
        f"{quorum.majority(members)}"
    )


def _compare_sizes(smaller: int, larger: int) -> str:
    return " and ".join(
        f"{_members(members)} tolerate {quorum.tolerated(members)} with quorum {quorum.majority(members)}"
        for members in (smaller, larger)
    )


def _always_intersect(size: Any, members: Any) -> Any:
    """Return the formula that any two subsets with at least `size` members intersect."""
    large = And(SETS.well_formed, SETS.size() == members, SETS.size("A") >= size, SETS.size("B") >= size)
    return ForAll(list(SETS.regions.values()), Implies(large, SETS.size("A", "B") >= 1))


# Quorum intersection


@set_lemma(
    _describe_disjoint,
    cites="Raft paper §5.2",
    why="Each majority has more than half of the members. Two disjoint ones would need more than all.",
)
def majorities_intersect() -> Any:
    """Any two majorities of the same members intersect."""
    a_is_majority = quorum.is_quorum(SETS.size("A"), SETS.size())
    b_is_majority = quorum.is_quorum(SETS.size("B"), SETS.size())
    return Implies(
        And(SETS.well_formed, SETS.size() >= 1, a_is_majority, b_is_majority), SETS.size("A", "B") >= 1
    )


@set_lemma(
    lambda model: (
        f"{_describe_overlap(model['s'], model['N'])}, and the quorum is {quorum.majority(model['N'])}"
    ),
    cites="Raft paper §5.2",
    why="Two disjoint sets of s members fit exactly if 2s ≤ N. A majority is the first size beyond that.",
)
def majority_is_smallest_quorum() -> Any:
    """A majority is the smallest size at which any two sets of members intersect."""
    return Implies(And(n >= 1, s >= 0, s <= n), _always_intersect(s, n) == quorum.is_quorum(s, n))


@set_lemma(_describe_disjoint, cites="Raft paper §5.2", expected="refuted")
def halves_intersect() -> Any:
    """Any two sets of N // 2 out of N >= 2 members intersect."""
    half = SETS.size() // 2
    return Implies(
        And(SETS.well_formed, SETS.size() >= 2, SETS.size("A") == half, SETS.size("B") == half),
        SETS.size("A", "B") >= 1,
    )


# Failure tolerance


@quorum_lemma(
    _describe_failures,
    cites="etcd FAQ, What is failure tolerance?",
    why="The N - f survivors must outnumber the f failed members. That takes N ≥ 2f + 1.",
)
def survives_failures() -> Any:
    """A majority of N members survives f failures if and only if N >= 2f + 1."""
    return Implies(And(n >= 1, f >= 0, f <= n), quorum.is_quorum(n - f, n) == (n >= 2 * f + 1))


@quorum_lemma(
    lambda model: f"{_describe_failures(model)}; the claimed tolerance is {quorum.tolerated(model['N'])}",
    cites="etcd FAQ, What is failure tolerance?",
    why="The N - f survivors must outnumber the f failed members. That takes N ≥ 2f + 1.",
)
def tolerated_is_exact() -> Any:
    """A majority of N members survives f failures if and only if f <= tolerated(N)."""
    is_tolerated = f <= quorum.tolerated(n)
    # `tolerated` is derived from `majority`, so the first equivalence alone holds for any quorum size.
    return Implies(
        And(n >= 1, f >= 0, f <= n),
        And(quorum.is_quorum(n - f, n) == is_tolerated, (2 * (n - f) > n) == is_tolerated),
    )


@quorum_lemma(
    lambda model: _compare_sizes(2 * model["k"] - 1, 2 * model["k"]),
    cites="etcd FAQ, Why an odd number of cluster members?",
    why="Going from 2k - 1 to 2k members raises the majority from k to k + 1. The larger quorum uses up the"
    " new member, so k - 1 may fail either way.",
)
def even_member_adds_nothing() -> Any:
    """2k members tolerate exactly as many failures as 2k - 1 do, and need one member more for a quorum."""
    odd, even = 2 * k - 1, 2 * k
    return Implies(
        k >= 1,
        And(
            quorum.tolerated(even) == quorum.tolerated(odd),
            quorum.majority(even) == quorum.majority(odd) + 1,
        ),
    )


@quorum_lemma(
    lambda model: _compare_sizes(2 * model["k"], 2 * model["k"] + 1),
    cites="etcd FAQ, Why an odd number of cluster members?",
    why="The majority of both 2k and 2k + 1 is k + 1. The new member is therefore a spare.",
)
def odd_member_adds_one() -> Any:
    """2k + 1 members tolerate one failure more than 2k do, with the same quorum."""
    even, odd = 2 * k, 2 * k + 1
    return Implies(
        k >= 1,
        And(
            quorum.tolerated(odd) == quorum.tolerated(even) + 1,
            quorum.majority(odd) == quorum.majority(even),
        ),
    )


@quorum_lemma(
    lambda model: _describe_failures({"N": 2 * model["k"], "f": 1}),
    cites="etcd FAQ, Why an odd number of cluster members?",
    why="One failure leaves 2k - 1 members, and k + 1 are needed. That is enough from k = 2.",
)
def even_group_survives_one_loss() -> Any:
    """A majority of 2k members survives one failure if and only if 2k >= 4."""
    return Implies(k >= 1, quorum.is_quorum(2 * k - 1, 2 * k) == (2 * k >= 4))


# "N/2 + 1 followers must confirm": read literally, the leader's own copy does not count


def _followers_suffice(members: Any, failures: Any) -> Any:
    """Return whether the surviving followers form a majority without the leader."""
    return quorum.is_quorum(members - failures - 1, members)


def _describe_followers(model: Counterexample) -> str:
    members, failures = model["N"], model["f"]
    return (
        f"with {failures} of {_members(members)} down and a survivor leading, {members - failures - 1} can "
        f"follow, and the quorum is {quorum.majority(members)}"
    )


@quorum_lemma(
    _describe_followers,
    cites="Raft paper §5.3",
    why="The leader must be up, but would not count. A commit would take a majority and one more.",
)
def followers_only_needs_all_three() -> Any:
    """If N // 2 + 1 *followers* had to confirm, three members could commit only with all three up."""
    return Implies(And(n == 3, f >= 0, f < n), _followers_suffice(n, f) == (f == 0))


@quorum_lemma(
    _describe_followers,
    cites="Raft paper §5.3",
    why="The leader must be up, but would not count. A commit would take a majority and one more.",
)
def followers_only_tolerates_one_fewer() -> Any:
    """If N // 2 + 1 *followers* had to confirm, every group would tolerate exactly one failure fewer; one
    or two members could commit nothing at all.

    It does not matter which members fail, since one survivor leads and the others follow.
    """
    commits = _followers_suffice(n, f)
    return Implies(
        And(n >= 1, f >= 0, f < n),
        And(commits == (f <= quorum.tolerated(n) - 1), Implies(n <= 2, Not(commits))),
    )


# One row of the table `seatrial.properties.lemmas.tolerance`


def failure_tolerance(members: int, quorum_size: int, tolerated: int) -> Lemma:
    """Return the lemma that a cluster has the given quorum size and failure tolerance."""

    def claim() -> Any:
        has_quorum = quorum.is_quorum(members - f, members)
        return And(
            Implies(And(s >= 0, s <= members), _always_intersect(s, members) == (s >= quorum_size)),
            Implies(And(f >= 0, f <= members), has_quorum == (f <= tolerated)),
        )

    def explain(model: Counterexample) -> str:
        failures, size = model["f"], model["s"]
        mismatches = []
        if (2 * size > members) != (size >= quorum_size):
            mismatches.append(f"{_describe_overlap(size, members)}, but the claimed quorum is {quorum_size}")
        if quorum.is_quorum(members - failures, members) != (failures <= tolerated):
            after = _describe_failures({"N": members, "f": failures})
            mismatches.append(f"{after}, but the claimed tolerance is {tolerated}")
        return "; ".join(mismatches)

    return Lemma(
        name=f"tolerance-of-{members}",
        description=(
            f"Of {_members(members)}, any two sets of {quorum_size} intersect, and smaller sets need not; "
            f"after f failures a majority is left exactly when f <= {tolerated}."
        ),
        cites="Raft paper §5.2; etcd FAQ, What is failure tolerance?",
        claim=claim,
        format_counterexample=explain,
    )
