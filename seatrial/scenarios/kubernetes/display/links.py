"""Describe a set of cut links by the groups of hosts that they separate."""

from collections.abc import Collection, Iterator
from itertools import product

from seatrial.model.kubernetes.spec import BALANCER
from seatrial.model.kubernetes.whole.network import Endpoint, Link
from seatrial.support.text import Identifier, joined, say


def describe_cuts(links: Collection[Link], endpoint: Endpoint = Endpoint.RELIABLE) -> str:
    """Return a sentence such as "cp1 and cp2 cannot reach cp3 and cp4", or an empty one."""
    sentences = (
        say("{} cannot reach {}", host_names(side, endpoint), host_names(others, endpoint))
        for side, others in separated(links)
    )
    return joined("; ", sentences)


def separated(links: Collection[Link]) -> Iterator[tuple[set[str], set[str]]]:
    """Yield pairs of host groups such that every link from one group to the other is cut.

    For example, the cut links a-b and a-c give ``({"a"}, {"b", "c"})``. Each cut link is in exactly one pair.
    """
    remaining = set(links)
    while remaining:
        hosts = sorted(set[str]().union(*remaining), key=_order)
        lost = {host: cut_from(host, remaining) for host in hosts}
        others = max(lost.values(), key=len)
        side = {host for host in hosts if lost[host] == others}
        yield side, others
        remaining -= set(map(frozenset, product(side, others)))


def cut_from(host: str, links: Collection[Link]) -> set[str]:
    """Return the hosts that `host` cannot reach, given the cut `links`."""
    return {end for link in links if host in link for end in link} - {host}


def host_names(hosts: Collection[str], endpoint: Endpoint = Endpoint.RELIABLE) -> list[str]:
    """Return the display names of some hosts in order, with the load balancer last.

    If the endpoint is no load balancer, its links are those of the users.
    """
    entrance = say("the load balancer") if endpoint.has_balancer else say("the users")
    return [entrance if host == BALANCER else Identifier(host) for host in sorted(hosts, key=_order)]


def _order(host: str) -> tuple[bool, str, int, str]:
    return host == BALANCER, host[0], len(host), host
