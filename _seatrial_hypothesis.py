"""The entry point of the Hypothesis plugin: it tells the default number of examples from a chosen one.

Settings do not record which of their values were given, so ``settings(max_examples=100)`` looks like
``settings(deadline=None)``. The built-in profiles therefore get an equal number of another type, which all
profiles and settings inherit unless they set their own.

That must happen before a conftest file or an option of pytest derives a profile, so Hypothesis calls
`mark_default` when it is imported. This module is outside the package, because that happens in every project.
"""

from functools import cache

HYPOTHESIS_DEFAULT = 100


class Unchosen(int):
    """An integer whose type marks it as Hypothesis's default ``max_examples``, which the user did not set."""


@cache  # later, the user may have replaced a built-in profile
def mark_default() -> None:
    """Give the built-in profiles of Hypothesis an `Unchosen` number of examples."""
    from hypothesis import settings  # noqa: PLC0415  # importing Hypothesis loads this module

    for name in ("default", "ci"):
        profile = settings.get_profile(name)
        if profile.max_examples == HYPOTHESIS_DEFAULT and profile.derandomize == (name == "ci"):
            settings.register_profile(name, profile, max_examples=Unchosen(HYPOTHESIS_DEFAULT))
