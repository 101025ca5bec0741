"""Call ``raft_view`` after each iteration of a host, and fail the run if a property is violated."""

from collections.abc import Callable, Iterator, Mapping

from attrs import evolve

from seatrial.aio.api import Host
from seatrial.aio.checking.failure import Failure, LogRow, Moment
from seatrial.aio.checking.outcome import Outcome
from seatrial.aio.definition import Definition
from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.current import locate, traceback_frames
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.raft.history import RaftHistory
from seatrial.aio.raft.properties import WITNESSES, RaftProperties
from seatrial.aio.raft.view import View, ViewReader
from seatrial.core.errors import WrongUsage
from seatrial.core.property import Property
from seatrial.histories.report import brief
from seatrial.model.raft.state import Server
from seatrial.scenarios.raft.display.console import marked_log

MAX_MOMENTS = 5
"""The maximum number of moments at which a failure shows the logs: its end, and the elections before it."""


class RaftMonitor:
    """Checks Raft's properties on the servers of one run.

    `on_event` is called with a trigger, such as ``"election"``, and a host's name whenever a server takes a
    step that a fault can wait for.
    """

    def __init__(
        self,
        definition: Definition,
        raft_view: Callable[[Host], object],
        hosts: Mapping[str, Host],
        observer: HostLoop,
        outcome: Outcome,
        *,
        on_event: Callable[[str, str], None],
    ) -> None:
        self._raft_view = raft_view
        self._hosts = hosts
        self._observer = observer
        self._world = observer.world
        self._outcome = outcome
        self._on_event = on_event
        self._reader = ViewReader()
        self._history = RaftHistory(definition.hosts)
        self._properties = RaftProperties(self._history, definition.raft_unchecked)
        self._last: dict[str, tuple[HostLoop | None, View, Server]] = {}
        self._unreached = [*WITNESSES]

    def leader(self) -> str | None:
        """Return the host that is up and leads the highest term, if any."""
        leaders = [server for server in self._history.servers.values() if server.leads()]
        leaders.sort(key=lambda server: -server.durable.current_term)
        return next((str(server.id) for server in leaders if self._hosts[server.id].is_up), None)

    def observe(self) -> None:
        """Read the view of the host that has just run. If it has changed, read and check all views."""
        loop = current.loop
        assert loop is not None
        current.loop = self._observer
        name = loop.machine.name
        try:
            changes = [*self._changes(name)] if name in self._hosts else []
            if changes:
                for name in self._hosts:
                    changes += self._changes(name)
        except WrongUsage as error:
            self._world.refuse(f"raft_view({name}) cannot be used: {error}")
            changes = []
        for before, after, has_restarted in changes:
            self._check(before, after, has_restarted=has_restarted)
        if self._world.on_inspect is not None:
            self._world.on_inspect(loop)
        current.loop = loop

    def _view(self, host: Host) -> View | None:
        try:
            returned = self._raft_view(host) if host.is_up else None
            return None if returned is None else self._reader.read(host.name, returned)
        except WrongUsage:
            raise
        except Exception as error:  # noqa: BLE001  # the test's own method, and the program's objects
            place = locate(traceback_frames(error)) or "a value that it returns"
            raise WrongUsage(
                f"{place} raises {brief(describe_exception(error))}. If the server is not ready, return None"
            ) from None

    def _changes(self, name: str) -> Iterator[tuple[Server, Server, bool]]:
        """Yield the old and the new state of a server that has changed, and whether it has restarted."""
        view = self._view(self._hosts[name])
        if view is None:
            self._history.lose_sight_of(name)
            return
        loop = self._observer.network.machines[name].loop
        server = self._history.servers[name]
        last_loop, last_view, before = self._last.get(name, (loop, None, server))
        has_restarted = loop is not last_loop
        if has_restarted:
            self._history.lose_sight_of(name)
        elif view is last_view and server.volatile is not None:
            return
        if view.compacted or view.has_placeholder:
            self._outcome.result.counts["", "snapshots"] = 1
        after = self._history.update(name, view)
        self._last[name] = loop, view, after
        yield before, after, has_restarted

    def _check(self, last_seen: Server, after: Server, *, has_restarted: bool) -> None:
        before = evolve(last_seen, volatile=None) if has_restarted else last_seen
        name = str(after.id)
        counts = self._outcome.result.counts
        old_length = len(before.durable.log)
        length = len(after.durable.log)
        if not has_restarted:
            for trigger, text in _events(before, after):
                self._world.note("election" if trigger == "election" else "log", name, text)
                self._on_event(trigger, name)
        elif length < old_length:
            self._world.note(
                "log", name, f"its log ends at index {length} after the restart, not at {old_length}"
            )
        for witness in [*self._unreached]:
            if self._properties.evaluate(witness, before, after):
                self._unreached.remove(witness)
                counts[witness.name, "reached"] = 1
        counts["", "views"] = 1
        if after.durable.voted_for is not None:
            counts["", "votes"] = 1
        if after.running().commit_index == length > 0:
            counts[name, "committed its log"] = 1
        violation = next(self._properties.violations(last_seen, after, has_restarted=has_restarted), None)
        if violation is not None:
            self._fail(name, *violation, before, after)

    def _fail(self, name: str, prop: Property, reason: str, before: Server, after: Server) -> None:
        lines = [reason, f"The property is: “{prop.description}” ({prop.cites})", *self._hints(before, after)]
        moments = [
            _moment(f"{item.leader} is elected in term {item.term}", self._history.states[item.step])
            for item in self._history.elections
            if item.step < len(self._history.states) - 1
        ]
        moments.append(_moment(f"{prop.name} is violated", self._history.states[-1]))
        title = f"the property {prop.name} is violated"
        now = round(self._world.now, 6)
        self._outcome.fail(Failure(now, name, title, "\n".join(lines), moments=tuple(moments[-MAX_MOMENTS:])))

    def _hints(self, before: Server, after: Server) -> Iterator[str]:
        """Yield hints for reading a failure, such as mistakes in ``raft_view`` that could cause it."""
        if self._reader.origin != 1:
            yield f"Indexes count from 1 here, as in the paper. The program's first is {self._reader.origin}."
        old = before.durable.log
        new = after.durable.log
        if before.volatile and len(new) < len(old) and not self._reader.has_first_index:
            yield "If the program compacts its log, raft_view must also return first_index."
        for server in (before, *self._history.states[-1]):
            if any(a.term == b.term and a != b for a, b in zip(server.durable.log, new, strict=False)):
                yield "If entries have a field that each server sets for itself, leave it out of raft_view."
                yield "If a command is an object on one server and JSON on another, return it in one form."
                return


