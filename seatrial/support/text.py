"""Translatable strings.

A `Text` is an English `str` that remembers its template and arguments, so that it can be translated after it
has been formatted::

    message = say("{} and {} both lead term {}", "n1", "n2", 2)
    assert message == "n1 and n2 both lead term 2"

See `seatrial.locale.translated`.
"""

from collections.abc import Iterable, Mapping
from typing import Any, Self

__all__ = ["say"]


class Text(str):
    """An English string with the template and arguments that produced it.

    ``Text("no server leads")`` is its own template.
    """

    __slots__ = ("arguments", "named", "template")

    template: str
    arguments: tuple[object, ...]
    named: Mapping[str, object]

    def __new__(
        cls,
        english: str,
        template: str | None = None,
        arguments: tuple[object, ...] = (),
        named: Mapping[str, object] | None = None,
    ) -> Self:
        if template is None and isinstance(english, cls):
            return english
        text = super().__new__(cls, english)
        text.template = str.__str__(text) if template is None else template
        text.arguments = arguments
        text.named = named or {}
        return text

    def __str__(self) -> str:
        """Return self, so that ``str()`` preserves the template."""
        return self

    def removeprefix(self, prefix: str, /) -> Self:
        """Remove a prefix from the English text only. Translations keep it."""
        return type(self)(super().removeprefix(prefix), self.template, self.arguments, self.named)

    def __getnewargs__(self) -> tuple[Any, ...]:
        return str.__str__(self), self.template, self.arguments, self.named


class Series(Text):
    """A `Text` that joins several items: `arguments` holds the items and `template` the separator."""

    __slots__ = ()


class Identifier(Text):
    """A name or a value that belongs to the user, such as an option or a field. It is never translated."""

    __slots__ = ()


class Glossed(str):
    """An identifier that is shown after its translation, if it has one."""

    __slots__ = ()


def as_typed(text: str) -> Text:
    """Protect a plain string, such as a user's caption, from translation. A `Text` stays translatable."""
    return text if isinstance(text, Text) else Identifier(text)


def verbatim(text: str) -> Text:
    """Return a text in which only the templates are translated, and not the values that fill them."""
    if not isinstance(text, Text):
        return Identifier(text)
    arguments = tuple(verbatim(str(value)) for value in text.arguments)
    named = {name: verbatim(str(value)) for name, value in text.named.items()}
    return type(text)(text, text.template, arguments, named)


def without_templates(value: Any) -> Any:
    """Replace each `Text` in a JSON value by a plain string, since PyYAML and others refuse subclasses."""
    if type(value) is dict:
        return {key: without_templates(item) for key, item in value.items()}
    if type(value) is list:
        return [without_templates(item) for item in value]
    return str.__str__(value) if isinstance(value, Text) else value


def say(template: str, /, *arguments: object, **named: object) -> Text:
    """Format a translatable message, like ``str.format``.

    Args:
        template: The English format string, which is also the translation key.
        *arguments: Positional values. A list or tuple is formatted as “a, b and c”. A `Text`, or an object
            whose ``__str__`` returns one, is translated too.
        **named: Values for named placeholders.

    Returns:
        The English message, as a `Text`.

    Example:
        >>> say("{} hold the lock", ["a", "b"])
        'a and b hold the lock'
    """
    arguments = tuple([listed(value) if isinstance(value, (list, tuple)) else value for value in arguments])
    return Text(template.format(*arguments, **named), template, arguments, named)


def joined(separator: str, items: Iterable[object]) -> Text:
    """Join items like ``str.join``, keeping them translatable."""
    values = tuple(items)
    return Series(separator.join(map(str, values)), separator, values)


def listed(items: Iterable[object]) -> Text:
    """Join items as “a, b and c”."""
    *first, last = values = tuple(items) or ("",)
    return Series(f"{', '.join(map(str, first))} and {last}" if first else str(last), ", ", values)


def clauses(*parts: object) -> Text:
    """Join the non-empty parts with commas: “leader of term 2, log [1:v1]”."""
    values = tuple(part for part in parts if part)
    return Series(", ".join(map(str, values)), ",", values)


def plural(count: int, noun: str, irregular: str | None = None) -> str:
    """Format a count with its noun: ``1 step``, ``1,200 steps``. Pass `irregular` if adding "s" is wrong."""
    return f"{count:,} {noun if count == 1 else irregular or noun + 's'}"
