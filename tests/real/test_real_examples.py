"""The example drivers in other languages conform to the protocol."""

import shutil
import subprocess
from pathlib import Path

import pytest
from prerequisites import missing

from seatrial.real.conformance import check_conformance

EXAMPLES = Path(__file__).parents[2] / "examples"


@pytest.mark.deep
def test_tikv_in_rust(tmp_path: Path) -> None:
    """The build uses only cargo's local cache, because tests must not use the network."""
    cargo = shutil.which("cargo")
    if cargo is None:
        missing("cargo is not installed")
    shutil.copytree(EXAMPLES / "raft-rs" / "src", tmp_path / "src")
    shutil.copy(EXAMPLES / "raft-rs" / "Cargo.toml", tmp_path)
    build = subprocess.run(
        [cargo, "build", "--release", "--offline"], cwd=tmp_path, capture_output=True, text=True, check=False
    )
    if "--offline" in build.stderr:
        missing("the crates are not cached: run make peers")
    assert build.returncode == 0, build.stderr
    about, *checks = check_conformance([str(tmp_path / "target" / "release" / "raft-rs-driver")])
    assert about.startswith("raft-rs 0.7.0: ")
    assert len(checks) == 4
