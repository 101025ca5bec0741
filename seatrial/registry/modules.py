"""Import a user's module, named as ``my_lock`` or by its path, ``models/my_lock.py``.

Importing runs code, so only names that the user typed may come here. Names from data files are checked by
`seatrial.checker.trace.trust` first.
"""

import re
import sys
from contextlib import suppress
from importlib import import_module
from importlib.util import find_spec, module_from_spec, spec_from_file_location
from pathlib import Path
from types import ModuleType

from seatrial.core.errors import WrongUsage
from seatrial.registry.scripts import at_origin

__all__ = ["load_near"]

_REFERENCE = re.compile(r"((?:[A-Za-z]:[\\/])?[^:]*):?(.*)", re.DOTALL)

_paths: dict[str, str] = {}
"""For each module that was loaded by its path, the path as the user typed it."""

_directories: list[str] = []
"""The directories of those modules, latest first. They stay at the end of ``sys.path``."""


def is_reference(name: str | None) -> bool:
    """Return whether a name has the form ``module:attribute``, which no built-in name has."""
    return name is not None and ":" in name


def split_reference(reference: str) -> tuple[str, str]:
    """Split ``module:attribute`` or ``path:attribute``. A Windows drive letter is part of the path."""
    match = _REFERENCE.fullmatch(reference)
    assert match is not None
    return match[1], match[2]


def is_path(source: str) -> bool:
    """Return whether a module is named by its file rather than by its import name."""
    return source.lower().endswith(".py") or source.startswith(".") or "/" in source or "\\" in source


def as_typed(module: str) -> str:
    """Return the path by which the user loaded a module, or else its name, for use in a printed command."""
    return _paths.get(module, module)


def typed_reference(name: str) -> str:
    """Return ``module:object`` with the module as the user named it, for a command that can be copied."""
    module, colon, attribute = at_origin(name).partition(":")
    return f"{as_typed(module)}:{attribute}" if colon else name


def load_module(module_name: str, name: str) -> ModuleType:
    """Import a module by its path, or by its name from the current directory or ``sys.path``.

    Raises WrongUsage if that fails. The message starts with `name`, the whole argument that the user gave.
    """
    file = _python_file(module_name) if is_path(module_name) else None
    cwd = str(Path.cwd())
    try:
        if file is not None:
            module = _import_file(file)
            _paths[module.__name__] = module_name
            return module
        # Search the current directory only if necessary: an untrusted jinja2.py there would be run.
        if module_name.partition(".")[0] not in sys.modules and cwd not in sys.path:
            sys.path.insert(0, cwd)
        return import_module(module_name)
    except (Exception, SystemExit) as error:
        kind = "" if isinstance(error, WrongUsage) else f"{type(error).__name__}: "
        reason = " ".join(f"{kind}{error}".split())
        if isinstance(error, ModuleNotFoundError) and error.name == module_name:
            reason += f"; put it in {cwd} or on PYTHONPATH, or give the path of its file"
        elif "null bytes" in reason or "codec can't decode" in reason:
            reason += "; save the file as UTF-8"
        raise WrongUsage(f"{name}: the module {module_name!r} cannot be imported: {reason}") from error


def load_near(test_file: str, path: str) -> ModuleType:
    """Import the model file of a generated test. `path` is tried in each directory above `test_file`."""
    candidates = (parent / path for parent in Path(test_file).resolve().parents)
    return load_module(str(next((file for file in candidates if file.is_file()), path)), path)


def _python_file(source: str) -> Path:
    path = source if source.lower().endswith(".py") else f"{source}.py"
    try:
        file = Path(path).expanduser()
        if file.is_file():
            return file.parent.resolve() / file.name
    except (OSError, RuntimeError) as error:
        raise WrongUsage(f"{source} cannot be read: {error}") from error
    raise WrongUsage(f"there is no Python file {source}; give the path of the .py file with your model")


def _import_file(file: Path) -> ModuleType:
    """Import a file under the name that ``import`` gives it, so that trace ids do not depend on the path."""
    root, parts = file.parent, [] if file.stem == "__init__" else [re.sub(r"[.@:]", "_", file.stem)]
    while (root / "__init__.py").is_file() and root.name.isidentifier():
        parts.insert(0, root.name)
        root = root.parent
    top = file if root == file.parent else root / parts[0] / "__init__.py"

    _unload_shadowing(root)
    # A model called queue.py must neither be mistaken for the standard library's module nor replace it.
    name = parts[0]
    while _is_taken(name, top):
        name += "_"
    if name != parts[0] and str(root) not in sys.path:
        with suppress(ImportError):
            import_module(parts[0])  # while the file's directory does not hide it
    if _file_of(sys.modules.get(name)) != top.resolve():
        _unload(name)
    # The modules beside the file come first while it loads, but do not shadow libraries afterwards.
    sys.path[:] = [entry for entry in sys.path if entry not in _directories]
    if str(root) not in sys.path:
        _directories[:] = dict.fromkeys([str(root), *_directories])
    sys.path[:] = [str(root), *sys.path, *_directories]
    try:
        if name not in sys.modules:
            _execute(name, top)
        return import_module(".".join([name, *parts[1:]]))
    finally:
        sys.path.remove(str(root))


def prefer_current_directory(reference: str) -> None:
    """Make ``my_lock:name`` mean ``./my_lock.py`` again, after ``elsewhere/my_lock.py`` was loaded."""
    module = split_reference(reference)[0]
    if module in _paths and Path(f"{module}.py").is_file():
        load_module(f"{module}.py", reference)


def _unload_shadowing(root: Path) -> None:
    """Unload users' modules that would hide those in `root`, such as another student's helpers.py."""
    for entry in root.iterdir():
        if entry.suffix == ".py" or (entry.is_dir() and entry.name.isidentifier()):
            files = [_file_of(sys.modules[name]) for name in _package_members(entry.stem)]
            if any(
                file and not _is_library(entry.stem, file) and not file.is_relative_to(entry.resolve())
                for file in files
            ) and (entry.suffix or any(entry.glob("*.py"))):
                _unload(entry.stem)


def _package_members(package: str) -> list[str]:
    if package not in sys.modules:
        return []
    return [name for name in list(sys.modules) if name.partition(".")[0] == package]


def _unload(package: str) -> None:
    for name in _package_members(package):
        del sys.modules[name]


def _file_of(module: ModuleType | None) -> Path | None:
    file = getattr(module, "__file__", None)
    return Path(file).resolve() if file else None


def is_installed(file: str | Path) -> bool:
    """Return whether a file belongs to an installed package."""
    return not {"site-packages", "dist-packages"}.isdisjoint(Path(file).parts)


def _is_library(name: str, file: Path | None) -> bool:
    if name in sys.stdlib_module_names or name in {"seatrial", "conftest", "__main__"}:
        return True
    return file is not None and is_installed(file)


def _is_taken(name: str, file: Path) -> bool:
    if name in sys.modules:
        other = _file_of(sys.modules[name])
    else:
        spec = find_spec(name)
        other = Path(spec.origin).resolve() if spec and spec.origin else None
    return name in sys.stdlib_module_names or (other != file.resolve() and _is_library(name, other))


def _execute(name: str, file: Path) -> None:
    spec = spec_from_file_location(name, file)
    if spec is None or spec.loader is None:
        raise ImportError(f"{file.name} must end in .py")
    module = sys.modules[name] = module_from_spec(spec)
    try:
        spec.loader.exec_module(module)
    except BaseException:
        del sys.modules[name]
        raise
