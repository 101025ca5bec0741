"""Calm search: the exchanges that a state can begin, and one of the states that look alike after them."""

from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.search.compiled.kernels.dispatch import kernel, part
from seatrial.checker.search.compiled.kernels.exchange import (
    CHOICES,
    END,
    KEPT,
    LATE,
    MARKS,
    ORIGIN,
    TAKEN,
    exchange,
    tell_state,
    turn,
)
from seatrial.checker.search.compiled.kernels.hashing import place_of, remember
from seatrial.checker.search.compiled.kernels.program import (
    DISABLED,
    GOLDEN,
    NO_MESSAGE,
    ONE,
    PATIENT,
    PROCESS,
    UNKNOWN,
    URGENT,
    ZERO,
)
from seatrial.checker.search.compiled.kernels.steps import hurries
from seatrial.checker.search.compiled.kernels.walk import mixed

MOST_CHOICES = 31
"""In one step, of three options at most: as many as one number has room for."""

AT, KIND, WHICH, FIXED, CHOSEN, LOCAL, EVENT, TASK = range(8)
"""A task: from the state `AT`, by an action of a kind, all steps whose first choices are the `FIXED` ones of
those `CHOSEN`. It waits for the reaction of a local state to an event, or for room: then `LOCAL` is -1."""


class Looks(NamedTuple):
    """How values look, as numbers: first roughly, then in all but their names."""

    of_locals: Any
    """uint64 [locals, 2]."""
    of_messages: Any
    """uint64 [messages, 2]."""
    destinations: Any
    """int64 [messages]: the place of a process."""
    twins: Any
    """int64 [static aids]: the last action before it that is the same at another process, or -1."""


@part
def _begin(p, x, looks, level, at):
    """Put a state, the one with the number `at` in its level, into `here`."""
    width = level.shape[1] - len(x.marks)
    for i in range(x.here.shape[1]):
        x.here[0, i] = level[at, i] if i < width else NO_MESSAGE
    for j in range(p.processes):
        x.current[j] = level[at, j]
        x.alike[j] = looks.of_locals[level[at, j], 0]
    for i in range(MARKS):
        x.marks[i] = level[at, width + i]
    x.marks[ORIGIN], x.marks[TAKEN] = at, 0
    x.at[END] = p.processes
    while x.at[END] < width and level[at, x.at[END]] >= 0:
        x.at[END] += 1
    x.at[KEPT], x.at[CHOICES] = x.at[END] - p.processes, 0


@part
def _waits(p, x, kind):
    """Return whether a kind waits for an urgent action that is enabled in `here`: 1, 0 or UNKNOWN."""
    if p.kinds[kind, 3] != PATIENT:
        return 0
    return hurries(p, x.here, 0, x.current, x.sends, x.used, x.result)


@part
def _look_of(p, x, looks, closely, salt):
    """Return the number of how `here` looks: whoever is in which state."""
    total = salt
    for j in range(p.processes):
        total += mixed(looks.of_locals[x.here[0, j], closely])
    for j in range(p.processes, x.at[END]):
        total += mixed(looks.of_messages[x.here[0, j], closely] + GOLDEN)
    return mixed(total) | ONE


@part
def _keep(p, x, looks, depth, known, made):
    """Append `here` to the states that were `made`, unless it is known, or looks like one of this depth."""
    state = _look_of(p, x, looks, 1, np.uint64(x.marks[LATE]))
    look = _look_of(p, x, looks, 0, np.uint64(depth) * GOLDEN)
    if known.table[place_of(known.table, state)] != ZERO:
        return
    if remember(made, look):
        remember(known, state)
        row = made.rows[made.state[1] - 1]
        width = len(row) - len(x.marks)
        for i in range(len(row)):
            row[i] = x.here[0, i] if i < width else x.marks[i - width]


