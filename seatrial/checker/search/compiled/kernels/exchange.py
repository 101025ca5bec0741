"""Exchanges: an action and all that follows from it, as some processes are reached and some messages late.

A row is a state, as in `program`, with the late messages only; `MARKS` say what stands behind them. What is
`news` has a row, too: what is met for the first time, and how.

Loops stand where a slice could be assigned: that takes seconds to compile.
"""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.search.compiled.kernels.dispatch import part
from seatrial.checker.search.compiled.kernels.hashing import key_of, remember
from seatrial.checker.search.compiled.kernels.program import (
    CONSUMED,
    DISABLED,
    FIRST,
    GOLDEN,
    LAST,
    NO_MESSAGE,
    ONE,
    UNKNOWN,
)
from seatrial.checker.search.compiled.kernels.steps import add, attempt
from seatrial.checker.search.compiled.kernels.walk import mixed

MOST_ACTIONS = 32
"""In one step; what is still on its way then is lost."""

LATE, LOST, ORIGIN, TAKEN, MARKS = range(5)
"""Behind the messages: how many were late, and lost, in the whole run; the number of the state before in its
level; how many actions led from there to here. Those follow."""

WHAT, ONE_OF, OTHER, ABOUT = range(4)
"""What a piece of news is about, with the numbers of one or two values; then `MARKS`, actions and locals."""

A_STEP, A_MESSAGE, A_PAIR, AN_ALL = range(4)

END, KEPT, CHOICES = range(3)
"""In `Exchange.at`: where the messages in `here` end, how many are late, how many choices there were."""


class Exchange(NamedTuple):
    """A step while it lasts. `here` is a row, with the late messages first, then those on their way."""

    here: Any
    current: Any
    sends: Any
    used: Any
    result: Any
    alike: Any
    reached: Any
    marks: Any
    at: Any
    choices: Any
    options: Any


@part
def _tell(x, news, what, one, other, key):
    """Write down what is met for the first time."""
    key = mixed(key + np.uint64(what + 1) * GOLDEN) | ONE
    if remember(news, key):
        row = news.rows[news.state[1] - 1]
        row[WHAT], row[ONE_OF], row[OTHER] = what, one, other
        for i in range(len(x.marks)):
            row[ABOUT + i] = x.marks[i]
        for j in range(len(x.current)):
            row[ABOUT + len(x.marks) + j] = x.current[j]


@part
def _tell_step(p, x, news, aid, sent):
    """Write down what the properties over steps, single processes and messages have not seen yet."""
    for i in range(p.actions[aid, FIRST], p.actions[aid, LAST]):
        old, new = x.here[0, p.parts[i, 0]], x.current[p.parts[i, 0]]
        if old != new:
            _tell(x, news, A_STEP, old, new, key_of(old, new))
    for i in range(sent):
        _tell(x, news, A_MESSAGE, x.sends[i], 0, np.uint64(x.sends[i]))


@part
def tell_state(p, x, news, before):
    """Write down what the properties over several processes have not seen yet."""
    for j in range(p.processes):
        a = p.faces[x.current[j]]
        if x.current[j] == before[j] or a < 0:
            continue
        for k in range(p.processes):
            b = p.faces[x.current[k]]
            if k != j and b >= 0:
                _tell(x, news, A_PAIR, a, b, key_of(a, b))
                _tell(x, news, A_PAIR, b, a, key_of(b, a))
    for view in range(p.views.shape[1]):
        key = np.uint64(view) * GOLDEN
        for j in range(p.processes):
            key += p.views[x.current[j], view]
        _tell(x, news, AN_ALL, view, 0, key)


@part
def _remove(x, place):
    """Take a message out of `here`."""
    for i in range(place, x.at[END] - 1):
        x.here[0, i] = x.here[0, i + 1]
    x.at[END] -= 1
    x.here[0, x.at[END]] = NO_MESSAGE


