"""Tell Hypothesis's default number of examples from one that the user has chosen.

Settings do not record which of their values were given, so ``settings(max_examples=100)`` looks like
``settings(deadline=None)``. The built-in profile therefore gets an equal number of another type, which all
settings inherit unless they set their own.
"""

from hypothesis import settings as Settings  # noqa: N812  # it is a class

HYPOTHESIS_DEFAULT = 100


class _Unchosen(int):
    """An integer whose type marks it as Hypothesis's default ``max_examples``, which the user did not set."""


def mark_default() -> None:
    """Mark ``max_examples`` of the active Hypothesis profile as not chosen, if that profile is built in."""
    for name in ("default", "ci"):
        profile = Settings.get_profile(name)
        is_built_in = profile.max_examples == HYPOTHESIS_DEFAULT and profile.derandomize == (name == "ci")
        if is_built_in and profile is Settings.default:
            Settings.register_profile(name, profile, max_examples=_Unchosen(HYPOTHESIS_DEFAULT))


def is_chosen(settings: Settings) -> bool:
    """Return whether the user has set the number of examples, or has loaded a profile that might."""
    return not isinstance(settings.max_examples, _Unchosen)
