"""Get Pyodide, which is Python for browsers: from npm, or from a directory of the user's."""

import json
import shutil
import subprocess
import tarfile
from base64 import b64encode
from contextlib import suppress
from hashlib import sha512
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

from seatrial.core.errors import WrongUsage
from seatrial.support.atomic import write_atomically
from seatrial.support.cache import cache, mark_created, mark_used

VERSION = "314.0.8"

SHA512 = "74Wq1kXOC+CCEzAfxuRAO701nAcCMLjf8NrwvWpu8S41dVMXwXmLQ05dYB+F4e46AdnGo0oq7YHSVUpHsoarLQ=="
"""The digest of the package, as ``npm view pyodide@VERSION dist.integrity`` prints it."""

FILES = ("pyodide.mjs", "pyodide.asm.mjs", "pyodide.asm.wasm", "python_stdlib.zip", "pyodide-lock.json")

MANIFEST = "package.json"
"""States the version, the licence and the source of Pyodide."""

REMEDY = f"or unpack the npm package pyodide@{VERSION} yourself, and pass its directory to --pyodide"


def pyodide_files(directory: Path | None = None) -> dict[str, bytes]:
    """Return the files of Pyodide by name. Raises WrongUsage if they are missing, or of another version."""
    names = (*FILES, MANIFEST)
    if directory is None:
        with tarfile.open(fileobj=BytesIO(_package())) as archive:
            return {name: file.read() for name in names if (file := archive.extractfile(f"package/{name}"))}
    remedy = f"pass the directory of the npm package pyodide@{VERSION}, or omit --pyodide"
    try:
        version = json.loads((directory / MANIFEST).read_bytes())["version"]
        files = {name: (directory / name).read_bytes() for name in names} if version == VERSION else {}
    except OSError as error:
        raise WrongUsage(f"{error.filename} cannot be read: {error.strerror}; {remedy}") from error
    except (ValueError, LookupError, TypeError) as error:
        raise WrongUsage(f"{directory / MANIFEST} states no version; {remedy}") from error
    if not files:
        raise WrongUsage(f"{directory} has version {version}; {remedy}")
    return files


def _package() -> bytes:
    """Return the pinned package, from the cache or else from npm."""
    cached = cache() / f"pyodide-{VERSION}.tgz"
    with suppress(OSError):
        if _is_pinned(package := cached.read_bytes()):
            mark_used(cached)
            return package
    package = _download(cached.name)
    if not _is_pinned(package):
        raise WrongUsage(f"npm gave a pyodide@{VERSION} with another hash; check npm's registry, {REMEDY}")
    with suppress(OSError):  # then it is downloaded again
        cached.parent.mkdir(parents=True, exist_ok=True)
        write_atomically(cached, package)
        mark_created(cached)
    return package


def _is_pinned(package: bytes) -> bool:
    return b64encode(sha512(package).digest()).decode() == SHA512


def _download(name: str) -> bytes:
    npm = shutil.which("npm")
    if npm is None:
        raise WrongUsage(f"--live takes Pyodide from npm, which is not installed; install Node.js, {REMEDY}")
    with TemporaryDirectory() as directory:
        command = [npm, "pack", "--ignore-scripts", "--loglevel=error", f"pyodide@{VERSION}"]
        result = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)  # noqa: S603  # fixed words
        if result.returncode != 0 or not Path(directory, name).is_file():
            reason, _, _ = result.stderr.strip().partition("\n")
            raise WrongUsage(f"npm could not download Pyodide ({reason}); check your connection, {REMEDY}")
        return Path(directory, name).read_bytes()
