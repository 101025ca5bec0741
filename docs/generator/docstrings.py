"""Convert signatures and Google-style docstrings to Markdown."""

import inspect
import re
from collections.abc import Callable, Collection
from textwrap import dedent
from typing import Any

SECTION = re.compile(r"^(Args|Attributes|Returns|Raises|Example):\n((?: {4}.*\n?|\n(?= {4}))+)", re.MULTILINE)

ITEM = re.compile(r"^([\w*]+): (.*(?:\n {4}.*)*)", re.MULTILINE)


def markdown(docstring: str, *, has_example: bool, described: Collection[str] | None = None) -> str:
    """Convert a whole docstring. If `described` is given, the other attributes are only named."""
    parts = [_inline(prose(docstring))]
    for title, indented in SECTION.findall(docstring):
        body = dedent(indented).rstrip()
        if title == "Example":
            parts.append(f"```pycon\n{body}\n```" if has_example else "")
        elif title == "Returns":
            parts.append(f"**Returns:** {_inline(body)}")
        else:
            parts.append(_list_section(title, items(docstring, title), described))
    return "\n\n".join(filter(None, parts))


def _list_section(title: str, texts: dict[str, str], described: Collection[str] | None) -> str:
    texts.pop("WrongUsage", None)  # the page says once that anything can raise it
    shown = [name for name in texts if described is None or name in described]
    if not shown:
        return ""
    lines = [f"**{'Arguments' if title == 'Args' else title}:**\n"]
    lines += [f"- `{name}`: {texts[name]}" for name in shown]
    if others := [f"`{name}`" for name in texts if name not in shown]:
        lines.append(f"\n`help()` describes the others: {', '.join(others)}.")
    return "\n".join(lines)


def items(docstring: str, title: str) -> dict[str, str]:
    """Return the descriptions in a section such as ``Attributes``, by name."""
    body = dedent(dict(SECTION.findall(docstring)).get(title, ""))
    return {name: _one_line(text) for name, text in ITEM.findall(body)}


def prose(docstring: str) -> str:
    """Return a docstring without its sections."""
    return re.sub(r"\n{3,}", "\n\n", SECTION.sub("", docstring)).strip()


def introduction(value: object) -> str:
    """Return the docstring of a value as one line, without its sections."""
    return _one_line(prose(inspect.getdoc(value) or ""))


def summary(value: object) -> str:
    """Return the first paragraph of a value's docstring."""
    return _one_line((inspect.getdoc(value) or "").partition("\n\n")[0])


def member_item(owner: type, name: str, describe: Callable[[object], str] = introduction) -> str:
    """Return a list item for a method or a property."""
    member = getattr(owner, name)
    return f"- `{name}{signature(member) if callable(member) else ''}`: {describe(member)}"


def signature(function: Callable[..., Any]) -> str:
    """Format the parameters of a function, without ``self`` and annotations."""
    parameters = [
        parameter.replace(annotation=parameter.empty, default=_shown_default(parameter.default))
        for parameter in inspect.signature(function).parameters.values()
        if parameter.name != "self"
    ]
    return str(inspect.Signature(parameters)).replace("=Ellipsis", "=…")


def _shown_default(default: object) -> object:
    is_literal = default is None or isinstance(default, str | int | tuple)
    return default if is_literal or default is inspect.Parameter.empty else ...


def _one_line(text: str) -> str:
    return _inline(" ".join(text.split()))


def _inline(text: str) -> str:
    return text.replace("``", "`")
