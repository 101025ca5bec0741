"""The tables: numbers for the values of a system, and its reactions, each asked for once."""

from bisect import insort
from collections.abc import Hashable, Iterable
from functools import cache
from hashlib import blake2b
from typing import Any

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, Growing, KeyMap
from seatrial.checker.search.compiled.fingerprints import Numbered
from seatrial.checker.search.compiled.kernels.program import (
    BUCKET_SHIFT,
    CONSUMED,
    COPIES_BIT,
    DISABLED,
    FIRST,
    GOLDEN,
    IN_FLIGHT_BIT,
    LAST,
    LOWER_HALF,
    MARKS,
    MOVES,
    NO_MESSAGE,
    OFFER,
    OTHER,
    PACE,
    PASSED,
    PATIENT,
    PLAIN,
    PROCESS,
    PROGRESS,
    REPEATS,
    RESTS,
    SINGLE,
    TAKES,
    UNKNOWN,
    UNSURE,
    URGENT,
    Program,
)
from seatrial.checker.search.compiled.limits import check_bounds, check_parts, check_sends
from seatrial.checker.search.compiled.symmetry import Renaming, check_symmetric
from seatrial.core.encoding import holds
from seatrial.core.network import order_of
from seatrial.core.process import Event, Local, Message, Outcome, Passed, ProcessId, exceeded
from seatrial.core.property import Property, Shape
from seatrial.core.system import About, Action, System, World

COLUMNS = 256
"""So many events of a process have a column each, at four bytes for each local state."""


