"""Approval tests: compare rendered output with a reviewed, committed file.

After rewording output, run ``RENEW=1 pytest tests/render`` and review the result with `git diff`.
"""

import os
from pathlib import Path

APPROVED = Path(__file__).parents[1] / "render" / "approved"


def assert_approved(name: str, text: str) -> None:
    """Assert that `text` matches the approved file `name`, line by line."""
    file = APPROVED / name
    if os.environ.get("RENEW"):
        file.parent.mkdir(exist_ok=True)
        file.write_text(f"{text.rstrip()}\n", encoding="utf-8")
    assert file.read_text(encoding="utf-8").splitlines() == text.rstrip().splitlines()
