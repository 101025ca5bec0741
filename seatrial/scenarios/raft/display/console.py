"""The controls of a Raft cluster in ``seatrial play``."""

from collections.abc import Iterator
from itertools import combinations

from seatrial.core.console import HEAL, SETTLE, Call, Console, Control, reconnecting
from seatrial.core.picture import Fact, Host, Part, Picture, wire_target
from seatrial.model.raft.disk.state import common_length
from seatrial.model.raft.state import Server
from seatrial.properties.raft.view import RaftView, ServerView
from seatrial.support.text import Identifier, clauses, joined, say


def marked_log(server: Server) -> Iterator[tuple[str, int, bool]]:
    """Yield each entry's value and term, and whether the server has ever known it to be committed.

    The value has an asterisk if the entry is not on the disk.
    """
    stored = common_length(server.durable.log, server.stored_log())
    known = {(commit.index, commit.entry) for commit in server.history.committed}
    commit_index = 0 if server.volatile is None else server.volatile.commit_index
    for index, entry in enumerate(server.durable.log, 1):
        text = str(entry.value) if index <= stored else say("{}*", entry.value)
        yield text, entry.term, index <= commit_index or (index, entry) in known


class RaftConsole(Console):
    """The picture and buttons of one Raft state in ``seatrial play``.

    No election timeout fires by itself: the player chooses the candidate.
    """

    view: RaftView
    verbs = ("crash", "restart", "cut", "isolate", "heal", "elect", "request", "settle")

    def picture(self) -> Picture:
        facts = tuple(
            Fact(say("{} cannot reach {}", *link), is_alarming=True) for link in self.view.cut_links
        )
        facts += tuple(
            Fact(say("messages from {} to {} are blocked", *ends), is_alarming=True)
            for ends in self.view.one_way_cuts
        )
        return Picture(
            (tuple(map(self._host, self.view.servers)),),
            facts,
            say("leader"),
        )

    def _host(self, server: ServerView) -> Host:
        local = next(local for local in self.locals if isinstance(local, Server) and local.id == server.name)
        role = Part(say(str(server.role)), (say("term {}", server.term),), stands_out=server.is_leader)
        return Host(
            Identifier(server.name),
            (role,),
            is_down=not server.is_up,
            below="cut" if self._is_isolated(server.name) else "connected",
            target=server.name,
            log=tuple(marked_log(local)),
        )

    def _cuts(self, name: str) -> list[tuple[str, ...]]:
        return [link for link in self.view.cut_links if name in link]

    def _is_isolated(self, name: str) -> bool:
        return 0 < len(self._cuts(name)) == len(self.view.servers) - 1

    def controls(self) -> Iterator[Control]:
        cut = self.view.cut_links
        yield Control(say("let time pass"), (SETTLE,))
        for server in self.view.servers:
            yield from self._server_controls(server)
        if cut or self.view.one_way_cuts:
            yield Control(say("restore all links"), (HEAL,))
        group = say("More network failures")
        for ends in combinations(self.view.members(), 2):
            if ends in cut:
                yield Control(say("reconnect {} and {}", *ends), reconnecting([ends], cut), group=group)
            else:
                yield Control(say("disconnect {} and {}", *ends), (Call("cut", ends),), group=group)

    def _server_controls(self, server: ServerView) -> Iterator[Control]:
        name = server.name
        text = say("crash {}" if server.is_up else "restart {}", name)
        yield Control(text, (Call("crash" if server.is_up else "restart", (name,)),), name)
        wire = wire_target(name, "below")
        if self._is_isolated(name):
            yield Control(
                say("reconnect {}", name), reconnecting(self._cuts(name), self.view.cut_links), wire
            )
        else:
            yield Control(say("isolate {}", name), (Call("isolate", (name,)),), wire)
        if server.is_leader:
            yield Control(say("send a request to {}", name), (Call("request", (name,)),))
        elif server.is_up:
            yield Control(say("elect {}", name), (Call("elect", (name,)),))

    def events(self, old: RaftView) -> Iterator[str]:
        for was, server in zip(old.servers, self.view.servers, strict=True):
            if (was.role, was.term) != (server.role, server.term):
                yield say("{}: {}", server.name, clauses(say(str(server.role)), say("term {}", server.term)))
            if stored := [entry.value for entry in server.log if entry not in was.log]:
                yield say("{} stores {}", server.name, joined(", ", stored))
            if committed := [entry.value for entry in server.committed if entry not in was.committed]:
                yield say("{} commits {}", server.name, joined(", ", committed))

    def assertions(self, *, is_exact: bool) -> Iterator[str]:
        roles = [str(server.role) for server in self.view.servers]
        yield f"[server.role for server in cluster.servers] == {roles!r}"
        if is_exact:
            indexes = [server.commit_index for server in self.view.servers]
            yield f"[server.commit_index for server in cluster.servers] == {indexes!r}"
