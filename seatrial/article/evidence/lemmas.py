"""The article's statements about cluster sizes, as Z3 lemmas over all sizes.

Some are expected to be refuted. Like `seatrial.properties.lemmas.topology`, they evaluate the model's own
functions on symbolic integers. In the lemma names, to "bear a death" is to tolerate one host failure.
"""

from collections.abc import Mapping
from typing import Any

from z3 import And, Implies, Not

from seatrial.model.kubernetes.topology import Kind, tolerated_by
from seatrial.model.raft import quorum
from seatrial.properties.lemmas.definitions import quorum_lemma
from seatrial.properties.lemmas.topology import external_survives, stacked_survives
from seatrial.support.symbolic import symbolic_int
from seatrial.support.text import say

Assignment = Mapping[str, Any]

m, n, f, k = symbolic_int("m"), symbolic_int("n"), symbolic_int("f"), symbolic_int("k")


def _describe_stacked(values: Assignment) -> str:
    hosts = values["n"]
    return say("with 1 of {} stacked hosts down, the quorum is {}", hosts, quorum.majority(hosts))


def _describe_external(values: Assignment) -> str:
    planes = values["m"]
    members = values["n"]
    failures = values.get("f", 1)
    tolerates = tolerated_by(Kind.EXTERNAL, planes, members)
    failed = say("any {} failures", failures) if failures != 1 else "any one failure"
    verb = "tolerate" if tolerates >= failures else "do not tolerate"
    template = "{} control-plane nodes and {} etcd members {} {}: {} hosts"
    return say(template, planes, members, verb, failed, planes + members)


@quorum_lemma(_describe_stacked, cites="the article, HA", expected="refuted")
def several_stacked_bear_a_death() -> Any:
    """Two or more stacked hosts tolerate any one failure."""
    return Implies(n >= 2, stacked_survives(n, 1))


@quorum_lemma(
    _describe_stacked,
    cites="the article, HA; etcd FAQ, What is failure tolerance?",
    why="Each failed host takes an etcd member with it. The survivors must outnumber the failed hosts.",
)
def three_stacked_bear_a_death() -> Any:
    """Three or more stacked hosts tolerate any one failure."""
    return Implies(n >= 3, stacked_survives(n, 1))


@quorum_lemma(
    _describe_stacked,
    cites="the article, topologies; Options for highly available topology",
    why="Each failed host takes an etcd member with it. The survivors must outnumber the failed hosts.",
)
def stacked_takes_three() -> Any:
    """A stacked topology of n hosts tolerates any one failure if and only if n is at least 3."""
    return Implies(n >= 1, stacked_survives(n, 1) == (n >= 3))


@quorum_lemma(_describe_external, cites="the article, topologies", expected="refuted")
def external_takes_three_and_three() -> Any:
    """To tolerate any one failure, an external topology needs three control-plane nodes and three etcd
    members.
    """
    return Implies(And(m >= 1, n >= 1, external_survives(m, n, 1)), And(m >= 3, n >= 3))


@quorum_lemma(
    _describe_external,
    cites="the article, topologies; Options for highly available topology",
    why="All failures may hit one tier. One API server must remain, but more than half of etcd.",
)
def external_takes_two_and_three() -> Any:
    """An external topology of m control-plane nodes and n etcd members tolerates any one failure if and only
    if m is at least 2 and n is at least 3.
    """
    return Implies(And(m >= 1, n >= 1), external_survives(m, n, 1) == And(m >= 2, n >= 3))


@quorum_lemma(_describe_external, cites="the article, topologies", expected="refuted")
def external_costs_twice() -> Any:
    """Tolerating any f failures, for f of 1 or more, needs twice as many external as stacked hosts."""
    sizes = And(m >= 1, n >= 1, f >= 1, f <= m + n)
    return Implies(And(sizes, external_survives(m, n, f)), m + n >= 2 * (2 * f + 1))


@quorum_lemma(
    _describe_external,
    cites="the article, topologies",
    why="All failures may hit one tier. One API server must remain, but more than half of etcd.",
)
def as_many_of_each_cost_twice() -> Any:
    """2f + 1 control-plane nodes and 2f + 1 etcd members use twice as many hosts as 2f + 1 stacked nodes.
    Both tolerate f failures but not f + 1.
    """
    each = 2 * f + 1
    tolerates = And(external_survives(each, each, f), stacked_survives(each, f))
    no_more = And(Not(external_survives(each, each, f + 1)), Not(stacked_survives(each, f + 1)))
    return Implies(And(f >= 0, m == each, n == each), And(tolerates, no_more, m + n == 2 * each))


@quorum_lemma(
    _describe_external,
    cites="the article, topologies",
    why="Three or four etcd members tolerate only one failure. Two API servers already match that.",
)
def two_and_four_cost_twice() -> Any:
    """Two control-plane nodes and four etcd members tolerate any one failure. Three stacked hosts, half as
    many, also do; two do not.
    """
    return Implies(
        And(m == 2, n == 4),
        And(external_survives(m, n, 1), stacked_survives(3, 1), Not(stacked_survives(2, 1))),
    )


def _describe_even(values: Assignment) -> str:
    even = 2 * values["k"]
    return say("{} members tolerate {} failures, the same as {}", even, quorum.tolerated(even), even - 1)


@quorum_lemma(_describe_even, cites="the article, replication", expected="refuted")
def even_group_tolerates_less() -> Any:
    """A group of 2k members tolerates fewer failures than one of 2k - 1."""
    return Implies(k >= 1, quorum.tolerated(2 * k) < quorum.tolerated(2 * k - 1))
