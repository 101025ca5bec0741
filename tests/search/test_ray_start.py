"""The settings with which Ray is started, and its errors. A fake stands in for Ray, so nothing is started."""

import os
import sys
import tempfile
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml

from seatrial.checker.search.distributed import ray_transport
from seatrial.checker.search.distributed.ray_transport import RayTransport
from seatrial.core.errors import WrongUsage

FAKE_RAY = """
import os
from types import SimpleNamespace

cluster = os.environ.get("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER") != "0"
_private = SimpleNamespace(ray_constants=SimpleNamespace(ENABLE_RAY_CLUSTER=cluster))
init = shutdown = is_initialized = lambda *args, **options: None
available_resources = lambda: {"CPU": 2}
"""


@pytest.fixture(autouse=True)
def fake_ray(tmp_path, monkeypatch):
    (tmp_path / "ray.py").write_text(FAKE_RAY)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    monkeypatch.setattr(ray_transport, "ray", None)
    monkeypatch.setenv("RAY_DEDUP_LOGS_SKIP_REGEX", ".")
    monkeypatch.delenv("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER", raising=False)
    monkeypatch.setitem(sys.modules, "ray", None)  # so that the fake is removed afterwards
    del sys.modules["ray"]


def test_local_ray_gets_loopback_and_a_home_of_its_own():
    before, real_home, seen = dict(os.environ), Path.home(), SimpleNamespace()
    transport = RayTransport("local:2", object)
    ray = sys.modules["ray"]
    ray.init = lambda _, **options: vars(seen).update(options, home=Path.home(), variables=dict(os.environ))
    transport.open(None)
    assert not ray.cluster
    assert seen.home != real_home
    assert "provider" in yaml.safe_load((seen.home / "ray_bootstrap_config.yaml").read_text())
    assert (
        "0"
        == seen.variables["RAY_USAGE_STATS_ENABLED"]
        == seen.variables["RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER"]
    )
    assert ("token", 64) == (seen.variables["RAY_AUTH_MODE"], len(seen.variables["RAY_AUTH_TOKEN"]))
    assert {"TPU": 0} == seen.resources
    assert [str(real_home)] == list(seen.runtime_env["env_vars"].values())
    assert before == dict(os.environ)
    transport.close()
    assert not seen.home.exists()


def test_an_existing_cluster_is_not_limited_to_loopback():
    RayTransport("auto", object)
    assert sys.modules["ray"].cluster


def test_ray_that_was_imported_for_a_network_is_not_started():
    __import__("ray").init = pytest.fail
    with pytest.raises(WrongUsage, match="Set RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER=0"):
        RayTransport("local:2", object).open(None)


def test_a_failed_start_is_reported_as_rays(tmp_path):
    def init(*_, **__):
        raise Exception("The current node timed out during startup. This could happen")  # noqa: TRY002  # as Ray

    transport = RayTransport("local:2", object)
    sys.modules["ray"].init = init
    with pytest.raises(
        WrongUsage, match=r"Ray could not start: The current node timed out during startup\. See"
    ):
        transport.open(None)
    transport.close()
    assert list(tmp_path.glob("*/ray_bootstrap_config.yaml")), "a process that is still starting needs it"
    with pytest.raises(WrongUsage, match="invalid --cluster: auto: The current node timed out"):
        RayTransport("auto", object)


def test_missing_ray_is_a_usage_error():
    sys.modules["ray"] = None
    with pytest.raises(WrongUsage, match="ray is not installed"):
        RayTransport("local:2", object)
