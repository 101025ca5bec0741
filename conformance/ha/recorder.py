"""Record a story or a measurement on a new control plane, in a child process that has its own network."""

import subprocess
import sys
import tempfile
from pathlib import Path

import click

from conformance.ha.commands import DEFAULT_TIMERS
from conformance.ha.durations import LOSSES, ZONES, measure, measurement_path
from conformance.ha.network import Network, current_namespace, isolating_command
from conformance.ha.plane import Plane
from conformance.ha.recording import Recording, story_path
from conformance.ha.stories import Story, generate
from conformance.ha.verbs import RealCluster
from conformance.waiting import SpoiledError, wait_for

ROOT = Path(__file__).resolve().parents[2]


def record_story(programs: Path, seed: int, output: Path) -> str:
    """Save the recording of a story, and return its title."""
    _run_child(programs, str(seed), story_path(output, seed))
    story = generate(seed)
    return f"{story.topology}, {story.plot}"


def record_loss(programs: Path, loss: str, output: Path) -> str:
    """Save the measurement of a loss, and return its title."""
    _run_child(programs, loss, measurement_path(output, loss))
    return f"{', '.join(LOSSES[loss])} lost, with default timers"


def _run_child(programs: Path, subject: str, path: Path) -> None:
    with tempfile.TemporaryDirectory(prefix="seatrial-conformance-", ignore_cleanup_errors=True) as directory:
        arguments = (current_namespace(), subject, programs, directory, path.resolve())
        command = [*isolating_command(), sys.executable, "-m", __name__, *map(str, arguments)]
        errors = Path(directory, "errors")
        # Linux may share CPU time by session, so that a busy cluster would starve those in the same one.
        with (
            errors.open("w") as log,
            subprocess.Popen(command, cwd=ROOT, stderr=log, start_new_session=True) as child,
        ):
            try:
                wait_for("the run to end", lambda: child.poll() is not None, 900)
            finally:
                child.kill()
        # An exception in a kubelet's thread leaves the exit code at zero.
        if (message := errors.read_text(encoding="utf-8").strip()) or child.returncode:
            path.unlink(missing_ok=True)
            raise SpoiledError(message)


@click.command()
@click.argument("outer_namespace", type=int)
@click.argument("subject")
@click.argument("programs", type=Path)
@click.argument("directory", type=Path)
@click.argument("path", type=Path)
def _child(outer_namespace: int, subject: str, programs: Path, directory: Path, path: Path) -> None:
    """Record SUBJECT, which is the name of a loss or the seed of a story."""
    network = Network(outer_namespace)
    try:
        if subject in LOSSES:
            layout = Story(seed=0, plot=subject, topology="stacked", health_check="readyz", steps=[])
            plane = Plane(programs, directory, network, layout, DEFAULT_TIMERS)
            plane.boot(ZONES)
            measure(plane, subject, _versions(plane)).save(path)
        else:
            story = generate(int(subject))
            plane = Plane(programs, directory, network, story)
            versions = _versions(plane)
            plane.boot(zones={})
            cluster = RealCluster(plane)
            results = [getattr(cluster, verb)(*arguments) for verb, *arguments in story.steps]
            Recording(story, versions, results).save(path)
    except SpoiledError as error:
        sys.exit(str(error))


def _versions(plane: Plane) -> list[str]:
    return [plane.processes.run(name, "--version").splitlines()[0] for name in ("kube-apiserver", "etcd")]


if __name__ == "__main__":
    _child()
