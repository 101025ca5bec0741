"""Raft's elections and log replication, as a first draft in plain classes."""

# ruff: noqa: C420  # a first draft, measured as written

from dataclasses import dataclass
from enum import Enum

from seatrial import Durable, Process, System, may, require, scenario


class Role(Enum):
    FOLLOWER = 0
    CANDIDATE = 1
    LEADER = 2


@dataclass
class Entry:
    term: int
    command: str


class Server(Process):
    peers: list["Server"]
    term: Durable[int] = 0
    voted_for: Durable["Server | None"] = None
    log: Durable[list[Entry]] = []
    role = Role.FOLLOWER
    commit_index = 0
    votes = set()
    next_index = {}
    match_index = {}

    def _term_at(self, index):
        return self.log[index - 1].term if index else 0

    def _observe(self, term):
        if term > self.term:
            self.term, self.role, self.voted_for = term, Role.FOLLOWER, None
            self.votes, self.next_index, self.match_index = set(), {}, {}

    @may
    def time_out(self):
        require(self.role is not Role.LEADER)
        self.term += 1
        self.role, self.voted_for, self.votes = Role.CANDIDATE, self, {self}
        for peer in self.peers:
            peer.request_vote(self, self.term, len(self.log), self._term_at(len(self.log)))

    def request_vote(self, candidate, term, last_index, last_term):
        self._observe(term)
        up_to_date = (last_term, last_index) >= (self._term_at(len(self.log)), len(self.log))
        if term == self.term and up_to_date and self.voted_for in (None, candidate):
            self.voted_for = candidate
            candidate.vote(self, term)

    def vote(self, voter, term):
        if self.role is Role.CANDIDATE and term == self.term:
            self.votes.add(voter)
            if 2 * len(self.votes) > len(self.peers) + 1:
                self.role = Role.LEADER
                self.next_index = {peer: len(self.log) + 1 for peer in self.peers}
                self.match_index = {peer: 0 for peer in self.peers}

    @may
    def accept_a_command(self):
        require(self.role is Role.LEADER)
        self.log.append(Entry(self.term, "x"))

    @may
    def replicate(self, peer: "Server"):
        require(self.role is Role.LEADER)
        previous = self.next_index[peer] - 1
        peer.append(
            self, self.term, previous, self._term_at(previous), self.log[previous:], self.commit_index
        )

    def append(self, leader, term, previous, previous_term, entries, commit_index):
        self._observe(term)
        if term < self.term:
            leader.appended(self, self.term, False, 0)
            return
        self.role = Role.FOLLOWER
        if previous > len(self.log) or self._term_at(previous) != previous_term:
            leader.appended(self, self.term, False, 0)
            return
        for index, entry in enumerate(entries, previous):
            if index < len(self.log) and self.log[index].term != entry.term:
                del self.log[index:]
            if index == len(self.log):
                self.log.append(entry)
        self.commit_index = max(self.commit_index, min(commit_index, previous + len(entries)))
        leader.appended(self, self.term, True, previous + len(entries))

    def appended(self, follower, term, success, match):
        self._observe(term)
        if self.role is not Role.LEADER or term != self.term:
            return
        if not success:
            self.next_index[follower] = max(1, self.next_index[follower] - 1)
            return
        self.match_index[follower] = max(self.match_index[follower], match)
        self.next_index[follower] = self.match_index[follower] + 1
        for index in range(self.commit_index + 1, len(self.log) + 1):
            copies = 1 + sum(matched >= index for matched in self.match_index.values())
            if 2 * copies > len(self.peers) + 1 and self._term_at(index) == self.term:
                self.commit_index = index


@scenario
def own_raft(terms=2, entries=1, messages=3):
    """Three servers elect leaders and replicate commands."""
    limits = {"servers.term": terms, "servers.log": entries, "messages": messages, "copies": 1}
    return System(servers=[Server(), Server(), Server()], limits=limits)


@own_raft.always
def one_leader_per_term(a: Server, b: Server):
    return not (a.role is b.role is Role.LEADER and a.term == b.term)


@own_raft.always
def committed_logs_agree(servers):
    longest = max((server.log[: server.commit_index] for server in servers), key=len)
    return all(server.log[: server.commit_index] == longest[: server.commit_index] for server in servers)


@own_raft.always
def leaders_are_complete(a: Server, b: Server):
    if a.role is Role.LEADER and a.term >= b.term:
        return a.log[: b.commit_index] == b.log[: b.commit_index]
    return True
