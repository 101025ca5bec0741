"""Nodes of etcd's Raft library behind the verbs of `Cluster`. No rule of the model takes part."""

from collections import deque

from seatrial.real.server import number_of

MAX_ROUNDS = 50


class EtcdCluster:
    """The application and the network around the nodes. A message that cannot be delivered is lost.

    Attributes:
        views: The driver's latest view of each node, by name.
        results: The result of each read, or None until it is answered.
        delivered: The types of the messages that have arrived.
    """

    def __init__(self, driver, servers, members, **settings):
        self.driver = driver
        self.settings = {
            "peers": servers,
            "voters": members,
            "snapshots": True,
            "forwarding": True,
            "stepDown": True,
            **settings,
        }
        self.states = {f"n{number}": "" for number in range(1, servers + 1)}
        self.views = {}
        self.side = set()
        self.in_flight = deque()
        self.delivered = set()
        self.results = []
        self.confirmed = {name: [] for name in self.states}
        self.writes = 0
        for name in self.states:
            self.step(name, "look")

    def step(self, name, event, **arguments):
        """Give a node an event, and return whether it was enabled."""
        request = {"state": self.states[name], "id": number_of(name), "do": event}
        response = self.driver.request(self.settings | request | arguments)
        assert "panic" not in response, response
        if "not" in response:
            return False
        self.states[name] = response["state"]
        self.views[name] = response["view"]
        self.in_flight.extend(response.get("sends", ()))
        self.confirmed[name].extend(response.get("reads", ()))
        return True

    def _answer_reads(self, name):
        applied = self.committed(name)
        values = [entry["value"] for entry in applied if entry["value"]]
        for read in [*self.confirmed[name]]:
            if read["index"] <= len(applied):
                self.results[int(read["value"])] = values[-1] if values else ""
                self.confirmed[name].remove(read)

    def committed(self, name):
        view = self.views[name]
        return view["log"][: view["commit"]]

    def members(self, name, kind):
        """Return the ``voters``, ``outgoing`` voters or ``learners`` that a node has applied."""
        return sorted(f"n{number}" for number in self.views[name]["members"].get(kind) or ())

    @property
    def leaders(self):
        return [name for name, view in self.views.items() if view["role"] == "leader"]

    def reaches(self, source, name):
        return self.views[name]["up"] and (source in self.side) == (name in self.side)

    def deliver(self, among):
        """Deliver the messages between some nodes, and those that they cause. Lose all others."""
        while self.in_flight:
            message = self.in_flight.popleft()
            source = f"n{message['from']}"
            name = f"n{message['to']}"
            if source in among and name in among and self.reaches(source, name):
                self.step(name, "receive", message=message)
                self.delivered.add(message["type"])
            if message["type"] == "MsgSnap" and self.views[name]["commit"] < len(message["snapshot"]):
                # A node rejects a snapshot from before it was added, so the next attempt needs a new one.
                self.step(source, "compact")
                self.step(source, "unsent", to=message["to"])

    def _repeat_heartbeats(self, senders, among):
        self.deliver(among)
        for _ in range(MAX_ROUNDS):
            before = dict(self.states)
            for name in self.leaders:
                if name in senders:
                    self.step(name, "beat")
                    self.deliver(among)
            if self.states == before:
                return
        raise AssertionError("the nodes do not settle")

    # The verbs of Cluster

    def settle(self):
        self._repeat_heartbeats(self.views, self.views)
        for name in self.views:
            self._answer_reads(name)

    def replicate(self, name, to):
        self._repeat_heartbeats([name], [name, *to])

    def time_out(self, name):
        assert self.step(name, "campaign")

    def expire_lease(self, *names):
        for name in names:
            self.step(name, "lease")

    def check_quorum(self, leader):
        heard = [
            name
            for name in self.views
            if self.reaches(leader, name) and self.views[name]["term"] <= self.views[leader]["term"]
        ]
        assert self.step(leader, "quorum", heard=[*map(number_of, heard)])

    def request(self, name):
        self.writes += 1
        assert self.step(name, "propose", value=f"v{self.writes}")

    def read(self, name):
        context = str(len(self.results))
        self.results.append(None)
        assert self.step(name, "ask", value=context)

    def change_configuration(self, voters, learners, *, leader):
        old_voters = {*self.members(leader, "voters")}
        old_learners = {*self.members(leader, "learners")}
        steps = {
            "v": {*voters} - old_voters,
            "l": {*learners} - old_learners,
            "r": (old_voters | old_learners) - {*voters, *learners},
        }
        change = " ".join(f"{kind}{number_of(name)}" for kind in steps for name in sorted(steps[kind]))
        assert self.step(leader, "change", value=change)

    def compact(self, name):
        self.step(name, "compact")  # it may have done so already, to resend a snapshot

    def transfer(self, to, *, leader):
        assert self.step(leader, "transfer", to=number_of(to))

    def abort_transfer(self, leader):
        assert self.step(leader, "quorum", heard=[*map(number_of, self.views)])

    def crash(self, name):
        self.confirmed[name].clear()
        assert self.step(name, "crash")

    def restart(self, name):
        assert self.step(name, "restart")

    def partition(self, side):
        self.side = {*side}

    def heal(self):
        self.side = set()
