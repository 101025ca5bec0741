"""Remember a build of a site, so that editing the sentences of a lecture rewrites only that lecture's page.

The record is in the user's cache. It is used only if all other inputs are the same, and if the site's other
files are still as that build left them.
"""

import json
import shutil
import sys
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Self

from attrs import evolve, frozen
from cattrs import BaseValidationError, structure, unstructure

from seatrial.checker.trace.file import load
from seatrial.checker.trace.trust import trust_options
from seatrial.registry.catalogue import is_from_plugin
from seatrial.render.bilingual import Bilingual
from seatrial.support.atomic import write_atomically
from seatrial.support.cache import cache, mark_created, mark_used
from seatrial.teaching._lecture import Slide
from seatrial.teaching.course import Course, Lecture
from seatrial.teaching.gallery import CAPTIONS
from seatrial.teaching.live.site import DIRECTORY

PACKAGE = Path(__file__).parents[1]


@frozen
class _Record:
    """A finished build. `files` has the size and the modification time of each file, by relative path."""

    inputs: str
    files: dict[str, tuple[int, int]]
    slides: dict[str, list[Slide]]


@frozen
class Build:
    """A build of the site in `directory`. `inputs` is a digest, or None if the build cannot be reused."""

    directory: Path
    inputs: str | None

    @classmethod
    def of(
        cls,
        directory: Path,
        traces: Path,
        paths: Sequence[Path],
        courses: Sequence[Course],
        pyodide: Mapping[str, bytes],
        *,
        drivers: Collection[str],
        play: bool,
    ) -> Self:
        """Return the build of some trace files and courses.

        It is never reused if it runs other code than seatrial's, since that can depend on any file.
        """
        if not lectures_of(courses) or drivers or not _runs_only_our_code(paths, courses):
            return cls(directory, None)
        settings = (sys.version, shutil.which("node"), play, [*map(_without_sentences, courses)])
        digest = sha256(ascii(settings).encode())
        for content in pyodide.values():
            digest.update(content)
        for file in (*paths, *traces.glob(CAPTIONS), *_package_files()):
            digest.update(ascii(file).encode() + sha256(file.read_bytes()).digest())
        return cls(directory, digest.hexdigest())

    @property
    def _file(self) -> Path:
        return cache() / f"site-{sha256(ascii(self.directory.resolve()).encode()).hexdigest()[:16]}.json"

    def reusable_slides(self) -> dict[str, list[Slide]]:
        """Return the slides of each lecture if only sentences have changed since the last build, else {}."""
        with suppress(OSError, ValueError, BaseValidationError):  # then everything is built
            record = structure(json.loads(self._file.read_bytes()), _Record)
            if record.inputs == self.inputs and record.files == self._stamps(record.files):
                mark_used(self._file)
                return record.slides
        return {}

    def remember(self, pages: Iterable[str], slides: dict[str, list[Slide]]) -> None:
        """Record the finished build, which has written these `pages` and any live pages."""
        if self.inputs is None:
            return
        rewritten = {Lecture(name, Bilingual(""), ()).page for name in slides}
        names = [name for name in pages if name not in rewritten]
        names += [f"{DIRECTORY}/{file.name}" for file in self.directory.glob(f"{DIRECTORY}/*")]
        with suppress(OSError):  # then the next build is a full one
            record = _Record(self.inputs, self._stamps(names), slides)
            self._file.parent.mkdir(parents=True, exist_ok=True)
            write_atomically(self._file, json.dumps(unstructure(record)).encode())
            mark_created(self._file)
            mark_used(self._file)

    def _stamps(self, names: Iterable[str]) -> dict[str, tuple[int, int]]:
        statuses = {name: (self.directory / name).stat() for name in names}
        return {name: (status.st_size, status.st_mtime_ns) for name, status in statuses.items()}


def lectures_of(courses: Iterable[Course]) -> list[Lecture]:
    """Return the lectures of all courses."""
    return [lecture for course in courses for lecture in course.lecture]


def _without_sentences(course: Course) -> Course:
    lectures = (
        evolve(lecture, screen=tuple(evolve(screen, text=Bilingual("")) for screen in lecture.screen))
        for lecture in course.lecture
    )
    return evolve(course, lecture=tuple(lectures))


def _package_files() -> Iterator[Path]:
    """Yield seatrial's own files, except the courses, whose contents are compared without sentences."""
    for file in sorted(PACKAGE.rglob("*")):
        if file.is_file() and "__pycache__" not in file.parts and not file.name.endswith("course.toml"):
            yield file


def _runs_only_our_code(paths: Iterable[Path], courses: Iterable[Course]) -> bool:
    models: set[tuple[str, str | None, str | None]] = {
        (lesson.task.scenario, lesson.task.mutant, None) for course in courses for lesson in course.lesson
    }
    for path in paths:
        trace = load(path)
        models.add((trace.scenario, trace.mutant, trace.property_source))
    return not any(is_from_plugin(model[0]) or trust_options(*model) for model in models)
