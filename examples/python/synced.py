"""Check the unmodified PySyncObj library, with a frozen clock and seatrial's network."""

from contextlib import nullcontext
from types import SimpleNamespace

import pysyncobj.syncobj as library
from pysyncobj import SyncObj, SyncObjConf
from pysyncobj.node import Node
from pysyncobj.transport import Transport

from seatrial import Process, System, may, require, scenario

library.monotonicTime = lambda: 0.0  # timeouts are explicit actions
library.random = SimpleNamespace(random=lambda: 0.0)

FIELDS = """raftState raftCurrentTerm votedForNodeId votesCount raftLeader raftCommitIndex raftLastApplied
    raftNextIndex raftMatchIndex leaderCommitIndex lastResponseTime noopIDx needLoadDumpFile""".split()
LEADER = 2


class Post(Transport):
    ready = True

    def __init__(self):
        super().__init__(None, None, [])
        self.sent = []

    def send(self, node, message):
        self.sent.append((node.id, message))
        return True


class Member(SyncObj):
    """A copyable SyncObj. Only its log and FIELDS change."""

    def __init__(self, name, others, log=()):
        self.post, self.given, nodes = Post(), (name, others), [Node(other) for other in others]
        conf = SyncObjConf(autoTick=False, commandsWaitLeader=True)
        super().__init__(Node(name), nodes, conf, transport=self.post)
        self._SyncObj__onTickCallbacksLock = nullcontext()  # there are no threads
        for node in nodes:
            self.post._onNodeConnected(node)
        if log:
            self._SyncObj__raftLog.clear()
            for entry in log:
                self._SyncObj__raftLog.add(*entry)

    def __reduce__(self):
        state = {f"_SyncObj__{name}": getattr(self, f"_SyncObj__{name}") for name in FIELDS}
        return Member, (*self.given, tuple(self._SyncObj__raftLog[:])), state


class Server(Process):
    raft: Member
    term = 0

    def receive(self, message, sender):
        self.raft.post._onMessageReceived(Node(str(sender)), message)
        self.work()

    @may
    def time_out(self):
        require(self.raft._SyncObj__raftState != LEADER)
        self.raft._SyncObj__raftElectionDeadline = -1
        self.work()

    @may
    def beat(self):
        require(self.raft._SyncObj__raftState == LEADER)
        self.raft._SyncObj__newAppendEntriesTime = -1
        self.work()

    def work(self):
        self.raft.doTick()
        for to, message in self.raft.post.sent:
            self.send(to, message)
        self.raft.post.sent.clear()
        self.term = self.raft.raftCurrentTerm


def cluster(nodes, terms, in_flight):
    names = [f"n{number + 1}" for number in range(nodes)]
    servers = {name: Server(Member(name, [other for other in names if other != name])) for name in names}
    limits = {"messages": in_flight, **{f"{name}.term": terms for name in names}}
    return System(**servers, ordered=True, limits=limits)


@scenario
def synced(terms=2, in_flight=4):
    return cluster(3, terms, in_flight)


@synced.each_step
def commit_index_never_goes_back(before: Server, after: Server):
    now, was = after.raft.raftCommitIndex, before.raft.raftCommitIndex
    return now >= was or f"{after} lowered its commit index from {was} to {now}"


@synced.sometimes
def elected(server: Server):
    return server.raft._SyncObj__raftState == LEADER
