"""Typed access to the fields of a parsed object."""

import re
from collections.abc import Mapping
from datetime import UTC, datetime
from fractions import Fraction
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.manifests.quantity import thousandths

_NUMBER = re.compile(r"[+-]?\d{1,19}(?:\.\d{0,40})?(?:[eE][+-]?\d{1,2})?", re.ASCII)


class Fields:
    """A JSON object. A missing field reads as empty, and a field of the wrong type raises WrongUsage.

    Errors name the field but never its value, which may be a secret.
    """

    __slots__ = ("content", "path")

    def __init__(self, content: Mapping[str, Any], path: str) -> None:
        self.content = content
        self.path = path

    def __bool__(self) -> bool:
        return bool(self.content)

    def __contains__(self, name: str) -> bool:
        return self.content.get(name) is not None

    def __getitem__(self, name: str) -> "Fields":
        return self._object(name, self.content.get(name))

    def updated(self, changes: Mapping[str, Any]) -> "Fields":
        """Return a copy in which some fields are added or replaced."""
        return Fields({**self.content, **changes}, self.path)

    def invalid(self, name: str, expected: str) -> WrongUsage:
        """Return, without raising it, an error that says that the field `name` must be `expected`."""
        return WrongUsage(f"{self.path}{name} must be {expected}; correct it, or create the file again")

    def objects(self, name: str) -> list["Fields"]:
        if self.content.get(name) is None:
            return []
        return [self._object(f"{name}[{index}]", item) for index, item in enumerate(self._list(name))]

    def text(self, name: str, default: str = "") -> str:
        return self._text(name, self.content.get(name)) or default

    def texts(self, name: str) -> list[str]:
        return [self._text(name, item) for item in self._list(name)]

    def text_map(self, name: str) -> dict[str, str]:
        if self.content.get(name) is None:
            return {}
        mapping = self[name]
        return {key: mapping.text(key) for key in mapping.content}

    def integer(self, name: str, default: int = 0, *, expected: str = "an integer") -> int:
        """Return a whole number. A collector may have written it as a float, such as ``2e+09``."""
        if name not in self:
            return default
        text = self.text(name)
        if not _NUMBER.fullmatch(text) or (number := Fraction(text)).denominator != 1:
            raise self.invalid(name, expected)
        return int(number)

    def flag(self, name: str) -> bool:
        value = self.text(name, "false").lower()
        if value not in {"true", "false"}:
            raise self.invalid(name, "true or false")
        return value == "true"

    def time(self, name: str) -> int | None:
        """Return a timestamp in seconds, or None if there is none."""
        if not self.text(name):
            return None
        try:
            moment = datetime.fromisoformat(self.text(name))
            return int(moment.replace(tzinfo=moment.tzinfo or UTC).timestamp())
        except (ValueError, OverflowError):
            raise self.invalid(name, "a time, such as 2025-01-31T12:00:00Z") from None

    def choice(self, name: str, *choices: str) -> str:
        """Return the value of a field, which must be one of `choices`. It defaults to the first of them."""
        value = self.text(name, choices[0])
        if value not in choices:
            raise self.invalid(name, f"one of {', '.join(filter(None, choices))}")
        return value

    def quantities(self, name: str) -> dict[str, int]:
        """Return a field that maps resource names to quantities, with each amount in thousandths."""
        amounts = {}
        for resource, quantity in self.text_map(name).items():
            amount = thousandths(quantity)
            if amount is None:
                raise self.invalid(f"{name}.{resource}", "a quantity, such as 250m or 2Gi")
            amounts[resource] = amount
        return amounts

    def condition(self, kind: str) -> "Fields":
        """Return the entry of ``status.conditions`` with this type, or an empty object."""
        conditions = self["status"].objects("conditions")
        return next((entry for entry in conditions if entry.text("type") == kind), Fields({}, self.path))

    def _object(self, name: str, value: object) -> "Fields":
        if value is not None and not isinstance(value, dict):
            raise self.invalid(name, "an object")
        return Fields(value or {}, f"{self.path}{name}.")

    def _list(self, name: str) -> list[Any]:
        value = self.content.get(name)
        if value is not None and not isinstance(value, list):
            raise self.invalid(name, "a list")
        return value or []

    def _text(self, name: str, value: object) -> str:
        if value is None:
            return ""
        if isinstance(value, str):  # JSON can hold unpaired surrogates
            return value if value.isascii() else value.encode(errors="replace").decode()
        if isinstance(value, dict | list):
            raise self.invalid(name, "a single value")
        return str(value)


EMPTY = Fields({}, "")
"""Stands for an object that is not in the dump."""
