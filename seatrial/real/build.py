"""The driver for etcd's Raft library: built by the first use of each version, into the user's cache."""

import os
import re
import shutil
import subprocess
import sys
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory

from seatrial.core import platform
from seatrial.core.cache import cache, note_use
from seatrial.core.errors import WrongUsage

SOURCES = Path(__file__).with_name("go")

OURS = "go.etcd.io/raft/v3"
"""The module that the sources import: another version may have another name."""

NEWEST = "v3.7.0"

MODULES = {
    r"v0\.5\.0-alpha\.5": ("github.com/coreos/etcd", "january2015"),
    r"v3\.5\.\d+": ("go.etcd.io/etcd/raft/v3", "values"),
    r"v3\.6\.\d+": (OURS, "values"),
    r"v3\.[7-9]\.\d+": (OURS, "pointers"),
}
"""By version: the module, and the build tag of the files that are written for it."""


def etcd(version: str | None = None) -> tuple[str, ...]:
    """Return the command that starts the driver for a version of the library; the first use builds it."""
    version = version or NEWEST
    fitting = [found for pattern, found in MODULES.items() if re.fullmatch(pattern, version)]
    if not fitting:
        expected = "one like v3.7.0, from v3.5.0 on, or v0.5.0-alpha.5"
        raise WrongUsage(f"invalid version of etcd's Raft library: {version} (expected {expected})")
    module, tag = fitting[0]
    sources = {path.name: path.read_text("utf-8") for path in sorted(SOURCES.glob("*.go"))}
    key = sha256(repr((module, version, sources)).encode()).hexdigest()[:12]
    program = cache() / f"etcd-{version}-{key}{'.exe' if platform.WINDOWS else ''}"
    if not program.exists():
        try:
            _build(module, version, tag, sources, program)
        except OSError as error:
            where = f"{program.parent}: {error.strerror}"
            raise WrongUsage(
                f"no driver can be kept in {where}; set SEATRIAL_CACHE_DIR to a writable directory"
            ) from error
    note_use(program)
    return (str(program),)


def _build(module: str, version: str, tag: str, sources: dict[str, str], program: Path) -> None:
    what = f"the driver for {module} {version}"
    if shutil.which("go") is None:
        raise WrongUsage(f"{what} cannot be built: there is no Go (expected the command go, 1.23 or newer)")
    sys.stderr.write(f"building {what}, once on this machine\n")
    program.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="etcd-", dir=program.parent) as folder:
        for name, text in sources.items():
            (Path(folder) / name).write_text(text.replace(OURS, module), "utf-8")
        (Path(folder) / "go.mod").write_text("module seatrial/driver\n\ngo 1.23\n", "utf-8")
        for arguments in (["get", f"{module}@{version}"], ["build", "-tags", tag, "-o", "driver", "."]):
            _go(arguments, folder, what)
        # In one step: another process that builds the same at this moment does the same.
        try:
            (Path(folder) / "driver").replace(program)
        except PermissionError:  # Windows cannot replace the other process's driver while it runs
            if not program.exists():
                raise


def _go(arguments: list[str], folder: str, what: str) -> None:
    own = {"GOFLAGS": "-mod=mod", "GOWORK": "off", "CGO_ENABLED": "0"}
    run = subprocess.run(  # noqa: S603  # arguments are ours
        ["go", *arguments],  # noqa: S607  # the user's own Go
        cwd=folder,
        env=os.environ | own,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    if run.returncode:
        said = (run.stderr.strip() or f"exit code {run.returncode}").splitlines()[-1].strip()
        raise WrongUsage(f"{what} cannot be built: go {arguments[0]} says: {said}")
