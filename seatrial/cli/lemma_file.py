"""Load a user's lemmas for ``seatrial prove FILE``, and refuse a file in which some would be skipped."""

import inspect
import sys
from collections.abc import Iterable, Iterator
from types import ModuleType

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.lemma import Lemma, lemmas_in, observe_lemmas
from seatrial.registry.modules import load_module, split_reference


def user_lemmas(reference: str) -> tuple[Lemma, ...]:
    """Return the lemmas at a module's top level and in its ``LEMMAS``, or the one named after a colon."""
    source, name = split_reference(reference)
    loaded = set(sys.modules)
    created: list[Lemma] = []

    def record(lemma: Lemma) -> None:
        if lemma.origin is not None:  # not a built-in one
            created.append(lemma)

    with observe_lemmas(record):
        module = load_module(source, reference)
    _reject_bare_decorators(module)
    listed = getattr(module, "LEMMAS", ())
    if not isinstance(listed, list | tuple) or not all(isinstance(item, Lemma) for item in listed):
        raise WrongUsage(f"LEMMAS in {source} is not a list of lemmas; list only results of @lemma()")
    # By identity: lemmas from one factory are equal even if their formulas differ.
    found = {id(lemma): lemma for lemma in (*lemmas_in(module), *listed)}.values()
    imported = [other for key, other in sys.modules.items() if key not in loaded and other is not module]
    foreign = (lemma for lemma in _exported_lemmas(imported) if lemma.claim.__module__ != module.__name__)
    claims = {id(lemma.claim) for lemma in found}
    unlisted = [lemma for lemma in _select(created, name) if id(lemma.claim) not in claims]
    if unlisted:
        _reject_hidden_lemmas(unlisted, foreign)
    if not found:
        raise WrongUsage(
            f"{source} has no lemmas; decorate a function with @lemma(), or "
            f"for your own system, run seatrial check {reference}"
        )
    selected = _select(found, name)
    if not selected:
        raise unknown_name("lemma", name, [lemma.name for lemma in found])
    return selected


def _select(lemmas: Iterable[Lemma], name: str) -> tuple[Lemma, ...]:
    return tuple(lemma for lemma in lemmas if not name or lemma.name in {name, name.replace("_", "-")})


def _exported_lemmas(modules: Iterable[ModuleType]) -> Iterator[Lemma]:
    """Yield the lemmas that belong to some modules, which a file may import without proving them."""
    for module in filter(inspect.ismodule, modules):
        for value in vars(module).values():
            members = [value]
            if type(value) is dict:
                members.extend(value.values())
            elif type(value) in (list, tuple):
                members.extend(value)
            yield from (member for member in members if type(member) is Lemma)


def _reject_hidden_lemmas(created: Iterable[Lemma], visible: Iterable[Lemma]) -> None:
    """Raise WrongUsage if loading the file has created a lemma that would be skipped."""
    claims = {id(lemma.claim) for lemma in visible}
    for lemma in created:
        if id(lemma.claim) not in claims:
            raise WrongUsage(
                f"lemma {lemma.name} is defined more than once, or not at the top level; "
                "give each its own name there, or add it to a list named LEMMAS"
            )


def _reject_bare_decorators(module: ModuleType) -> None:
    """Raise WrongUsage if ``@lemma`` took a claim for its formatter, so that the claim would be skipped."""
    for name, value in vars(module).items():
        if inspect.isfunction(value) and value.__module__ == Lemma.__module__:
            formatter = inspect.getclosurevars(value).nonlocals.get("format_counterexample")
            if getattr(formatter, "__name__", None) == name:
                raise WrongUsage(f"@lemma needs parentheses; write @lemma() above {name}")
