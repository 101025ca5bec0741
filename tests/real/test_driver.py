"""The driver subprocess: a failure is reported on one line, with the request and the response."""

import sys
from unittest.mock import patch

import pytest

from seatrial.core.errors import WrongUsage
from seatrial.real.driver import DriverClient, join_command, split_command

LOOK = {"state": "", "peers": 3, "do": "look"}

REQUEST_LOOP = "import json, sys\nfor line in sys.stdin:\n    q = json.loads(line)\n    "


def driver(program: str, timeout: float = 3600) -> DriverClient:
    return DriverClient([sys.executable, "-u", "-c", program], timeout)


@pytest.mark.parametrize(
    ("program", "message"),
    [
        ("import sys; sys.exit('no disk left')", "exited without a response: no disk left"),
        ("1 / 0", "exited without a response: ZeroDivisionError: division by zero"),
        ("print('hello')", "returned hello, but must return a JSON object on one line"),
        (REQUEST_LOOP + "print()", "returned an empty line, but must return a JSON object"),
        (REQUEST_LOOP + "sys.stdout.write('{}\\n{}\\n')", "returned {} {}, but must return a JSON object"),
        (
            REQUEST_LOOP + "print('{\"state\": 7}')",
            "returned {\"state\": 7}, but must return 'state' and 'view', 'not', 'panic'",
        ),
        (REQUEST_LOOP + 'print(\'{"error": "who?"}\')', "returned an error: who?"),
    ],
)
def test_driver_failure(program: str, message: str) -> None:
    with pytest.raises(WrongUsage) as error:
        driver(program).request(LOOK)
    assert message in str(error.value)
    assert str(error.value).endswith('; the request was {"state":"","peers":3,"do":"look"}')


def test_unsolicited_output_is_rejected() -> None:
    """An extra line would be mistaken for the next response."""
    program = driver(REQUEST_LOOP + "print('{\"not\": true}')")
    program.request(LOOK)
    program._stdin.write(b"{}\n")  # provokes an extra line
    program._output.put(program._output.get())  # waits until it has arrived
    with pytest.raises(WrongUsage, match="wrote extra output"):
        program.request(LOOK)


@pytest.mark.slow
def test_exited_driver_fails_every_request():
    program = driver("pass")
    for _ in range(3):
        with pytest.raises(WrongUsage, match="exited without a response"):
            program.request(LOOK)


@pytest.mark.slow
def test_response_to_interrupted_request_is_discarded():
    program = driver(REQUEST_LOOP + "print(json.dumps({'panic': q['do']}))")
    with patch.object(program, "_read", side_effect=KeyboardInterrupt), pytest.raises(KeyboardInterrupt):
        program.request(LOOK)
    assert program.request({**LOOK, "do": "campaign"}) == {"panic": "campaign"}


@pytest.mark.slow
def test_long_response_with_windows_line_ending():
    program = driver(REQUEST_LOOP + r"print(json.dumps({'about': 'x' * 300_000}), end='\r\n')")
    assert program.about() == program.about() == "x" * 300_000


@pytest.mark.parametrize(
    ("command", "argv"),
    [
        (r".\build\driver.exe --fast", [r".\build\driver.exe", "--fast"]),
        (r'"C:\Program Files\python.exe" c#\node.py', [r"C:\Program Files\python.exe", r"c#\node.py"]),
        (r"py 'my models\node.py'", ["py", r"my models\node.py"]),
        (r"C:\Users\O'Neil\driver.exe", [r"C:\Users\O'Neil\driver.exe"]),
    ],
)
def test_windows_commands_keep_their_backslashes(command, argv, monkeypatch):
    monkeypatch.setattr("seatrial.support.platform.WINDOWS", True)
    assert argv == split_command(command) == split_command(join_command(argv))


def test_driver_timeout() -> None:
    with pytest.raises(WrongUsage, match=r"did not respond within 0\.2 s; the request was"):
        driver("import time; time.sleep(3600)", timeout=0.2).request(LOOK)


def test_missing_driver() -> None:
    with pytest.raises(WrongUsage, match="'no-such-driver' cannot be started: No such file"):
        DriverClient(["no-such-driver"]).request(LOOK)


@pytest.mark.parametrize(
    ("command", "message"),
    [("./mine 'x", "./mine 'x (No closing quotation)"), (" ", "' '. Name the program to run")],
)
def test_invalid_driver_command(command: str, message: str) -> None:
    with pytest.raises(WrongUsage) as error:
        split_command(command)
    assert f"invalid driver command: {message}" == str(error.value)


def test_nondeterministic_driver() -> None:
    program = driver(REQUEST_LOOP + "print(json.dumps({'panic': __import__('uuid').uuid4().hex}))")
    program.request(LOOK)
    with pytest.raises(
        WrongUsage, match=r"is not deterministic: 'panic' was .*, and then .*; the request was"
    ):
        program.request(LOOK)


VIEW = {"up": True, "role": "follower", "log": [], "peers": [], "votes": {}}
VIEW |= dict.fromkeys(("term", "vote", "lead", "commit"), 0)


def test_counts_requests_and_distinct_states() -> None:
    program = driver(REQUEST_LOOP + f"print(json.dumps({{'state': q['do'], 'view': {VIEW}}}))")
    for event in ("look", "campaign", "look"):
        assert program.request({**LOOK, "do": event})["state"] == event
    assert (program.requests, program.states) == (3, 2)
