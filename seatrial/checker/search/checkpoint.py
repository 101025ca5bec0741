"""The checkpoint directory of a long run: its lock, its format, and atomic updates.

``checkpoint.json`` holds the format version, the run's options, its progress and its resume point; see
`records.Header`. Names in it are only compared with the user's, never resolved. The resuming command must
verify that the model still behaves the same.

The data files of a search belong to a *generation*. Generation 0 is the directory itself. A search that must
be rebuilt writes the next one, ``data-1`` and so on, which replaces the previous one once it is verified.
If an upgrade of seatrial has changed the results, generation N is kept as the checkpoint ``superseded-N``.

A checkpoint is untrusted input: reading one imports no module and opens no file outside its directory, so
links inside it are refused. Its checksums detect accidents, not forgery.

A simulation saves its finished runs, and ``zoo`` its finished mutation tests. Neither records its calls to
the model, so after a change to the source they repeat the stored work once and compare the counts.
"""

import json
import os
import re
import stat
import warnings
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from hashlib import blake2b
from logging import getLogger
from pathlib import Path
from shutil import copy2
from tempfile import TemporaryDirectory
from time import monotonic
from typing import Any

from seatrial.checker.search.records import Header, InvalidRecordError, parse
from seatrial.checker.search.source import seatrial_digest, source_digest
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.stored.names import is_same_option, swap_names
from seatrial.support.atomic import write_atomically
from seatrial.support.files import read_input
from seatrial.support.platform import sync_directory
from seatrial.support.printable import printable

FORMAT = 2
"""The format that is written. Format 1 has no ``format`` key."""

HEADER_FILE = "checkpoint.json"
LOCK = "lock"
SOFT_LOCK = "lock.soft"
"""The fallback without OS locks, held while it exists. `LOCK` cannot serve, since it is never deleted."""

VERSION = "version of seatrial"
"""The key under which the version is stored among the options."""

SOURCE = "source code"
"""The key under which the `source_digest` is stored among the options. Only ``seatrial status`` reads it."""

DATA_FILE = re.compile(r"prints|buckets|parents|ordinals|questions|arguments|numbers|(rows|node|data)-[0-9]+")
"""The files and subdirectories of a search. Nothing else in the directory is ever deleted."""

INTERVAL_FACTOR = 50
"""Wait this many times the duration of the last checkpoint, which limits the overhead to 2%."""

MIN_INTERVAL = 2.0
"""The minimum number of seconds between checkpoints."""

WARN_AFTER_SECONDS = 5.0
"""Seconds of repeated work above which the user is warned."""


class DamagedCheckpointError(WrongUsage):
    """A checkpoint was corrupted or edited."""

    def __init__(self, message: str) -> None:
        super().__init__(printable(message))


def version() -> str:
    """Return the installed version of seatrial."""
    from importlib import metadata  # noqa: PLC0415  # slow to import

    try:
        return metadata.version("seatrial")
    except metadata.PackageNotFoundError:
        return "(a checkout that is not installed)"


