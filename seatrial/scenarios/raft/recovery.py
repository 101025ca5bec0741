"""Check that a Raft cluster recovers once its faults end, and also while a minority stays down.

Raft promises progress only if messages are faster than timeouts (§5.6), and a fuzzed run has usually spent
its terms and requests. So the recovery ignores the bounds: every message arrives at once, and one server
times out at a time, if it has no leader to follow. It takes the model's own actions where it can, so that a
violation has a trace, and adds those that the parameters have left out.

Only Raft's promises to a client are required. A follower may refuse a read, and a leader a transfer or some
change. An operation that was accepted must complete.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from copy import copy
from functools import partial
from itertools import product
from typing import Any

from seatrial.core.process import Event, Receive
from seatrial.core.property import Property
from seatrial.core.recovery import (
    ENDLESS_STEPS,
    FAULTS_END,
    MINORITY_CUT_OFF,
    MINORITY_DOWN,
    MINORITY_RETURNS,
    Attempt,
    OutOfStepsError,
    Procedure,
    Recovery,
    Stall,
)
from seatrial.core.system import System
from seatrial.model.raft import events
from seatrial.model.raft.service import events as service
from seatrial.model.raft.state import Configuration, Role, Server, ServerId, Value
from seatrial.model.raft.store import GET, PUT, Command, Write
from seatrial.model.raft.timer.rules import ElectionTimer
from seatrial.model.raft.transfer.state import SendTimeoutNow, TransferRequest
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd, EtcdCheckQuorum
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.properties.raft.membership import first_servers
from seatrial.properties.raft.progress import (
    APPLIES,
    CATCH_UP,
    CHANGES,
    COMMITS,
    ELECTED,
    GOALS,
    READS,
    RESTS,
    TRANSFERS,
    YIELDS,
)
from seatrial.scenarios.raft._changing_story import tell_story
from seatrial.scenarios.raft._recovery_steps import LOOP_STEPS, Setting, repeated_messages
from seatrial.scenarios.raft._starvation import Starvation
from seatrial.support.text import listed, say

MAX_ROUNDS = 10
"""How often every server gets its turn to campaign. An election is uncontested, so few rounds are needed."""

SCHEDULES = 16
"""The seeds of a recovery with a bare majority. They are few, so that a replay can try them all."""

USUAL_VOTERS = 3
"""A policy may refuse to shrink a group below this size, or to let it grow further."""


def recovery_of(
    system: System,
    protocol: type,
    members: int,
    *,
    forwards: bool,
    parameters: Mapping[str, int | None] | None = None,
    may_cut_off: bool = False,
) -> Recovery:
    """Return the recovery check of a cluster. `forwards` says whether followers accept reads.

    If crashes are off but it `may_cut_off` a minority, the messages to that are held back instead.
    """
    setting = Setting(
        system,
        first_servers(members),
        frozenset(kind.name for kind in system.kinds),
        has_clients=issubclass(protocol, Sessions),
        has_reads=issubclass(protocol, ReadIndex),
        forwards=forwards,
        may_cut_off=may_cut_off,
        has_timers=issubclass(protocol, ElectionTimer),
        ignores_old_leaders=issubclass(protocol, Etcd) and not issubclass(protocol, EtcdCheckQuorum),
    )
    goals = [ELECTED, COMMITS, CATCH_UP]
    if "apply" in setting.kinds:
        goals.append(APPLIES)
    if setting.has_clients:
        goals.append(READS)
    if "transfer" in setting.kinds:
        goals.append(TRANSFERS)
    if "change" in setting.kinds:
        goals.append(CHANGES)
    procedure = Procedure(
        partial(_recover, setting),
        parameters or {},
        retry=partial(_retry, setting),
        story=partial(tell_story, setting.initial),
        probe=partial(_probe, setting),
        statements=GOALS,
    )
    return Recovery(tuple(goals), procedure)


def _recover(setting: Setting, attempt: Attempt) -> Stall | None:
    """Recover twice from one state, with all servers and with a bare majority. Either may hide a stall."""
    start = attempt.script.length
    attempt.judged.update(attempt.goals)
    schedule = copy(attempt.random).randrange(SCHEDULES)  # stored examples rely on the generator's state
    stall = _stall_of(_RaftRecovery(setting, attempt), _RaftRecovery.recover)
    if stall is not None or attempt.is_brief:
        return stall
    attempt.script.rewind(start)
    attempt.random.seed(schedule)
    # The user's limit may suit only the first part. With this many steps, running out means never resting.
    attempt.min_steps = ENDLESS_STEPS
    return _stall_of(_RaftRecovery(setting, attempt), _RaftRecovery.recover_with_a_majority)


def _probe(setting: Setting, attempt: Attempt) -> Stall | None:
    """Run a short recovery: take a minority down, and check that the rest elect a leader and commit."""
    attempt.random.seed(attempt.random.randrange(SCHEDULES))
    return _stall_of(_RaftRecovery(setting, attempt), _RaftRecovery.elect_with_a_majority)


def _stall_of(run: "_RaftRecovery", recover: "Callable[[_RaftRecovery], None]") -> Stall | None:
    try:
        recover(run)
    except (_StalledError, OutOfStepsError) as error:
        if isinstance(error, _StalledError) and run.has_stranded_member():
            return None
        return run.stall(is_out_of_steps=isinstance(error, OutOfStepsError))
    return None


def _retry(setting: Setting, attempt: Attempt, goal: Property) -> bool:
    """Return whether no recovery stalls on `goal`, with any schedule, from the run's end or any phase.

    A replay uses this to decide whether a stored stall still occurs.
    """
    if goal.source is not None:  # the trace ends where it was judged
        return False
    script = attempt.script
    for start in sorted({script.length, *(start for start, _ in attempt.captions)}, reverse=True):
        for seed, recover in product(
            range(SCHEDULES), (_RaftRecovery.recover_with_a_majority, _RaftRecovery.recover)
        ):
            script.rewind(start)
            attempt.random.seed(seed)
            stall = _stall_of(_RaftRecovery(setting, Attempt(script, attempt.random, ())), recover)
            # A stored trace may blame any goal for a recovery that never ends.
            if stall is not None and (stall.goal == goal.name or stall.is_out_of_steps):
                return False
    return True


class _StalledError(Exception):
    """The recovery ends without reaching a goal."""


class _RaftRecovery(Starvation):
    """One recovery of a Raft group. Its methods raise `_StalledError` if they cannot reach a goal.

    `unmet` has the name of the current goal, and the message to report if the recovery stalls there.
    """

    def __init__(self, setting: Setting, attempt: Attempt) -> None:
        super().__init__(setting, attempt)
        self._attempt = attempt
        self._requests: dict[int, Value | Command] = {}
        """The request that the leader of each term has been sent."""
        self._suffix = ""
        """Distinguishes a second request in a term from the first."""
        self.unmet: tuple[str, str] = (ELECTED, say("the cluster has not come to rest"))

    def recover(self) -> None:
        self._attempt.begin(FAULTS_END)
        self._heal()
        if self._setting.kinds.isdisjoint({"restart", "change"}):
            self._elect_without_the_crashed()
        self._restart()
        self._serve()

    def elect_with_a_majority(self) -> None:
        self._without_a_minority(self._elect)

    def recover_with_a_majority(self) -> None:
        """Serve while a minority is down. Then it returns and catches up, and the group grows."""
        self._without_a_minority(self._serve)
        self._compact_sometimes()
        self._attempt.begin(MINORITY_RETURNS)
        self._names = self._everyone
        self._requests.clear()
        self._suffix = "b"
        self._restart()
        if leader := self._leader():
            for name in self._members(leader):
                self._contest(name, leader)
        self._deliver()
        self._elect()
        if "change" in self._setting.kinds:
            self._grow()

    def stall(self, *, is_out_of_steps: bool) -> Stall:
        goal, message = self._unmet_in_loop() if is_out_of_steps else self.unmet
        if self._names != self._everyone:
            message = say("{}, although a majority is running ({})", message, ", ".join(self._names))
        self._names = self._everyone
        return Stall(goal, message, tuple(self.summaries()), is_out_of_steps)

    def has_stranded_member(self) -> bool:
        """Return whether a member in a later term neither answers the leader nor asks its group for votes.

        Either it may not campaign, or its outdated configuration has no other current member.
        etcd's correct rules stall like that without CheckQuorum and PreVote.
        """
        leader = self._leader()
        if leader is None or not self._setting.ignores_old_leaders:
            return False
        later = (name for name in self._members(leader) if self._term(name) > self._term(leader.id))
        views = ((name, self._configuration(self._servers[name])) for name in later)
        asked = ((name, (own.voters | own.outgoing) & {*self._members(leader)}) for name, own in views)
        return any(name not in voters or voters == {name} for name, voters in asked)

    def _unmet_in_loop(self) -> tuple[str, str]:
        """Return the unmet goal and a message for a recovery that ran out of steps.

        `unmet` is not used for a loop, since it may date from before the loop began.
        """
        if self._script.length - self._attempt.phase_start < LOOP_STEPS:  # the user's limit is just too low
            return self.unmet[0], say("the cluster has not come to rest")
        leader = self._leader()
        repeated = repeated_messages(self._script.actions)
        if leader is None:
            goal = ELECTED
            message = say("no server leads")
        elif behind := [name for name in self._members(leader) if self._is_behind(name, leader)]:
            goal = CATCH_UP
            message = say("{} leads, but does not bring {} up to date", leader.id, listed(behind))
        else:
            goal = RESTS
            message = say("{} leads, but the group does not come to rest", leader.id)
        return goal, say("{}, and these messages repeat: {}", message, repeated) if repeated else message

    def _is_behind(self, name: ServerId, leader: Server) -> bool:
        progress = leader.progress_of(name)
        is_unconfirmed = progress is not None and progress.match_index < len(leader.durable.log)
        return is_unconfirmed or self._servers[name].durable.log != leader.durable.log

    def summaries(self) -> Iterator[str]:
        """Yield a line about each server."""
        for name, server in self._servers.items():
            if server.volatile is None:
                yield f"{name}: down"
                continue
            parts = [
                f"{server.volatile.role.value} in term {server.durable.current_term}",
                f"last index {len(server.durable.log)}",
                f"commit index {server.volatile.commit_index}",
            ]
            if "compact" in self._setting.kinds:
                parts.append(f"snapshot index {server.snapshot.index}")
            if "change" in self._setting.kinds:
                parts.append(f"configuration {self._configuration(server)}")
            yield f"{name}: {', '.join(parts)}"

    # Goals

    def _without_a_minority(self, reach_goals: Callable[[], None]) -> None:
        can_crash = "crash" in self._setting.kinds
        self._attempt.begin(MINORITY_DOWN if can_crash else MINORITY_CUT_OFF)
        self._heal()
        self._compact_sometimes()
        self._crash_a_minority()
        self._deliver()
        try:
            reach_goals()
        except _StalledError:
            if self._is_quorum(self._names):  # a delayed entry may have changed the configuration
                raise

    def _serve(self) -> None:
        self._deliver()
        self._elect()
        leader = self._leader()
        assert leader is not None
        if self._setting.has_clients:
            self._acknowledge(leader)
            self._read(leader)
        if "transfer" in self._setting.kinds:
            self._transfer(leader)
        if "change" in self._setting.kinds:
            self._shrink()

    def _elect_without_the_crashed(self) -> None:
        """If some servers are down and the rest are a quorum, require them to elect a leader and commit.

        This is for models that never restart a server.
        """
        running = [name for name, server in self._servers.items() if server.volatile is not None]
        if running == self._everyone or not self._setting.initial.has_quorum(frozenset(running)):
            return
        self._names = running
        self._deliver()
        self._elect()
        self._names = self._everyone

    def _elect(self) -> None:
        """Let the servers campaign in turn, until a leader serves the whole cluster."""
        if self._setting.has_timers and (reason := self._starve()):
            self.unmet = (ELECTED, say("no server is elected: {}", reason))
            raise _StalledError
        if self._is_serving():
            self._judge_added_goals()
            return
        first_seen: dict[tuple[str, str], int] = {}
        for _ in range(MAX_ROUNDS):
            for name in self._random.sample(sorted(self._servers), len(self._servers)):
                if self._campaign(name) and self._is_serving():
                    self._judge_added_goals()
                    return
            first_seen.setdefault(self.unmet, self._script.length)
        self._script.rewind(first_seen[self.unmet])  # the later rounds would only lengthen the trace
        raise _StalledError

    def _judge_added_goals(self) -> None:
        is_down = any(server.volatile is None for server in self._servers.values())
        self._script.judge_goals(has_faults=is_down or self._names != self._everyone)

    def _contest(self, name: ServerId, leader: Server) -> None:
        """Stall if a server that campaigns up to the leader's term would not yield to its next message.

        The elections of a recovery are uncontested, so no other goal depends on that. The steps are taken
        only if they show the stall.
        """
        term = leader.durable.current_term
        timeouts = [events.ElectionTimeout()] * (term - self._term(name))
        send = events.SendAppendEntries(name)
        sent = self._setting.system.react(leader.id, leader, send) if timeouts else None
        if sent is None or not sent.sends:
            return
        after = self._predict(name, [*timeouts, *map(Receive, sent.sends)])
        if after is None or (after.running().role, after.durable.current_term) != (Role.CANDIDATE, term):
            return
        for timeout in timeouts:
            self._take(name, timeout)
        self._take(leader.id, send)
        for delivery in self._script.candidates("deliver"):
            if delivery.message in sent.sends:
                self._script.try_take(delivery)
        self.unmet = (YIELDS, say("{} stays a candidate after AppendEntries from {}", name, leader.id))
        raise _StalledError

    def _predict(self, name: ServerId, steps: Iterable[Event]) -> Server | None:
        """Return the state that a server would have after some events, or None if it cannot handle them."""
        server: Server = self._servers[name]
        for event in steps:
            outcome = self._setting.system.react(name, server, event)
            if outcome is None or not isinstance(outcome.local, Server):
                return None
            server = outcome.local
        return server

    def _is_serving(self) -> bool:
        """Let the leaders work, and return whether every member has stored a new, committed request."""
        self._settle()
        rested, resting_leader, unfinished = (
            self._script.length,
            self._leader(),
            next(self._unfinished(), None),
        )
        needed_a_write = None
        while (leader := self._leader()) and leader.durable.current_term not in self._requests:
            needed_a_write = None if self._reads_before_a_write(leader) else leader.id
            self.unmet = (COMMITS, say("{} leads, but has not finished replicating a new request", leader.id))
            self._request(leader)
            self._settle()
        unmet = next(self._unmet_goals(), None)
        if unmet is None and needed_a_write:
            self.unmet = (READS, say("{} leads, but answers no read until a client writes", needed_a_write))
            raise _StalledError
        if unmet is None and unfinished and resting_leader and self._leads_the_same_term(resting_leader):
            self._script.rewind(rested)
            self.unmet = (APPLIES, say("{} until a client writes", unfinished))
            raise _StalledError
        self.unmet = unmet or self.unmet
        return unmet is None

    def _leads_the_same_term(self, earlier: Server) -> bool:
        return self._servers[earlier.id].leads() and self._term(earlier.id) == earlier.durable.current_term

    def _unfinished(self) -> Iterator[str]:
        """Yield a clause for each server that has entries to commit or to apply."""
        leader = self._leader()
        if leader and any(
            entry.term == leader.durable.current_term for entry in leader.durable.log[leader.commit_index() :]
        ):
            yield say("{} leads, but does not commit its entries", leader.id)
        for name, server in self._servers.items():
            if server.volatile is not None and server.applied_index() < server.commit_index():
                yield say("{} does not apply the committed index {}", name, server.applied_index() + 1)

    def _reads_before_a_write(self, leader: Server) -> bool:
        """Return whether a leader answers a read before any write in its term. An answered read is undone.

        The result is true for a protocol without ReadIndex.
        """
        if not self._setting.has_reads:
            return True
        length = self._script.length
        random_state = self._random.getstate()  # stored examples rely on the choices that follow
        is_answered = self._answers_read(leader.id, leader, "first probe")
        self._random.setstate(random_state)
        if is_answered:
            self._script.rewind(length)
        return is_answered

    def _unmet_goals(self) -> Iterator[tuple[str, str]]:
        leader = self._leader()
        if leader is None:
            yield ELECTED, say("no server leads")
            return
        log = leader.durable.log
        request = self._requests[leader.durable.current_term]
        if target := getattr(leader, "transferee", None):
            yield COMMITS, say("{} is still handing over to {}, and accepts no request", leader.id, target)
        if request not in [entry.value for entry in log[: leader.running().commit_index]]:
            yield COMMITS, say("{} leads, but has not committed a new request", leader.id)
        if self._configuration(leader).outgoing:
            yield COMMITS, say("{} leads, but has not left the joint configuration", leader.id)
        # Without empty AppendEntries, a follower learns the commit index only with the next entry or read.
        for name in self._members(leader):
            server = self._servers[name]
            is_told = (
                self._setting.system.react(leader.id, leader, events.SendAppendEntries(name)) is not None
            )
            if server.durable.log != log:
                yield CATCH_UP, say("{} lacks entries of its leader {}", name, leader.id)
            elif server.durable.current_term != leader.durable.current_term:
                yield CATCH_UP, say("{} is not in the term of its leader {}", name, leader.id)
            elif is_told and server.running().commit_index != leader.running().commit_index:
                yield CATCH_UP, say("{} has not reached the commit index of its leader {}", name, leader.id)
        if "apply" in self._setting.kinds:
            yield from ((APPLIES, clause) for clause in self._unfinished())

    def _request(self, leader: Server) -> None:
        term = leader.durable.current_term
        value = Value(f"probe{term}{self._suffix}")
        probe = Write(str(value), 1, PUT, "probe", value) if self._setting.has_clients else value
        self._requests[term] = self._submit(leader.id, probe)

    def _submit(self, name: ServerId, probe: Value | Command) -> Any:
        """Send a server a read or a write, whichever `probe` is, and return the request that was sent.

        One of the model's own requests is preferred, since a trace can name it. Otherwise `probe` itself is
        sent.
        """
        for action in self._script.candidates("request"):
            server, event = action.parts[-1]
            request = event.command if isinstance(event, service.Submit) else event.value
            if server == name and _is_read(request) == _is_read(probe) and self._script.try_take(action):
                return request
        self._take(name, service.Submit(probe) if isinstance(probe, Command) else events.ClientRequest(probe))
        return probe

    def _acknowledge(self, leader: Server) -> None:
        command = self._requests[leader.durable.current_term]
        assert isinstance(command, Command)
        self.unmet = (
            COMMITS,
            say("{} has committed a new request, but does not answer its client", leader.id),
        )
        if not self._take(leader.id, service.Reply(command)):
            raise _StalledError

    def _read(self, leader: Server) -> None:
        forwards = self._setting.forwards and self._setting.has_reads
        readers = self._members(leader) if forwards else [leader.id]
        for name in readers:
            self.unmet = (READS, say("{} does not answer a read, although {} leads", name, leader.id))
            if not self._answers_read(name, leader, f"probe of {name}"):
                raise _StalledError

    def _answers_read(self, name: ServerId, leader: Server, client: str) -> bool:
        """Send a server a read, and return whether it answers. A follower's refusal also counts."""
        length = self._script.length
        written = self._requests.get(leader.durable.current_term)
        key = written.key if isinstance(written, Command) else "probe"
        command = self._submit(name, Command(client, 1, GET, key))
        if self._script.length == length:
            return name != leader.id
        self._deliver()
        if "start-lease" in self._setting.kinds:
            self._take(leader.id, service.StartLease())
        if self._setting.has_reads:
            for peer in self._members(leader):
                self._take(leader.id, service.Confirm(peer))
            self._deliver()
        if self._take(name, service.Reply(command)):
            return True
        self._settle()  # the read may go through the log
        return self._take(name, service.Reply(command))

    def _transfer(self, leader: Server) -> None:
        """Hand over to a voter. A leader may refuse a learner, but must not accept it and then fail."""
        configuration = self._configuration(leader)
        length = self._script.length
        for learner in sorted(configuration.learners.intersection(self._names) - {leader.id}):
            self._transfer_to(leader, learner)
            self._script.rewind(length)
        if voters := sorted(configuration.voters.intersection(self._names) - {leader.id}):
            self._transfer_to(leader, self._random.choice(voters))

    def _transfer_to(self, leader: Server, target: ServerId) -> None:
        self.unmet = (TRANSFERS, say("{} cannot hand over to {}, which has its whole log", leader.id, target))
        if not self._take(leader.id, TransferRequest(target)):
            return
        self._take(leader.id, SendTimeoutNow(target))
        self._deliver()
        if not self._servers[target].leads():
            raise _StalledError

    def _shrink(self) -> None:
        """Remove a voter other than the leader, if there is one. A dead one goes first."""
        self._elect()
        leader = self._leader()
        assert leader is not None
        current = self._configuration(leader)
        others = sorted(current.voters.difference(self._names) or current.voters - {leader.id})
        if not others:
            return
        removed = self._random.choice(others)
        self.unmet = (CHANGES, say("{} leads, but cannot remove {}", leader.id, removed))
        self._change(leader.id, Configuration(current.voters - {removed}, learners=current.learners))

    def _grow(self) -> None:
        """Add a voter, by way of a learner if the model has those. The new member must catch up."""
        leader = self._leader()
        assert leader is not None
        current = self._configuration(leader)
        # A server in a newer term would rightly depose the leader.
        spare = [
            name
            for name in self._names
            if name not in current.voters and self._term(name) <= self._term(leader.id)
        ]
        if not spare:
            return
        added = self._random.choice(spare)
        as_learner = Configuration(current.voters, learners=current.learners | {added})
        as_voter = Configuration(current.voters | {added}, learners=current.learners - {added})
        self.unmet = (CHANGES, say("{} leads, but cannot add {}", leader.id, added))
        for target in (as_learner, as_voter):
            if target != current and self._script.with_event(events.ChangeRequest(target)):
                self._change(leader.id, target)
                if unmet := next(self._unmet_goals(), None):
                    self.unmet = unmet
                    raise _StalledError

    def _change(self, name: ServerId, target: Configuration) -> None:
        """Ask a leader for the configuration `target`. Stall unless it commits it, or refuses by a policy."""
        if not self._take(name, events.ChangeRequest(target)) and self._is_policy(name, target):
            return
        self._settle()
        leader = self._servers[name]
        after = self._configuration(leader)
        is_committed = leader.running().commit_index == len(leader.durable.log)
        # A removed voter may stay on as a learner.
        is_reached = (
            after.voters == target.voters and after.learners >= target.learners and not after.outgoing
        )
        if not is_reached or not is_committed:
            raise _StalledError

    def _is_policy(self, name: ServerId, target: Configuration) -> bool:
        """Return whether a leader's refusal of a change fits a deliberate policy.

        A leader may protect some voters, have no learners, or require a server to join as a learner. It may
        have a minimum size of up to `USUAL_VOTERS`, or a maximum of at least that.
        """
        leader = self._servers[name]
        current = self._configuration(leader)
        newcomer = {ServerId("newcomer")}

        def accepts(voters: frozenset[ServerId], learners: frozenset[ServerId] = current.learners) -> bool:
            request = events.ChangeRequest(Configuration(voters, learners=learners))
            return self._setting.system.react(name, leader, request) is not None

        takes_voter = accepts(current.voters | newcomer)
        takes_learner = accepts(current.voters, current.learners | newcomer)
        can_shrink = any(accepts(current.voters - {voter}) for voter in current.voters)
        if target.voters < current.voters:
            return can_shrink or (len(current.voters) <= USUAL_VOTERS and takes_voter)
        if takes_voter:
            return target.voters == current.voters
        is_full = can_shrink and len(current.voters) >= USUAL_VOTERS
        return is_full or (takes_learner and target.voters.isdisjoint(current.learners))


def _is_read(request: Value | Command) -> bool:
    return isinstance(request, Command) and request.method == GET
