"""Replay a recorded sequence on the two models of etcd, and list where they differ from the recording.

Real elections are random, so a model must be able to elect the recorded leader, or nobody if there was none.
"""

from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from typing import Any

from conformance.members.recording import HOSTS, Operation, Sequence, Step
from seatrial import Cluster, NotPossible

SCENARIOS = ("raft-etcd-server", "kubernetes-stacked", "kubernetes-external")

EARLIER_ENTRIES = 60
"""As on real etcd, the log is so long that a learner that has caught up keeps 90% of it."""

STOPPED = "etcdserver: server stopped"

REFUSALS = (
    "etcdserver: unhealthy cluster",
    "etcdserver: re-configuration failed due to not enough started members",
    "etcdserver: Peer URLs already exists",
    "etcdserver: too many learner members in cluster",
    "etcdserver: can only promote a learner member",
    "etcdserver: can only promote a learner member which is in sync with leader",
)


class Model(ABC):
    """A `Cluster` that takes the operations of a sequence. Its hosts have a prefix and a number."""

    def __init__(self, cluster: Any, prefix: str) -> None:
        self.cluster = cluster
        self._prefix = prefix

    def name(self, host: int) -> str:
        return f"{self._prefix}{host}"

    def numbers(self, names: Any) -> list[int]:
        return sorted(int(str(name).removeprefix(self._prefix)) for name in names)

    @abstractmethod
    def perform(self, operation: Operation) -> bool:
        """Return whether an operation succeeds. A refusal may raise NotPossible instead."""

    @abstractmethod
    def settle(self, step: Step) -> int | None:
        """Let time pass, and return the leader, which is the recorded one if possible."""

    @abstractmethod
    def members(self) -> tuple[list[int], list[int]]:
        """Return the voters and the learners."""


class RaftGroup(Model):
    """Its verbs only make the leader append an entry, so an operation succeeds if that is committed."""

    def __init__(self, cluster: Any) -> None:
        super().__init__(cluster, "n")

    def members(self) -> tuple[list[int], list[int]]:
        return self.numbers(self.cluster.voters), self.numbers(self.cluster.learners)

    def perform(self, operation: Operation) -> bool:
        cluster = self.cluster
        name = self.name(operation.host)
        if operation.verb in {"crash", "restart"}:
            getattr(cluster, operation.verb)(name)
            return True
        if operation.verb == "write":
            if name in cluster.learners:  # this model has no requests at followers, which a learner refuses
                return False
            cluster.request()
        else:
            getattr(cluster, "add_voter" if operation.verb == "add" else operation.verb)(name)
        leader = cluster.leader.name
        index = len(cluster.leader.log)
        cluster.settle()
        is_committed: bool = cluster[leader].commit_index >= index
        if is_committed and operation.starts:
            cluster.restart(name)
        return is_committed

    def settle(self, step: Step) -> int | None:
        cluster = self.cluster
        for _ in range(3):  # a new leader may commit a change that costs it the quorum
            cluster.settle()
            for server in cluster.servers:
                if server.is_up and server.name not in (*cluster.voters, *cluster.learners):
                    cluster.crash(server.name)  # a removed member exits
            for leader in cluster.leaders:
                cluster.check_quorum(leader.name)
            if cluster.leader is None:
                self._elect(step.leader)
            elif step.leader is None or cluster.leader.name == self.name(step.leader):
                break
            else:
                with suppress(NotPossible):
                    cluster.transfer(self.name(step.leader))
        cluster.settle()
        for leader in cluster.leaders:
            cluster.check_quorum(leader.name)
        return self.numbers([cluster.leader.name])[0] if cluster.leader else None

    def _elect(self, preferred: int | None) -> None:
        for host in sorted(HOSTS, key=lambda host: host != preferred):
            with suppress(NotPossible):
                self.cluster.elect(self.name(host))
                return


