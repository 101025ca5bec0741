"""Load the Traditional Chinese translations. Import this module lazily: parsing them takes time."""

from importlib.resources import files

from babel.messages.pofile import read_po


def _load(name: str) -> dict[str, str]:
    with files("seatrial.locale").joinpath(name).open("rb") as file:
        messages = read_po(file, abort_invalid=True)
    return {
        str(entry.id): str(entry.string)
        for entry in messages
        if entry.id and entry.string and not entry.fuzzy
    }


CHINESE = _load("zh_TW.po")
"""Translations by English template."""
