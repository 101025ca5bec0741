"""Copying, comparing and editing checkpoint directories."""

import json
import shutil
import sys
from pathlib import Path
from types import ModuleType

from seatrial.checker.search import checkpoint

RELEASED = Path(__file__).parents[1] / "compatibility" / "checkpoints"


def copy_released_checkpoint(name, tmp_path):
    """Return a copy of a checkpoint of release 0.1.0."""
    return shutil.copytree(RELEASED / name, tmp_path / name)


def load_tickets(tmp_path, monkeypatch, edits=()):
    """Load the model `tickets` afresh, with some text replaced."""
    source = (RELEASED / "tickets.py").read_text(encoding="utf-8")
    for old, new in dict(edits).items():
        assert old in source
        source = source.replace(old, new)
    module, path = ModuleType("tickets"), tmp_path / "tickets.py"
    path.write_text(source, encoding="utf-8")
    module.__file__ = str(path)
    monkeypatch.setitem(sys.modules, "tickets", module)
    exec(compile(source, path, "exec"), vars(module))  # noqa: S102  # an import could use stale bytecode


def contents(directory):
    """Return everything in a directory except the lock, which some platforms delete."""
    return {path: path.is_dir() or path.read_bytes() for path in directory.rglob("*") if path.name != "lock"}


def edit_header(directory, keys, value):
    """Set one value in checkpoint.json, and correct the checksum."""
    header = parent = json.loads((directory / checkpoint.HEADER_FILE).read_text(encoding="utf-8"))
    del header["digest"]
    for key in keys[:-1]:
        parent = parent[key]
    parent[keys[-1]] = value
    checkpoint._write_header(directory, header)


def outcome(result):
    """Return the exit code and the JSON report of a command, without timings."""
    assert result.out, result.err
    return result.code, json.loads(
        result.out, object_hook=lambda record: {key: record[key] for key in record if "second" not in key}
    )
