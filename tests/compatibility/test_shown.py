"""What the manual, the examples and the templates show is listed, and keeps working.

`test_layout.py` runs the listed imports.
"""

import runpy
from hashlib import sha256

import pytest
import seatrial
from console import ROOT

TOOL = runpy.run_path(str(ROOT / "tools" / "shown.py"))
IMPORTS = TOOL["IMPORTS"].read_text(encoding="utf-8")
CALLS = TOOL["CALLS"].read_text(encoding="utf-8")

RELEASED_DIGEST = "dd4e9b4f9c6e1698"
"""Identifies the released lines of both lists. Change it only after ``tools/shown.py --release``."""


def test_the_lists_are_up_to_date():
    """If this fails, run ``make docs``."""
    imports, calls = TOOL["shown"]()
    assert TOOL["updated"](IMPORTS, imports) == IMPORTS
    assert TOOL["updated"](CALLS, calls) == CALLS


def test_no_released_line_has_left_the_lists():
    """If this fails, restore the line, and keep the name or the call working."""
    released = [text.partition(TOOL["UNRELEASED"])[0] for text in (IMPORTS, CALLS)]
    lines = sorted(TOOL["entries"]("".join(released)))
    assert RELEASED_DIGEST == sha256("\n".join(lines).encode()).hexdigest()[:16]


def test_the_shown_calls_are_accepted():
    calls = TOOL["entries"](CALLS)
    assert "seatrial:check(_)" in calls
    refused = []
    for line in sorted(calls):
        try:
            TOOL["check_call"](line)
        except TypeError as error:
            refused.append(f"{line}: {error}")
    assert [] == refused


@pytest.mark.parametrize(
    ("changed", "message"),
    [
        (lambda scenario, *, variant=None: None, "unexpected keyword argument 'mutant'"),
        (lambda scenario, size, mutant=None: None, "missing a required argument: 'size'"),
        (lambda *, scenario=None, mutant=None: None, "too many positional arguments"),
    ],
)
def test_a_signature_that_refuses_a_shown_call_is_noticed(changed, message, monkeypatch):
    monkeypatch.setattr(seatrial, "check", changed)
    with pytest.raises(TypeError, match=message):
        TOOL["check_call"]("seatrial:check(_, mutant=_)")


def test_only_a_line_that_was_never_released_leaves_a_list():
    text = "# Title\nold\n# Not released yet:\nwithdrawn\n"
    assert "# Title\nold\n# Not released yet:\nnew\n" == TOOL["updated"](text, {"new"})
    assert "# Title\nnew\nold\n# Not released yet:\n" == TOOL["updated"](text, {"new"}, is_release=True)


PAGE = """Subclass `seatrial.prose.Rules`.

```sh
seatrial check raft --mutant seatrial.command:Mutant
```

```pycon
>>> from seatrial.first import System
>>> System(1, size=2)
```

```python
from seatrial.second import (
    System,
)

System(1, 2)
```
"""


def test_each_way_of_showing_a_name_is_found(tmp_path):
    sources = {
        "README.md": PAGE,
        "docs/development/engine.md": "`seatrial.internal.Engine`",
        "examples/tour.py": "from seatrial.example import run as go\ngo(fast=True)",
        "seatrial/cli/new.py": "from seatrial.internal import Engine\n'from seatrial.made import a, b'",
    }
    for name, text in sources.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    always, _ = TOOL["shown"](tmp_path / "nothing")
    imports, calls = TOOL["shown"](tmp_path)
    assert {"from seatrial import check", "from seatrial.core import hunt"} <= always
    assert imports - always == {
        "from seatrial.prose import Rules",
        "from seatrial.command import Mutant",
        "from seatrial.first import System",
        "from seatrial.second import System",
        "from seatrial.example import run",
        "from seatrial.made import a",
        "from seatrial.made import b",
    }
    assert calls == {
        "seatrial.first:System(_, size=_)",
        "seatrial.second:System(_, _)",
        "seatrial.example:run(fast=_)",
    }
