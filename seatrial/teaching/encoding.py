"""Encode a model's states, messages and actions as JSON for the play page."""

import re
from collections.abc import Callable, Mapping, Sequence

from seatrial.checker.case import Case
from seatrial.checker.description.describer import Describer
from seatrial.core.encoding import Json
from seatrial.core.process import ANONYMOUS, Local, Message, ProcessId
from seatrial.core.property import Property
from seatrial.core.scenario import Description, Figure
from seatrial.core.system import Action
from seatrial.registry.catalogue import find_mutant
from seatrial.render.bilingual import to_bilingual
from seatrial.support.text import Text, joined, say
from seatrial.teaching.picture_table import initial_picture
from seatrial.teaching.reaction_table import ReactionTable, TableDelta

_WORD = re.compile(r"[^\s,:()]+")


class StringTable:
    """Interns a page's strings, so that its data can refer to them by index."""

    def __init__(self) -> None:
        self._numbers: dict[str, int] = {}

    def __call__(self, text: str) -> int:
        return self._numbers.setdefault(text, len(self._numbers))

    def bilingual(self, first: int = 0) -> list[list[str | None]]:
        """Return ``[english, chinese]`` for each string from index `first` on, or ``[english]`` if equal."""
        texts = map(to_bilingual, list(self._numbers)[first:])
        return [
            [text.english]
            if text.chinese == text.english or not text.english
            else [text.english, text.chinese]
            for text in texts
        ]


class TableEncoder:
    """Encodes a transition table for display. Strings are replaced by `StringTable` indices."""

    def __init__(self, case: Case, texts: StringTable) -> None:
        self._case = case
        self._texts = texts
        self._describer = Describer(case.scenario)
        self._numbers = {process: number for number, process in enumerate(case.system.processes)}
        self._processes = [self._describer.process(process) for process in case.system.processes]
        self._background = {process.id for process in self._processes if process.background}
        hosts = {
            process: self._hosts(process, local)
            for process, local in zip(case.system.processes, case.system.initial_locals, strict=True)
        }
        # Order processes by their number of hosts, so that requests flow from left to right.
        in_order = sorted(hosts, key=lambda process: (hosts[process] != [process], len(hosts[process])))
        cards = dict.fromkeys(host for process in in_order for host in hosts[process])
        self._cards = {card: number for number, card in enumerate(cards)}
        """The index of each card. A card shows a host, or a process that has no host."""
        self._card_by_process = [self._cards[hosts[process][0]] for process in hosts]
        static = [action for actions, _ in case.system.action_table for action in actions]
        self._labels = _labels(static, self._locate_action)
        self._has_links = type(case.scenario.description).cuts is not Description.cuts
        self._initial_cuts = self._encode_cuts(case.system.initial_locals)

    def encode_model(
        self, table: ReactionTable, properties: Sequence[Property], bounds: Mapping[str, int]
    ) -> dict[str, Json]:
        """Encode the parts of the model that do not change as its table grows.

        `bounds` gives each bound's bit in a mask.
        """
        case = self._case
        texts = self._texts
        network = case.system.network
        names = {process.id: process.name for process in self._processes}
        return {
            "processes": [
                [process.name, int(process.background), card]
                for process, card in zip(self._processes, self._card_by_process, strict=True)
            ],
            "cards": [[names.get(card, card), int(card in self._background)] for card in self._cards],
            "first": [table.number_local(*local) for local in enumerate(case.system.initial_locals)],
            "firstMessages": [*map(table.number_message, case.system.initial().messages)],
            "actionKinds": [
                {"priority": kind.urgent - kind.waits_for_urgent, "perMessage": kind.for_message is not None}
                for kind in case.system.kinds
            ],
            "cuts": self._initial_cuts if self._has_links else None,
            "liveness": [[texts(prop.name), texts(prop.description)] for prop in case.scenario.liveness],
            "network": [network.bag, network.capacity, network.copies],
            "bounds": [[bit, texts(name), case.parameters.get(name)] for name, bit in bounds.items()],
            "properties": [
                {
                    "name": prop.name,
                    "displayName": texts(prop.name),
                    "description": texts(prop.description),
                    "cites": prop.cites,
                    "witness": prop.is_witness,
                    "shape": prop.shape.value,
                }
                for prop in properties
            ],
            "hasPictures": initial_picture(case) is not None,
        } | self._encode_mutant()

    def _encode_mutant(self) -> dict[str, Json]:
        if self._case.mutant is None:
            return {}
        mutant, _ = find_mutant(self._case.scenario, self._case.mutant)
        targets = (test.killed_by for test in self._case.scenario.mutation_tests if test.mutant is mutant)
        return {"bug": self._texts(mutant.description), "violates": next(targets, None)}

    def encode_delta(self, delta: TableDelta, message_numbers: Mapping[Message, int]) -> dict[str, Json]:
        """Encode the new entries of a table."""
        return {
            "figures": [self._encode_local(index, local) for index, local in delta.locals],
            "messages": [self._encode_message(message) for message in delta.messages],
            "order": delta.order,
            "actions": [
                self._encode_action(action, parts, message_numbers) for action, parts in delta.actions
            ],
            "actionKinds": delta.actions_by_kind,
            "reactions": _columns(delta.reactions),
            "branches": delta.branches,
            "classes": delta.classes,
            "results": [
                {
                    ",".join(map(str, key)): None if message is None else self._texts(message)
                    for key, message in results.items()
                }
                for results in delta.results
            ],
        }

    def _hosts(self, process: str, local: Local) -> list[str]:
        hosted = self._case.scenario.description.hosted(process, local)
        return [part.host for part in hosted] or [process]

    def _encode_local(self, number: int, local: Local) -> Json:
        """Encode a local state: its summary, its figure or one figure per host, and its cut links."""
        process = self._case.system.processes[number]
        description = self._case.scenario.description
        state = self._describer.state(process, local, local)
        figure = description.figure(local)
        parts: Json = [
            [self._cards[part.host], part.name, self._encode_figure(part.figure), part.is_down]
            for part in description.hosted(process, local)
        ]
        initial = self._case.system.initial_locals
        cuts = self._encode_cuts((*initial[:number], local, *initial[number + 1 :]))
        return {
            "summary": self._texts(state.summary),
            "down": state.down,
            **({} if figure is None else self._encode_figure(figure)),
            **({"parts": parts} if parts else {}),
            **({} if cuts == self._initial_cuts else {"cuts": cuts}),
        }

    def _encode_cuts(self, local_states: tuple[Local, ...]) -> Json:
        """Encode each cut link as the sorted indices of its ends."""
        cuts = ([*map(ProcessId, ends)] for ends in self._describer.cuts(local_states))
        known = (ends for ends in cuts if ends and all(end in self._numbers for end in ends))
        return [[*sorted(self._numbers[end] for end in ends)] for ends in known]

    def _encode_figure(self, figure: Figure) -> dict[str, Json]:
        texts = self._texts
        return {
            "role": texts(figure.role),
            "era": texts(figure.era),
            "epoch": figure.epoch,
            "note": texts(figure.note),
            "boxes": [[box.text, box.epoch, box.is_final] for box in figure.boxes],
            "first": figure.stands_out,
        }

    def _encode_message(self, message: Message) -> Json:
        ends = [
            -1 if message.source == ANONYMOUS else self._numbers[message.source],
            self._numbers[message.destination],
        ]
        return [
            *ends,
            self._texts(self._describer.label(message)),
            self._case.scenario.description.epoch(message),
        ]

    def _encode_action(self, action: Action, parts: Sequence[int], numbers: Mapping[Message, int]) -> Json:
        card, process = self._locate_action(action)
        encoded: dict[str, Json] = {
            "description": self._texts(self._describer.reword(action.description)),
            "parts": [*parts],
            "at": card,
            "of": process,
            "label": [*map(self._texts, self._labels.get(action, (action.kind.replace("-", " "), "")))],
        }
        if action.bookkeeper is not None:
            encoded["bookkeeper"] = self._numbers[action.bookkeeper]
        if action.branch is not None:
            kind, detail = self._labels.get(action.branch.base, (action.kind.replace("-", " "), ""))
            encoded["label"] = [*map(self._texts, (kind, f"{detail} {action.branch.label}".strip()))]
            encoded["isBranch"] = True
        if action.message is not None:
            encoded["message"] = numbers[action.message]
            encoded["consumes"] = action.consumes
            encoded["fate"] = self._describer.message_status(action)
        return encoded

    def _locate_action(self, action: Action) -> tuple[int, int]:
        """Return the card and process that show an action's button, with -1 for none.

        This is the first process or host in the action's description, or else its only participant.
        """
        if action.starts:
            return -1, -1
        for word in action.description.split():
            if word in self._numbers and word not in self._background:
                return self._locate_process(ProcessId(word))
            if word in self._cards and word not in self._background:
                return self._cards[word], -1
        participants = {process for process, _ in action.parts} - self._background
        return self._locate_process(participants.pop()) if len(participants) == 1 else (-1, -1)

    def _locate_process(self, process: ProcessId) -> tuple[int, int]:
        return self._card_by_process[self._numbers[process]], self._numbers[process]


