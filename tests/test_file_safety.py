"""Every call in the package that can delete or overwrite a file has been reviewed.

`cli/test_users_files.py` and `core/test_cache.py` test the reasons that are given here.
"""

import ast
from collections import Counter
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

PACKAGE = Path(__file__).parents[1] / "seatrial"

ALWAYS = {
    *("rmtree", "unlink", "rmdir", "removedirs", "renames", "ftruncate", "extractall"),
    *("write_text", "write_bytes", "tofile", "savez", "memmap", "copy2", "copyfile", "copytree"),
    *(
        "FileLock",
        "SoftFileLock",
        "FileHandler",
        "write_atomically",
        "write_file",
        "overwrite",
        "remove_file",
    ),
}
"""Functions that can destroy data, whichever object they belong to."""

QUALIFIED = {"os.remove", "os.rename", "os.replace", "os.open", "shutil.move", "shutil.copy", "np.save"}

TEMPORARY = "in a temporary directory or file that this process created"
COPIED = "through `support.atomic`, which first copies the user's work or a trace that would be lost"
NAMED = f"{COPIED}; `cli.output.write_text` also refuses inputs"
CHECKPOINT = "reserved names, in a directory that was empty when the checkpoint took it"

REVIEWED = {
    "aio/isolation/sandbox.py": (TEMPORARY, "rmtree unlink"),
    "aio/kernel/storage.py": (TEMPORARY, "os.open rename write_bytes"),
    "aio/reporting/report.py": (COPIED, "write_file"),
    "aio/reporting/worker.py": (TEMPORARY, "write_bytes write_bytes write_bytes"),
    "checker/jit/loader.py": ("named by a hash, in a directory named by a hash", "FileLock write_atomically"),
    "checker/proof/hints.py": ("a maintainer's command for generated files", "unlink write_text"),
    "checker/trace/file.py": (COPIED, "write_file"),
    "checker/trace/recent.py": (
        "named by a trace's id, in the cache; only traces are deleted",
        "unlink write_atomically",
    ),
    "teaching/rebuild.py": ("named by a hash, in the cache", "write_atomically"),
    "teaching/live/bytecode.py": (TEMPORARY, "unlink write_bytes write_bytes"),
    "teaching/live/site.py": (COPIED, "write_file"),
    "teaching/live/pyodide.py": ("named by its version, in the cache", "write_atomically"),
    "checker/search/checkpoint.py": (
        CHECKPOINT,
        "FileLock copy2 replace replace rmdir unlink unlink write_atomically write_atomically",
    ),
    "checker/search/compiled/store/disk.py": (CHECKPOINT, "open truncate unlink"),
    "checker/search/distributed/local_ray.py": (TEMPORARY, "write_text"),
    "checker/search/distributed/ray_transport.py": (TEMPORARY, "rmtree"),
    "cli/article/claims.py": (f"{NAMED}; captions are merged", "write_text write_text"),
    "cli/article/election.py": (NAMED, "write_text"),
    "cli/article/sizing.py": (NAMED, "write_text"),
    "cli/gallery.py": (NAMED, "write_text write_text write_text write_text"),
    "cli/new.py": ("only if nothing has the name", "write_text"),
    "cli/_bibliography.py": (
        "under a lock; the file is copied only if a value of the user's is replaced",
        "SoftFileLock overwrite write_file write_file",
    ),
    "cli/output.py": (NAMED, "remove_file write_file write_text"),
    "cli/play.py": (NAMED, "write_text write_text"),
    "cli/scenario_command.py": ("click's help formatter, which writes no file", "write_text write_text"),
    "cli/screen.py": ("the null device", "os.open"),
    "examples/asyncio_raft/raft.py": ("the example's own simulated disk", "open os.open replace"),
    "examples/replicated_store/store.py": ("the example's own simulated disk", "open os.open replace"),
    "real/build.py": (f"{TEMPORARY}, then moved to a name with a hash", "replace write_text write_text"),
    "support/backup.py": ("a copy under a free name, and a digest in the cache", "copy2 write_bytes"),
    "support/atomic.py": (
        "the helpers for all others",
        "open open overwrite replace replace unlink unlink write_atomically write_bytes",
    ),
    "support/cache.py": ("only files with a matching marker", "rmdir unlink unlink write_bytes"),
    "testing/counterexample.py": (COPIED, "write_file"),
    "support/platform.py": ("the null device, a read, and a file in memory", "open os.open os.open"),
}
"""For each module, why it cannot lose a file of the user's, and its destructive calls."""


def destructive_calls(source):
    """Yield the name of each call in Python source that may delete or overwrite a file."""
    nodes = [*ast.walk(ast.parse(source))]
    imported = {
        alias.asname or alias.name: f"{node.module}.{alias.name}"
        for node in nodes
        if isinstance(node, ast.ImportFrom)
        for alias in node.names
    }
    for call in (node for node in nodes if isinstance(node, ast.Call)):
        if isinstance(call.func, ast.Name):
            qualified = imported.get(call.func.id, call.func.id)
        elif isinstance(call.func, ast.Attribute):
            qualified = f"{getattr(call.func.value, 'id', '')}.{call.func.attr}"
        else:
            continue
        name, is_method = qualified.rpartition(".")[2], isinstance(call.func, ast.Attribute)
        if qualified in QUALIFIED:
            yield qualified
        elif name in ALWAYS or (is_method and is_file_method(name, call)) or opens_for_writing(name, call):
            yield name


def is_file_method(name, call):
    has_one_argument = len(call.args) == 1 and not call.keywords  # `str.replace` takes two
    return name == "truncate" or (name in {"replace", "rename"} and has_one_argument)


def opens_for_writing(name, call):
    if name not in {"open", "fdopen"}:
        return False
    modes = [*call.args[:2], *(keyword.value for keyword in call.keywords if keyword.arg == "mode")]
    texts = [node.value for mode in modes for node in ast.walk(mode) if isinstance(node, ast.Constant)]
    return any({*text} <= {*"rwaxbt+"} and {*text} & {*"wa+"} for text in texts if isinstance(text, str))


@pytest.mark.parametrize(
    "source",
    [
        "shutil.rmtree(path)",
        "from shutil import rmtree as wipe\nwipe(path)",
        "from os import remove\nremove(path)",
        "path.replace(other)",
        "open(path, 'w')",
        "path.open(mode='r+b')",
    ],
)
def test_a_destructive_call_is_noticed(source):
    assert 1 == len([*destructive_calls(source)])


def test_every_destructive_call_is_reviewed():
    """If this fails, make sure that the new call cannot lose a file of the user's, and list it above."""
    found = {
        path.relative_to(PACKAGE).as_posix(): Counter(destructive_calls(path.read_text(encoding="utf-8")))
        for path in PACKAGE.rglob("*.py")
    }
    reviewed = {module: Counter(calls.split()) for module, (_, calls) in REVIEWED.items()}
    assert reviewed == {module: calls for module, calls in found.items() if calls}
