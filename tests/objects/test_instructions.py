"""The vocabulary of the bytecode reader, which must be the same in every Python version."""

import dis
import re
from pathlib import Path

import pytest

import seatrial
from seatrial.objects.guard.proof import Proof
from seatrial.objects.inspection import instructions
from seatrial.objects.inspection.instructions import Op, facts_of, results_of

LIMIT = 3


@pytest.mark.slow
def test_only_the_reader_and_the_rewriters_know_opcodes():
    """These files need a review for each new version of Python."""
    names = {*dis.opmap, *(name for kind in Op for name in kind.value.split())}
    opcodes = "|".join(name for name in names if "_" in name)
    pattern = re.compile(rf'"({opcodes})"|(import|from) (dis|opcode)\b|\.(opname|co_code)\b')
    package = Path(seatrial.__file__).parent
    found = {path.name for path in package.rglob("*.py") if pattern.search(path.read_text("utf-8"))}
    rewriters = {"assembly.py", "instrument.py", "checks.py", "overrides.py", "_vacuity.py"}
    assert found == {"instructions.py", "bindings.py", *rewriters}


def test_no_opcode_has_two_meanings():
    names = [name for kind in Op for name in kind.value.split()]
    assert len(names) == len(set(names))


def test_results():
    def function(x):
        if x:
            return 1
        if x is None:
            return LIMIT
        return len(x)

    results = results_of(function.__code__)
    assert [op.kind for op in results] == [Op.CONSTANT, Op.GLOBAL, Op.CALL]
    assert [op.value for op in results[:2]] == [1, "LIMIT"]


def test_facts_include_nested_code():
    def __init__(self, other):  # noqa: N807
        self.own = any(item.size > LIMIT for item in other.items)
        other.foreign = self.own is None

    facts = facts_of(__init__.__code__)
    assert facts.globals == {"any", "LIMIT"}
    assert facts.attributes == {"own", "size", "items", "foreign"}
    assert facts.stored_attributes == {"own", "foreign"}
    assert facts.reassigned_attributes == {"foreign"}
    assert not facts.compares_identity


@pytest.mark.parametrize("is_known", [True, False])
def test_unknown_opcode_fails_the_proof(monkeypatch, is_known):
    namespace = {"__name__": "model"}
    exec("def step():\n    return lambda x: -x", namespace)  # noqa: S102  # new code, which is not memoized
    if not is_known:
        monkeypatch.delitem(instructions._KINDS, "UNARY_NEGATIVE")
    assert Proof([namespace["step"]]).holds is is_known
