"""Models that are slow, endless or unbounded, for overrun.py."""

from seatrial import Process, System, may, scenario


class Counter(Process):
    """Counts without a bound."""

    n: int = 0

    @may
    def increment(self) -> None:
        self.n += 1


class SlowCounter(Counter):
    """Takes tens of milliseconds per step."""

    @may
    def increment(self) -> None:
        self.n += min(range(1, 2_000_000))


@scenario
def counters(count: int = 8) -> System:
    return System(counters=[Counter() for _ in range(count)])


@scenario
def slow() -> System:
    return System(counters=[SlowCounter() for _ in range(30)])


@scenario
def liveness() -> System:
    return System(counters=[Counter() for _ in range(7)], limits={"counters.n": 8})


@liveness.always_eventually
def is_natural(counter: Counter) -> bool:
    return counter.n >= 0


@scenario
def endless_construction() -> System:
    while True:
        pass


@scenario
def endless_property() -> System:
    return System(counter=Counter(), limits={"counter.n": 2})


endless_goal = scenario(endless_property.make)


@endless_goal.eventually
@endless_property.always
def spins(counter: Counter) -> bool:
    while counter.n:
        pass
    return True
