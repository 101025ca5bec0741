"""The allow-list for scenario and mutant names that come from a data file.

Looking up a name can import a module or start a driver, so every reader calls `check_names` first. A file
may name only a built-in model, an object in a module that the user has imported, or a driver command that
the user has given.
"""

import re
import sys
from collections.abc import Collection, Iterable
from importlib import import_module
from pathlib import Path
from shlex import quote

from seatrial.core.errors import WrongUsage
from seatrial.registry.catalogue import built_in_scenario, is_command, scenarios
from seatrial.registry.local import PREFIX
from seatrial.registry.modules import as_typed, is_path, is_reference, split_reference
from seatrial.registry.scripts import MAIN, at_origin, import_into_main
from seatrial.stored.names import current_reference

_MODEL_MODULE = re.compile(
    r"seatrial\.(model|properties|scenarios|examples|article)(\.[a-z]\w{0,60}){1,8}", re.ASCII
)


def check_names(
    source: str, scenario: str, mutant: str | None, drivers: Collection[str] = (), added: str | None = None
) -> None:
    """Raise WrongUsage unless the names in the file `source` can be looked up without running unknown code.

    `drivers` are the commands that the user allows. `added` names a property that the user has added.
    """
    model = scenario.partition("@")[0]
    references = [
        split_reference(current_reference(name)) for name in (model, mutant or "") if is_reference(name)
    ]
    if added is not None:
        references.append(_outermost(current_reference(added)))
    for module, attribute in references:
        if is_path(module) or not module or not attribute:
            raise WrongUsage(
                f"{source} is damaged: {f'{module}:{attribute}'!r} is not of the form module:name"
            )
    missing = dict.fromkeys(module for module, _ in references if not _is_available(module))
    if PREFIX.removesuffix(":") in missing:
        raise WrongUsage(
            f"{source} was recorded for a scenario, mutant or property that cannot be imported; call "
            "replay(report.trace), or define it at the top level of a module and record the trace again"
        )
    driver = driver_of(scenario)
    if driver is not None and driver not in drivers:
        raise WrongUsage(
            f"{source} needs a driver, and its command would run (if you trust it, "
            f"add{import_options(missing)} --driver {quote(driver)}; in Python, pass it as driver=)"
        )
    if missing:
        raise WrongUsage(
            f"{source} needs a module that is not part of seatrial, and its code would run (if you trust "
            f"it, add{import_options(missing)}); --import also takes the path of that module's file"
        )
    for module, attribute in references:
        _require_attribute(source, module, attribute)
    if not is_reference(model):
        try:
            built_in_scenario(model)
        except WrongUsage as error:
            raise WrongUsage(f"{source}: {error}") from error


def _require_attribute(source: str, module: str, attribute: str) -> None:
    if module == MAIN:
        import_into_main(attribute)
    if attribute in vars(import_module(module)):  # not hasattr(): a module's __getattr__ may import others
        return
    if module == MAIN:
        raise WrongUsage(
            f"{source} needs {attribute!r} from the script or prompt that recorded it; add --import with "
            "a module that has that name, or in Python, import the name first"
        )
    raise WrongUsage(f"{source}: the module {module!r} has no {attribute!r}; was it renamed?")


def _outermost(reference: str) -> tuple[str, str]:
    """Split a reference such as ``module:Class.method`` into its module and its top-level name, ``Class``."""
    module, _, path = reference.partition(":")
    return module, path.partition(".")[0]


def is_own_name(name: str) -> bool:
    """Return whether a scenario's or mutant's name needs no driver, and no module but built-in models."""
    module, separator, _ = current_reference(name).partition(":")
    return "@" not in name and (not separator or _is_model_module(module))


def _is_model_module(module: str) -> bool:
    if not _MODEL_MODULE.fullmatch(module):
        return False
    path = Path(__file__).parents[3].joinpath(*module.split("."))
    return path.with_suffix(".py").is_file() or (path / "__init__.py").is_file()


def _is_available(module: str) -> bool:
    if _is_model_module(module):
        return True
    if module not in sys.modules:
        scenarios()  # imports the catalogues of installed plugins
    return sys.modules.get(module) is not None


def driver_of(scenario: str) -> str | None:
    """Return the driver command in a scenario name, if there is one."""
    implementation = scenario.partition("@")[2]
    return implementation if is_command(implementation) else None


def modules_of(*names: object) -> tuple[str, ...]:
    """Return the users' modules in names such as ``my_module:thing``."""
    references = (current_reference(name.partition("@")[0]) for name in names if isinstance(name, str))
    modules = (name.partition(":")[0] for name in references if is_reference(name))
    return tuple(dict.fromkeys(module for module in modules if module.partition(".")[0] != "seatrial"))


def import_options(modules: Iterable[str]) -> str:
    """Return an ``--import`` option for each module, quoted for a shell and preceded by a space."""
    return "".join(f" --import {quote(as_typed(module))}" for module in modules)


def trust_options(scenario: str, mutant: str | None, added: str | None = None) -> str:
    """Return the ``--import`` and ``--driver`` options that a command needs to open a trace with these names.

    Each option is preceded by a space. `added` names a property that the user has added.
    """
    driver = driver_of(scenario)
    modules = modules_of(*(at_origin(name) for name in (scenario, mutant, added) if name))
    return import_options(modules) + (f" --driver {quote(driver)}" if driver else "")
