"""A recording is a JSON Lines file: a header, then each step with its real result."""

import json
from pathlib import Path
from typing import Any, Self

from attrs import asdict, frozen

from conformance.ha.stories import Story

COMMITTED = Path(__file__).with_name("recordings")


def story_path(directory: Path, seed: int) -> Path:
    return directory / f"story-{seed:04}.jsonl"


def recorded_stories(directory: Path) -> list[int]:
    return sorted(int(path.stem.removeprefix("story-")) for path in directory.glob("story-*.jsonl"))


@frozen
class Recording:
    story: Story
    versions: list[str]
    results: list[Any]

    def save(self, path: Path) -> None:
        header = asdict(self.story) | {"versions": self.versions}
        lines = [header, *zip(header.pop("steps"), self.results, strict=True)]
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("".join(json.dumps(line, separators=(",", ":")) + "\n" for line in lines))

    @classmethod
    def load(cls, path: Path) -> Self:
        header, *lines = map(json.loads, path.read_text(encoding="utf-8").splitlines())
        versions = header.pop("versions")
        story = Story(**header, steps=[tuple(step) for step, _ in lines])
        return cls(story, versions, [result for _, result in lines])
