"""Generate a sequence of operations while it runs on real etcd. This never consults a model."""

import random
import tempfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from conformance.members.cases import CASES
from conformance.members.etcd import Etcd
from conformance.members.recording import HOSTS, Operation, Sequence, Step, Verb, save
from conformance.processes import Processes
from conformance.waiting import SpoiledError, pause

DEFAULT_SEQUENCES = (*range(1, 21), *CASES)
LENGTH = 10

EARLIER_WRITES = 200
"""etcd promotes a learner that has 90% of the log. As in production, the log is long before it joins."""

DISCONNECT_SECONDS = 0.5
"""Enough for the peers to lose their connections to a crashed member, but less than an election timeout."""


def record_sequence(programs: Path, seed: int, output: Path) -> str:
    """Run the case with this number, or else the random sequence with this seed, and save it in `output`."""
    case = CASES.get(seed)
    chance = random.Random(seed)
    founders = case.voters if case else chance.choice((1, 2, 2, 3, 3, 4, 4, 5, 5))
    with (
        tempfile.TemporaryDirectory(prefix="seatrial-conformance-") as directory,
        closing(Processes(programs, Path(directory))) as processes,
    ):
        etcd = Etcd(processes, Path(directory), founders)
        etcd.start(*etcd.voters, state="new")
        etcd.settle()
        leader = etcd.leader
        if leader is None or any(etcd.write(leader) for _ in range(EARLIER_WRITES)):
            raise SpoiledError("the new cluster took no writes")
        sequence = Sequence(seed, etcd.version(), founders, leader, [])
        operations = case.operations(leader) if case else _random_operations(chance, etcd)
        for operation in operations:
            error = _perform(etcd, operation)
            sequence.steps.append(Step(operation, error, etcd.leader, etcd.voters, etcd.learners))
    save(sequence, output)
    return f"{sum(bool(step.error) for step in sequence.steps)} of {len(sequence.steps)} operations failed"


def _random_operations(chance: random.Random, etcd: Etcd) -> Iterator[Operation]:
    """Yield operations, each of which the caller must perform before it asks for the next."""
    count = 0
    is_hurried = False
    while count < LENGTH or is_hurried:
        operation = _choose(chance, etcd, is_hurried=is_hurried)
        yield operation
        count += 1
        is_hurried = operation.is_hurried


def _choose(chance: random.Random, etcd: Etcd, *, is_hurried: bool) -> Operation:
    """Choose the next operation. Some are mistakes, such as promoting a voter."""
    running = etcd.running
    stopped = [host for host in etcd.members if host not in running]
    startable = [host for host in stopped if etcd.has_data(host) or etcd.can_be_joined()]
    free = [host for host in HOSTS if host not in etcd.members]
    options: list[tuple[Verb, list[int], float]] = [
        ("add", free[:1], 1.5),
        ("add_learner", free[:1], 1 if etcd.learners else 3),
        ("add_learner", etcd.members, 0.2),
        ("promote", etcd.learners, 8 if is_hurried else 2),
        ("promote", etcd.voters, 0.2),
        ("remove", etcd.members, 1.5),
        ("remove", stopped, 3 if is_hurried else 1),
        ("write", running, 2),
    ]
    if not running:
        options = []
    if not is_hurried:
        options.append(("crash", running, 3 if etcd.leader else 1))
        options.append(("restart", startable, 1.5 if etcd.leader else 10))
    options = [option for option in options if option[1]]
    [(verb, hosts, _)] = chance.choices(options, [weight for _, _, weight in options])
    host = chance.choice(hosts)
    if verb == "crash":
        left = [voter for voter in etcd.voters if voter in running and voter != host]
        return Operation(verb, host, is_hurried=etcd.leader in left and 2 * len(left) <= len(etcd.voters))
    return Operation(verb, host, starts=verb in {"add", "add_learner"} and chance.random() < 0.75)


def _perform(etcd: Etcd, operation: Operation) -> str:
    """Return etcd's error, or an empty string, once the cluster has settled."""
    host = operation.host
    error = ""
    match operation.verb:
        case "add" | "add_learner":
            error = etcd.add(host, is_learner=operation.verb == "add_learner")
            if operation.starts and not error:
                pause(DISCONNECT_SECONDS)  # every member must list it
                etcd.start(host)
        case "promote":
            error = etcd.promote(host)
        case "remove":
            error = etcd.remove(host)
        case "write":
            error = etcd.write(host)
        case "restart":
            etcd.start(host)
        case "crash":
            etcd.crash(host)
            pause(DISCONNECT_SECONDS)
    is_still_leaderless = etcd.leader is None and operation.verb != "restart"
    if not operation.is_hurried and not is_still_leaderless:
        etcd.settle()
    return error