@part
def _take(p, x, aid, place, news):
    """Take an action, about the message at a place or none: 1, DISABLED (or beyond a bound), or UNKNOWN."""
    sent = attempt(p, x.here, 0, aid, x.current, x.sends, x.used, x.result)
    if sent < 0:
        return sent
    removed = p.actions[aid, CONSUMED]
    beyond = x.result[0] != 0 or x.marks[TAKEN] == MOST_ACTIONS
    sent, copies = add(x.here, 0, p.processes, x.at[END], removed, p.bag, x.sends, sent)
    beyond |= copies > p.copies > 0
    after = x.at[END] - p.processes + sent - (removed >= 0)
    beyond |= p.capacity >= 0 and after + x.marks[LOST] > p.capacity
    if beyond or p.processes + after + 1 > x.here.shape[1]:
        for j in range(p.processes):
            x.current[j] = x.here[0, j]
        return DISABLED
    x.marks[MARKS + x.marks[TAKEN]] = aid
    x.marks[TAKEN] += 1
    _tell_step(p, x, news, aid, sent)
    for j in range(p.processes):
        x.here[0, j] = x.current[j]
    if removed >= 0:
        _remove(x, place)
    for i in range(sent):
        x.here[0, x.at[END]] = x.sends[i]
        x.at[END] += 1
    return 1


@part
def _arrive(p, x, place, process, news):
    """Let a message arrive, by the first action about it at its destination that is enabled; as `_take`."""
    message = x.here[0, place]
    while True:
        got, aid = DISABLED, -1
        for kind in range(p.kinds.shape[0]):
            aid = p.about[message, p.kinds[kind, 0]] if p.kinds[kind, 0] >= 0 else -1
            is_there = False
            for i in range(p.actions[aid, FIRST] if aid >= 0 else 0, p.actions[aid, LAST] if aid >= 0 else 0):
                is_there |= p.parts[i, 0] == process
            if is_there:
                got = _take(p, x, aid, place, news)
                if got != DISABLED:
                    break
        # What is only looked at stays, and arrives once more.
        if got < 0 or p.actions[aid, CONSUMED] >= 0:
            return got


@part
def _choose(x, options):
    """Return which of the options is taken this time."""
    if options == 1 or x.at[CHOICES] == len(x.choices):
        return 0
    x.options[x.at[CHOICES]] = options
    x.at[CHOICES] += 1
    return x.choices[x.at[CHOICES] - 1]


@part
def turn(x, fixed):
    """Go on to the next choices, the last one first; return whether there are any, but for the fixed ones."""
    for i in range(x.at[CHOICES] - 1, fixed - 1, -1):
        x.choices[i] += 1
        if x.choices[i] < x.options[i]:
            return True
        x.choices[i] = 0
    return False


@part
def exchange(p, x, aid, place, destinations, most_late, prompt, news):
    """Take an action in `here`, and let arrive what follows; as `_take`."""
    got = _take(p, x, aid, place, news)
    if got < 0:
        return got
    if place >= 0 and p.actions[aid, CONSUMED] >= 0:
        x.at[KEPT] -= 1
    for j in range(p.processes):
        x.reached[j] = prompt
    for i in range(p.actions[aid, FIRST], p.actions[aid, LAST]):
        x.reached[p.parts[i, 0]] = 1
    while p.processes + x.at[KEPT] < x.at[END]:
        place = p.processes + x.at[KEPT]
        process = destinations[x.here[0, place]]
        can_wait = x.marks[LATE] < most_late and not prompt
        is_open = x.reached[process] == 0
        chosen = _choose(x, 1 + is_open + can_wait)
        if can_wait and chosen == 1 + is_open:
            x.at[KEPT] += 1
            x.marks[LATE] += 1
            continue
        if is_open:
            x.reached[process] = 1
            if chosen == 1:
                # Nor are those that look like it: how many of them are reached matters, not which.
                for j in range(p.processes):
                    if x.alike[j] == x.alike[process] and (x.reached[j] == 0 or j == process):
                        x.reached[j] = -1
        got = _arrive(p, x, place, process, news) if x.reached[process] == 1 else DISABLED
        if got == UNKNOWN:
            return got
        if got == DISABLED:
            _remove(x, place)
            x.marks[LOST] += 1
    return 1
