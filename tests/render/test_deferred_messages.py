"""A message that is formatted only when it is read needs a translation like any other."""

from importlib import import_module
from pathlib import Path

import pytest
from prerequisites import required_module


def test_a_deferred_message_is_extracted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    required_module("babel")
    monkeypatch.syspath_prepend(Path(__file__).parents[2] / "tools")
    source = 'partial(say, "{} arrives", message), partial(print, "ignored")'
    (tmp_path / "module.py").write_text(source, encoding="utf-8")
    assert {"{} arrives"} == import_module("translations").scan(tmp_path).messages
