"""Name the user's modules by their files in a printed command: a test's directory is rarely on the path."""

import sys
from collections.abc import Iterable
from os.path import relpath
from pathlib import Path
from shlex import quote


def with_files(command: str, modules: Iterable[str]) -> str:
    """Replace each of the `modules` in a command by the path of its file, if it has one."""
    files = {module: quote(file) for module in modules if (file := file_of(module))}
    return " ".join(files.get(word, word) for word in command.split(" "))


def file_of(module: str) -> str | None:
    """Return the path of a module's file, or None if ``--import`` would load that file under another name."""
    file = Path(getattr(sys.modules.get(module), "__file__", None) or "")
    packages = [
        parent for parent in file.parents[: module.count(".") + 1] if (parent / "__init__.py").is_file()
    ]
    if file.suffix != ".py" or module.split(".") != [
        *(parent.name for parent in reversed(packages)),
        file.stem,
    ]:
        return None
    return Path(relpath(file) if file.is_relative_to(Path.cwd()) else file).as_posix()
