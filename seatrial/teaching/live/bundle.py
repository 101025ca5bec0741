"""The one file from which ``worker.js`` takes Python's library and seatrial.

It is compressed with zlib. Its first line is JSON with the name and size of each file, and their contents
follow. A browser unpacks that many times faster than Pyodide unpacks a ZIP file.
"""

import json
import zlib
from collections.abc import Iterator, Mapping
from importlib.metadata import distribution
from importlib.util import find_spec
from pathlib import Path

from seatrial.checker.search.checkpoint import version

STANDARD_LIBRARY = "python_stdlib.zip"

LIBRARIES = {
    "attrs": ("attr", "attrs"),
    "bytecode": ("bytecode",),
    "cattrs": ("cattrs",),
    "Jinja2": ("jinja2",),
    "MarkupSafe": ("markupsafe",),
    "PyYAML": ("yaml",),
    "webencodings": ("webencodings",),
    "typeguard": ("typeguard",),
    "typing_extensions": ("typing_extensions",),
}
"""The modules of each distribution that stories need. They all work without their compiled parts."""

OMITTED = (
    "aio/",
    "audit/templates/",
    "checker/fuzzing/macro_search.py",
    "checker/fuzzing/state_machine.py",
    "checker/jit/",
    "checker/proof/",
    "checker/search/compiled/",
    "checker/search/distributed/",
    "cli/",
    "objects/leaves/",
    "real/go/",
    "render/text/",
    "scenarios/raft/term_search/",
    "testing/",
)
"""The parts of seatrial that no page imports."""

OMITTED_SUFFIXES = frozenset({".c", ".po", ".pyc", ".pyd", ".pyi", ".so"})


def make_bundle(files: Mapping[str, bytes]) -> bytes:
    """Return the bundle of some files."""
    index = json.dumps([[name, len(content)] for name, content in files.items()])
    return zlib.compress(b"".join([index.encode(), b"\n", *files.values()]), 9)


def installed_files() -> dict[str, bytes]:
    """Return seatrial and its `LIBRARIES` as they are installed, with their licences."""
    omitted = tuple(f"seatrial/{part}" for part in OMITTED)
    files = {
        name: file.read_bytes()
        for name, file in _paths()
        if file.suffix not in OMITTED_SUFFIXES and not name.startswith(omitted)
    }
    metadata = f"Name: seatrial\nVersion: {version()}\n"  # a citation names the release
    return {**files, "seatrial.dist-info/METADATA": metadata.encode()}


def _paths() -> Iterator[tuple[str, Path]]:
    for module in ("seatrial", *(module for modules in LIBRARIES.values() for module in modules)):
        spec = find_spec(module)
        assert spec is not None, f"{module} is a dependency"
        origin = Path(str(spec.origin))
        root = origin.parent if spec.submodule_search_locations else origin
        for file in (root, *sorted(root.rglob("*"))):
            if file.is_file() and "__pycache__" not in file.parts:
                yield file.relative_to(root.parent).as_posix(), file
    for name in LIBRARIES:
        for path in distribution(name).files or ():
            if path.name.startswith("LICENSE"):
                yield f"licenses/{name}/{path.name}", Path(path.locate())