class Tables:
    """Numbers for local states, messages, events and actions, and what the model said of them.

    `locals` and `messages` give the value for a number. A local state is numbered with its process:
    `numbers` gives its number for the place of the process and the state.
    The arrays that only grow have the names that `Program` has for them.
    """

    def __init__(self, system: System, properties: Iterable[Property], names: tuple[Renaming, ...]) -> None:
        self.system = system
        self.renamings = names
        self.locals: list[Local] = []
        self.messages: list[Message] = []
        self.actions: list[Action] = []
        self.faces: list[Local] = []
        """For each face, which is what the properties over pairs see of a local state, one that has it."""
        self.bounds = {"in-flight": IN_FLIGHT_BIT, "copies": COPIES_BIT}
        self._asked_renamed = 0
        self.most_parts = 1
        properties = tuple(properties)
        self.views = _alike(stated for stated in properties if stated.shape is Shape.ALL)
        """The properties over all processes, those together that see the same of a local state."""
        self._pairs = _alike(stated for stated in properties if stated.shape is Shape.PAIR)
        self._steps = tuple(stated.of for stated in properties if stated.shape is Shape.STEP)
        self._place = {process: place for place, process in enumerate(system.processes)}
        self.numbers: dict[tuple[int, Local], int] = {}
        self._message_numbers: dict[Message, int] = {}
        self._face_numbers: dict[Hashable, int] = {}
        self.events: list[tuple[ProcessId, Event]] = []
        self._event_numbers: dict[tuple[ProcessId, Event], int] = {}
        self._passed_numbers: dict[Event, int] = {}
        self._columns = [0] * len(system.processes)  # how many columns of `dense` are in use
        self._outcome_before: list[int] = []
        self._exceeded: list[int | None] = []  # of each local state the bounds that it is beyond, once known
        self._sent: dict[tuple[tuple[Message, ...], Event], tuple[int, int]] = {}
        self._most_sends = 0
        self._answers = blake2b()  # of every question and its outcome, in order
        self.numbered = Numbered()
        self._number_of = cache(self.numbered.number_of)
        self._map = KeyMap(np.int32)
        self.in_order: list[int] = []  # the numbers of the messages, in the order of the messages
        self._ranks: Array = np.zeros(1, np.int32)

        static = sum(len(actions) for actions, about in system.menu if about is None)
        abouts = sum(about is not None for _, about in system.menu)
        words = max(1, -(-static // 64))
        self._grown = {
            "about": Growing(np.int32, max(1, abouts)),
            "actions": Growing(np.int64, Program.WIDTHS["actions"]),
            "parts": Growing(np.int32, Program.WIDTHS["parts"]),
            "offers": Growing(np.uint64, words * OFFER),
            "slots": Growing(np.int32),
            "dense": Growing(np.int32, 16, fill=UNKNOWN),
            "outcomes": Growing(np.int32, Program.WIDTHS["outcomes"]),
            "weights": Growing(np.uint64, Program.WIDTHS["weights"]),
            "taken": Growing(np.uint8),
            "sent": Growing(np.int32),
            "local_numbers": Growing(np.uint64, 2 * len(names)),
            "message_numbers": Growing(np.uint64, 2 * len(names)),
            "local_seen": Growing(np.uint8),
            "message_seen": Growing(np.uint8),
            "steps_watched": Growing(np.uint8),
            "faces": Growing(np.int32),
            "views": Growing(np.uint64, len(self.views)),
        }
        self._abouts: list[tuple[About, int]] = []  # each with its pace
        self._kinds = self._compile_menu()
        self._segments = self._join(self._kinds)
        self._begins, self._static = self._compile_static()
        self._offers = [self._offers_of(place) for place in range(len(system.processes))]
        self.program = self._make_program()

    # What the tables know

    def row_of(self, world: World, width: int) -> Array:
        """Return a state as a row."""
        row = np.full(width, NO_MESSAGE, np.int32)
        numbers = [self._number_local(place, local) for place, local in enumerate(world.locals)]
        numbers += map(self._number_message, world.messages)
        row[: len(numbers)] = numbers
        self.program = self._make_program()
        return row

    def world_of(self, row: Array) -> World:
        """Return the state that a row stands for."""
        processes = len(self.system.processes)
        local_states = tuple(self.locals[number] for number in row[:processes])
        return self.system.world(
            local_states, tuple(self.messages[number] for number in row[processes:] if number >= 0)
        )

    def bounds_in(self, mask: int) -> tuple[str, ...]:
        """Name the bounds of a mask."""
        return tuple(sorted(name for name, bit in self.bounds.items() if mask & bit))

    def step_of(self, outcome: int) -> tuple[int, int]:
        """Return the local states before and after an outcome."""
        return self._outcome_before[outcome], int(self.program.outcomes[outcome, 0])

    def watched_steps(self, outcomes: list[int]) -> list[int]:
        """Return keys of the local states before and after outcomes, where a property watches the change."""
        before = np.array([self._outcome_before[one] for one in outcomes], np.int64)
        after = self.program.outcomes[outcomes, 0]
        is_watched = (before != after) & (self.program.steps_watched[before] != 0)
        keys: list[int] = ((before << 32 | after) + 1)[is_watched].tolist()
        return keys

    def rests(self) -> Array:
        """Return for each local state words with a bit for each action that is known to change nothing."""
        return np.ascontiguousarray(self.program.offers[: len(self.locals), RESTS::OFFER])

    def view_keys(self, view: int, rows: Array) -> Array:
        """Return for the local states of each row what a property sees of them, as the kernels reckon it."""
        with np.errstate(over="ignore"):
            numbers = self.program.views[rows, view].sum(axis=1, dtype=np.uint64)
            keys = numbers + np.uint64(view + 1) * GOLDEN
        return np.where(keys == 0, np.uint64(1), keys)

    def is_symmetric(self, world: World) -> bool:
        """Return whether every renaming leaves a state as it is."""
        row = self.row_of(world, len(world.locals) + len(world.messages))
        totals = self._sums_of(row[None])[0, ::2]
        return bool((totals == totals[0]).all())

    def prints_of(self, rows: Array) -> tuple[Array, Array]:
        """Return the fingerprint and the bucket of each row: the least under all renamings."""
        sums = self._sums_of(rows)
        least = 2 * sums[:, ::2].argmin(axis=1)
        each = np.arange(len(rows))
        buckets = (sums[each, least + 1] & LOWER_HALF) >> BUCKET_SHIFT
        return np.maximum(sums[each, least], 1), buckets.astype(np.uint16)

    def _sums_of(self, rows: Array) -> Array:
        """Return both sums of each row for each renaming."""
        processes = len(self.system.processes)
        messages = rows[:, processes:]
        numbers = self.program.message_numbers[messages] * (messages >= 0).astype(np.uint64)[:, :, None]
        sums: Array = self.program.local_numbers[rows[:, :processes]].sum(axis=1, dtype=np.uint64)
        sums += numbers.sum(axis=1, dtype=np.uint64)
        return sums

    def digest(self) -> str:
        """Return a text that is the same if all values and bounds have the same numbers."""
        return _digest(repr(self.bounds), map(self._used, ("local_numbers", "message_numbers")))

    def behaviour_digest(self) -> str:
        """Digest all that decides which steps the kernels take and what they show to the properties.

        A checkpoint is trusted if this is unchanged, so it must cover every such input of `Program`. It
        covers no name.
        """
        program = self.program
        whole = ("local_numbers", "message_numbers", "about", "outcomes", "sent", "steps_watched", "faces")
        arrays = [*map(self._used, whole), program.kinds, np.array(self.in_order, np.int64)]
        arrays += [self._used("actions")[:, [FIRST, LAST, CONSUMED, PACE]], self._used("parts")[:, :2]]
        for view in self._used("views").T:  # which local states look alike
            _, first, inverse = np.unique(view, return_index=True, return_inverse=True)
            arrays.append(first[inverse])
        network = bool(program.bag), program.capacity, program.copies
        return _digest(repr((program.processes, network, self._answers.hexdigest())), arrays)

    def faults_digest(self) -> str:
        """Digest which actions are faults, on which deadlocks depend. It is empty if none is."""
        progress = self._used("actions")[:, PROGRESS]
        return "" if progress.all() else _digest("faults", [progress])

    def _used(self, name: str) -> Array:
        return self._grown[name].array[: self._grown[name].size]

    def is_plain(self, local: int, event: int) -> bool:
        """Return whether a reaction gives nothing a number: all that it leads to has one."""
        process, asked = self.events[event]
        outcome = self.system.react(process, self.locals[local], asked)
        if outcome is None:
            return True
        after = self.numbers.get((self._place[process], outcome.local))
        sent = outcome.sends, outcome.passes
        return after is not None and self._exceeded[after] is not None and sent in self._sent

    # Filling them

    def fill(self, missing: Array) -> Array:
        """Ask the model for the reactions (local, event) that are missing; return local << 32 | event."""
        # Most batches are small: to sort a set takes less time than `np.unique`, which loads masked arrays.
        keys = np.array(sorted({*(missing[:, 0] << 32 | missing[:, 1]).tolist()}), np.int64)
        local_states, events = keys >> 32, keys & 0xFFFFFFFF
        outcomes = np.array(self._ask(local_states.tolist(), events.tolist()), np.int32)
        self._answers.update(keys.tobytes() + outcomes.tobytes())
        check_bounds(len(self.bounds))
        check_sends(self._most_sends, self.most_parts)
        columns = self._grown["slots"].array[events]
        has_column = columns >= 0
        if not has_column.all():
            self._map.put((keys[~has_column] + 1).astype(np.uint64), outcomes[~has_column])
        self.program = self._make_program()
        self.program.dense[local_states[has_column], columns[has_column]] = outcomes[has_column]
        kernels.learn(self.program, local_states, events, outcomes, self._begins, self._static)
        return keys

    def _ask(self, local_states: list[int], events: list[int]) -> list[int]:
        """Ask how each local state reacts to its event; return the numbers of the outcomes, or DISABLED."""
        react = self.system.react if len(self.renamings) == 1 else self._react_renamed
        numbers, append = [], self._grown["outcomes"].append
        for local, event in zip(local_states, events, strict=True):
            (process, asked), before = self.events[event], self.locals[local]
            outcome = react(process, before, asked)
            if outcome is None:
                numbers.append(DISABLED)
                continue
            after = (
                local if outcome.local is before else self._number_local(self._place[process], outcome.local)
            )
            if self._exceeded[after] is None:
                self._exceeded[after] = self._bounds_of(outcome.local)
            sent = outcome.sends, outcome.passes
            first, last = self._sent.get(sent) or self._number_sent(*sent)
            self._outcome_before.append(local)
            numbers.append(append((after, self._exceeded[after], first, last)))
        return numbers

    def _react_renamed(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if not self.system.trusts_symmetry:
            return check_symmetric(self.system, self.renamings[1:], process, local, event)
        # One renaming a question, each in its turn: all of them would take longer than the search.
        self._asked_renamed = self._asked_renamed % (len(self.renamings) - 1) + 1
        return check_symmetric(self.system, [self.renamings[self._asked_renamed]], process, local, event)

    def _bounds_of(self, local: Local) -> int:
        """Return the bounds that a local state is beyond, as a mask; a reaction led to it."""
        self.system.met.setdefault(local, local)
        beyond = exceeded(self.system.bounds, local)
        return sum(self.bounds.setdefault(name, 1 << len(self.bounds)) for name in beyond)

    def _number_sent(self, sends: tuple[Message, ...], passes: Event) -> tuple[int, int]:
        """Write down what a reaction sends and passes on; return the first and last + 1 of the messages."""
        self._most_sends = max(self._most_sends, len(sends))
        self.system.met.update(zip(sends, sends, strict=True))
        messages, sent = [*map(self._number_message, sends)], self._grown["sent"]
        first = sent.size
        for number in (*messages, self._number_passed(passes)):
            sent.append(number)
        found = self._sent[sends, passes] = first, first + len(messages)
        return found

    def _number_local(self, place: int, local: Local) -> int:
        number = self.numbers.get((place, local))
        return self._new_local(place, local) if number is None else number

    def _new_local(self, place: int, local: Local) -> int:
        number = self.numbers[place, local] = len(self.locals)
        process = self.system.processes[place]
        self.locals.append(local)
        self._exceeded.append(None)
        prints = [
            number
            for names in self.renamings
            for number in self.numbered.numbers_of(names.process(process), names.of(local))
        ]
        self.numbered.check(prints[0], (process, local))
        for name, value in {
            "local_numbers": prints,
            "steps_watched": isinstance(local, self._steps),
            "faces": self._number_face(local),
            "views": [self._number_of(process, *self._seen(alike[0], local)) for alike in self.views],
            "offers": self._offers[place],
        }.items():
            self._grown[name].append(value)
        return number

    def _seen(self, prop: Property, local: Local) -> tuple[Any, ...]:
        """Return what a property sees of a local state under each renaming.

        A property that looks at only one of several interchangeable processes must be evaluated again when
        another one changes, or its asymmetry would go unnoticed.
        """
        if len(self.renamings) == 1 or self.system.trusts_symmetry:
            return _seen(prop, local)
        return tuple(seen for names in self.renamings for seen in _seen(prop, names.of(local)))

    def _number_face(self, local: Local) -> int:
        """Return the number of a local state's face, -1 if no property over pairs looks at it."""
        face = tuple([self._seen(alike[0], local) for alike in self._pairs])
        if not any(face):
            return -1
        number = self._face_numbers.setdefault(face, len(self.faces))
        if number == len(self.faces):
            self.faces.append(local)
        return number

    def _offers_of(self, place: int) -> list[int]:
        """Return the bits of all static actions that begin with a process: none is known to be refused."""
        words = [0] * self._grown["offers"].array.shape[1]
        static = self._static[:, 0]
        for aid in static[self._grown["actions"].array[static, PROCESS] == place].tolist():
            words[aid // 64 * OFFER + TAKES] |= 1 << aid % 64
        words[MOVES::OFFER] = words[TAKES::OFFER]
        return words

    def _number_message(self, message: Message) -> int:
        if message in self._message_numbers:
            return self._message_numbers[message]
        number = self._message_numbers[message] = len(self.messages)
        self.messages.append(message)
        insort(self.in_order, number, key=lambda n: order_of(self.messages[n]))
        prints = [
            each
            for names in self.renamings
            for first, second in (self.numbered.numbers_of(names.of(message)),)
            for each in (first, second % 2**32 | 1 << 32 + number % MARKS)
        ]
        self.numbered.check(prints[0], message)
        self._grown["message_numbers"].append(prints)
        made = [(about(message), pace) for about, pace in self._abouts]
        aids = [-1 if action is None else self._number_action(action, pace) for action, pace in made]
        self._grown["about"].append(aids or [-1])
        return number

    def _number_action(self, action: Action, pace: int) -> int:
        check_parts(len(action.parts))
        first, columns = self._grown["parts"].size, []
        for process, event in action.parts:
            number = (
                PASSED if isinstance(event, Passed) else self._number_event(process, event, action.message)
            )
            columns.append(-1 if number == PASSED else self._grown["slots"].array[number])
            self._grown["parts"].append((self._place[process], number, columns[-1]))
        self.actions.append(action)
        repeats = len({process for process, _ in action.parts}) < len(action.parts)
        self.most_parts = max(self.most_parts, len(action.parts))
        check_sends(self._most_sends, self.most_parts)
        consumed, sums = NO_MESSAGE, [0, 0]
        if action.consumes and action.message is not None:
            consumed = self._message_numbers[action.message]
            sums = (-self._grown["message_numbers"].array[consumed, :2].view(np.int64)).tolist()
        more = UNSURE * (len(self.renamings) > 1) - (consumed >= 0)  # weights know no renaming
        kind = REPEATS if repeats else PLAIN if min(columns) >= 0 else OTHER
        if kind == PLAIN and len(columns) == 1 and not pace:
            kind = SINGLE
        begins = self._place[action.parts[0][0]], columns[0]
        return self._grown["actions"].append(
            (
                first,
                first + len(columns),
                consumed,
                kind,
                *begins,
                pace,
                *sums,
                more,
                not self.system.is_fault(action),
            )
        )

    def _number_event(self, process: ProcessId, event: Event, message: Message | None) -> int:
        number = self._event_numbers.get((process, event))
        if number is not None:
            return number
        number = self._event_numbers[process, event] = len(self.events)
        self.events.append((process, event))
        # Each gets a column, but what holds a message is one of many: where the columns end, it goes to
        # the map, which costs more to look into.
        column = self._columns[self._place[process]]
        if column >= COLUMNS and message is not None and holds(event, message):
            column = -1
        else:
            self._columns[self._place[process]] += 1
            self._grown["dense"].widen(column + 1)
        self._grown["slots"].append(column)
        return number

    def _number_passed(self, event: Event) -> int:
        """Return the number that an event which is passed on has at the first process."""
        if event not in self._passed_numbers:
            self._passed_numbers[event] = len(self.events)
            for process in self.system.processes:
                self.events.append((process, event))
                self._grown["slots"].append(-1)
        return self._passed_numbers[event]

    def _compile_menu(self) -> Array:
        kinds: list[tuple[int, int, int, int]] = []
        for kind, (static, about) in zip(self.system.kinds, self.system.menu, strict=True):
            pace = URGENT if kind.urgent else PATIENT if kind.patient else 0
            if about is not None:
                kinds.append((len(self._abouts), 0, 0, pace))
                self._abouts.append((about, pace))
                continue
            first = len(self.actions)
            for action in static:
                self._number_action(action, pace)
            kinds.append((-1, first, len(self.actions), pace))
        return np.array(kinds, np.int32).reshape(-1, Program.WIDTHS["kinds"])

    def _compile_static(self) -> tuple[Array, Array]:
        """Return the static actions by the events that they begin with, as `kernels.learn` takes them."""
        actions, parts = self._grown["actions"].array, self._grown["parts"].array
        static = [
            (parts[actions[aid, FIRST], 1], aid, pace == 0 and actions[aid, LAST] == actions[aid, FIRST] + 1)
            for about, first, last, pace in self._kinds.tolist()
            if about < 0
            for aid in range(first, last)
        ]
        by_event = np.array(sorted(static), np.int32).reshape(-1, 3)
        begins = np.searchsorted(by_event[:, 0], np.arange(len(self.events) + 1))
        return begins, np.ascontiguousarray(by_event[:, 1:])

    @staticmethod
    def _join(kinds: Array) -> Array:
        """Return the `segments` of the program."""
        joined: list[list[int]] = []
        for about, first, last, _ in kinds.tolist():
            for word, one in (
                [(-1, about)] if about >= 0 else [(aid // 64 * OFFER, aid) for aid in range(first, last)]
            ):
                if joined and joined[-1][0] == word:
                    joined[-1][2] += 1
                else:
                    joined.append([word, one, one + 1])
        return np.array(joined, np.int32).reshape(-1, Program.WIDTHS["segments"])

    def _make_program(self) -> Program:
        network = self.system.network
        if len(self._ranks) != len(self.messages):
            self._ranks = np.argsort(self.in_order).astype(np.int32)
        for name in ("dense", "local_seen"):
            self._grown[name].reach(len(self.locals))
        self._grown["message_seen"].reach(len(self.messages))
        for name in ("taken", "weights"):
            self._grown[name].reach(len(self._outcome_before))
        grown: dict[str, Any] = {name: one.array for name, one in self._grown.items()}
        return Program(
            kinds=self._kinds,
            segments=self._segments,
            map_keys=self._map.keys,
            map_values=self._map.values,
            rank=self._ranks,
            processes=len(self.system.processes),
            bag=network.bag,
            capacity=-1 if network.capacity is None else network.capacity,
            copies=-1 if network.copies is None else network.copies,
            network_bounds=IN_FLIGHT_BIT * (network.capacity is not None)
            | COPIES_BIT * bool(network.bag and network.copies),
            **grown,
        )


def _digest(text: str, arrays: Iterable[Array]) -> str:
    digest = blake2b(text.encode(), digest_size=16)
    for array in arrays:
        digest.update(repr(array.shape).encode())
        digest.update(array.tobytes())
    return digest.hexdigest()


def _alike(properties: Iterable[Property]) -> list[tuple[Property, ...]]:
    """Return properties in groups that see the same of a local state."""
    groups: dict[Hashable, list[Property]] = {}
    for stated in properties:
        groups.setdefault((stated.of, stated.sees), []).append(stated)
    return [*map(tuple, groups.values())]


def _seen(stated: Property, local: Local) -> tuple[Any, ...]:
    """Return what a property over several processes sees of one: nothing, if it is of another class."""
    if not isinstance(local, stated.of):
        return ()
    return (stated.sees(local) if stated.sees else local,)
