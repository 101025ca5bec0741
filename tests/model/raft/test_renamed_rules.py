"""Every renamed rule can still be overridden under its old name. Ignoring one would be a false pass."""

from collections import defaultdict
from functools import cache, partial
from random import Random
from types import SimpleNamespace

import pytest
from attrs import evolve
from seatrial.stored.table import RULES

from seatrial.checker.check import check
from seatrial.core.process import Message, Receive
from seatrial.core.rule import mutant, rules_of
from seatrial.model.raft.etcd_extensions import EtcdReads
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.service.messages import ReadIndexRequest, ReadIndexResponse
from seatrial.model.raft.service.state import PendingRead, Replica
from seatrial.model.raft.state import Durable, Role, ServerId, Volatile
from seatrial.model.raft.store import GET, Command
from seatrial.real.extensions.reads import ReadComparison
from seatrial.registry.catalogue import find_scenario

RENAMED = RULES["seatrial.model.raft.rules"]["Raft"]

SCENARIOS = {
    "raft": {"crashes": 1},
    "raft-prevote": {"cuts": 1},
    "raft-joint": {},
    "raft-snapshots": {},
    "raft-transfer": {},
    "raft-reads": {},
}
"""Together with `etcd_read_steps`, random walks of these call every renamed rule."""

N1, N2, N3 = SERVERS = tuple(map(ServerId, ("n1", "n2", "n3")))


def build(name, protocol):
    scenario = find_scenario(name)
    return scenario.build(scenario.complete(SCENARIOS[name]), protocol)


def walk_inputs(name):
    """Return the arguments of the reactions in some random walks of a scenario."""
    system, inputs, rng = build(name, None), {}, Random(0)  # noqa: S311  # not cryptographic

    def react(*arguments):
        if arguments not in inputs:
            inputs[arguments] = system.react(*arguments)
        return inputs[arguments]

    observed = evolve(system, react=react)
    for _ in range(10):
        state = observed.initial()
        for _ in range(40):
            successors = [after for _, after, exceeded in observed.actions(state) if not exceeded]
            state = rng.choice(successors or [state])
    return list(inputs)


def etcd_read_steps(protocol):
    """Return a function that predicts a server's step, as the comparison with etcd's library does."""

    def predict(server, payload):
        step = SimpleNamespace(event=Receive(Message(N3, N2, payload)), response={})
        return ReadComparison(protocol(SERVERS)).predict(server, step)

    return predict


def workloads():
    """Yield a protocol, a function that returns the step function of a subclass, and inputs for that."""
    for name in SCENARIOS:
        yield find_scenario(name).protocol, partial(reactions, name), walk_inputs(name)
    read = Command("c1", 1, GET, "x")
    request, response = ReadIndexRequest(read), ReadIndexResponse(1, read, 0)
    follower = Replica(N2, Durable(current_term=1), Volatile(leader=N1))
    leader = evolve(follower, volatile=Volatile(Role.LEADER), pending=(PendingRead(read, N3, 0),) * 2)
    yield EtcdReads, etcd_read_steps, [(follower, request), (follower, response), (leader, request)]


def reactions(name, protocol):
    return build(name, protocol).react


def override(protocol, names, change):
    """Return a subclass whose rules call super() under the same name, and `change` the result."""

    def method(name):
        return lambda self, *args, **kwargs: change(
            name, getattr(super(subclass, self), name)(*args, **kwargs)
        )

    subclass = type(
        "Overriding", (protocol,), {"__module__": __name__} | {name: method(name) for name in names}
    )
    return subclass


@cache
def callers():
    """Return, by rule, the first workload that calls it and the inputs on which it does."""
    found, called = {}, set()
    for protocol, steps_of, inputs in workloads():
        step = steps_of(
            override(protocol, rules_of(protocol), lambda name, result: called.add(name) or result)
        )
        by_rule = defaultdict(list)
        for arguments in inputs:
            called.clear()
            step(*arguments)
            for name in called:
                by_rule[name].append(arguments)
        found = {name: (protocol, steps_of, calls) for name, calls in by_rule.items()} | found
    return found


def wrong(_name, result):
    if isinstance(result, bool):
        return not result
    return result + 1 if isinstance(result, int) else SERVERS


def outcomes(steps_of, protocol, inputs):
    """Return the outcome of each step. A value of the wrong type may make the model raise instead."""

    def attempt(function, *arguments):
        try:
            return function(*arguments)
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            return type(error)

    step = attempt(steps_of, protocol)
    return [step] if isinstance(step, type) else [attempt(step, *arguments) for arguments in inputs]


@pytest.mark.parametrize(("old", "new"), RENAMED.items())
def test_override_has_the_same_effect_under_either_name(old, new):
    protocol, steps_of, inputs = callers()[new]
    correct = outcomes(steps_of, protocol, inputs)
    under_old, under_new = (
        outcomes(steps_of, override(protocol, [name], wrong), inputs) for name in (old, new)
    )
    assert under_new == under_old
    assert correct != under_old
    assert correct == outcomes(steps_of, override(protocol, [old], lambda _, result: result), inputs)


@mutant("ignores-last-entry", cites="")
class IgnoresLastEntry(Raft):
    """A candidate claims a log that is more recent than any other."""

    def log_told(self, log):
        return 9, 9


def test_mutant_with_an_old_name_gives_its_released_trace():
    """The id was recorded before the rule was renamed."""
    report = check("raft", {"requests": 1}, mutant=f"{__name__}:IgnoresLastEntry")
    assert ("violated", "ST-PQV5PQWHQS") == (report.result.verdict.value, report.trace.id)
    assert IgnoresLastEntry.__mutant__.rule == "last_entry_id"
