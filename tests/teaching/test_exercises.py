"""The exercises of the live site, in CPython. `test_live_site.py` has them in a browser."""

import inspect

import pytest
from attrs import evolve

from seatrial.core.errors import WrongUsage
from seatrial.model.raft.rules import Raft
from seatrial.teaching._exercises.catalogue import EXERCISES
from seatrial.teaching._exercises.grading import grade, respond
from seatrial.teaching._exercises.html import solution, starter

pytestmark = pytest.mark.slow

SIZE = "len(self.servers)"
LAST = "term_at(log, len(log))"

ANSWERS = {
    "majority": {
        "holds": [f"{SIZE} // 2 + 1", f"{SIZE} - ({SIZE} - 1) // 2", f"{SIZE} / 2 // 1 + 1"],
        "violated": [f"({SIZE} + 1) // 2", f"{SIZE} - 1", f"round({SIZE} / 2)", "2", "1", "0", "-1"],
        "differs": [SIZE, "3", "99", f"{SIZE} // 2 + 2", f"({SIZE} + 1) // 2 + 1", f"round({SIZE} / 2 + 1)"],
        "invalid": [f"{SIZE} / 2 + 1", "True", "'3'", "self.servers // 2 + 1"],
    },
    "one-vote": {
        "holds": [
            "voted_for in (None, candidate)",
            "not voted_for or voted_for == candidate",
            "1 if voted_for in (None, candidate) else None",
        ],
        "violated": ["True", "voted_for != candidate", "voted_for is None or candidate"],
        "differs": [
            "False",
            "voted_for is None",
            "voted_for == candidate",
            "voted_for is None and voted_for == candidate",
            "voted_for is None or voted_for is candidate",
            "voted_for is None or candidate in voted_for",
            "voted_for is None or voted_for in candidate",
        ],
        "invalid": ["voted_for <= candidate"],
    },
    "up-to-date": {
        "holds": [
            f"(last_log_term, last_log_index) >= ({LAST}, len(log))",
            f"last_log_term > {LAST} or (last_log_term == {LAST} and last_log_index >= len(log))",
        ],
        "violated": [
            "True",
            f"last_log_term >= {LAST}",
            f"last_log_term > {LAST} or last_log_index >= len(log)",
            f"(last_log_index, last_log_term) >= (len(log), {LAST})",
            f"(last_log_term, last_log_index) <= ({LAST}, len(log))",
            f"(last_log_term, last_log_index) >= ({LAST}, len(log) - 1)",
            f"last_log_term + last_log_index >= {LAST} + len(log)",
            "not log or (last_log_term, last_log_index) >= (log[0].term, len(log))",
        ],
        "differs": [
            "False",
            f"(last_log_term, last_log_index) > ({LAST}, len(log))",
            f"(last_log_term, last_log_index) == ({LAST}, len(log))",
            f"last_log_term >= {LAST} and last_log_index >= len(log)",
            f"1000 * last_log_term + last_log_index >= 1000 * {LAST} + len(log)",
        ],
        "invalid": ["(last_log_term, last_log_index) >= (log[-1].term, len(log))"],
    },
    "consistency": {
        "holds": [
            "prev_log_term == term_at(log, prev_log_index)",
            "prev_log_term in [0, *(entry.term for entry in log)][prev_log_index : prev_log_index + 1]",
            "not prev_log_index or (log and term_at(log, prev_log_index) == prev_log_term)",
        ],
        "violated": [
            "True",
            f"{LAST} == prev_log_term",
            "len(log) == prev_log_index",
            "term_at(log, prev_log_index) != prev_log_term",
            "term_at(log, prev_log_index) in (None, prev_log_term)",
            "(term_at(log, prev_log_index) or 0) >= prev_log_term",
            "prev_log_index <= len(log) and term_at(log, prev_log_index) <= prev_log_term",
            "prev_log_index == 0 or any(entry.term == prev_log_term for entry in log)",
        ],
        "differs": [
            "False",
            "prev_log_index == 0",
            f"(len(log), {LAST}) == (prev_log_index, prev_log_term)",
            "0 < prev_log_index <= len(log) and log[prev_log_index - 1].term == prev_log_term",
            "prev_log_index < len(log) and log[prev_log_index].term == prev_log_term",
        ],
        "invalid": ["log[prev_log_index - 1].term == prev_log_term", "term_at(log, prev_log_index) >= 0"],
    },
    "commit": {
        "holds": [
            "current_term == entry.term",
            "entry.term >= current_term",
            "entry.term >= current_term - 1",
        ],
        "violated": ["entry.term <= current_term", "entry.term < current_term", "entry.term > 0"],
        "differs": [
            "False",
            "entry.term > current_term",
            "entry.term == current_term - 1",
            "entry.term > 1",
            "entry.term is current_term",
        ],
        "invalid": ["entry[0] == current_term"],
    },
}


