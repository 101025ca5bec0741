"""Compile the modules that the pages import when they start. A browser would spend most of its time on that.

Bytecode depends on the version of Python, so Pyodide itself compiles them, under Node.js.
"""

import json
import py_compile
import shutil
import subprocess
import sys
from collections.abc import Mapping
from importlib import import_module
from importlib.util import cache_from_source
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZipFile, ZipInfo

from seatrial.core.errors import WrongUsage
from seatrial.teaching.live.bundle import STANDARD_LIBRARY, installed_files, make_bundle
from seatrial.teaching.live.worker import CLUSTERS, RAFT, respond

SCRIPT = """
import { loadPyodide } from "./pyodide.mjs";
const env = { PYTHONNODEBUGRANGES: "1" }; // bytecode without column numbers compresses much better
const python = await loadPyodide({ indexURL: process.cwd(), env });
python.mountNodeFS("/site", process.cwd());
python.runPython("import sys; sys.path.insert(0, '/site/packages')");
python.pyimport("seatrial.teaching.live.bytecode").compile_imported("/site");
"""


UNUSED = (
    *("_pyrepl", "doctest", "ftplib", "imaplib", "mailbox", "multiprocessing", "optparse", "pdb"),
    *("encodings/cp", "encodings/iso", "encodings/mac", "pickletools", "pydoc", "smtplib", "tarfile"),
    *("http/cookie", "http/server", "xml/dom", "xmlrpc"),  # pictures need the rest of these packages
    *("_pydatetime", "_pyio", "bdb", "plistlib", "poplib", "pstats", "wave", "wsgiref"),
)
"""Large parts of Python's library. Their modules are kept only if the pages import them at the start."""


def compiled_bundle(pyodide: Mapping[str, bytes]) -> bytes:
    """Return the bundle for some files of Pyodide. It has bytecode if Node.js is installed."""
    files = installed_files()
    node = shutil.which("node")
    if node is None:
        return make_bundle({STANDARD_LIBRARY: pyodide[STANDARD_LIBRARY], **files})
    with TemporaryDirectory() as temporary:
        directory = Path(temporary)
        inputs = {f"packages/{name}": content for name, content in files.items()}
        for path, content in {**inputs, **pyodide, "compile.mjs": SCRIPT.encode()}.items():
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_bytes(content)
        command = [node, "compile.mjs"]
        result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)  # noqa: S603  # fixed words
        if result.returncode != 0:
            errors = [line for line in result.stderr.splitlines() if "Error" in line and len(line) < 200]
            raise WrongUsage(
                f"Node.js could not run Pyodide ({'; '.join(errors)}); it needs version 18 or newer"
            )
        packages = directory / "packages"
        paths = (file for file in sorted(packages.rglob("*")) if file.is_file())
        files = {file.relative_to(packages).as_posix(): file.read_bytes() for file in paths}
        return make_bundle({STANDARD_LIBRARY: (directory / "compiled.zip").read_bytes(), **files})


def compile_imported(site: str) -> None:
    """Start the pages, and compile what they import. This runs in Pyodide."""
    for link in ("", "#v1/trace=ST-2PAWDJDPDQ"):
        respond(RAFT, json.dumps({"wants": "open", "link": link}))
    import_module("seatrial.teaching._exercises.grading")
    import_module("typeguard")  # most mutants need it
    respond(CLUSTERS[0], json.dumps({"moves": []}))
    imported = {getattr(module, "__file__", None) or "" for module in list(sys.modules.values())}
    for file in imported:
        if file.startswith(f"{site}/packages/seatrial/"):  # pages quote its docstrings and its source
            _compile(file, cache_from_source(file), optimize=0)
        elif file.startswith(site):
            _compile(file, f"{file}c", optimize=2)
            Path(file).unlink()
    library = next(entry for entry in sys.path if entry.endswith(".zip"))
    content = BytesIO()
    with ZipFile(library) as original, ZipFile(content, "w") as compiled:  # the bundle compresses it
        for name in original.namelist():
            if f"{library}/{name}" in imported:
                source = original.extract(name, "/stdlib")
                compiled.writestr(ZipInfo(f"{name}c"), _compile(source, f"{source}c", optimize=2))
            elif not name.startswith(UNUSED):
                compiled.writestr(ZipInfo(name), original.read(name))
    Path(site, "compiled.zip").write_bytes(content.getvalue())


def _compile(source: str, target: str, *, optimize: int) -> bytes:
    mode = py_compile.PycInvalidationMode.UNCHECKED_HASH  # unpacking loses the files' times
    py_compile.compile(source, target, doraise=True, optimize=optimize, invalidation_mode=mode)
    return Path(target).read_bytes()
