"""Record a story on a new control plane, in a child process that has its own network."""

import subprocess
import sys
import tempfile
from pathlib import Path

import click

from conformance.ha.network import Network, current_namespace, isolating_command
from conformance.ha.plane import Plane
from conformance.ha.recording import Recording, story_path
from conformance.ha.stories import generate
from conformance.ha.verbs import RealCluster
from conformance.waiting import SpoiledError, wait_for

ROOT = Path(__file__).resolve().parents[2]


def record_story(programs: Path, seed: int, output: Path) -> str:
    """Save the recording of a story, and return its title."""
    with tempfile.TemporaryDirectory(prefix="seatrial-conformance-", ignore_cleanup_errors=True) as directory:
        arguments = (current_namespace(), seed, programs, directory, output.resolve())
        command = [*isolating_command(), sys.executable, "-m", __name__, *map(str, arguments)]
        errors = Path(directory, "errors")
        with errors.open("w") as log, subprocess.Popen(command, cwd=ROOT, stderr=log) as child:
            try:
                wait_for("the story to end", lambda: child.poll() is not None, 900)
            finally:
                child.kill()
        # An exception in a kubelet's thread leaves the exit code at zero.
        if (message := errors.read_text(encoding="utf-8").strip()) or child.returncode:
            story_path(output, seed).unlink(missing_ok=True)
            raise SpoiledError(message)
    story = generate(seed)
    return f"{story.topology}, {story.plot}"


@click.command()
@click.argument("outer_namespace", type=int)
@click.argument("seed", type=int)
@click.argument("programs", type=Path)
@click.argument("directory", type=Path)
@click.argument("output", type=Path)
def _child(outer_namespace: int, seed: int, programs: Path, directory: Path, output: Path) -> None:
    story = generate(seed)
    plane = Plane(programs, directory, Network(outer_namespace), story)
    cluster = RealCluster(plane)
    try:
        versions = [
            plane.processes.run(name, "--version").splitlines()[0] for name in ("kube-apiserver", "etcd")
        ]
        plane.boot()
        results = [getattr(cluster, verb)(*arguments) for verb, *arguments in story.steps]
    except SpoiledError as error:
        sys.exit(str(error))
    Recording(story, versions, results).save(story_path(output, seed))


if __name__ == "__main__":
    _child()
