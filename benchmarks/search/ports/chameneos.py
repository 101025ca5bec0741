"""Creatures that change colour when two of them meet (Examples Chameneos/Chameneos.cfg)."""

from seatrial import Process, Shared, System, choose, initially, may, require, scenario

COLOURS = ("blue", "red", "yellow")


def complement(first, second):
    if first == second:
        return first
    return next(colour for colour in COLOURS if colour not in (first, second))


class Mall(Shared):
    limit: int
    colours: list[str]
    met: list[int]
    waiting = None
    meetings = 0


class Creature(Process):
    mall: Mall
    me: int

    @initially
    def hatch(self):
        self.mall.colours[self.me] = choose(COLOURS)

    @may
    def meet(self):
        mall = self.mall
        require(mall.colours[self.me] != "faded")
        if mall.waiting is None:
            if mall.meetings < mall.limit:
                mall.waiting = self.me
            else:
                mall.colours[self.me] = "faded"
        else:
            require(mall.waiting != self.me)
            colour = complement(mall.colours[self.me], mall.colours[mall.waiting])
            for creature in (self.me, mall.waiting):
                mall.colours[creature] = colour
                mall.met[creature] += 1
            mall.waiting = None
            mall.meetings += 1


@scenario
def chameneos(creatures=4, meetings=4):
    mall = Mall(limit=meetings, colours=["blue"] * creatures, met=[0] * creatures)
    return System(mall=mall, creatures=[Creature(me=me) for me in range(creatures)])


@chameneos.always
def each_meeting_counts_twice(mall):
    return mall.meetings < mall.limit or sum(mall.met) == 2 * mall.limit
