"""Small models in ordinary Python, each with one exact result on both engines.

The expected results are model-labelled, from docs/reference/semantics.md.
Each file in cases/ says what it is about.
"""

import json
import re
import sys
from pathlib import Path

import pytest
from console import assert_usage_error

from seatrial import WrongUsage, check

CASES = Path(__file__).parent / "cases"
HOLDS, DEADLOCK, VIOLATED, LIVENESS, VACUOUS = 0, 11, 12, 13, 14

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")]

ENGINES = ["compiled", "reference"]

VERDICTS = {
    "after_other_process": (HOLDS, 3),
    "assert_in_helper": (HOLDS, 2),
    "attribute_order_helper": (VIOLATED, 7, "b-never-wins", 3),
    "cached_property_field": (HOLDS, 2),
    "dataclass_in_log_line": (HOLDS, 2),
    "deadlock_with_faults --deadlock": (DEADLOCK, 12, "deadlock", 2),
    "deadlock_with_faults --deadlock --crashes 0": (DEADLOCK, 4, "deadlock", 2),
    "deadlock_with_faults --deadlock --crashes 0 --cuts 1": (DEADLOCK, 11, "deadlock", 2),
    "decorated_star_args": (HOLDS, 2),
    "deepcopy_with_peer": (HOLDS, 9),
    "dict_subclass_replayed": (HOLDS, 2),
    "durable_alias_holds": (VIOLATED, 6, "paid-once", 3),
    "durable_in_init": (HOLDS, 4),
    "durable_optional": (HOLDS, 4),
    "each_step_parameter": (HOLDS, 2),
    "early_return_send": (HOLDS, 2),
    "empty_choice": (VACUOUS, 1, "go"),
    "eventually_after_dropped": (LIVENESS, 2, "idle", 1),
    "eventually_parens": (HOLDS, 2),
    "field_shown": (VIOLATED, 2, "hidden", 1),
    "float_limit": (VIOLATED, 3, "whole", 1),
    "frozen_slots_key": (HOLDS, 2),
    "helper_makes_vacuous": (HOLDS, 3),
    "in_flight_in_helper": (VIOLATED, 8, "conserved", 2),
    "inflight_and_process": (HOLDS, 2),
    "isinstance_peer": (VIOLATED, 3, "kept", 2),
    "keyword_called_name": (HOLDS, 4),
    "keyword_only_choice": (VIOLATED, 3, "whole", 1),
    "limit_nested": (HOLDS, 3),
    "limit_on_object": (HOLDS, 3),
    "linearizable_in_all": (VIOLATED, 2, "each-key-is-linearizable", 1),
    "liveness_headline": (LIVENESS, 3, "three", 2),
    "local_classes": (HOLDS, 2),
    "long_message_line": (HOLDS, 4),
    "memo_dict": (HOLDS, 3),
    "mixin_field": (VIOLATED, 2, "empty", 1),
    "mutant_of_base --mutant mutant_of_base:Sloppy --no-deepen": (VIOLATED, 3, "small", 1),
    "names_beat_types": (VIOLATED, 4, "one-leader", 2),
    "no_peer": (HOLDS, 6),
    "ordered_merge": (HOLDS, 2),
    "peer_le": (HOLDS, 2),
    "peers_as_set": (HOLDS, 4),
    "prefix_match --mutant prefix_match:Over --no-deepen": (VIOLATED, 4, "bounded", 3),
    "process_environment": (VIOLATED, 3, "small", 1),
    "protocol_isinstance": (VIOLATED, 2, "clean", 1),
    "self_as_peer": (LIVENESS, 3, "answered", 2),
    "sentinel_identity": (VIOLATED, 2, "never-misses", 1),
    "set_of_dataclasses": (HOLDS, 2),
    "set_to_dict_order": (HOLDS, 2),
    "slots_process": (VIOLATED, 2, "small", 1),
    "sometimes_asserts": (HOLDS, 2),
    "sometimes_sentence": (VACUOUS, 2, "five"),
    "subclass_fairness": (LIVENESS, 4, "lazy-finishes", 1),
    "subclass_fairness_swapped": (HOLDS, 4),
    "sys_exit": (VIOLATED, 4, "no-failure", 2),
    "thread_dict_race_missed": (VIOLATED, 11, "no-failure", 4),
    "thread_self_in_comprehension": (HOLDS, 3),
    "underscore_twin": (HOLDS, 2),
    "vars_order_first_free": (VIOLATED, 2, "no-child-in-front", 1),
    "vars_type_deepcopy": (VIOLATED, 2, "not-overdrawn", 1),
    "will_with_idle_choice": (LIVENESS, 2, "done", 0),
    "will_with_idle_choice --count 1": (LIVENESS, 4, "done", 2),
    "wrapped_choose": (VIOLATED, 3, "never-nine", 1),
    "probes:all_messages": (HOLDS, 3),
    "probes:choice_in_handler": (VIOLATED, 2, "no-failure", 1),
    "probes:fifo": (HOLDS, 4),  # the positions of the ball
    "probes:fifo --ordered 0": (HOLDS, 4),
    "probes:leads_to": (HOLDS, 3),
    "probes:lossy_true": (LIVENESS, 4, "arrives", 2),
    "probes:message_and_process": (HOLDS, 3),
    "probes:not_oneself": (HOLDS, 4),
    "probes:one_and_all": (HOLDS, 4),
    "probes:to_oneself": (VACUOUS, 1, "deliver", "go"),
}
"""Exit code and state count; then the violated property and trace length, or the unreached items."""

