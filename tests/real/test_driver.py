"""What becomes of a driver that fails: one sentence, with the question and what came back."""

import sys
from unittest.mock import patch

import pytest

from seatrial.core.errors import WrongUsage
from seatrial.real.driver import Program, join_command, words_of

LOOK = {"state": "", "peers": 3, "do": "look"}

ANSWERING = "import json, sys\nfor line in sys.stdin:\n    q = json.loads(line)\n    "


def driver(program: str, patience: float = 3600) -> Program:
    return Program([sys.executable, "-u", "-c", program], patience)


@pytest.mark.parametrize(
    ("program", "said"),
    [
        ("import sys; sys.exit('no disk left')", "ended without an answer: no disk left"),
        ("1 / 0", "ended without an answer: ZeroDivisionError: division by zero"),
        ("print('hello')", "answered hello (expected one line with a JSON object)"),
        (ANSWERING + "print()", "answered an empty line (expected one line"),
        (ANSWERING + "sys.stdout.write('{}\\n{}\\n')", "answered {} {} (expected one line"),
        (ANSWERING + "print('{\"state\": 7}')", 'answered {"state": 7} (expected state and view, not, panic'),
        (ANSWERING + 'print(\'{"error": "who?"}\')', "answered with an error: who?"),
    ],
)
def test_a_driver_that_fails(program: str, said: str) -> None:
    with pytest.raises(WrongUsage) as error:
        driver(program).ask(LOOK)
    assert said in str(error.value)
    assert str(error.value).endswith('; the question was {"state":"","peers":3,"do":"look"}')


def test_a_driver_that_says_more() -> None:
    """A second line would be taken for the next answer."""
    program = driver(ANSWERING + "print('{\"not\": true}')")
    program.ask(LOOK)
    program._stdin.write(b"{}\n")  # provokes an extra line
    program._output.put(program._output.get())  # waits until it has arrived
    with pytest.raises(WrongUsage, match="without a question"):
        program.ask(LOOK)


def test_a_driver_that_has_exited_fails_every_question():
    program = driver("pass")
    for _ in range(3):
        with pytest.raises(WrongUsage, match="ended without an answer"):
            program.ask(LOOK)


def test_an_interrupted_question_does_not_answer_the_next():
    program = driver(ANSWERING + "print(json.dumps({'panic': q['do']}))")
    with patch.object(program, "_read", side_effect=KeyboardInterrupt), pytest.raises(KeyboardInterrupt):
        program.ask(LOOK)
    assert program.ask({**LOOK, "do": "campaign"}) == {"panic": "campaign"}


def test_a_long_answer_with_a_windows_line_ending():
    program = driver(ANSWERING + r"print(json.dumps({'about': 'x' * 300_000}), end='\r\n')")
    assert program.about() == program.about() == "x" * 300_000


@pytest.mark.parametrize(
    ("command", "words"),
    [
        (r".\build\driver.exe --fast", [r".\build\driver.exe", "--fast"]),
        (r'"C:\Program Files\python.exe" c#\node.py', [r"C:\Program Files\python.exe", r"c#\node.py"]),
        (r"py 'my models\node.py'", ["py", r"my models\node.py"]),
        (r"C:\Users\O'Neil\driver.exe", [r"C:\Users\O'Neil\driver.exe"]),
    ],
)
def test_windows_commands_keep_their_backslashes(command, words, monkeypatch):
    monkeypatch.setattr("seatrial.core.platform.WINDOWS", True)
    assert words == words_of(command) == words_of(join_command(words))


def test_a_driver_that_hangs() -> None:
    with pytest.raises(WrongUsage, match=r"gave no answer within 0\.2 s; the question was"):
        driver("import time; time.sleep(3600)", patience=0.2).ask(LOOK)


def test_a_driver_that_is_not_there() -> None:
    with pytest.raises(WrongUsage, match="'no-such-driver' cannot be started: No such file"):
        Program(["no-such-driver"]).ask(LOOK)


@pytest.mark.parametrize(
    ("command", "said"),
    [("./mine 'x", "./mine 'x (No closing quotation)"), (" ", "' ' (expected a program)")],
)
def test_a_command_that_is_none(command: str, said: str) -> None:
    with pytest.raises(WrongUsage) as error:
        words_of(command)
    assert f"invalid command of a driver: {said}" == str(error.value)


def test_a_driver_that_is_not_deterministic() -> None:
    program = driver(ANSWERING + "print(json.dumps({'panic': __import__('uuid').uuid4().hex}))")
    program.ask(LOOK)
    with pytest.raises(
        WrongUsage, match=r"is not deterministic: 'panic' was .*, and then .*; the question was"
    ):
        program.ask(LOOK)


VIEW = {"up": True, "role": "", "log": [], "peers": [], "votes": {}}
VIEW |= dict.fromkeys(("term", "vote", "lead", "commit"), 0)


def test_counts() -> None:
    """Questions are counted, and how many different states came back."""
    program = driver(ANSWERING + f"print(json.dumps({{'state': q['do'], 'view': {VIEW}}}))")
    for do in ("look", "campaign", "look"):
        assert program.ask({**LOOK, "do": do})["state"] == do
    assert (program.questions, program.states) == (3, 2)
