"""Build and install seatrial's wheel, and run its programs away from the checkout."""

import os
import shlex
import shutil
import subprocess
import sys
import sysconfig
import venv
from functools import cache
from pathlib import Path

from attrs import frozen
from children import lasting_directory
from console import ROOT
from prerequisites import require_build_backend


@frozen
class Installation:
    """A wheel, and a new environment that has it."""

    wheel: Path
    environment: Path

    def run(self, directory, command, **variables):
        """Run a command line with a program of the environment."""
        program, *arguments = shlex.split(command)
        inherited = {
            name: value for name, value in os.environ.items() if not name.startswith(("PYTHONPATH", "PYTEST"))
        }
        return subprocess.run(
            [self.environment / "bin" / program, *arguments],
            cwd=directory,
            env=inherited | variables,
            capture_output=True,
            text=True,
            check=False,
        )


def install(source, directory):
    """Build a wheel from a path or URL. Install it in an environment that borrows this one's libraries."""
    require_build_backend()
    _pip("wheel", "--no-deps", "--no-build-isolation", "--wheel-dir", directory, source)
    (wheel,) = directory.glob("*.whl")
    environment = directory / "venv"
    venv.create(environment)
    _pip("--python", environment, "install", "--no-deps", "--no-index", "--no-compile", wheel)
    # A .pth file omits the editable seatrial of this environment.
    (site,) = environment.glob("lib/python*/site-packages")
    (site / "libraries.pth").write_text(sysconfig.get_path("purelib"), encoding="utf-8")
    return Installation(wheel, environment)


@cache
def installed_checkout():
    """Install a copy of the checkout, once for all tests of the xdist group ``package``."""
    source = lasting_directory() / "source"
    shutil.copytree(ROOT / "seatrial", source / "seatrial", ignore=shutil.ignore_patterns("__pycache__"))
    for name in ("pyproject.toml", "README.md", "LICENSE", "_seatrial_hypothesis.py", "_seatrial_pytest.py"):
        shutil.copy(ROOT / name, source)
    installation = install(source, source.parent)
    shutil.rmtree(source)
    return installation


def _pip(*arguments):
    subprocess.run([sys.executable, "-m", "pip", "--quiet", *map(str, arguments)], check=True)