def _columns(reactions: Sequence[list[int]]) -> list[list[Json]]:
    """Transpose reactions, which halves their compressed size. The last column lists sent messages."""
    # See `TableDelta`: four fixed fields precede the sent messages, and a disabled reaction has only two.
    rows: list[list[Json]] = [
        [*reaction[:4], [*reaction[4:]]] if len(reaction) > 2 else [*reaction, None, 0, []]
        for reaction in sorted(reactions)
    ]
    return [*map(list, zip(*rows, strict=True))] if rows else [[]] * 5


def _labels(
    actions: Sequence[Action], locate: Callable[[Action], tuple[int, int]]
) -> dict[Action, tuple[str, str]]:
    """Label each button with the action's kind and the words that distinguish it from similar ones."""
    groups: dict[tuple[str, tuple[int, int]], list[Action]] = {}
    for action in actions:
        groups.setdefault((action.kind, locate(action)), []).append(action)
    labels: dict[Action, tuple[str, str]] = {}
    for (kind, (card, _)), group in groups.items():
        if card < 0 and len(group) == 1:
            labels[group[0]] = say("{}", group[0]), ""
            continue
        common = set.intersection(*(set(_argument_words(action)) for action in group))
        for action in group:
            detail = joined(" ", [word for word in _argument_words(action) if word not in common])
            labels[action] = say(kind.replace("-", " ")), detail
    return labels


def _argument_words(action: Action) -> list[str]:
    """Return the words of a description that came from arguments; all if it has no template."""
    description = Text(action.description)
    from_arguments = {word for argument in description.arguments for word in _WORD.findall(str(argument))}
    return [word for word in _WORD.findall(description) if word in from_arguments or not from_arguments]