USAGE_ERRORS = {
    "async_method": ("@may", "async"),
    "class_assigned": ("self.__class__ = Leader", "__class__"),
    "global_via_helper": ("@may", "CHOSEN"),
    "late_random": ("self.bad = random.random() < 0.01", "random.random"),
    "none_with_assert": ("@s.eventually", "returned None"),
    "require_in_property": ("@s.always", "require"),
    "sender_vs_name": ("if sender in self.others:", "name"),
    "set_order_local": ("self.picked = max(set(self.votes), key=self.votes.count)", "order of a set"),
    "thread_at_in_set": ("@s.always", "insde"),
    "thread_two_shared_identity": ("if self.m.top is old:", "=="),
    "probes:chance": ("self.got = random.choice([0, 1])", "random.choice"),
    "probes:global_step": ("@global_step.each_step", "one process"),
    "probes:lossy": ("return System(server=Server(), client=Client(), **more)", "losses"),
    "probes:many_starts": ("@scenario", "System"),
    "probes:message_liveness": ("@message_liveness.eventually", "InFlight"),
    "probes:ring": ("class Ringed(Process):", "next"),
    "probes:send_at_start": ("self.server.ping()", "before System fills it in"),
    "probes:step_and_other": ("@step_and_other.each_step", "one process"),
    "probes:who_crashes": ("return System(server=Server(), client=Client(), **more)", "crashes"),
}
"""The source line that the error points to, and part of its message."""


def arguments(case):
    name, *options = case.split()
    return name if ":" in name else f"{name}:s", *options


@pytest.fixture(autouse=True)
def fresh_cases(monkeypatch):
    """Reimport the cases for each test, because some modify their globals."""
    monkeypatch.syspath_prepend(CASES)
    yield
    for path in CASES.glob("*.py"):
        sys.modules.pop(path.stem, None)


@pytest.mark.parametrize("case", VERDICTS)
def test_verdict(run, tmp_path, case):
    for engine in ENGINES:
        path = tmp_path / f"{engine}.json"
        result = run(f"check --engine {engine} --workers=1 --max-states=999", *arguments(case), "-o", path)
        assert path.exists(), result.err
        report = json.loads(path.read_bytes())
        trace = report["trace"]
        details = (trace["property"], len(trace["steps"])) if trace else sorted(report["never_occurred"])
        assert VERDICTS[case] == (result.code, report["states"], *details), engine
        assert "raised" not in result.err, "the trace is rendered in full"


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("case", USAGE_ERRORS)
def test_usage_error(run, case, engine):
    source, message = USAGE_ERRORS[case]
    result = run("check", *arguments(case), "--engine", engine, "--workers=1")
    assert message in result.err, result
    assert_usage_error(result)
    path = CASES / f"{case.partition(':')[0]}.py"
    location = re.search(rf"{path.name}, line (\d+)", result.err)
    assert location, result.err
    assert source == path.read_text().splitlines()[int(location[1]) - 1].strip(), result.err


def test_every_case_has_a_result():
    probes = re.findall(r"@scenario\ndef (\w+)", (CASES / "probes.py").read_text())
    cases = {path.stem for path in CASES.glob("*.py")} - {"probes"} | {f"probes:{name}" for name in probes}
    assert cases == {case.split()[0] for case in VERDICTS | USAGE_ERRORS}


def test_the_zoo_matches_whole_property_names(run):
    result = run("zoo", "--scenario", "prefix_match:s")
    assert result.code == 0
    assert "SURVIVED" not in result.out


def test_check_matches_whole_property_names():
    with pytest.raises(WrongUsage, match="raft has no property 'one'"):
        check("raft", mutant="vote-twice", violates="one")
