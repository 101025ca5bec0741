"""What the source article says of numbers of hosts, for every number: some of it is refuted, and shall be.

The lemmas evaluate the model's own functions, as those of `seatrial.properties.lemmas.topology` do.
"""

from collections.abc import Mapping
from typing import Any

from z3 import And, Implies, Not

from seatrial.core.lemma import lemma
from seatrial.core.text import say
from seatrial.model.kubernetes.topology import Kind, tolerated_by
from seatrial.model.raft import quorum
from seatrial.properties.lemmas.symbolic import whole
from seatrial.properties.lemmas.topology import external_bears, stacked_bears

Found = Mapping[str, Any]

m, n, f, k = whole("m"), whole("n"), whole("f"), whole("k")


def _told_stacked(found: Found) -> str:
    hosts = found["n"]
    return say("with 1 of {} stacked hosts dead, the quorum is {}", hosts, quorum.majority(hosts))


def _told_external(found: Found) -> str:
    planes, members, failures = found["m"], found["n"], found.get("f", 1)
    bears = tolerated_by(Kind.EXTERNAL, planes, members)
    failed = say("any {} failures", failures) if failures != 1 else "any one failure"
    verb = "tolerate" if bears >= failures else "do not tolerate"
    said = "{} control planes and {} members of etcd {} {}: {} hosts"
    return say(said, planes, members, verb, failed, planes + members)


@lemma(_told_stacked, cites="the article, HA", expected="refuted")
def several_stacked_bear_a_death() -> Any:
    """Two or more stacked hosts are manageable after any one of them has failed."""
    return Implies(n >= 2, stacked_bears(n, 1))


@lemma(_told_stacked, cites="the article, HA; etcd FAQ, What is failure tolerance?")
def three_stacked_bear_a_death() -> Any:
    """Three or more stacked hosts are manageable after any one of them has failed."""
    return Implies(n >= 3, stacked_bears(n, 1))


@lemma(_told_stacked, cites="the article, topologies; Options for highly available topology")
def stacked_takes_three() -> Any:
    """N stacked hosts are manageable after any one of them has failed exactly when n is 3 or more."""
    return Implies(n >= 1, stacked_bears(n, 1) == (n >= 3))


@lemma(_told_external, cites="the article, topologies", expected="refuted")
def external_takes_three_and_three() -> Any:
    """To tolerate any one failure, an external topology takes three control planes and three members."""
    return Implies(And(m >= 1, n >= 1, external_bears(m, n, 1)), And(m >= 3, n >= 3))


@lemma(_told_external, cites="the article, topologies; Options for highly available topology")
def external_takes_two_and_three() -> Any:
    """M control planes and n members on hosts of their own tolerate any one failure exactly when m is 2 or
    more and n is 3 or more.
    """
    return Implies(And(m >= 1, n >= 1), external_bears(m, n, 1) == And(m >= 2, n >= 3))


@lemma(_told_external, cites="the article, topologies", expected="refuted")
def external_costs_twice() -> Any:
    """To tolerate any f failures, where f is 1 or more, takes twice as many external hosts as stacked."""
    sizes = And(m >= 1, n >= 1, f >= 1, f <= m + n)
    return Implies(And(sizes, external_bears(m, n, f)), m + n >= 2 * (2 * f + 1))


@lemma(_told_external, cites="the article, topologies")
def as_many_of_each_cost_twice() -> Any:
    """2f + 1 control planes and 2f + 1 members are twice as many hosts as 2f + 1 stacked ones, and tolerate
    the same: any f failures, and not any f + 1.
    """
    each = 2 * f + 1
    bears = And(external_bears(each, each, f), stacked_bears(each, f))
    no_more = And(Not(external_bears(each, each, f + 1)), Not(stacked_bears(each, f + 1)))
    return Implies(And(f >= 0, m == each, n == each), And(bears, no_more, m + n == 2 * each))


@lemma(_told_external, cites="the article, topologies")
def two_and_four_cost_twice() -> Any:
    """Two control planes and four members tolerate any one failure. So do three stacked hosts, half as many,
    but not two.
    """
    return Implies(
        And(m == 2, n == 4), And(external_bears(m, n, 1), stacked_bears(3, 1), Not(stacked_bears(2, 1)))
    )


def _told_even(found: Found) -> str:
    even = 2 * found["k"]
    return say("{} members tolerate {} failures, as {} do", even, quorum.tolerated(even), even - 1)


@lemma(_told_even, cites="the article, replication", expected="refuted")
def even_group_tolerates_less() -> Any:
    """A group of 2k members tolerates fewer failures than one of 2k - 1."""
    return Implies(k >= 1, quorum.tolerated(2 * k) < quorum.tolerated(2 * k - 1))
