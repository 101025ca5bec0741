"""A whole cluster lists every mutant that it accepts, and finds and blames each or says why it does not."""

import pytest

from seatrial import Cluster, WrongUsage
from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.search.verdict import Limits
from seatrial.core.mutant_settings import RUNS
from seatrial.core.strategy import strategy_of
from seatrial.registry.catalogue import find_mutant, find_scenario, scenarios
from seatrial.scenarios.kubernetes.parameters import MUTANTS

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"
TOPOLOGIES = (STACKED, "kubernetes-external")

CHEAP = {(STACKED, "check-the-port"), (STACKED, "leave-what-failed"), (STACKED, "first-endpoint-only")}
"""A wrong step, a missing step, and a bug that is hidden. The other cases take minutes in all."""

FAIL_AT_ONCE = {"one-certificate-for-all", "suspect-at-first-sight", "lead-without-lease"}
"""These bugs show before the first failure, so no limit on the search hides them."""

ONE_STATE = Limits(states=1)


@pytest.fixture(autouse=True)
def short_vacuity_search(monkeypatch):
    """After a few runs, that search would take far longer than the runs themselves."""
    monkeypatch.setattr("seatrial.checker.check.VACUITY_LIMITS", ONE_STATE)


def each_mutant():
    for topology in TOPOLOGIES:
        for name in MUTANTS:
            yield pytest.param(topology, name, marks=[] if (topology, name) in CHEAP else [pytest.mark.deep])


def unwrapped(text):
    return " ".join(text.split())


def accepts(scenario, name):
    try:
        find_mutant(scenario, name)
    except WrongUsage:
        return False
    return True


@pytest.mark.parametrize("topology", TOPOLOGIES)
def test_the_list_has_exactly_the_mutants_that_the_cluster_accepts(run, topology):
    scenario = find_scenario(topology)
    built_in = {test.mutant.name for other in scenarios() for test in other.mutation_tests}
    accepted = {name for name in built_in if accepts(scenario, name)}
    listing = run("list", topology, "--format", "json").json
    assert set(MUTANTS) == accepted
    assert sorted(accepted) == sorted(listing["scenarios"][0]["mutants"])
    assert accepted == {entry["name"] for entry in listing["mutants"]}
    assert accepted <= set(run("list", topology).out.split())


def test_a_typo_suggests_a_mutant_of_another_scenario():
    with pytest.raises(WrongUsage, match="did you mean stop-when-cut-off"):
        Cluster(STACKED, mutant="stop-when-cutoff")


@pytest.mark.parametrize("topology", TOPOLOGIES)
def test_no_mutant_is_compared_with_itself(topology):
    scenario = find_scenario(topology)
    for name in MUTANTS:
        mutant, _ = find_mutant(scenario, name)
        assert mutant.correct_owner(mutant.rule) in scenario.protocol.__mro__, name


@pytest.mark.parametrize(
    ("name", "fault"), [("no-authoriser", "intrusions"), ("restore-keeps-later-writes", "restores")]
)
def test_a_check_switches_on_the_fault_that_the_mutant_needs(name, fault):
    assert 1 == check(STACKED, mutant=name, limits=ONE_STATE).case.parameters[fault]


@pytest.mark.parametrize(
    "choice", [{"given": {"cuts": 0}}, {"property": "host-died"}], ids=["parameter", "witness"]
)
def test_a_check_that_may_end_without_the_fault_keeps_its_parameters(choice):
    report = check(STACKED, mutant="no-authoriser", limits=ONE_STATE, **choice)
    assert "intrusions" not in report.case.parameters


def test_stories_and_random_runs_keep_their_parameters():
    """The id of a trace depends on them."""
    assert "intrusions" not in Cluster(STACKED, mutant="no-authoriser").trace.parameters
    assert "intrusions" not in make_case(STACKED, {}, "no-authoriser", is_random=True).parameters


@pytest.mark.parametrize(
    "search",
    [
        "check --events 1 --worker-nodes 0 --replicas 0 --categories host",
        "simulate --runs 1 --steps 5 --recovery-steps 0",
    ],
)
def test_a_search_without_the_fault_names_the_command_that_has_it(run, search):
    verb, *options = search.split()
    result = run(verb, STACKED, "--mutant", "no-authoriser", *options)
    assert f"run seatrial simulate {STACKED} --mutant no-authoriser --intrusions 1" in unwrapped(result.out)


@pytest.mark.parametrize(("topology", "name"), [*each_mutant()])
@pytest.mark.usefixtures("brief_shortening")
def test_a_mutant_is_found_and_blamed_or_the_report_says_why_not(run, tmp_path, request, topology, name):
    scenario = find_scenario(topology)
    known = strategy_of(scenario).mutant_settings()[name]
    method = [] if name in FAIL_AT_ONCE else ["--method", "states"]
    checked = run("check", topology, "--mutant", name, *method, "--max-states", 1)
    report = unwrapped(checked.out)
    blame = f"the mutated rule {MUTANTS[name].rule} "
    options = [f"--{key} {value}" for key, value in known.parameters.items()]
    command = " ".join(["simulate", topology, "--mutant", name, *options, f"--runs {RUNS}"])
    if known.obstacle is not None:
        assert f"because {known.obstacle}; to see it, run seatrial zoo {name}" in report
        # A violation would refute the explanation.
        faults = "--operations 2 --restores 1 --intrusions 1 --runs 2"
        result = run("simulate", topology, "--mutant", name, *faults.split())
        assert "VIOLATED" not in result.out
        assert known.obstacle in unwrapped(result.out)
        return
    if name in FAIL_AT_ONCE:
        assert 12 == checked.code
        assert blame in report
    else:
        assert f"to expose the bug, run seatrial {command}" in report
    path = tmp_path / "trace.json"
    assert 12 == run(command, "-o", path).code
    if (topology, name) == (STACKED, "keep-what-is-marked"):
        request.applymarker(pytest.mark.xfail(reason="show does not name the mutated rule in this trace"))
    assert blame in unwrapped(run("show", path).out)
