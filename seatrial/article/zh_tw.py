"""The translations, which are shared with the rest of the package."""

from seatrial.locale.zh_tw import CHINESE

__all__ = ["CHINESE"]
