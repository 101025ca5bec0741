"""A saga: a journey is booked step by step, and if a step fails, those before it are cancelled.

No lock spans the steps. Each request is retried until it is answered, so a duplicate may arrive after the
cancellation. A service must therefore refuse to book again once it has cancelled.
"""

from seatrial import Durable, Process, System, may, require, scenario, will


class Service(Process):
    state: Durable[str] = "free"

    @may
    def sell_out(self):
        require(self.state == "free")
        self.state = "full"

    def book(self, saga):
        if self.state == "free":
            self.state = "booked"
        saga.answer(self, self.state == "booked")

    def cancel(self, saga):
        self.state = "cancelled"
        saga.confirm(self)


class Saga(Process):
    services: list[Service]
    booked: Durable[int] = 0
    has_failed: Durable[bool] = False

    @will
    def take_the_next_step(self):
        if self.has_failed and self.booked:
            self.services[self.booked - 1].cancel(self)
        if not self.has_failed and self.booked < len(self.services):
            self.services[self.booked].book(self)

    def answer(self, service, is_booked):
        if not self.has_failed and self.services.index(service) == self.booked:
            self.booked += is_booked
            self.has_failed = not is_booked

    def confirm(self, service):
        if self.services.index(service) == self.booked - 1:
            self.booked -= 1

    def is_over(self):
        return self.booked == (0 if self.has_failed else len(self.services))


@scenario
def my_saga(services=2, crashes=1):
    """A journey needs all its services, and each may be sold out."""
    group = [Service() for _ in range(services)]
    return System(saga=Saga(), services=group, crashes=crashes, merge_messages=True)


@my_saga.always
def all_or_nothing(saga, services):
    """When the saga is over, all services are booked, or none is."""
    booked = [service for service in services if service.state == "booked"]
    return not saga.is_over() or len(booked) == saga.booked


@my_saga.sometimes
def cancelled(service: Service):
    """A step is compensated."""
    return service.state == "cancelled"


@my_saga.eventually
def it_ends(saga):
    """The saga eventually completes or rolls back."""
    return saga.is_over()


class Reopening(Service):
    """A cancelled service can be booked again, even by a delayed duplicate."""

    def cancel(self, saga):
        self.state = "free"
        saga.confirm(self)


class Silent(Service):
    """A service that is sold out does not answer."""

    def book(self, saga):
        require(self.state != "full")
        super().book(saga)


class Forgetful(Saga):
    """The saga's progress is lost in a crash."""

    booked: int = 0


class Impatient(Saga):
    """A failed step ends the saga without cancelling the earlier steps."""

    def answer(self, service, is_booked):
        super().answer(service, is_booked)
        if self.has_failed:
            self.booked = 0


MUTANTS = {
    Reopening: all_or_nothing,
    Silent: it_ends,
    Forgetful: all_or_nothing,
    Impatient: all_or_nothing,
}
