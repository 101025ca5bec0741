"""``-o json``, a habit from kubectl, is refused with the way to choose a format."""

import pytest
from console import run_in_process

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", ["json", "YAML"])
@pytest.mark.parametrize("command", ["list", "check lease-lock", "show figure-7", "cite ST-2PAWDJDPDQ"])
def test_a_format_after_o_points_to_the_option(command, name, capsys, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    result = run_in_process(capsys, *command.split(), "-o", name)
    assert 1 == result.err.count("use --format")
    assert (2, False) == (result.code, (tmp_path / name).is_file())


@pytest.mark.parametrize("name", ["./json", "list.json"])
def test_a_path_gets_no_warning(name, capsys, monkeypatch, tmp_path):
    monkeypatch.chdir(tmp_path)
    assert "--format" not in run_in_process(capsys, "list", "-o", name).err
