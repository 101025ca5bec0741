"""Load a user's lemmas for ``seatrial prove FILE``, and refuse a file in which some would be skipped."""

import inspect
import sys
from collections.abc import Iterable, Iterator
from types import ModuleType

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.lemma import Lemma, lemmas_in, record_lemmas
from seatrial.registry.modules import load_module, split_reference


def user_lemmas(reference: str) -> tuple[Lemma, ...]:
    """Return the lemmas at a module's top level and in its ``LEMMAS``, or the one named after a colon."""
    source, name = split_reference(reference)
    loaded = set(sys.modules)
    with record_lemmas() as created:
        module = load_module(source, reference)
    _reject_bare_decorators(module)
    listed = getattr(module, "LEMMAS", ())
    if not isinstance(listed, list | tuple) or not all(isinstance(item, Lemma) for item in listed):
        raise WrongUsage(f"LEMMAS in {source} is not a list of lemmas; list only results of @lemma()")
    # By identity: lemmas from one factory are equal even if their formulas differ.
    found = {id(lemma): lemma for lemma in (*lemmas_in(module), *listed)}.values()
    imported = [other for key, other in sys.modules.items() if key not in loaded]
    _reject_hidden_lemmas(_select(created, name), [*found, *_exported_lemmas(imported)])
    if not found:
        raise WrongUsage(
            f"{source} has no lemmas; decorate a function with @lemma(), or "
            f"for your own system, run seatrial check {reference}"
        )
    selected = _select(found, name)
    if not selected:
        raise unknown_name("lemma", name, [lemma.name for lemma in found])
    _reject_late_binding(selected)
    return selected


def _select(lemmas: Iterable[Lemma], name: str) -> tuple[Lemma, ...]:
    return tuple(lemma for lemma in lemmas if not name or lemma.name in {name, name.replace("_", "-")})


def _exported_lemmas(modules: Iterable[ModuleType]) -> Iterator[Lemma]:
    """Yield the lemmas that belong to some modules, which a file may import without proving them."""
    for module in filter(inspect.ismodule, modules):
        namespace = vars(module)
        listed = namespace.get("LEMMAS")
        values = [*namespace.values(), *(listed if isinstance(listed, list | tuple) else ())]
        yield from (value for value in values if type(value) is Lemma)


def _reject_late_binding(lemmas: Iterable[Lemma]) -> None:
    """Raise WrongUsage if the lemmas of a loop would all see its variable's last value."""
    first: dict[object, object] = {}
    for lemma in lemmas:
        claim = lemma.claim
        if inspect.isfunction(claim) and not claim.__defaults__ and not claim.__kwdefaults__:
            key = (id(claim.__code__), *map(id, claim.__closure__ or ()))
            if first.setdefault(key, claim) is not claim:
                raise WrongUsage(
                    f"every lemma {lemma.name} would see the last values of its loop; "
                    f"bind them as defaults, as in def {claim.__name__}(k=k)"
                )


def _reject_hidden_lemmas(created: Iterable[Lemma], visible: Iterable[Lemma]) -> None:
    """Raise WrongUsage if loading the file has created a lemma that would be skipped."""
    claims = {id(lemma.claim) for lemma in visible}
    for lemma in created:
        is_built_in = str(lemma.claim.__module__).startswith("seatrial.")
        if id(lemma.claim) not in claims and not is_built_in:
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
