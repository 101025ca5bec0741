"""A Raft server, written with asyncio alone. It follows Figure 2 of the paper.

It elects leaders and replicates a log. It has no state machine, snapshots or membership changes.
"""

import asyncio
import json
import os
import random

PORT = 7000
HEARTBEAT = 0.05
ELECTION_TIMEOUT = (0.15, 0.3)
MAX_ENTRIES = 10  # in one message


class Server(asyncio.DatagramProtocol):
    """One server. `peers` are the addresses of the others."""

    def __init__(self, address, peers, directory):
        self.address = address
        self.peers = peers
        self.majority = (len(peers) + 1) // 2 + 1
        self.file = directory / "state.json"

        # Persistent state. An entry is [term, command], and a sentinel fills index 0.
        self.term = 0
        self.voted_for = None
        self.log = [[0, None]]
        if self.file.exists():
            self.term, self.voted_for, self.log = json.loads(self.file.read_text())
            sync_directory(directory)  # the last process may have died before it synced the file's name

        # Volatile state.
        self.role = "follower"
        self.commit_index = 0
        self.votes = set()
        self.next_index = {}
        self.match_index = {}
        self.timer = None

    async def start(self):
        loop = asyncio.get_running_loop()
        self.transport, _ = await loop.create_datagram_endpoint(lambda: self, (self.address, PORT))
        self.reset_election_timer()

    def submit(self, command):
        """Append a command to the leader's log, and return its index. It is not committed yet."""
        self.log.append([self.term, command])
        self.save()
        self.advance_commit_index()
        self.replicate()
        return len(self.log) - 1

    def datagram_received(self, data, sender):
        message = json.loads(data)
        term = message.pop("term")
        kind = message.pop("kind")
        if term > self.term:  # §5.1
            self.term = term
            self.voted_for = None
            self.save()
            self.become_follower()
        if term < self.term:
            self.send(sender[0], "newer_term")
            return
        if kind != "newer_term":
            getattr(self, f"on_{kind}")(sender[0], **message)

    # Elections (§5.2)

    def become_follower(self):
        if self.role == "leader":
            self.reset_election_timer()
        self.role = "follower"

    def become_candidate(self):
        self.role = "candidate"
        self.term += 1
        self.voted_for = self.address
        self.votes = set()
        self.save()
        self.reset_election_timer()
        for peer in self.peers:
            self.send(peer, "request_vote", last_term=self.log[-1][0], last_index=len(self.log) - 1)
        self.on_vote(self.address)

    def on_request_vote(self, candidate, last_term, last_index):
        is_up_to_date = (last_term, last_index) >= (self.log[-1][0], len(self.log) - 1)  # §5.4.1
        if is_up_to_date and self.voted_for in {None, candidate}:
            self.voted_for = candidate
            self.save()
            self.reset_election_timer()
            self.send(candidate, "vote")

    def on_vote(self, voter):
        self.votes.add(voter)
        if self.role == "candidate" and len(self.votes) >= self.majority:
            self.role = "leader"
            self.next_index = dict.fromkeys(self.peers, len(self.log))
            self.match_index = dict.fromkeys(self.peers, 0)
            self.replicate()

    # Replication (§5.3)

    def replicate(self):
        for peer in self.peers:
            self.send_entries(peer)
        self.set_timer(HEARTBEAT, self.replicate)

    def send_entries(self, peer):
        index = self.next_index[peer]
        self.send(
            peer,
            "append_entries",
            previous_index=index - 1,
            previous_term=self.log[index - 1][0],
            entries=self.log[index : index + MAX_ENTRIES],
            leader_commit=self.commit_index,
        )

    def on_append_entries(self, leader, previous_index, previous_term, entries, leader_commit):
        self.become_follower()
        self.reset_election_timer()
        if previous_index >= len(self.log) or self.log[previous_index][0] != previous_term:
            self.send(leader, "mismatch", index=min(previous_index, len(self.log)))
            return
        for index, entry in enumerate(entries, previous_index + 1):
            if index < len(self.log) and self.log[index][0] != entry[0]:
                del self.log[index:]
            if index == len(self.log):
                self.log.append(entry)
        if entries:
            self.save()
        last_new_index = previous_index + len(entries)
        self.commit_index = max(self.commit_index, min(leader_commit, last_new_index))
        self.send(leader, "appended", index=last_new_index)

    def on_appended(self, follower, index):
        if self.role == "leader":
            self.match_index[follower] = max(self.match_index[follower], index)
            self.next_index[follower] = self.match_index[follower] + 1
            self.advance_commit_index()

    def on_mismatch(self, follower, index):
        if self.role == "leader" and self.match_index[follower] < index < self.next_index[follower]:
            self.next_index[follower] = index
            self.send_entries(follower)

    def advance_commit_index(self):
        stored = sorted([len(self.log) - 1, *self.match_index.values()], reverse=True)
        index = stored[self.majority - 1]
        # A majority is not enough for an entry of an earlier term (§5.4.2, Figure 8).
        if index > self.commit_index and self.log[index][0] == self.term:
            self.commit_index = index

    # The network, the timer and the disk

    def send(self, peer, kind, **fields):
        message = {"kind": kind, "term": self.term, **fields}
        self.transport.sendto(json.dumps(message).encode(), (peer, PORT))

    def reset_election_timer(self):
        self.set_timer(random.uniform(*ELECTION_TIMEOUT), self.become_candidate)

    def set_timer(self, seconds, callback):
        if self.timer is not None:
            self.timer.cancel()
        self.timer = asyncio.get_running_loop().call_later(seconds, callback)

    def save(self):
        """Replace the file in one step. To survive a loss of power, sync its data and then its name."""
        draft = self.file.with_suffix(".new")
        with draft.open("w") as file:
            file.write(json.dumps([self.term, self.voted_for, self.log]))
            file.flush()
            os.fsync(file.fileno())
        draft.replace(self.file)
        sync_directory(self.file.parent)


def sync_directory(path):
    if hasattr(os, "O_DIRECTORY"):  # Windows cannot open a directory
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)
