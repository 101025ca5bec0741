"""The harness takes etcd and Kubernetes from the directories that it is given."""

import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).parents[2]))

from conformance import programs


@pytest.fixture
def install(tmp_path, monkeypatch):
    monkeypatch.setattr("shutil.which", lambda name: name)
    monkeypatch.delenv(programs.ETCD_VARIABLE, raising=False)

    def install(variable, names):
        directory = tmp_path.resolve() / variable
        directory.mkdir()
        for name in names:
            (directory / name).touch(0o755)
        monkeypatch.setenv(variable, str(directory))
        return directory

    install.kubernetes = install(programs.VARIABLE, programs.PROGRAMS)
    return install


def test_an_etcd_without_etcdutl_restores_with_etcdctl(install, tmp_path):
    assert install.kubernetes == programs.find_programs(tmp_path / "prefix")
    assert "etcdctl" == programs.restore_program(install.kubernetes)


def test_another_etcd_replaces_only_etcd(install, tmp_path):
    etcd = install(programs.ETCD_VARIABLE, programs.ETCD_PROGRAMS)
    found = programs.find_programs(tmp_path / "prefix")
    assert found == programs.find_programs(tmp_path / "prefix")
    assert etcd == (found / "etcd").resolve().parent
    assert install.kubernetes == (found / "kubectl").resolve().parent
    assert "etcdutl" == programs.restore_program(found)


def test_another_etcd_must_be_complete(install, tmp_path):
    install(programs.ETCD_VARIABLE, ["etcd", "etcdctl"])
    with pytest.raises(programs.SetupError, match="lacks etcdutl"):
        programs.find_programs(tmp_path / "prefix")
