"""Generate stories over Raft's combined features, and run each on the model and on etcd's library.

seatrial/real/README.md lists the intended differences, which the generator avoids.
"""

from collections import Counter
from functools import cache
from random import Random

from etcd_cluster import EtcdCluster

from seatrial import Cluster, NotPossible
from seatrial.model.raft.state import Configuration
from seatrial.real.operations import Change, apply_change
from seatrial.real.server import decode_log

BASE = "raft+etcd+single-change+joint+learners+snapshots+read-index+transfer"

ETCD_SERVER = ("pre-vote", "check-quorum")

MEMBER_KINDS = ("voters", "outgoing", "learners")


class DisagreementError(AssertionError):
    """The model and the library are in different states."""


@cache
def _new_cluster(features, servers, members, mutant):
    """Return a cluster to copy. Its budgets are large, because each time one grows the model is rebuilt."""
    budgets = {
        "terms": 50,
        "entries": 100,
        "requests": 16,
        "reads": 16,
        "changes": 40,
        "crashes": 40,
        "losses": 5000,
        "cuts": 200,
    }
    return Cluster("+".join([BASE, *features]), servers=servers, members=members, mutant=mutant, **budgets)


class Pair:
    """A cluster of the model and one of the library, which receive the same verbs."""

    def __init__(self, driver, features=ETCD_SERVER, *, servers=5, members=3, mutant=None, **settings):
        self.features = features
        self.model = _new_cluster(features, servers, members, mutant).copy()
        self.etcd = EtcdCluster(
            driver,
            servers,
            members,
            preVote="pre-vote" in features,
            checkQuorum="check-quorum" in features,
            **settings,
        )
        self.initial = Configuration(frozenset(self.model.voters))
        self.transcript = []

    def do(self, verb, *arguments, **options):
        result = getattr(self.model, verb)(*arguments, **options)
        self.transcript.append(f"{verb}{arguments} {options or ''}")
        getattr(self.etcd, verb)(*arguments, **options)
        return result

    def settle(self):
        self.do("settle")
        if self.model.in_flight:
            self.model.drop()

    def agree(self, subject, in_model, in_etcd):
        if in_model != in_etcd:
            headline = f"{subject}: {in_model!r} in the model, but {in_etcd!r} in etcd, after"
            raise DisagreementError("\n".join([headline, *self.transcript]))

    def compare_leaders(self):
        self.agree("leaders", [server.name for server in self.model.view.leaders], self.etcd.leaders)

    def compare(self):
        self.compare_leaders()
        reads = sorted(self.model.view.reads, key=lambda read: int(read.client.removeprefix("r")))
        self.agree("reads", [read.result for read in reads], self.etcd.results)
        for server in self.model.view.servers:
            name = server.name
            view = self.etcd.views[name]
            self.agree(f"role of {name}", server.role.replace("-", ""), view["role"] or "down")
            if server.is_up:
                self.agree(f"term of {name}", server.term, view["term"])
                self.agree(f"log of {name}", [*map(repr, server.log)], [*self._entries(view["log"])])
                self.agree(f"commit index of {name}", server.commit_index, view["commit"])
                for kind in MEMBER_KINDS:
                    self.agree(f"{kind} of {name}", [*getattr(server, kind)], self.etcd.members(name, kind))

    def _entries(self, log):
        """Yield the library's entries as the model shows them: with configurations instead of changes."""
        configuration = self.initial
        for entry in decode_log(log):
            if isinstance(entry.value, Change):
                configuration = apply_change(configuration, entry.value)
                yield f"{entry.term}:{configuration}"
            else:
                yield f"{entry.term}:{entry.value}"


