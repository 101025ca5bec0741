"""Random stories of a Raft group, for the sampled searches of ``check`` and `Fuzz`.

Raft goes wrong when two parts of a group both act as a majority. So a story splits the servers into two
*sides*, which take turns. In each turn, called a *reign*, one server of the side campaigns and performs a few
operations. That server is the *actor*. It borrows votes from the other side, but mostly replicates within its
own, and changes the configuration in its side's favour.

For example, n1 wins with votes from n2 and n3, and replicates an entry only to n2. Then n4 wins with n3 and
n5, and writes a conflicting entry. Other stories imitate an operator, whose group keeps its quorum.

The later stories, which follow the first ones of a size, add rarer events. The group may have a past, two
rivals may lead in turn, a server may hear old messages again, and the network may repeat a message until it
has no more effect.

If writes are asynchronous, one server's disk may stall while the leaders change. So may state machines.

The invariant: only the model's own actions are taken, so every story is a real run. The rates were chosen on
the tuning half of ``benchmarks/raft/feature_mutants.py``. None affects soundness.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from copy import copy

from seatrial.core.process import Event, Message
from seatrial.core.recovery import Attempt
from seatrial.core.system import Action
from seatrial.model.raft import events
from seatrial.model.raft.service import events as service
from seatrial.model.raft.snapshots.state import Compact, SendSnapshot
from seatrial.model.raft.state import Configuration, Server, ServerId
from seatrial.model.raft.store import GET, Command
from seatrial.model.raft.transfer.state import SendTimeoutNow, TransferRequest
from seatrial.model.raft.variants.membership import configuration_of

REIGNS = (2, 2, 2, 3, 4)
OPERATIONS = (1, 1, 2, 2, 4)
"""A story draws its number of reigns from `REIGNS`, and each reign its number of `OPERATIONS`."""

ROUNDS = (0, 0, 1, 4, 4)
"""The rounds of replication after an operation."""

MAX_COMMANDS = 7
"""The cost of checking linearizability grows quickly with the commands that have no reply."""

MAX_REPEATS = 5
"""How often in a row a message is duplicated. With a mutant, each copy may have an effect."""


class Story:
    """One random run of a Raft group, which `tell` performs on the script of `attempt`.

    `initial` is the configuration of a server whose log has none.
    """

    def __init__(self, initial: Configuration, attempt: Attempt) -> None:
        self._initial = initial
        self._script = attempt.script
        self._random = attempt.random
        self._names = [item.id for item in self._script.locals if isinstance(item, Server)]
        self._kinds = {kind.name for kind in self._script.system.kinds}
        self._is_maintenance = False
        self._side: set[ServerId] = set()
        self._quorum_rate = self._random.choice((0, 0.3, 0.8))
        self._reachable: set[ServerId] = set()
        self._delayed: set[Action] = set()
        self._delay_rate = self._random.choice((0, 0, 0.1, 0.25))
        self._duplicate_rate = self._random.choice((0, 0, 0, 0.4))
        self._commands: list[Command] = []
        self._unanswered: list[tuple[ServerId, Command]] = []
        self._has_rare_events = attempt.has_rare_events
        self._echo_rate = self._random.choice((0, 0.2)) if self._has_rare_events else 0
        self._repeats = self._has_rare_events and self._random.random() < 0.4
        self._has_disks = "sync" in self._kinds
        self._stalled: ServerId | None = None
        self._not_applying: set[ServerId] = set()
        self._held: set[Action] = set()

    def tell(self) -> None:
        if self._has_rare_events and self._random.random() < 0.5:
            self._age()
        operations = self._draw_operations()
        has_features = not self._kinds.isdisjoint({"change", "compact", "reply"})
        if self._has_disks and self._random.random() < 0.4:
            self._overwrite_stalled_disk()
        elif has_features and self._random.random() < 0.35:
            self._maintain(operations)
        elif self._has_rare_events and self._random.random() < (0.2 if has_features else 0.5):
            self._duel()
        else:
            self._alternate(operations)
        # A recovery delivers every delayed message, which repairs what only a loss would break.
        if not self._kinds.isdisjoint({"compact", "transfer", "lease"}) and self._random.random() < 0.3:
            self._end_with_losses()

    def _age(self) -> None:
        """Commit a few entries without faults, while the servers take their snapshots at different times."""
        leader = self._random.choice(sorted(self._initial.voters))
        self._reachable = set(self._names)
        self._campaign(leader)
        for _ in range(self._random.randint(1, 3)):
            for name in self._names:
                if self._random.random() < 0.4:
                    self._take(name, Compact())
            self._commit(leader, self._names)
            for peer in self._names:  # they learn the commit index
                self._take(leader, events.SendAppendEntries(peer))
            self._deliver()
            if "reply" in self._kinds:
                self._read(leader)
                self._work(leader, 2)
        self._commit(leader, self._random.sample(self._names, len(self._names) - 1))
        self._commands.clear()

    def _alternate(self, operations: Sequence[Callable[[ServerId], None]]) -> None:
        """Split the servers into two sides, which take turns to elect a leader and run `operations`."""
        random = self._random
        self._split()
        for _ in range(random.choice(REIGNS)):
            actor = self._next_actor()
            self._take(actor, events.Restart())
            self._partition(actor, needs_quorum=random.random() < 0.9)
            self._campaign(actor)
            for _ in range(random.choice(OPERATIONS)):
                random.choice(operations)(actor)
                self._partition(actor, needs_quorum=random.random() < self._quorum_rate)
                self._work(actor, random.choice(ROUNDS))
                self._sometimes_try_echoes(actor)
            self._try_quorum_checks(actor)
            self._try_late_messages()
            self._try_stale_servers()
            self._side = set(self._names) - self._side
            if random.random() < 0.15:
                self._split()

    def _duel(self) -> None:
        """Let two rivals lead in turn. Each either keeps a new entry to itself, or replicates its old ones.

        Figure 8 needs both. `_alternate` rarely does the latter, since most of its operations add an entry.
        """
        random = self._random
        rivals = random.sample(self._names, min(2, len(self._names)))
        self._side = set()
        for turn in range(random.randint(3, 5)):
            actor = rivals[turn % len(rivals)]
            self._reachable = set(self._names)
            self._work(actor, 1)  # a deposed leader steps down
            self._partition(actor, needs_quorum=True)
            self._campaign(actor)
            if random.random() < 0.6:
                self._write(actor)
            else:
                self._work(actor, max(ROUNDS))
            self._try_stale_servers()
        # The loser now hears of a commit while its log still conflicts.
        self._commit(actor, self._reachable)
        self._reachable = set(self._names)
        self._work(actor, max(ROUNDS))

    def _overwrite_stalled_disk(self) -> None:
        """Let two rivals lead in turn, and replicate only to one server, whose disk stalls until the end.

        Its queue then has writes that replace each other, and may have the same entry twice.
        """
        random = self._random
        order = random.sample(self._names, len(self._names))
        rivals = order[:2]
        stalled = self._stalled = random.choice((order[-1], order[-1], order[0]))
        for turn in range(random.randint(2, 5)):
            actor = rivals[turn % len(rivals)]
            self._reachable = {actor, *order[2:]}
            if self._server(actor).leads():
                self._depose_quietly(actor, order[2:])
            self._campaign(actor)
            if turn < len(rivals) or random.random() < 0.3:
                for _ in range(random.choice((1, 1, 2))):
                    self._write(actor)
            if random.random() < 0.8:
                self._reachable = {actor, stalled}
                self._work(actor, max(ROUNDS))
        while self._take(stalled, events.CompleteWrite()):
            self._work(actor, 1)
            self._try_crash(stalled)
        self._stalled = None

    def _depose_quietly(self, leader: ServerId, peers: Sequence[ServerId]) -> None:
        """Let a leader learn of a newer term from one of some peers, which stores none of its entries."""
        term = self._server(leader).durable.current_term
        for peer in peers:
            if self._server(peer).durable.current_term > term:
                self._send(self._server(leader), peer)
                self._deliver()

    def _maintain(self, operations: Sequence[Callable[[ServerId], None]]) -> None:
        """Operate a group that keeps its quorum, while one server after another falls behind."""
        random = self._random
        self._is_maintenance = True
        self._leave_behind(random.choice(self._names))
        for _ in range(random.randint(2, 6)):
            actor = self._next_actor()
            self._take(actor, events.Restart())
            self._partition(actor, needs_quorum=True)
            self._campaign(actor)
            self._work(actor, max(ROUNDS))
            if random.random() < 0.3:
                self._leave_behind(random.choice(self._names))
            random.choice(operations)(actor)
            self._partition(actor, needs_quorum=True)
            self._work(actor, random.choice((0, 1, 1, 4)))
            self._sometimes_try_echoes(actor)
            self._try_non_voters(actor)
            self._try_quorum_checks(actor)
        self._try_late_messages()
        if "reply" in self._kinds and random.random() < 0.6:
            self._depose(actor)

    def _depose(self, leader: ServerId) -> None:
        """Cut off a leader and the non-voters, let the voters commit without them, and try stale reads."""
        self._reachable = set(self._names)
        self._work(leader, max(ROUNDS))
        self._side = set(self._configuration(leader).voters) - {leader}
        successor = self._next_actor()
        self._partition(successor, needs_quorum=False)
        self._campaign(successor)
        self._commands.clear()
        self._commit(successor, self._reachable)
        self._try_stale_servers()

    def _end_with_losses(self) -> None:
        """Lose the messages in flight, among them the replies of a follower that then takes a snapshot."""
        leaders = [name for name in self._names if self._server(name).leads()]
        if leaders:
            leader = max(leaders, key=lambda name: self._server(name).durable.current_term)
            follower = self._random.choice([name for name in self._names if name != leader] or leaders)
            self._commit(leader, set(self._names) - {follower})
            self._send(self._server(leader), follower)
            for action in _at(follower, self._script.candidates("deliver")):
                self._script.try_take(action)
            self._take(follower, Compact())
        for action in self._script.candidates("lose"):
            self._script.try_take(action)

    def _leave_behind(self, name: ServerId) -> None:
        self._side = set(self._names) - {name}

    def _split(self) -> None:
        """Choose the side that reigns next: about half of the voters, and most of the other servers."""
        random = self._random
        voters = sorted(self._initial.voters)
        self._side = set(random.sample(voters, len(voters) // 2))
        self._side.update(name for name in self._names if name not in voters and random.random() < 0.8)
        if random.random() < 0.3:
            self._side = set(self._names) - self._side

    def _draw_operations(self) -> list[Callable[[ServerId], None]]:
        """Return the operations of this story, each repeated as often as its random weight.

        Some weights are 0, because most bugs need only a few kinds of operation (swarm testing).
        """
        offered = (
            ("request", self._write, (1, 3)),
            ("reply", self._read, (0, 3)),
            ("reply", self._write_and_read, (0, 2)),
            ("retry", self._retry, (0, 0, 4)),
            ("change", self._change, (1, 4, 12, 12)),
            ("compact", self._compact, (0, 2, 4)),
            ("transfer", self._transfer, (0, 0, 2)),
            ("crash", self._crash, (0, 0, 1)),
            ("deliver", self._race, (0, 0, 1)),
            ("sync", self._stall, (0, 1, 2)),
            ("apply", self._stop_applying, (1, 2, 4)),
        )
        operations: list[Callable[[ServerId], None]] = []
        for kind, operation, weights in offered:
            if kind in self._kinds:
                operations += [operation] * self._random.choice(weights)
        return operations

    def _next_actor(self) -> ServerId:
        """Choose the current side's next actor, preferring a server that still leads, and then a voter."""
        side = sorted(self._side)
        leaders = [name for name in side if self._server(name).leads()]
        voters = [name for name in side if name in self._configuration(name).voters]
        if self._is_maintenance and leaders and self._random.random() < 0.7:
            return max(leaders, key=lambda name: self._server(name).durable.current_term)
        preferred = self._random.choice((leaders, leaders, leaders, voters, voters, side))
        return self._random.choice(preferred or voters or self._names)

    def _partition(self, actor: ServerId, *, needs_quorum: bool) -> None:
        """Choose the servers that `actor` can exchange messages with: most of its own side.

        With `needs_quorum`, others are added until they form a quorum, usually those with the shortest logs
        first.
        """
        random = self._random
        self._reachable = {actor, *(name for name in sorted(self._side) if random.random() < 0.9)}
        others = random.sample(self._names, len(self._names))
        if random.random() < 0.7:
            others.sort(key=lambda name: len(self._server(name).durable.log))
        if not needs_quorum:
            return
        configuration = self._configuration(actor)
        for name in others:
            if not configuration.has_quorum(frozenset(self._reachable)) or random.random() < 0.15:
                self._reachable.add(name)

    # Operations

    def _campaign(self, actor: ServerId) -> None:
        """Let `actor` campaign until it leads, at most twice. The first try may only reveal a newer term."""
        for _ in range(2):
            if self._server(actor).leads():
                return
            for name in sorted(self._reachable):
                self._take(name, events.LeaderTimeout())
                if promise := getattr(self._server(name), "promise", None):
                    self._end_promise(name, promise.leader)
            self._take(actor, events.ElectionTimeout())
            self._deliver()

    def _end_promise(self, name: ServerId, leader: ServerId) -> None:
        """Let a server's promise to `leader` expire, after as few of its leases as the model allows."""
        while not self._take(name, service.PromiseExpires(leader)):
            if not self._take(leader, service.LeaseExpires()):
                return

    def _write(self, actor: ServerId) -> None:
        self._request(actor, is_read=False)

    def _write_and_read(self, actor: ServerId) -> None:
        """Read a value that was just acknowledged, at a server that may not have it yet."""
        reader = self._random.choice(self._names)
        self._commit(actor, self._names)
        self._commit(actor, {actor} | (set(self._names) - {reader}))
        self._reachable = set(self._names)
        if self._random.random() < 0.3:
            actor = reader
            self._campaign(actor)
        self._request(reader, is_read=True)
        self._deliver()
        for peer in self._names:
            self._take(actor, service.Confirm(peer))
        self._deliver()

    def _commit(self, actor: ServerId, reachable: Iterable[ServerId]) -> None:
        self._write(actor)
        self._reachable = set(reachable)
        self._work(actor, max(ROUNDS))

    def _read(self, actor: ServerId) -> None:
        self._request(self._random.choice((actor, actor, *self._names)), is_read=True)

    def _request(self, name: ServerId, *, is_read: bool) -> None:
        if len(self._commands) >= MAX_COMMANDS or not (is_read or self._server(name).leads()):
            return
        for action in self._script.candidates("request"):
            server, event = action.parts[-1]
            command = event.command if isinstance(event, service.Submit) else None
            is_wanted = is_read == (command is not None and command.method == GET)
            if server == name and is_wanted and self._script.try_take(action):
                if command is not None:
                    self._commands.append(command)
                    self._unanswered.append((name, command))
                return

    def _retry(self, actor: ServerId) -> None:
        """Send `actor` an earlier client command again, often after committing newer writes."""
        if self._random.random() < 0.7:
            self._partition(actor, needs_quorum=True)
            self._commit(actor, self._reachable)
            self._commit(actor, self._reachable)
        if self._commands:
            command = self._random.choice(self._commands)
            if self._take(actor, service.Submit(command)):
                self._unanswered.append((actor, command))

    def _change(self, actor: ServerId) -> None:
        """Ask `actor` for a random membership change. If it refuses, commit an entry and ask again."""
        request = events.ChangeRequest(self._draw_configuration(self._configuration(actor)))
        if self._random.random() < 0.1 or not self._script.with_event(request):
            self._take_any(_at(actor, self._script.candidates("change")))
        elif not self._take(actor, request):
            self._partition(actor, needs_quorum=True)
            self._commit(actor, self._reachable)
            self._take(actor, request)

    def _draw_configuration(self, current: Configuration) -> Configuration:
        """Add, promote, demote or remove a server, and sometimes two, which the rules may refuse."""
        random = self._random
        allies = sorted(self._side - current.voters)
        rivals = sorted(current.voters - self._side)
        names = random.choice((allies, allies, allies, allies + rivals, self._names)) or rivals or self._names
        if self._is_maintenance:
            names = random.choice((sorted(current.learners) or self._names, self._names))
        changed = set(random.choices(names, k=random.choice((1, 1, 1, 2))))
        if self._is_maintenance and random.random() < 0.4:
            self._leave_behind(min(changed))
        learner_rate = 0.6 if self._is_maintenance and not current.learners else 0.2
        with_learners = Configuration(current.voters - changed, learners=current.learners ^ changed)
        if random.random() < learner_rate and self._script.with_event(events.ChangeRequest(with_learners)):
            return with_learners
        return Configuration(current.voters ^ changed, learners=current.learners - changed)

    def _compact(self, actor: ServerId) -> None:
        """Take a snapshot, and bring some server up to date, which may need it."""
        if self._is_maintenance:
            self._commit(actor, self._reachable)
        for name in self._random.choice(([actor], [self._random.choice(self._names)], self._names)):
            self._take(name, Compact())
        self._reachable = {actor, self._random.choice(self._names)}
        self._work(actor, max(ROUNDS))

    def _transfer(self, actor: ServerId) -> None:
        """Ask `actor` to transfer leadership to a random server, sometimes racing with a write."""
        target = self._random.choice(self._names)
        if self._take(actor, TransferRequest(target)) and self._random.random() < 0.5:
            self._take(actor, SendTimeoutNow(target))
            self._write(actor)
        self._side.add(target)

    def _crash(self, _actor: ServerId) -> None:
        name = self._random.choice(self._names)
        self._take(name, events.Crash())
        if self._random.random() < 0.7:
            self._take(name, events.Restart())

    def _stall(self, actor: ServerId) -> None:
        """Stall another disk, or none, and write."""
        self._stalled = self._random.choice((None, actor, *self._names))
        self._write(actor)

    def _stop_applying(self, actor: ServerId) -> None:
        """Stall the state machines of some servers in place of the earlier ones, and commit a write."""
        self._not_applying = {name for name in self._names if self._random.random() < 0.4}
        self._commit(actor, self._reachable)

    def _race(self, _actor: ServerId) -> None:
        """Take single steps anywhere, among them losses, duplicates and timeouts."""
        kinds = sorted(self._kinds - {"request", "reply", "retry", "change", "crash"})
        for _ in range(self._random.randrange(20)):
            kind = self._random.choice(kinds) if self._random.random() < 0.6 else "deliver"
            self._take_any(self._script.candidates(kind))

    # Steps that are undone, unless they violate a property

    def _try_late_messages(self) -> None:
        """Deliver one waiting message of each type."""
        length = self._script.length
        waiting = self._script.candidates("deliver")
        self._random.shuffle(waiting)
        by_type = {type(action.message.payload): action for action in waiting if action.message}
        for action in by_type.values():
            self._script.try_take(action)
        self._script.rewind(length)

    def _sometimes_try_echoes(self, actor: ServerId) -> None:
        if self._echo_rate and self._random.random() < self._echo_rate:
            self._try_echoes(self._random.choice((actor, *self._names)))

    def _try_echoes(self, name: ServerId) -> None:
        """Let a server hear the last message of each type from each peer, across any partition.

        Messages of a newer term are left out, since they would only depose it.
        """
        term = self._server(name).durable.current_term
        latest = {}
        for action in (*self._script.actions, *self._script.candidates("deliver")):
            message = action.message
            if message and message.destination == name and getattr(message.payload, "term", 0) <= term:
                latest[message.source, type(message.payload)] = message
        messages = set(latest.values())
        self._keep_copies(messages)
        length = self._script.length
        for action in self._script.candidates("deliver"):
            if action.message in messages:
                self._script.try_take(action)
        for server, command in self._unanswered:
            self._take(server, service.Reply(command))
        self._script.rewind(length)

    def _keep_copies(self, messages: Collection[Message]) -> None:
        """Repeat the story with the last delivery of some messages as a duplication, which leaves a copy."""
        actions = list(self._script.actions)
        last = {action.message: index for index, action in enumerate(actions) if action.message in messages}
        arrivals = {index for index in last.values() if actions[index].kind == "deliver"}
        first = min(arrivals, default=len(actions))
        self._script.rewind(first)
        for index in range(first, len(actions)):
            if not (index in arrivals and self._duplicate(actions[index])):
                self._script.try_take(actions[index])

    def _try_crash(self, name: ServerId) -> None:
        """Let a server lose its pending writes, and return."""
        length = self._script.length
        self._take(name, events.Crash())
        self._take(name, events.Restart())
        self._script.rewind(length)

    def _try_non_voters(self, leader: ServerId) -> None:
        """Let each server that has no vote time out."""
        length = self._script.length
        for name in sorted(set(self._names) - self._configuration(leader).voters):
            self._take(name, events.LeaderTimeout())
            self._take(name, events.ElectionTimeout())
            self._script.rewind(length)

    def _try_quorum_checks(self, leader: ServerId) -> None:
        """Let a leader check its quorum with each set of active peers."""
        length = self._script.length
        for action in _at(leader, self._script.candidates("quorum")):
            if self._script.try_take(action):
                self._script.rewind(length)

    def _try_stale_servers(self) -> None:
        """Let each server that lacks a committed entry serve a read, and then campaign."""
        length = self._script.length
        running = [server for server in map(self._server, self._names) if server.volatile is not None]
        prefixes = (server.durable.log[: server.running().commit_index] for server in running)
        committed = max(prefixes, key=len, default=())
        stale = [server.id for server in running if server.durable.log[: len(committed)] != committed]
        for name in stale:
            branch = copy(self)
            branch.take_over(name, stale)
            self._script.rewind(length)

    def take_over(self, name: ServerId, helpers: Collection[ServerId]) -> None:
        """Let a server serve a read while it reaches only `helpers`, and then perhaps campaign.

        This overwrites the story's own state, so call it on a copy.
        """
        self._delay_rate = 0
        self._delayed = set(self._script.candidates("deliver"))
        self._commands = []
        self._unanswered = []
        self._reachable = set(helpers)
        if "reply" in self._kinds:
            self._request(name, is_read=True)
            if self._has_rare_events and self._unanswered:
                self._try_echoes(name)
                self._delayed = set(self._script.candidates("deliver"))
            self._work(name, 2)
        if self._configuration(name).has_quorum(frozenset(helpers)) or self._random.random() < 0.25:
            self._reachable = set(self._names)
            self._work(name, 1)  # a deposed leader steps down
            self._campaign(name)

    # Routine work

    def _work(self, actor: ServerId, rounds: int) -> None:
        """Let the leader `actor` replicate for up to `rounds` rounds, or until its state stops changing."""
        self._deliver()
        for _ in range(rounds):
            before = self._server(actor)
            if not before.leads():
                return
            if self._random.random() < 0.5:
                self._take(actor, events.LeaveJoint())
                self._take(actor, service.StartLease())
            for peer in self._names:
                if peer in self._reachable or self._random.random() < self._delay_rate:
                    self._send(before, peer)
            self._deliver()
            if self._server(actor) == before:
                return

    def _send(self, leader: Server, peer: ServerId) -> None:
        """Send a peer any pending TimeoutNow, read confirmation, snapshot and entries.

        A heartbeat rarely changes anything, so most are left out.
        """
        if self._has_rare_events and "heartbeat" in self._kinds and self._random.random() < 0.3:
            self._take(leader.id, events.SendHeartbeat(peer))
        for event in (SendTimeoutNow, service.Confirm, SendSnapshot):
            self._take(leader.id, event(peer))
        progress = leader.progress_of(peer)
        if (progress and progress.match_index < len(leader.durable.log)) or self._random.random() < 0.3:
            self._take(leader.id, events.SendAppendEntries(peer))

    def _deliver(self) -> None:
        """Deliver the new messages among the reachable servers, delay the others, and answer the clients."""
        while new := self._new_deliveries():
            action = self._random.choice(new)
            assert action.message is not None
            is_linked = {action.message.source, action.message.destination} <= self._reachable
            if is_linked and self._repeats:
                self._repeat(action)
            if is_linked and self._random.random() < self._duplicate_rate:
                self._take_any(self._duplications(action))
            elif is_linked and self._random.random() >= self._delay_rate and self._script.try_take(action):
                continue
            self._delayed.add(action)
        waiting = self._script.candidates("deliver")  # unlike the set, this has a reproducible order
        self._delayed = {action for action in waiting if self._random.random() < 0.8}
        for name, command in list(self._unanswered):
            if self._take(name, service.Reply(command)):
                self._unanswered.remove((name, command))

    def _new_deliveries(self) -> list[Action]:
        """Let the disks and state machines that work catch up. Return the deliveries that are not delayed."""
        for name in self._names if self._has_disks else ():
            while name != self._stalled and self._take(name, events.CompleteWrite()):
                pass
        for name in self._names if "apply" in self._kinds else ():
            while name not in self._not_applying and self._take(name, events.ApplyEntry()):
                pass
        deliveries = self._script.candidates("deliver")
        return [action for action in deliveries if action not in self._delayed and action not in self._held]

    def _repeat(self, delivery: Action) -> None:
        """Duplicate a message for as long as that changes its receiver, unless only the first copy does."""
        assert delivery.message is not None
        name = ServerId(delivery.message.destination)
        length = self._script.length
        changes = 0
        while changes < MAX_REPEATS:
            before = self._server(name)
            if not self._duplicate(delivery) or self._server(name) == before:
                break
            changes += 1
        self._script.rewind(length + changes if changes > 1 else length)

    def _duplicate(self, delivery: Action) -> bool:
        return any(map(self._script.try_take, self._duplications(delivery)))

    def _duplications(self, delivery: Action) -> list[Action]:
        return [other for other in self._script.candidates("duplicate") if other.message == delivery.message]

    def _take(self, name: ServerId, event: Event) -> bool:
        own = (action for action in self._script.with_event(event) if (name, event) in action.parts)
        return any(map(self._script.try_take, own))

    def _take_any(self, actions: list[Action]) -> None:
        any(map(self._script.try_take, self._random.sample(actions, min(len(actions), 4))))

    def _server(self, name: ServerId) -> Server:
        server: Server = self._script.local(name)
        return server

    def _configuration(self, name: ServerId) -> Configuration:
        return configuration_of(self._server(name), self._initial)


def _at(name: ServerId, actions: Iterable[Action]) -> list[Action]:
    return [action for action in actions if name in dict(action.parts)]
