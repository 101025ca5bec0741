"""Changes to a program whose effect on the outcome is known without an oracle."""

import os
import re
from dataclasses import replace

import pytest
from differential import run_engines_elsewhere, run_seatrial, sample
from oracle_api import FAULTS
from program_features import FEATURES
from random_programs import programs

from seatrial.checker.search.engines import Engine

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]

DEPTH = 6
COUNTEREXAMPLES = ["deadlock", "liveness violated", "violated"]
# `initially` methods run in the order of the processes.
SYMMETRIC = [name for name in FEATURES if name not in {"ordering", "impurity", "initial states"}]


@pytest.fixture(scope="module", params=[5, pytest.param(40, marks=pytest.mark.deep)])
def number(request):
    return request.param


@pytest.fixture(scope="module")
def baseline(number):
    """Return programs with two processes, each with its outcome."""
    strategy = programs(SYMMETRIC).filter(lambda program: "".join(program.members).count("node") == 2)
    found = [(program, run_seatrial(program, DEPTH)) for program in sample(strategy, number)]
    assert "refused" not in {outcome.verdict for _, outcome in found}
    return found


def rename_processes(program):
    def rename(text):
        return text.replace("node1", "z").replace("node2", "a")

    members = tuple(map(rename, program.members))
    options = {name: rename(str(value)) for name, value in program.options.items()}
    return replace(program, members=members, options=options, properties=rename(program.properties))


def reorder_arguments(program):
    return replace(program, members=program.members[::-1], options=dict(reversed(program.options.items())))


def add_log_lines(program):
    line = r'\g<0>        logging.getLogger("model").warning(f"{self} has {self.slot!r}"); print(self.n)\n'
    definitions = re.sub(r"def (step|turn|put|ack|choose)\(.*\n", line, program.definitions)
    return replace(program, definitions=f"import logging\n{definitions}")


@pytest.mark.parametrize("change", [rename_processes, reorder_arguments, add_log_lines])
def test_an_irrelevant_change_keeps_the_outcome(baseline, change):
    for program, outcome in baseline:
        assert program.source != change(program).source
        assert outcome == run_seatrial(change(program), DEPTH), change(program)


def test_the_hash_seed_keeps_the_outcome(number):
    drawn = sample(programs(["sets", "dataclasses", "references"], [{}]), number)
    other_seed = "2" if os.environ.get("PYTHONHASHSEED") == "1" else "1"
    actual = run_engines_elsewhere([(program, 4, [Engine()]) for program in drawn], PYTHONHASHSEED=other_seed)
    assert [[run_seatrial(program, 4)] for program in drawn] == actual


@pytest.fixture(scope="module")
def faultless(number):
    return sample(programs(["plain", "durable", "messages"], [{}]), 100 + 10 * number)


@pytest.mark.parametrize("verdict", COUNTEREXAMPLES)
def test_a_larger_fault_budget_hides_nothing(faultless, number, verdict):
    """The counterexample remains, unless the search ends at a safety violation that is no longer."""
    compared = 0
    for drawn in faultless:
        program = replace(drawn, deadlock=verdict == "deadlock")
        if program.deadlock:
            program = replace(program, properties="")
        before = run_seatrial(program, DEPTH)
        if before.verdict != verdict:
            continue
        fault = FAULTS[(COUNTEREXAMPLES.index(verdict) * 2 + compared) % len(FAULTS)]
        larger = replace(program, options=program.options | {fault: program.options.get(fault, 0) + 1})
        after = run_seatrial(larger)
        if after.verdict == "refused" and "cannot occur" in after.detail:  # such as a loss without messages
            continue
        assert after.verdict in {verdict, "violated"}, larger
        assert before.length is None or after.length <= before.length, larger
        compared += 1
        if compared == max(2, number // 2):
            return
    pytest.fail(f"only {compared} programs have this verdict")


def test_a_mutant_is_like_an_edit_of_its_base_class(baseline):
    override = "    def step(self):\n        require(self.active)\n        self.n = 2 - self.n\n"
    for program, _ in baseline:
        mutated = replace(program, definitions=f"{program.definitions}\nclass Mutant(Node):\n{override}")
        edited = re.sub(r"    def step\(self\):\n(        .*\n?)+", override, program.definitions, count=1)
        expected = run_seatrial(replace(program, definitions=edited), DEPTH)
        assert expected == run_seatrial(mutated, DEPTH), mutated


def test_symmetry_reduction_keeps_the_verdict(number):
    saved_states = 0
    invariant = "@s.always\ndef claim(a: Node, b: Node):\n    return a.n + b.n < 3"
    for drawn in sample(programs(["aliases", "enums", "sentinels", "messages"], [{}]), number):
        program = replace(drawn, members=("nodes=[Node(True), Node(True)]",), properties=invariant)
        full, reduced = (run_seatrial(program, 4, Engine(symmetric=on)) for on in (False, True))
        assert replace(full, states=reduced.states, transitions=reduced.transitions) == reduced, program
        saved_states += full.states - reduced.states
    assert saved_states > 0
