"""Leader leases with clock skew: two servers never lead at once, although each uses its own clock.

Clocks are off by up to `DRIFT`, so a leader steps down that long before its lease expires. This needs no
messages, so a leader can serve reads locally.
"""

from typing import Literal

from seatrial import Process, Shared, System, may, require, scenario

LENGTH, DRIFT = 3, 1


class Time(Shared):
    now = 0


class Granter(Process):
    time: Time
    expires = 0

    @may
    def let_time_pass(self):
        self.time.now += 1

    def ask(self, server):
        require(self.time.now >= self.expires)
        self.expires = self.time.now + LENGTH
        server.lead(self.expires)


class Server(Process):
    time: Time
    granter: Granter
    error = 0  # the offset of its clock
    until = -DRIFT  # no lease yet

    @may
    def drift(self, error: Literal[-1, 0, 1]):
        self.error = error

    @may
    def ask_for_the_lease(self):
        self.granter.ask(self)

    def lead(self, expires):
        self.until = expires - DRIFT

    def leads(self, now):
        return now + self.error < self.until


@scenario
def leader_lease(until=6):
    """Two servers lead in turn, each by its own clock."""
    limits = {"time.now": until, "copies": 1}
    return System(time=Time(), granter=Granter(), servers=[Server(), Server()], limits=limits)


@leader_lease.always
def one_leader(a: Server, b: Server, time):
    """Two servers never believe at once that they lead."""
    return not (a.leads(time.now) and b.leads(time.now))


@leader_lease.sometimes
def both_have_led(a: Server, b: Server):
    """Both servers have held the lease."""
    return min(a.until, b.until) > 0


class Punctual(Server):
    """A server ignores clock skew and leads until the lease expires."""

    def lead(self, expires):
        self.until = expires


class Late(Server):
    """A server times the lease from its arrival instead of from when it was granted."""

    def lead(self, expires):
        self.until = self.time.now + LENGTH - DRIFT


leader_lease.wide = {"until": 15}  # fuzzing also tries these bounds

MUTANTS = {Punctual: one_leader, Late: one_leader}