class WholeCluster(Model):
    """Its verbs wait for the result of an operation."""

    def __init__(self, cluster: Any, prefix: str) -> None:
        super().__init__(cluster, prefix)
        self._is_hurried = False

    def members(self) -> tuple[list[int], list[int]]:
        etcd = self.cluster.etcd
        voters = self.numbers(member.name for member in etcd.voters)
        return voters, self.numbers(member.name for member in etcd.learners)

    def perform(self, operation: Operation) -> bool:
        follows_crash = self._is_hurried
        self._is_hurried = operation.is_hurried
        try:
            return self._call_verb(operation)
        except NotPossible:
            if follows_crash and operation.verb in {"promote", "remove"}:
                self._leave_uncommitted(operation)
            raise

    def _leave_uncommitted(self, operation: Operation) -> None:
        """Take the steps of a change that times out. A failed verb undoes them, but etcd keeps the entry."""
        etcd = self.cluster.etcd
        servers = {member.name: member.name.replace(self._prefix, "n") for member in etcd.members}
        leader = servers[etcd.leader.name]
        change = "promote the learner" if operation.verb == "promote" else "remove the member"
        try:
            self.cluster.take(f"the operator asks {leader} to {change} on {self.name(operation.host)}")
        except NotPossible:  # the leader refuses it at once
            return
        for member in etcd.members:
            if member.is_up and not member.is_leader:
                self.cluster.take(f"{leader} sends AppendEntries to {servers[member.name]}")
                self.cluster.take("deliver", f"{servers[member.name]} receives AppendEntries")

    def _call_verb(self, operation: Operation) -> bool:
        cluster = self.cluster
        name = self.name(operation.host)
        match operation.verb:
            case "add":
                cluster.add_member(name, start=operation.starts)
            case "add_learner":
                cluster.add_learner(name, start=operation.starts)
            case "promote":
                cluster.promote(name)
            case "remove":
                cluster.remove_member(name)
            case "crash":
                cluster.stop(name, "etcd")
            case "restart":
                cluster.start(name, "etcd")
            case "write":
                return self._write(name)
        return True

    def _write(self, name: str) -> bool:
        """Write through the API server beside a member. No story can pick an external member."""
        if self.cluster[name].api is not None:
            return bool(self.cluster.write(via=name) == "acknowledged")
        return not self.cluster[name].member.is_learner and self.cluster.write(via="cp1") == "acknowledged"

    def settle(self, step: Step) -> int | None:
        for host in sorted(self.members()[0], key=lambda host: host != step.leader):
            with suppress(NotPossible):
                self.cluster.elect(self.name(host))
                # It may have committed a change that costs it the quorum.
                return host if self.cluster.etcd.has_quorum else None
        self.cluster.settle()
        return None


@cache
def _founded(scenario: str, founders: int) -> Any:
    """Return a cluster that has every action from the start, so that no copy builds the model again."""
    if scenario == "raft-etcd-server":
        budgets: dict[str, Any] = {"terms": 200, "entries": 200, "crashes": 99, "changes": 16, "requests": 12}
        group: Any = Cluster(scenario, servers=len(HOSTS), members=founders, batch=8, **budgets)
        group.elect("n1")
        for index in range(EARLIER_ENTRIES):  # each new leader appends one, which is cheaper than a write
            group.settle()
            if founders == 1:
                group.crash("n1")
                group.restart("n1")
                group.elect("n1")
            else:
                group.transfer("n1" if index % 2 else "n2")
        group.settle()
        group.compact(*group.voters)
        for host in HOSTS[founders:]:
            group.crash(f"n{host}")
        return group
    size: dict[str, Any] = {"control_planes" if scenario == "kubernetes-stacked" else "members": founders}
    budgets = {"spare_hosts": len(HOSTS) - founders, "member_changes": 16, "stops": 16, "learners": 1}
    return Cluster(scenario, workers=1, **size, **budgets)


def disagreement(sequence: Sequence, scenario: str) -> str | None:
    """Describe the first step in which a scenario differs from real etcd, if there is one."""
    cluster = _founded(scenario, sequence.founders).copy()
    model: Model
    if scenario == "raft-etcd-server":
        model = RaftGroup(cluster)
    else:
        model = WholeCluster(cluster, "cp" if scenario == "kubernetes-stacked" else "db")
    founders = list(HOSTS[: sequence.founders])
    model.settle(Step(Operation("write", 1), "", sequence.leader, founders, []))
    for number, step in enumerate(sequence.steps, 1):
        for difference in _differences(model, step):
            return f"step {number}, {step.operation.verb} {step.operation.host}: {difference}"
    return None


def _differences(model: Model, step: Step) -> Iterator[str]:
    try:
        error = "" if model.perform(step.operation) else "it times out"
    except NotPossible as refusal:
        error = str(refusal).splitlines()[0]
    # A leader that removes itself may exit before its answer is sent.
    is_unanswered = step.error == STOPPED and step.operation.host not in step.voters
    if bool(error) != (bool(step.error) and not is_unanswered) or _is_other_refusal(error, step):
        yield f"etcd: {step.error or 'it succeeds'}; model: {error or 'it succeeds'}"
    if step.operation.is_hurried:
        return
    leader = model.settle(step)
    if model.members() != (step.voters, step.learners):
        yield f"etcd has the voters and learners {step.voters, step.learners}; model: {model.members()}"
    if leader != step.leader:
        yield f"etcd has the leader {step.leader}; model: {leader}"


def _is_other_refusal(error: str, step: Step) -> bool:
    """Return whether the model quotes an error of etcd's that etcd did not give."""
    return any(refusal in error and not step.error.startswith(refusal) for refusal in REFUSALS)
