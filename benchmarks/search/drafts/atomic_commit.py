"""Non-blocking atomic commitment with a failure detector (after tlaplus/Examples, nbacg_guer01)."""

from collections import Counter

from seatrial import Process, Shared, System, choose, initially, may, require, scenario


class Votes(Shared):
    def __init__(self):
        self.sent = {"yes": 0, "no": 0}
        self.half_sent = {"yes": 0, "no": 0}


class Site(Process):
    votes: Votes

    def __init__(self, sites):
        self.sites = sites
        self.status = "yes"
        self.suspects = False
        self.received = Counter(yes=0, no=0)

    @initially
    def make_up_its_mind(self):
        self.status = choose(["yes", "no"])
        self.suspects = choose([False, True])

    @may
    def fail(self):
        require(self.status != "failed")
        if self.status in self.votes.half_sent:
            self.votes.half_sent[self.status] += 1
        self.status = "failed"

    @may
    def vote(self):
        require(self.status in {"yes", "no"})
        if self.suspects:
            self.status = "aborted"
        else:
            self.votes.sent[self.status] += 1
            self.status = "sent"

    @may
    def hear(self):
        require(self.status == "sent")
        vote = choose(["yes", "no"])
        require(self.received[vote] < self.votes.sent[vote] + self.votes.half_sent[vote])
        self.received[vote] += 1

    @may
    def decide(self):
        require(self.status == "sent")
        require(self.received["no"] or self.received["yes"] >= self.sites)
        self.status = "aborted" if self.received["no"] else "committed"


@scenario
def atomic_commit(n=3):
    return System(votes=Votes(), sites=[Site(n) for _ in range(n)])


@atomic_commit.always
def agreement(sites):
    return not {"committed", "aborted"} <= {site.status for site in sites}
