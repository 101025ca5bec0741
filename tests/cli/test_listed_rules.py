"""The classes that ``seatrial list`` tells a mutant to subclass can be imported."""

import re
from pkgutil import resolve_name

import pytest

from seatrial.cli.main import main
from seatrial.model.raft.rules import Raft


@pytest.mark.parametrize("scenario", ["raft", "raft+pre-vote+check-quorum"])
def test_each_named_class_exists(scenario, capsys):
    with pytest.raises(SystemExit, match="0"):
        main(["list", scenario])
    names = re.findall(r"seatrial\.model\.[\w.]+", capsys.readouterr().out)
    assert names
    assert all(issubclass(resolve_name(name), Raft) for name in names)