def answer(name, *lines, searches=None):
    """Grade the body of a rule, with all of the exercise's searches or with the given ones."""
    exercise = EXERCISES[name] if searches is None else evolve(EXERCISES[name], searches=searches)
    rule = exercise.rule
    header = f"def {rule}({', '.join(inspect.signature(getattr(Raft, rule)).parameters)}):"
    return grade(exercise, "\n    ".join([header, *lines]))


def english(result):
    return " ".join(sentence for sentence, _ in result["sentences"])


@pytest.mark.parametrize(
    ("name", "verdict", "expression"),
    [
        pytest.param(name, verdict, expression, id=f"{name}-{verdict}-{number}")
        for name, verdicts in ANSWERS.items()
        for verdict, expressions in verdicts.items()
        for number, expression in enumerate(expressions)
    ],
)
def test_verdict(name, verdict, expression):
    """The test calls decide between "holds" and "differs". Later tests add the searches to those."""
    result = answer(name, f"return {expression}", searches=() if verdict in {"holds", "differs"} else None)
    assert verdict == result["verdict"], english(result)
    assert all(first != second for first, second in result["sentences"] if "Error" not in first)
    if verdict == "violated":
        assert result["run"]["script"]["ending"]["isViolation"]
        assert result["run"]["recording"]["frames"][-1]["violations"]


def test_a_search_accepts_a_whole_number_of_another_type():
    smallest = EXERCISES["majority"].searches[-1:]
    assert "holds" == answer("majority", f"return {SIZE} / 2 // 1 + 1", searches=smallest)["verdict"]


@pytest.mark.quick
def test_rule_that_refuses_everything_is_no_solution():
    expected = (
        "Your rule is too strict. Your rule returned False, but Raft's returns True. "
        "It was called with voted_for = None, candidate = 'n1'."
    )
    assert english(answer("one-vote", "return False")).startswith(expected)


@pytest.mark.parametrize(
    ("name", "body", "text"),
    [
        ("one-vote", "voted_for is None", "Your rule returned None, but Raft's returns True."),
        ("majority", "return 3", "len(self.servers) = 6. Two candidates can then both get enough votes"),
        ("commit", "return entry.term + 1 >= current_term", "Unlike Raft's rule, it commits an entry"),
    ],
)
def test_difference_from_raft_is_explained_with_the_bounds(name, body, text):
    result = answer(name, body)
    assert text in english(result)
    assert len(EXERCISES[name].searches) == len(result["searches"])


@pytest.mark.parametrize(
    ("lines", "line", "text"),
    [
        (["x = 1", "return x ="], 3, "Line 3: SyntaxError"),
        (["x = 1", " return True"], 3, "Line 3: IndentationError"),
        (["return true"], 2, "Line 2: NameError: name 'true' is not defined"),
        (["raise SystemExit"], 2, "Line 2: SystemExit"),
        (["self.voted = True"], 2, "Line 2: FrozenInstanceError"),
        (["return self.vote_is_free(voted_for, candidate)"], 2, "Line 2: RecursionError"),
        (["return term_at((), -1)"], 2, "Line 2: IndexError: term_at got the negative index -1"),
    ],
)
def test_error_names_its_line(lines, line, text):
    result = answer("one-vote", *lines)
    assert ("invalid", line) == (result["verdict"], result["line"])
    assert text in english(result)


@pytest.mark.parametrize("source", ["", "vote_is_free = True", "def vote_is_free(voted_for, candidate): ..."])
def test_answer_must_define_the_rule(source):
    assert "def vote_is_free(self, voted_for, candidate):" in english(grade(EXERCISES["one-vote"], source))


@pytest.mark.parametrize("name", EXERCISES)
def test_exercise_begins_with_a_bug_and_shows_a_solution(name):
    exercise = EXERCISES[name]
    assert "violated" == grade(exercise, starter(exercise))["verdict"]
    assert "holds" == grade(exercise, solution(exercise))["verdict"]


def test_rule_with_a_memory_is_refused():
    source = "calls = []\ndef vote_is_free(self, a, b):\n    calls.append(b)\n    return len(calls) % 2 == 0"
    assert "a function of its arguments alone" in english(grade(EXERCISES["one-vote"], source))


def test_no_answer_runs_outside_a_browser(tmp_path):
    with pytest.raises(WrongUsage, match="only in its author's browser"):
        respond({"exercise": "commit", "source": f"open({str(tmp_path / 'ran')!r}, 'w').close()"})
    assert [] == [*tmp_path.iterdir()]
