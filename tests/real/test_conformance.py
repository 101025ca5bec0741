"""`seatrial driver check` on conforming and nonconforming drivers."""

import shlex
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from click.testing import CliRunner

from seatrial.checker.check import check
from seatrial.cli.driver import driver
from seatrial.core.errors import WrongUsage
from seatrial.real.conformance import ConformanceError, check_conformance

pytestmark = pytest.mark.slow

TOY = Path(__file__).parents[2] / "examples" / "python" / "toy_raft.py"

LOSSY_STATE_KEY = """KNOWN = {}

def named(node):
    name = json.dumps({**node, "commit": 0})
    KNOWN.setdefault(name, json.dumps(node))
    return name

for line"""


@pytest.fixture
def toy(tmp_path: Path) -> Callable[..., list[str]]:
    """Return a function that copies the example driver with text replacements, and returns its command."""

    def write(*changes: tuple[str, str]) -> list[str]:
        text = TOY.read_text("utf-8")
        for before, after in changes:
            assert before in text
            text = text.replace(before, after)
        path = tmp_path / "toy_raft.py"
        path.write_text(text, "utf-8")
        return [sys.executable, str(path)]

    return write


def test_conforming_driver(toy: Callable[..., list[str]]) -> None:
    result = CliRunner().invoke(driver, ["check", shlex.join(toy())], standalone_mode=False)
    assert result.return_value == 0
    _, progress, *checks = result.output.splitlines()
    assert progress == "Leaders are elected, and up to 3 entries committed."
    assert [line.split(":")[0] for line in checks] == [
        "States can be restored",
        "The driver is deterministic",
        "State ids are consistent",
    ]


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ([('node["vote"] != sender', "True")], "No leader was ever elected."),
        ([('"index": len(entries)', '"index": 0')], "Leaders were elected, but nothing was ever committed."),
        (
            [
                ("for line in sys.stdin", "for number, line in enumerate(sys.stdin)"),
                ('"view": node', '"view": {**node, "commit": number}'),
            ],
            "A request got a different response when repeated: 'commit' was",
        ),
        (
            [('"view": node', '"view": {**node, "lead": hash("lead")}')],
            "A request got a different response in another process: 'lead' was",
        ),
        (
            [
                ("for line", LOSSY_STATE_KEY),
                (
                    'json.loads(asked["state"] or json.dumps(NEW))',
                    'json.loads(KNOWN.get(asked["state"], json.dumps(NEW)))',
                ),
                ('"state": json.dumps(node)', '"state": named(node)'),
            ],
            "A request got a different response when its state was first reached by another path",
        ),
    ],
)
def test_nonconforming_driver(
    toy: Callable[..., list[str]], changes: list[tuple[str, str]], message: str
) -> None:
    with pytest.raises(ConformanceError) as error:
        list(check_conformance(toy(*changes)))
    assert str(error.value).startswith(message)


def test_driver_without_initial_state(toy: Callable[..., list[str]]) -> None:
    command = toy(('case "look", _:', 'case "look", False:'))
    with pytest.raises(WrongUsage, match=r"returned .* for a new node, but must return 'state' and 'view'"):
        check(f"raft@{shlex.join(command)}")


@pytest.mark.parametrize(
    ("before", "after", "message"),
    [
        (
            '"view": node',
            '"view": {**node, "term": None}',
            "a view that has null for 'term', which must be a number",
        ),
        ('"to": to', '"to": None', "a message that has null for 'to', which must be a number"),
        ('"to": to', '"to": to + 1', "a message with node id 4, but ids must be 1 to 3"),
        (
            '"type": "MsgVote", ',
            '"type": "RequestVote", ',
            "a message that has \"RequestVote\" for 'type', which must be one of MsgVote, MsgVoteResp,",
        ),
        (
            '"value": event["value"]',
            '"data": event["value"]',
            "a log entry that lacks 'value', which must be a string",
        ),
    ],
)
def test_malformed_response(toy: Callable[..., list[str]], before: str, after: str, message: str) -> None:
    """Both the conformance check and a search reject it."""
    command = toy((before, after))
    for operation in (lambda: list(check_conformance(command)), lambda: check(f"raft@{shlex.join(command)}")):
        with pytest.raises(WrongUsage) as error:
            operation()
        assert f"returned {message}" in str(error.value)
        assert "; the request was {" in str(error.value)


def test_nonconformity_exits_12(toy: Callable[..., list[str]]) -> None:
    command = shlex.join(toy(('node["vote"] != sender', "True")))
    assert CliRunner().invoke(driver, ["check", command], standalone_mode=False).return_value == 12
