"""Remember a site's slides, so that editing the sentences of a lecture rewrites only that lecture's page.

The slides are JSON in the user's cache, beside a digest of everything else that the build has read and
written. They are reused only while that digest is the same.
"""

import json
import shutil
import sys
from collections.abc import Iterable, Sequence
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from attrs import evolve, frozen
from cattrs import BaseValidationError, structure, unstructure

from seatrial.checker.trace.file import load
from seatrial.checker.trace.trust import trust_options
from seatrial.registry.catalogue import is_from_plugin
from seatrial.render.bilingual import Bilingual
from seatrial.support.atomic import write_atomically
from seatrial.support.cache import cache, mark_created, mark_used
from seatrial.teaching.course import Course
from seatrial.teaching.gallery import CAPTIONS
from seatrial.teaching.lecture import Slide
from seatrial.teaching.live.site import DIRECTORY

PACKAGE = Path(__file__).parents[1]

Slides = dict[str, list[Slide]]
"""The slides of each lecture, by its name."""


@frozen
class _Record:
    key: str
    slides: Slides


class SlideCache:
    """Caches a site's slides, so that a build can reuse them if only sentences have changed.

    `options` holds any other settings that affect the slides. Its `repr` is part of the cache's key.
    """

    def __init__(
        self, site: Path, traces: Path, paths: Sequence[Path], courses: Sequence[Course], options: object
    ) -> None:
        self._site = site
        self._file = cache() / f"site-{_digest(site.resolve())[:16]}.json"
        self._inputs = None
        if any(course.lecture for course in courses) and _runs_only_our_code(paths, courses):
            package = (
                file
                for file in PACKAGE.rglob("*")
                if "__pycache__" not in file.parts and not file.name.endswith("course.toml")
            )
            settings = (sys.version, shutil.which("node"), options, [*map(_without_sentences, courses)])
            self._inputs = _digest(settings, (*paths, traces / CAPTIONS, *package))

    def load(self) -> Slides:
        """Return the saved slides if only the screens' sentences have changed, or else an empty dict.

        The cache is disabled if the build has no lecture, or uses code of the user's.
        """
        if self._inputs is not None:
            with suppress(OSError, ValueError, BaseValidationError):  # then everything is built
                record = structure(json.loads(self._file.read_bytes()), _Record)
                if record.key == self._key():
                    return record.slides
        return {}

    def save(self, slides: Slides) -> None:
        """Remember the slides of a finished build."""
        if self._inputs is not None:
            with suppress(OSError):  # then the next build is a full one
                self._file.parent.mkdir(parents=True, exist_ok=True)
                write_atomically(self._file, json.dumps(unstructure(_Record(self._key(), slides))).encode())
                mark_created(self._file)
                mark_used(self._file)

    def _key(self) -> str:
        patterns = ("*.html", "*.svg", f"{DIRECTORY}/*")
        return _digest(self._inputs, (file for pattern in patterns for file in self._site.glob(pattern)))


def _digest(value: object, files: Iterable[Path] = ()) -> str:
    """Return a hash of a value's `repr`, and of the names and contents of those files that exist."""
    contents = [(file, sha256(file.read_bytes()).digest()) for file in sorted(files) if file.is_file()]
    return sha256(ascii((value, contents)).encode()).hexdigest()


def _without_sentences(course: Course) -> Course:
    lectures = (
        evolve(lecture, screen=tuple(evolve(screen, text=Bilingual("")) for screen in lecture.screen))
        for lecture in course.lecture
    )
    return evolve(course, lecture=tuple(lectures))


def _runs_only_our_code(paths: Iterable[Path], courses: Iterable[Course]) -> bool:
    """Return whether a build uses no code of the user's, which could depend on any file."""
    models = [(trace.scenario, trace.mutant, trace.property_source) for trace in map(load, paths)]
    models += [(item.task.scenario, item.task.mutant, None) for course in courses for item in course.lesson]
    return not any(is_from_plugin(model[0]) or trust_options(*model) for model in models)