class CheckpointPart:
    """The data files of a run, or of one node in a distributed search.

    `resume_point` describes the last saved state, and is None in a new directory. A node does not write its
    resume point to disk: the coordinator stores those of all nodes.
    """

    def __init__(self, path: Path, resume_point: Any = None) -> None:
        self.path, self.resume_point, self._exit_stack = path, resume_point, ExitStack()
        with self.writing():
            path.mkdir(exist_ok=True)

    def close(self) -> None:
        """Release the directory's lock."""
        self._exit_stack.close()

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Convert an OSError raised in the block to WrongUsage."""
        try:
            yield
        except OSError as error:
            raise WrongUsage(
                f"{self.path} cannot be written: {error.strerror}. Check its permissions and free space. "
                "Any earlier checkpoint is intact; continue from it with --resume."
            ) from error

    def damaged(self, reason: str) -> WrongUsage:
        """Return the error to raise for corrupt data."""
        return DamagedCheckpointError(
            f"{self.path} is damaged: {reason}. Restore it from a copy, or start again."
        )

    def parse(self, value: Json, schema: Any) -> Any:
        """Return stored JSON converted to the type `schema`. Raises WrongUsage if it does not match."""
        try:
            return parse(value, schema)
        except InvalidRecordError as error:
            raise self.damaged(str(error)) from error

    @property
    def is_due(self) -> bool:
        """Whether a checkpoint is due. Never true on a node, where the coordinator decides."""
        return False

    def write(self, resume_point: Any, progress: Mapping[str, Json], started: float | None = None) -> None:  # noqa: ARG002  # for Checkpoint
        """Set the resume point. The data that it refers to must already be flushed."""
        sync_directory(self.path)
        self.resume_point = resume_point


class Checkpoint(CheckpointPart):
    """The checkpoint directory of one run, identified by its `options`.

    `root` is the directory that the user named, and `path` that of the current generation. The header is
    replaced atomically, so the program may be killed at any time.
    """

    def __init__(
        self, path: Path, options: Mapping[str, Json], *, resumes: bool, min_interval: float = MIN_INTERVAL
    ) -> None:
        if resumes and not any(os.path.lexists(path / name) for name in (HEADER_FILE, LOCK)):
            raise WrongUsage(f"invalid --resume: {path} has no checkpoint. Start one with --checkpoint.")
        super().__init__(path)
        self.root, self.format = path, FORMAT
        self.progress: Mapping[str, Json] = {}
        """The stored progress at the time the directory was opened."""
        self.options = dict(options)
        self._is_from_other_seatrial = False
        self._written_by = version()
        self._origin = {VERSION: self._written_by, SOURCE: source_digest(options.values())}
        self._min_interval, self._due = min_interval, monotonic() + min_interval
        self._generation, self._is_rebuilding, self._is_cleaned_up = 0, False, False
        try:
            with self.writing():
                self._acquire("--resume" if resumes else "--checkpoint")
        except BaseException:
            self.close()
            raise

    def _acquire(self, option: str) -> None:
        """Lock the directory, and load its checkpoint if it has one."""
        if not self._is_empty():  # before locking, which would create a file in an unrelated directory
            if option == "--checkpoint":
                raise WrongUsage(
                    f"invalid --checkpoint: {self.root} is not empty. Use a new directory, or --resume."
                )
            read_header(self.root)
        files = _checked_files(self.root)
        try:
            self._exit_stack.enter_context(_make_lock(self.root))
        except TimeoutError:
            raise WrongUsage(
                f"invalid {option}: {self.root} is in use by another run. Wait for it to finish, or stop it."
            ) from None
        for file in files:
            _break_hard_link(file)
        if not (self.root / HEADER_FILE).exists():
            self.write(None, {})
            return
        header = read_header(self.root)
        self._compare_options(header["of"])
        self.resume_point = swap_names(header["mark"])
        self.progress = header["told"]
        self.format = header.get("format", 1)
        self._is_from_other_seatrial = header.get("seatrial") != seatrial_digest()
        self._written_by = str(header["of"].get(VERSION))
        self._select(header.get("generation", 0))

    def _is_empty(self) -> bool:
        """Return whether the directory is empty, except for a lock and a partial header from a killed run."""
        sizes = {entry.name: entry.lstat().st_size for entry in self.root.iterdir()}
        is_locked = sizes.get(LOCK) == 0 or (SOFT_LOCK in sizes and LOCK not in sizes)
        return not sizes or (is_locked and sizes.keys() <= {LOCK, SOFT_LOCK, f"{HEADER_FILE}.new"})

    def _compare_options(self, stored: Mapping[str, Json]) -> None:
        """Raise WrongUsage if the options differ. Options that only one version has are ignored."""
        options = [("command", _infer_command(stored), _infer_command(self.options))]
        options += [(name, stored[name], new) for name, new in self.options.items() if name in stored]
        for name, old, new in options:
            if not is_same_option(old, new):
                old_text, new_text = ("none" if value is None else json.dumps(value) for value in (old, new))
                raise WrongUsage(
                    f"invalid --resume: {self.root} was started with {name} {old_text}, not {new_text}. "
                    "Repeat the command that started it."
                )

    def _select(self, generation: int) -> None:
        self._generation = generation
        self.path = self.root / f"data-{generation}" if generation else self.root

    @property
    def is_due(self) -> bool:
        """Return whether it is time for another checkpoint."""
        return monotonic() >= self._due

    def write(self, resume_point: Any, progress: Mapping[str, Json], started: float | None = None) -> None:
        """Save the resume point, and `progress` for ``seatrial status``. Flush the data files first.

        `started` is the `monotonic` time at which saving began. Slow checkpoints are taken less often.
        """
        started = started or monotonic()
        super().write(resume_point, progress)
        header = {
            "format": FORMAT,
            "seatrial": seatrial_digest(),
            "generation": self._generation,
            "of": {**self._origin, **self.options},
            "told": {**progress},
            "mark": swap_names(resume_point),
        }
        with self.writing():
            _write_header(self.path if self._is_rebuilding else self.root, header)
            if not self._is_rebuilding and not self._is_cleaned_up:
                self._clean_up()
        self._due = monotonic() + max(self._min_interval, INTERVAL_FACTOR * (monotonic() - started))

    def record_verdict(self, verdict: str) -> None:
        """Write the verdict to the header for ``seatrial status``, except during an unfinished rebuild."""
        if not self._is_rebuilding:
            header = read_header(self.root)  # the resume point in memory may have been mutated since
            with self.writing():
                _write_header(self.root, {**header, "told": {**header["told"], "verdict": verdict}})

    # Resuming after the code has changed

    def announce_repeat(self, seconds: float) -> None:
        """Warn that about `seconds` of stored work will be repeated to verify the checkpoint.

        A short repetition is not announced, unless another version of seatrial wrote the checkpoint.
        """
        if seconds >= WARN_AFTER_SECONDS or self._is_from_other_seatrial:
            getLogger("seatrial").warning(
                "%s was written by different code: repeating its work once (about %.0f s) to verify it",
                self.root,
                max(seconds, 1),
            )

    def begin_rebuild(self) -> None:
        """Switch to the next generation's directory, to verify the checkpoint by repeating its search.

        If an unfinished rebuild is there, `resume_point` continues it. The original data stays until
        `finish_rebuild`.
        """
        self._select(self._generation + 1)
        self._is_rebuilding = True
        if (self.path / HEADER_FILE).exists():
            header = read_header(self.path)
            self.resume_point, self.format = swap_names(header["mark"]), header.get("format", 1)
        else:
            self.restart_rebuild()

    def restart_rebuild(self) -> None:
        """Delete the data of the rebuild so far, so that it starts again from the initial state."""
        self.resume_point, self.format = None, FORMAT
        with self.writing():
            _delete(self.path)
            self.path.mkdir(exist_ok=True)

    def finish_rebuild(self) -> None:
        """Mark the rebuild as complete, so that the next `write` replaces the original checkpoint with it."""
        self._is_rebuilding = False

    def handle_difference(self, reason: str) -> None:
        """Handle stored results that the current code does not reproduce. `reason` describes the difference.

        If another version of seatrial wrote them, the cause may be a corrected model. They are then moved to
        a ``superseded-N`` directory with a warning. The run continues with the rebuild so far, or starts
        again.

        Otherwise the user has changed the model. Any rebuild is discarded, and WrongUsage is raised.
        """
        if not self._is_from_other_seatrial:
            raise self._refuse(reason)
        if not self._is_rebuilding:
            self.begin_rebuild()
            self.restart_rebuild()
        kept = self._superseded(self._generation - 1)
        with self.writing():
            # The old header is copied first, and its files are moved last: a kill at any point loses nothing.
            kept.mkdir(exist_ok=True)
            write_atomically(kept / HEADER_FILE, (self.root / HEADER_FILE).read_bytes(), durable=True)
        self.finish_rebuild()
        self._is_from_other_seatrial = False
        rebuilt = read_header(self.path) if self.resume_point else {"mark": None, "told": {}}
        self.write(swap_names(rebuilt["mark"]), rebuilt["told"])
        getLogger("seatrial").warning(
            "%s",
            printable(
                f"{self.root} was written by a different seatrial ({self._written_by}), and its results no "
                f"longer apply: {reason}. Starting again with the current model. "
                f"The old checkpoint is kept in {kept}."
            ),
        )

    def _refuse(self, reason: str) -> WrongUsage:
        if self._is_rebuilding:
            with suppress(OSError):
                _delete(self.path)
        return WrongUsage(
            printable(
                f"cannot resume {self.root}: the model's behaviour has changed: {reason}. The directory is "
                "unchanged. Resume it with the original model, or start again with --checkpoint and a new "
                "directory."
            )
        )

    def _superseded(self, generation: int) -> Path:
        """Return the path of the directory to which `handle_difference` moves an outdated generation."""
        return self.root / f"superseded-{generation}"

    def _clean_up(self) -> None:
        """Delete the data files of other generations, or move them if they are to be kept."""
        self._is_cleaned_up = True
        if self._generation:
            (self.path / HEADER_FILE).unlink(missing_ok=True)
        for entry in [*self.root.iterdir()]:
            generation = int(match[1]) if (match := re.fullmatch("data-([0-9]+)", entry.name)) else 0
            is_other = generation < self._generation or generation == self._generation + 1
            if not is_other or not DATA_FILE.fullmatch(entry.name):
                continue
            if (kept := self._superseded(generation)).is_dir():
                entry.replace(kept / entry.name)
            else:
                _delete(entry)


CheckpointOpener = Callable[..., Checkpoint]
"""Opens a checkpoint directory, given the options of the run, and any other arguments of `Checkpoint`."""


def _infer_command(options: Mapping[str, Json]) -> str:
    """Return the command that has these options: ``zoo``, ``check`` or ``simulate``."""
    if "mutants of" in options:
        return "zoo"
    return "check" if {"symmetry", "deadlock"} <= options.keys() else "simulate"


def read_header(path: Path) -> Any:
    """Read the `Header` of a checkpoint directory. Raises WrongUsage if it is missing, damaged or too new."""
    try:
        _refuse_link(path / HEADER_FILE)
        header = json.loads(read_input(path / HEADER_FILE))
        _refuse_newer(path, header.get("format", 1))
        if header.pop("digest") == _digest(header):
            return parse(header, Header)
        reason = "does not match its checksum"
    except OSError as error:
        reason = f"cannot be opened ({error.strerror})"
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError):
        reason = "is not a valid checkpoint"
    raise WrongUsage(
        f"{path} has no readable checkpoint: {HEADER_FILE} {reason}. "
        "Give an unedited directory from --checkpoint."
    )


def _refuse_newer(path: Path, stored: int) -> None:
    if stored > FORMAT:
        raise WrongUsage(
            f"{path} has checkpoint format {stored}, and seatrial {version()} reads formats up to {FORMAT}. "
            "Upgrade seatrial."
        )


def _digest(header: Mapping[str, Any]) -> str:
    """Return the checksum of a header. It detects accidents, not forgery."""
    return blake2b(json.dumps(header, sort_keys="format" in header).encode(), digest_size=8).hexdigest()


def _write_header(directory: Path, header: Mapping[str, Json]) -> None:
    data = json.dumps({**header, "digest": _digest(header)}).encode()
    write_atomically(directory / HEADER_FILE, data, durable=True, temporary=directory / f"{HEADER_FILE}.new")


def _delete(path: Path) -> None:
    """Delete a data file, or those in a directory. The directory stays if the user has put anything in it."""
    if path.is_dir():
        for entry in [*path.iterdir()]:
            if entry.name in {HEADER_FILE, f"{HEADER_FILE}.new"} or DATA_FILE.fullmatch(entry.name):
                _delete(entry)
        with suppress(OSError):
            path.rmdir()
    elif not path.name.startswith(("data-", "node-")):
        path.unlink(missing_ok=True)


def _break_hard_link(file: Path) -> None:
    """Replace a hard link, as some backup tools leave, with a copy: writing must not change the backup."""
    if file.name.casefold() not in {LOCK, SOFT_LOCK} and file.is_file() and file.stat().st_nlink > 1:
        with TemporaryDirectory(dir=file.parent) as scratch:
            Path(copy2(file, scratch)).replace(file)


def _checked_files(directory: Path) -> list[Path]:
    """Return the paths of the checkpoint's own files and subdirectories, at any depth.

    Raises WrongUsage if one of them is a link or a special file.
    """
    files, pending = [], [directory]
    while pending:
        for entry in pending.pop().iterdir():
            name = entry.name.casefold()  # as on macOS and Windows
            if name.startswith("superseded-"):  # files are moved into it, but none is opened there
                _refuse_link(entry)
            elif name in {HEADER_FILE, f"{HEADER_FILE}.new", LOCK, SOFT_LOCK} or DATA_FILE.fullmatch(name):
                with suppress(FileNotFoundError):  # deleted by a run that holds the lock
                    _refuse_link(entry)
                if entry.is_dir():
                    pending.append(entry)
                files.append(entry)
    return files


def _refuse_link(path: Path) -> None:
    """Raise WrongUsage for a link, junction, pipe or device: it would lead outside the checkpoint."""
    info = path.lstat()
    if stat.S_ISDIR(info.st_mode):
        is_plain = path.resolve().parent == path.parent.resolve()
    else:
        # Taking a lock truncates its file.
        would_lose_data = path.name.casefold() in {LOCK, SOFT_LOCK} and info.st_size and info.st_nlink > 1
        is_plain = stat.S_ISREG(info.st_mode) and not would_lose_data
    if not is_plain:
        raise WrongUsage(f"{path} is a link or a special file. Replace it with a plain copy.")


def is_running(path: Path) -> bool:
    """Return whether a run currently holds the directory's lock."""
    lock = _make_lock(path)
    try:
        _refuse_link(Path(lock.lock_file))
        with lock:
            return False
    except OSError as error:
        return isinstance(error, TimeoutError)


def _make_lock(directory: Path) -> Any:
    """Return the lock of a directory. Entering it raises TimeoutError if another run has it."""
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", "only soft file lock")
        from filelock import FileLock, SoftFileLock  # noqa: PLC0415  # slow to import

    name = SOFT_LOCK if FileLock is SoftFileLock else LOCK
    # Wait briefly: `seatrial status` takes the lock for a moment.
    return FileLock(directory / name, timeout=0.2, thread_local=False)
