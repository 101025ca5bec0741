"""Prepare a run's steps for display: changed fields, sent messages, partitions and violations."""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher

from attrs import evolve, frozen

from seatrial.render.bilingual import Bilingual, to_bilingual
from seatrial.render.narration.narrative import Flight, Moment, Narrative, PropertyStatus
from seatrial.render.phrases import new_violations

MIN_ELIDED_LENGTH = 50
"""Values this long are abbreviated to their differences: before and after would not fit on one line."""


DOTS = "…"


@frozen
class ChangedField:
    """A field that a step changed; a value is None where the process had no such field."""

    process: str
    field: str
    before: Bilingual | None
    after: Bilingual | None


@frozen
class StepView:
    """A step, with display names for its processes."""

    moment: Moment
    changes: tuple[ChangedField, ...]
    down: tuple[str, ...]
    up: tuple[str, ...]
    sent: tuple[Flight, ...]
    resent: tuple[Flight, ...]
    cut: tuple[tuple[str, ...], ...]
    healed: tuple[tuple[str, ...], ...]
    violated: tuple[PropertyStatus, ...]

    @property
    def has_no_effect(self) -> bool:
        """Whether the step has no visible effect."""
        return not (self.changes or self.down or self.up or self.sent or self.cut or self.healed)


def steps_of(
    narrative: Narrative, moments: Sequence[Moment], flights: Sequence[Flight]
) -> Iterator[StepView]:
    """Yield a view of the first state and of each step after it."""
    by_id, name = {flight.id: flight for flight in flights}, narrative.name

    def named(flight_ids: Sequence[str]) -> tuple[Flight, ...]:
        found = (by_id[key] for key in flight_ids)
        return tuple(
            evolve(flight, source=name(flight.source), destination=name(flight.destination))
            for flight in found
        )

    def links(current: Moment, other: Moment | None) -> tuple[tuple[str, ...], ...]:
        """Return the links that are cut in `current` but not in `other`."""
        return tuple(
            tuple(map(name, ends)) for ends in current.cuts if other is None or ends not in other.cuts
        )

    for before, moment in zip((moments[0], *moments), moments, strict=False):
        pairs = [(before.state(state.process), state) for state in moment.states]
        yield StepView(
            moment,
            tuple(_changes(narrative, before, moment)),
            tuple(name(new.process) for old, new in pairs if new.down and not old.down),
            tuple(name(new.process) for old, new in pairs if old.down and not new.down),
            named(moment.sent),
            named(moment.resent),
            links(moment, None if moment.kind == "initial" else before),
            links(before, moment),
            tuple(new_violations(moment)),
        )


def _changes(narrative: Narrative, before: Moment, after: Moment) -> Iterator[ChangedField]:
    for old, new in zip(before.states, after.states, strict=True):
        name = narrative.name(new.process)
        if new.shows_changes:
            for change in new.changes:
                yield ChangedField(name, change.field, *_bilingual_diff(change.before, change.after))
            continue
        if new.is_raw and old.summary != new.summary and old.down == new.down:
            yield ChangedField(name, "", *_bilingual_diff(old.summary, new.summary))
            continue
        old_values, new_values = old.values, new.values
        for field in dict.fromkeys((*old_values, *new_values)):
            # Omit fields that merely disappear in a crash or reappear on restart.
            in_both = field in old_values and field in new_values
            if old_values.get(field) != new_values.get(field) and (in_both or old.down == new.down):
                yield ChangedField(
                    name, field, *_bilingual_diff(old_values.get(field), new_values.get(field))
                )


def _bilingual_diff(before: str | None, after: str | None) -> tuple[Bilingual | None, Bilingual | None]:
    """Abbreviate two values to their differences, in Chinese too if both are translated."""
    english = elide_common_text(before, after)
    old, new = to_bilingual(before).chinese, to_bilingual(after).chinese
    is_translated = (old is None, new is None) == (before is None, after is None)
    chinese = elide_common_text(old, new) if is_translated else (None, None)
    first, second = (
        None if text is None else Bilingual(text, translation)
        for text, translation in zip(english, chinese, strict=True)
    )
    return first, second


def elide_common_text(before: str | None, after: str | None) -> tuple[str | None, str | None]:
    """Replace the words that two long values share with an ellipsis."""
    if before is None or after is None or min(len(before), len(after)) < MIN_ELIDED_LENGTH:
        return before, after
    old, new = before.split(), after.split()
    opcodes = SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
    shared_old = [(start, end) for tag, start, end, _, _ in opcodes if tag == "equal"]
    shared_new = [(start, end) for tag, _, _, start, end in opcodes if tag == "equal"]
    return " ".join(_elide(old, shared_old)), " ".join(_elide(new, shared_new))


def _elide(words: Sequence[str], shared: Sequence[tuple[int, int]]) -> Iterator[str]:
    """Yield the words, eliding each shared range except for one word of context."""
    index = 0
    for start, end in shared:
        yield from words[index:start]
        before = words[start : start + 1] if start else []
        after = words[end - 1 : end] if end < len(words) or not start else []
        if end - start > len(before) + len(after):
            yield from (*before, DOTS, *after)
        else:
            yield from words[start:end]
        index = end
    yield from words[index:]
