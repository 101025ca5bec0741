"""The simulated loop and sockets behave like real asyncio on Linux's loopback."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import attr
import attrs
import loopback_differential
import pytest
from console import ROOT
from loopback_differential import PROGRAMS, differences

from seatrial.aio.kernel.tcp import TcpSocket

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(sys.platform != "linux", reason="the simulated sockets imitate Linux"),
]


@pytest.mark.quick
@pytest.mark.parametrize("kind", PROGRAMS)
def test_some_programs(kind):
    assert [] == [*differences(kind, range(12))]


@pytest.mark.parametrize("kind", PROGRAMS)
@pytest.mark.parametrize("seeds", [range(12, 50), pytest.param(range(50, 400), marks=pytest.mark.deep)])
def test_many_programs(kind, seeds):
    assert [] == [*differences(kind, seeds)]


def test_a_difference_is_noticed(monkeypatch):
    monkeypatch.setattr(TcpSocket, "_outbox_has_reset", lambda _: True)  # a closed socket answers nothing
    assert next(differences("tcp", range(100)), None) is not None


def test_newest_python(tmp_path):
    python = shutil.which("python3.15")
    if python is None:
        pytest.skip("Python 3.15 is not on PATH; .ci/run installs it if there is micromamba")
    for package in (attr, attrs):
        shutil.copytree(Path(package.__file__).parent, tmp_path / package.__name__)
    child = subprocess.run(
        [python, loopback_differential.__file__, "0", "50"],
        env={**os.environ, "PYTHONPATH": os.pathsep.join([str(ROOT), str(tmp_path)])},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    assert "200 programs, 0 differences\n" == child.stdout, child.stderr
