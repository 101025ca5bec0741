"""Parse Kubernetes resource quantities, such as ``250m``, ``1.5Gi`` and ``12e6``."""

import re
from fractions import Fraction
from functools import lru_cache
from math import ceil

_SUFFIXES = {
    **{suffix: Fraction(1000) ** power for power, suffix in enumerate(("n", "u", "m", "", *"kMGTPE"), -3)},
    **{f"{prefix}i": Fraction(1024) ** power for power, prefix in enumerate("KMGTPE", 1)},
}
_QUANTITY = re.compile(r"\+?(\d{1,40}\.?\d{0,40}|\.\d{1,40})(?:[eE]([+-]?\d{1,2})|([a-zA-Z]{0,2}))", re.ASCII)


@lru_cache(4096)  # a dump repeats a few quantities for all of its pods
def thousandths(quantity: str) -> int | None:
    """Return a quantity in thousandths, rounded up as the apiserver does, or None if it is invalid.

    Example:
        >>> thousandths("250m"), thousandths("1.5Ki"), thousandths("2e3")
        (250, 1536000, 2000000)
    """
    match = _QUANTITY.fullmatch(quantity.strip())
    if match is None:
        return None
    number, exponent, suffix = match.groups()
    factor = _SUFFIXES.get(suffix) if exponent is None else Fraction(10) ** int(exponent)
    return None if factor is None else ceil(Fraction(number) * factor * 1000)
