"""The examples in docs/guides/scripting.md run as shown."""

import re
import runpy
import shlex
import sys
from pathlib import Path

import pytest
from console import run_in_process

pytestmark = pytest.mark.slow

PAGE = (Path(__file__).parents[2] / "docs" / "guides" / "scripting.md").read_text(encoding="utf-8")


@pytest.mark.stages("states", "random-runs")
def test_the_examples(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    for name, source in re.findall(r"```python\n# (\w+\.py)\n(.*?)```", PAGE, re.DOTALL):
        (tmp_path / name).write_text(source, encoding="utf-8")
        for key, test in runpy.run_path(name).items():
            if key.startswith("test_"):
                test()
    commands = "".join(re.findall(r"```sh\n(.*?)```", PAGE, re.DOTALL)).splitlines()
    results = [run_in_process(capsys, *shlex.split(command)[1:]) for command in commands]
    sys.modules.pop("test_commits")
    assert [0, 20, 0, 0, 0] == [result.code for result in results]
    assert re.search(r"all ([\d,]+) states", PAGE)[1] in results[-1].out
