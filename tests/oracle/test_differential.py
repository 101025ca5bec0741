"""On random programs, both engines agree with the oracle."""

import ast
import re
import sys
from collections import Counter
from dataclasses import replace
from itertools import cycle
from math import ceil
from pathlib import Path

import pytest
from differential import examples, run_engines, run_engines_elsewhere, run_oracle, sample
from hypothesis import assume, given, seed
from program_features import FEATURES
from random_programs import ENVIRONMENTS, programs

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]


def assert_agreement(program):
    expected, depth = run_oracle(program)
    assert [expected, expected] == run_engines(program, depth)
    return expected.verdict


def compare(strategy, number, random_seed):
    """Compare `number` distinct programs, and assert that their verdicts are varied."""
    verdicts = {}

    @seed(random_seed)
    @examples(number)
    @given(strategy)
    def agree(program):
        assume(program.source not in verdicts)
        verdicts[program.source] = assert_agreement(program)

    agree()
    counts = Counter(verdicts.values())
    assert counts.total() == number
    assert all(counts[verdict] for verdict in ("holds", "violated", "liveness violated", "deadlock")), counts
    assert counts["refused"] < number / 8, counts
    assert counts["incomplete"] < number * 0.6, counts  # link faults triple the state count


@pytest.mark.quick
def test_a_few_random_programs():
    """The verdict, the counts, the shortest length, the violated properties and the witnesses agree."""
    for program in sample(programs(), 8, 1):
        assert_agreement(program)


def with_long_lines(program):
    """Pad statements, so that their expressions end in every range of columns that a line table has."""
    widths = cycle([0, 60, 110, 130, 180, 240, 300])

    def pad(source):
        return re.sub(
            r"(?m)^ +(return |assert |if |require\(|[\w.]+ = )", lambda m: m[0] + " " * next(widths), source
        )

    return replace(program, definitions=pad(program.definitions), properties=pad(program.properties))


def test_random_programs():
    """Python's debug allocator aborts if rewritten code makes the interpreter write beyond a buffer."""
    drawn = sample(programs().map(with_long_lines), 20)
    expected, depths = zip(*map(run_oracle, drawn), strict=True)
    actual = run_engines_elsewhere([*zip(drawn, depths, strict=True)], PYTHONMALLOC="debug")
    assert [[outcome, outcome] for outcome in expected] == actual


def test_random_programs_with_branches_and_queues():
    """The features that change the shape of the state graph get more programs than chance gives them."""
    features = ["choose", "initial states", "message properties", "system steps", "shared", "durable"]
    links = [options for options in ENVIRONMENTS if {"ordered", "fair_loss"} & set(options)]
    drawn = sample(programs(features, [{}] * len(links) + links), 10)
    assert set(map(assert_agreement, drawn)) - {"refused", "incomplete"}


def test_random_programs_with_instance_dictionaries():
    for program in sample(programs(["instance dictionaries"], [{}, {"crashes": 1}]), 8):
        assert_agreement(program)


def test_random_programs_with_step_properties_of_threads():
    """These are memoized by the labels that they compare a thread's position with."""
    candidates = sample(programs(["threads", "system steps", "shared"], [{}]), 100)
    chosen = [program for program in candidates if re.search(r"before\.\S+\.at ", program.source)]
    assert {assert_agreement(program) for program in chosen[:5]} - {"refused"}


@pytest.mark.deep
@pytest.mark.parametrize(
    "shard", [pytest.param(n, marks=pytest.mark.xdist_group(f"oracle{n}")) for n in range(len(ENVIRONMENTS))]
)
def test_two_thousand_programs(shard):
    """Each shard has an environment of its own, so no program is in two."""
    features = [name for name in FEATURES if ENVIRONMENTS[shard] or "durable" not in name]  # it adds crashes
    compare(programs(features, [ENVIRONMENTS[shard]]), ceil(2_000 / len(ENVIRONMENTS)), shard)


def test_the_oracle_is_independent():
    """The interpreter imports only itself and the standard library."""
    interpreter = {path.stem: path for path in Path(__file__).parent.glob("oracle_*.py")}
    nodes = [node for path in interpreter.values() for node in ast.walk(ast.parse(path.read_bytes()))]
    imported = {node.module for node in nodes if isinstance(node, ast.ImportFrom)}
    imported |= {alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names}
    assert "oracle_api" in imported
    assert {name.partition(".")[0] for name in imported} <= {*interpreter, *sys.stdlib_module_names}