def _events(before: Server, after: Server) -> Iterator[tuple[str, str]]:
    """Yield each fault trigger that a server's change of state fires, with a line for the timeline."""
    old = before.durable
    new = after.durable
    if after.history.elected != before.history.elected:
        yield "election", f"becomes the leader of term {new.current_term}"
    elif new.voted_for is not None and (new.current_term, new.voted_for) != (old.current_term, old.voted_for):
        yield "vote", f"votes for {new.voted_for} in term {new.current_term}"
    elif new.current_term > old.current_term:
        yield "vote", f"enters term {new.current_term}"  # the view may lack the vote
    if new.log and new.log != old.log:
        yield "append", f"its log now ends with {brief(str(new.log[-1]))} at index {len(new.log)}"
    if before.volatile and after.running().commit_index > before.volatile.commit_index:
        yield "commit", f"commits index {after.running().commit_index}"


def _moment(caption: str, servers: tuple[Server, ...]) -> Moment:
    rows = []
    for server in servers:
        log = [*marked_log(server)]
        rows.append(
            LogRow(
                host=str(server.id),
                role="down" if server.volatile is None else server.volatile.role.value,
                term=server.durable.current_term,
                terms=tuple(term for _, term, _ in log),
                commands=tuple(brief(command) for command, _, _ in log),
                committed=tuple(is_committed for _, _, is_committed in log),
            )
        )
    return Moment(caption, tuple(rows))