@part
def _is_full(room, again, left, made, news):
    """Return whether there is room for one task more, but for no step."""
    return (
        left + 1 >= len(again)
        or made.state[1] == len(made.pending)
        or news.state[1] + room > len(news.pending)
    )


@part
def _go_on(p, x, looks, level, task, most_late, prompt, depth, room, again, left, known, made, news, count):
    """Take the steps of a task; return how many tasks are left to do again: what waits is put there."""
    at, kind, which = task[AT], task[KIND], task[WHICH]
    is_about = p.kinds[kind, 0] >= 0
    aid = p.about[level[at, which], p.kinds[kind, 0]] if is_about else which
    for i in range(MOST_CHOICES):
        x.choices[i] = (task[CHOSEN] >> (2 * i)) & 3
    more = aid >= 0
    while more:
        fixed, x.result[1] = task[FIXED], -1
        is_full = _is_full(room, again, left, made, news)
        got = UNKNOWN
        if not is_full:
            _begin(p, x, looks, level, at)
            got = _waits(p, x, kind)
            if got == 1:
                break
            if got == 0:
                got = exchange(
                    p, x, aid, which if is_about else -1, looks.destinations, most_late, prompt, news
                )
            fixed = max(fixed, x.at[CHOICES])
        if got == UNKNOWN:
            again[left, AT], again[left, KIND], again[left, WHICH], again[left, FIXED] = (
                at,
                kind,
                which,
                fixed,
            )
            again[left, CHOSEN] = 0
            for i in range(MOST_CHOICES):
                again[left, CHOSEN] |= x.choices[i] << (2 * i)
            again[left, LOCAL], again[left, EVENT] = x.result[1], x.result[2]
            left += 1
            if is_full:
                break
        elif got != DISABLED:
            count[1] += 1
            tell_state(p, x, news, level[at])
            _keep(p, x, looks, depth, known, made)
        more = turn(x, task[FIXED])
    return left


@part
def _has_twin(p, looks, level, at, aid):
    """Return whether an action before this one is the same, at a process that looks alike."""
    mine = looks.of_locals[level[at, p.actions[aid, PROCESS]], 0]
    twin = looks.twins[aid]
    while twin >= 0:
        if looks.of_locals[level[at, p.actions[twin, PROCESS]], 0] == mine:
            return True
        twin = looks.twins[twin]
    return False


@kernel
def calm(p, x, looks, level, cursor, tasks, most_late, depth, room, again, known, made, news, count):
    """Do the tasks, then go through a level from the `cursor` on, as far as there is room.

    One step may bring so much news as `room` says. Returns how many tasks there are to do `again`; `count`
    has how many were done, and how many steps there were.
    """
    left, prompt = 0, 0
    for kind in range(p.kinds.shape[0]):
        if p.kinds[kind, 3] == URGENT:
            prompt = 1
    width = level.shape[1] - len(x.marks)
    while not _is_full(room, again, left, made, news):
        if count[0] < len(tasks):
            task = tasks[count[0]]
            count[0] += 1
            left = _go_on(
                p, x, looks, level, task, most_late, prompt, depth,
                room, again, left, known, made, news, count,
            )  # fmt: skip
            continue
        at, kind = cursor[AT], cursor[KIND]
        if at == len(level):
            break
        if kind == p.kinds.shape[0]:
            cursor[AT], cursor[KIND] = at + 1, 0
            continue
        is_about = p.kinds[kind, 0] >= 0
        first, last = (p.processes, width) if is_about else (p.kinds[kind, 1], p.kinds[kind, 2])
        which = max(cursor[WHICH], first)
        if which >= last or (is_about and level[at, which] < 0):
            cursor[KIND], cursor[WHICH] = kind + 1, 0
            continue
        cursor[WHICH] = which
        if is_about or not _has_twin(p, looks, level, at, which):
            left = _go_on(
                p, x, looks, level, cursor, most_late, prompt, depth,
                room, again, left, known, made, news, count,
            )  # fmt: skip
        cursor[WHICH] += 1
    return left