class Story(Pair):
    """A random sequence of episodes. After each, both clusters settle and are compared.

    Attributes:
        seen: How often each outcome has occurred.
        removed: The servers that were removed, and then stopped for good as an etcd server would be.
    """

    def __init__(self, driver, seed, features=ETCD_SERVER, mutant=None):
        self.random = Random(seed)  # noqa: S311  # seeded test data
        super().__init__(driver, features, mutant=mutant)
        self.transcript.append(f"seed {seed}, {features}")
        self.seen = Counter()
        self.removed = set()

    def run(self, episodes):
        for _ in range(episodes):
            weights = {self.campaign: 3, self.crash: 1, self.restart: 2, self.partition: 2, self.heal: 1}
            if self.model.view.leaders:
                weights |= {self.write: 4, self.read: 3, self.change: 4, self.compact: 3, self.transfer: 2}
                if "check-quorum" in self.features:
                    weights[self.check_quorum] = 1
            [episode] = self.random.choices([*weights], [*weights.values()])
            before = self.model.view.servers
            episode()
            self.compare()
            for old, new in zip(before, self.model.view.servers, strict=True):
                self.seen["entry overwritten"] += old.log != new.log[: len(old.log)]
                if episode != self.compact and "MsgSnap" in self.etcd.delivered:
                    self.seen["snapshot installed"] += new.snapshot_index > old.snapshot_index
            self.etcd.delivered.clear()
        return self.seen

    def _running(self):
        return [server for server in self.model.view.servers if server.is_up]

    def _any_leader(self):
        return self.random.choice(self.model.view.leaders)

    def _expire_leases(self):
        if "check-quorum" in self.features:
            self.do("expire_lease", *(server.name for server in self._running()))

    def _reconnect(self):
        """Let the highest terms meet first. Otherwise the order of messages would decide the outcome."""
        servers = sorted(self._running(), key=lambda server: server.term, reverse=True)
        for leader in servers:
            for peer in servers:
                if self.model.view[leader.name].is_leader and peer.term != leader.term:
                    self.do("replicate", leader.name, to=[peer.name])
        self.settle()

    def campaign(self):
        servers = [
            server for server in self._running() if server.name in server.voters and not server.is_leader
        ]
        if not servers:
            return
        server = self.random.choice(servers)
        if self.random.random() < 0.7:
            self._expire_leases()
        self.do("time_out", server.name)
        self.settle()
        self.seen["election won"] += self.model.view[server.name].is_leader
        self.seen["pre-vote lost"] += self.model.view[server.name].term == server.term

    def crash(self):
        if len(self._running()) > 1:
            self.do("crash", self.random.choice(self._running()).name)

    def restart(self):
        names = [
            server.name
            for server in self.model.view.servers
            if not server.is_up and server.name not in self.removed
        ]
        if names:
            self.do("restart", self.random.choice(names))
            self._reconnect()
            self.seen["restart"] += 1

    def partition(self):
        side = {self.random.choice([*self.etcd.views])}
        if self.etcd.leaders and self.random.random() < 0.5:
            side.add(self._any_leader().name)
        self.do("partition", sorted(side))
        self._reconnect()

    def heal(self):
        self.do("heal")
        self._reconnect()

    def write(self):
        name = self._any_leader().name
        value = self.do("request", name)
        self.settle()
        self.seen["write committed" if value in self.model.view[name].committed else "write blocked"] += 1

    def read(self):
        server = self.random.choice(self._running())
        try:
            read = self.do("read", server.name)
        except NotPossible:
            self.agree(f"leader known to {server.name}", 0, self.etcd.views[server.name]["lead"])
            return
        self.settle()
        role = "learner" if server.name in server.learners else server.role
        self.seen["read blocked" if read.result is None else f"read at a {role}"] += 1

    def compact(self):
        for server in self._running():
            if server.commit_index > server.snapshot_index and self.random.random() < 0.7:
                self.do("compact", server.name)

    def check_quorum(self):
        name = self._any_leader().name
        self.do("check_quorum", name)
        self.seen["quorum lost"] += not self.model.view[name].is_leader

    def transfer(self):
        leader = self._any_leader()
        targets = [name for name in leader.voters if name != leader.name]
        if not targets:
            return
        target = self.random.choice(targets)
        self.do("transfer", target, leader=leader.name)
        self.settle()
        self.seen["transfer completed"] += self.model.view[target].is_leader
        if self.model.view[leader.name].transferee:
            self.do("abort_transfer", leader.name)
            self.seen["transfer aborted"] += 1

    def change(self):
        """Change up to three servers, if both the old and the new voters can commit that."""
        leader = self._any_leader()
        voters, learners = self._new_members(leader)
        changed = (voters ^ {*leader.voters}) | (learners ^ {*leader.learners})
        followers = {
            server.name
            for server in self._running()
            if self.etcd.reaches(leader.name, server.name) and server.term <= leader.term
        }
        if not changed or any(
            2 * len(group & followers) <= len(group) for group in (voters, {*leader.voters})
        ):
            return
        self.do("change_configuration", sorted(voters), sorted(learners), leader=leader.name)
        successors = sorted(voters & followers & {*leader.voters} - {leader.name})
        if len(changed) > 1 and leader.name in voters and successors and self.random.random() < 0.4:
            successor = self.random.choice(successors)
            self.do("transfer", successor, leader=leader.name)
            self.seen["transfer during a joint change"] += 1
        self.settle()
        self.compare_leaders()
        self.seen["single change" if len(changed) == 1 else "joint change"] += 1
        self.seen["learner promoted"] += bool(voters & {*leader.learners})
        for name in sorted(changed - voters - learners):
            self.removed.add(name)
            if self.model.view[name].is_up:
                self.do("crash", name)
        if leader.name not in voters:  # in the model, a peer that lags may miss the last commit
            self.seen["leader removed or demoted"] += 1
            self._expire_leases()
            self.do("time_out", min(voters & followers))
            self.settle()

    def _new_members(self, leader):
        voters = {*leader.voters}
        learners = {*leader.learners}
        names = sorted(self.etcd.views.keys() - self.removed)
        for name in self.random.sample(names, min(len(names), self.random.choice([1, 2, 3, 3]))):
            voters.discard(name)
            learners.discard(name)
            [group] = self.random.choices([voters, learners, set()], [6, 3, 1])
            group.add(name)
        return voters, learners
