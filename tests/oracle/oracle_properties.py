"""Binding and evaluating properties, and deciding liveness from the definition of fairness."""

from itertools import product
from types import SimpleNamespace
from typing import get_origin

from oracle_api import InFlight, System, hints, member_class, signature


def bindings(execution, *functions):
    """Yield each assignment of distinct processes, by name, to the parameters annotated with a class."""
    domains = {
        name: [member._name for member in execution.instances(hint)]
        for function in functions
        for name, hint in hints(function).items()
        if member_class(hint) is hint
    }
    named = set(signature(functions[0]).parameters) - set(domains)
    for names in product(*domains.values()):
        if len(set(names) - named) == len(names):
            yield dict(zip(domains, names, strict=True))


def results(function, execution, binding, **given):
    """Yield whether a property is satisfied: once, or for each message if it has an `InFlight` parameter."""
    domains = []
    for name in signature(function).parameters:
        hint = hints(function).get(name)
        if name in given or name in binding:
            domains.append([given.get(name) or execution.members[binding[name]]])
        elif hint is InFlight:
            domains.append(execution.messages)
        elif hint == list[InFlight]:
            domains.append([execution.messages])
        elif name in execution.named:
            domains.append([execution.named[name]])
        else:
            assert get_origin(hint) is list
            domains.append([execution.instances(member_class(hint))])
    for arguments in product(*domains):
        try:
            result = function(*arguments)
        except AssertionError:
            result = False
        yield result is True or result is None


def in_state(function, execution):
    return [
        result
        for binding in bindings(execution, function)
        for result in results(function, execution, binding)
    ]


def in_step(function, before, after):
    if hints(function)["after"] is System:
        old, new = (
            SimpleNamespace(in_flight=side.messages, **side.system.groups) for side in (before, after)
        )
        return list(results(function, after, {}, before=old, after=new))
    return [
        result
        for process in after.instances(hints(function)["after"])
        if before.local_state(process._name) != after.local_state(process._name)
        for result in results(function, after, {}, before=before.members[process._name], after=process)
    ]


def liveness(nodes, initial, kind, goal, trigger):
    """Return "violated", "undetermined", "holds" or "untriggered"."""
    verdicts = {"untriggered"}
    for binding in bindings(nodes[0].execution, goal, trigger or goal):
        bad = {node for node in nodes if not all(results(goal, node.execution, binding))}
        if trigger:
            starts = [node for node in nodes if all(results(trigger, node.execution, binding))]
        else:
            starts = initial if kind == "eventually" else nodes
        region = set(nodes) if kind == "eventually_always" else _reachable(starts, bad)
        if _has_fair_run(region, bad):
            return "violated"
        if any(node.is_cut_short for node in (region if kind == "eventually" and not trigger else nodes)):
            verdicts.add("undetermined")
        if starts:
            verdicts.add("holds")
    return min(verdicts, key=["undetermined", "holds", "untriggered"].index)


def _reachable(starts, region):
    found, frontier = set(), set(starts) & region
    while frontier:
        found |= frontier
        frontier = {target for node in frontier for _, target in node.edges} & region - found
    return found


def _components(region):
    reach = {node: _reachable([node], region) for node in region}
    return {frozenset(other for other in reach[node] if node in reach[other]) for node in region}


def _has_fair_run(region, bad):
    """Return whether a fair run can stay in a region forever, and visit a bad node again and again."""
    for component in _components(region):
        taken = {obligation for node in component for obligation, target in node.edges if target in component}
        if not component & bad or not set.intersection(*(node.obligations for node in component)) <= taken:
            continue
        starving = {
            node for node in component if any(is_strong for is_strong, *_ in node.obligations - taken)
        }
        if not starving or _has_fair_run(component - starving, bad):
            return True
    return False
