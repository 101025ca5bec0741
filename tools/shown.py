"""List the names that the manual, the examples and the templates show, and the calls that they make to them.

``python tools/shown.py`` updates ``shown_imports.txt`` and ``shown_calls.txt`` in ``tests/compatibility``.
It rewrites only the unreleased part of each list, and ``--release`` adds that to the released part.
"""

import argparse
import ast
import doctest
import inspect
import re
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name

from markdown_it import MarkdownIt

ROOT = Path(__file__).resolve().parents[1]
IMPORTS = ROOT / "tests" / "compatibility" / "shown_imports.txt"
CALLS = IMPORTS.with_name("shown_calls.txt")

UNRELEASED = "# Not released yet:\n"
"""The line that ends the released part of a list."""

PUBLIC_PACKAGES = ("seatrial", "seatrial.core")
"""The API reference describes every name in their ``__all__``."""

MANUAL = ("README.md", "docs/**/*.md")
NOT_THE_MANUAL = ("docs/development/", "docs/reference/upgrading.md")
"""These pages name internals, and names that were replaced."""

FOR_PLUGINS = ("docs/development/plugins.md", "docs/development/translations.md")
"""The pages for developers that also address the authors of plugins."""

EXAMPLES = ("examples/**/*.py", "seatrial/examples/**/*.py")

TEMPLATES = (
    "seatrial/cli/new.py",
    "seatrial/render/regression_test.py",
    "seatrial/teaching/running/saving.py",
)
"""The modules that write programs for users. Their strings are searched for imports."""

WEB_TEMPLATES = ("seatrial/render/templates/*.js",)

NOT_IMPORTABLE = {f"seatrial.{name}" for name in ("catalogue", "commands", "guests", "plugins", "typed")}
"""The groups of entry points, and a module that exists only for type checkers."""

IMPORT = re.compile(r"from (seatrial[\w.]*) import (\w+(?:, \w+)*)")
DOTTED_NAME = re.compile(r"(?<![\w./-])seatrial(?:[.:]\w+)+")


def shown(root: Path = ROOT) -> tuple[set[str], set[str]]:
    """Return the lines of both lists for a checkout."""
    names = {(package, name) for package in PUBLIC_PACKAGES for name in import_module(package).__all__}
    programs = [_read(path) for path in _files(root, EXAMPLES)]
    for path in _files(root, MANUAL):
        page = path.relative_to(root).as_posix()
        if page in FOR_PLUGINS or not page.startswith(NOT_THE_MANUAL):
            names.update(_dotted_names(_read(path)))
            programs.append("\n".join(_code_blocks(_read(path))))
    strings = [_read(path) for path in _files(root, WEB_TEMPLATES)]
    for path in _files(root, TEMPLATES):
        nodes = ast.walk(ast.parse(_read(path)))
        strings += [str(node.value) for node in nodes if isinstance(node, ast.Constant)]
    for module, imported in IMPORT.findall("\n".join(strings)):
        names.update((module, name) for name in imported.split(", "))
    calls = set()
    for program in programs:
        tree = ast.parse(program)
        imports = [*_imports(tree)]
        names.update((node.module or "", alias.name) for node, alias in imports)
        calls.update(_calls(tree, imports))
    return {f"from {module} import {name}" for module, name in names}, calls


def _files(root: Path, patterns: tuple[str, ...]) -> list[Path]:
    return [path for pattern in patterns for path in root.glob(pattern)]


def _read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def _code_blocks(page: str) -> Iterator[str]:
    """Yield the Python of a page, in order."""
    for token in MarkdownIt().parse(page):
        if token.info == "python":
            yield token.content
        elif token.info == "pycon":
            yield from (example.source for example in doctest.DocTestParser().get_examples(token.content))


def _dotted_names(page: str) -> Iterator[tuple[str, str]]:
    """Yield the module and the name of each dotted name in a page's inline code and commands."""
    blocks = MarkdownIt().parse(page)
    code = [token.content for token in blocks if token.info in {"sh", "console", "shell-session"}]
    code += [
        child.content for token in blocks for child in token.children or () if child.type == "code_inline"
    ]
    for dotted in set(DOTTED_NAME.findall("\n".join(code))) - NOT_IMPORTABLE:
        module, _, name = dotted.replace(":", ".").rpartition(".")
        yield module, name


def _imports(tree: ast.AST) -> Iterator[tuple[ast.ImportFrom, ast.alias]]:
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom) and (node.module or "").partition(".")[0] == "seatrial":
            yield from ((node, alias) for alias in node.names if alias.name != "*")


def _calls(tree: ast.AST, imports: list[tuple[ast.ImportFrom, ast.alias]]) -> Iterator[str]:
    """Yield each call of an imported name, as in ``seatrial:check(_, mutant=_)``."""
    for call in ast.walk(tree):
        if not isinstance(call, ast.Call) or not isinstance(call.func, ast.Name):
            continue
        sources = {
            node.lineno: f"{node.module}:{alias.name}"
            for node, alias in imports
            if (alias.asname or alias.name) == call.func.id and node.lineno < call.lineno
        }
        is_unpacked = any(isinstance(argument, ast.Starred) for argument in call.args)
        if sources and not is_unpacked:
            keywords = sorted(f"{keyword.arg}=_" for keyword in call.keywords if keyword.arg)
            arguments = ["_"] * len(call.args) + keywords
            yield f"{sources[max(sources)]}({', '.join(arguments)})"


def entries(text: str) -> set[str]:
    """Return the lines of a list, without its comments."""
    return {line for line in text.splitlines() if line and not line.startswith("#")}


def updated(text: str, lines: set[str], *, is_release: bool = False) -> str:
    """Return a list that has its released lines, and besides them exactly the given ones."""
    released, _, _ = text.partition(UNRELEASED)
    comments = [line for line in released.splitlines() if line.startswith("#")]
    kept = entries(released) | lines if is_release else entries(released)
    return "\n".join([*comments, *sorted(kept), UNRELEASED.rstrip(), *sorted(lines - kept), ""])


def check_call(line: str) -> None:
    """Raise TypeError if today's signature does not accept a line of the list of calls."""
    module, _, source = line.partition(":")
    call = ast.parse(source, mode="eval").body
    assert isinstance(call, ast.Call)
    function = resolve_name(f"{module}:{ast.unparse(call.func)}")
    with suppress(ValueError):  # a subclass of str has no signature
        inspect.signature(function).bind(*call.args, **{str(keyword.arg): None for keyword in call.keywords})


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--release", action="store_true", help="mark all that is shown as released")
    is_release = parser.parse_args().release
    for file, lines in zip((IMPORTS, CALLS), shown(), strict=True):
        file.write_text(updated(_read(file), lines, is_release=is_release), encoding="utf-8")
