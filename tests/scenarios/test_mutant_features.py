"""A mutant of Raft selects the features with which it is checked, and no preset passes it silently."""

import shlex
from fractions import Fraction

import feature_changes as changes
import pytest
from attrs import evolve
from hypothesis import settings

from seatrial import CheckFailed, Cluster, Fuzz, WrongUsage, check
from seatrial.checker.case import CaseSettings, build_case, follow_mutant, make_case
from seatrial.checker.check import check as search
from seatrial.checker.mutation.zoo import zoo_entries
from seatrial.checker.plan import conclusion
from seatrial.checker.plan.question import Question
from seatrial.cli.help import help_data
from seatrial.core.note import ReportContext, texts_of
from seatrial.examples.two_phase_commit import Forgetful, two_phase_commit
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.registry.catalogue import find_scenario, scenarios
from seatrial.render.text.report import suggest_bounds
from seatrial.scenarios.raft.features.selection import NAMES

pytestmark = pytest.mark.slow

LEARNERS = "single-change+learners"
LEASES = "pre-vote+check-quorum"
READS = "read-index+sessions"


def plan_of(scenario, mutant, **more):
    followed = follow_mutant(CaseSettings.of(scenario, {}, mutant, **more))
    return [settings.name for settings in (followed, *followed.related)]


@pytest.fixture
def brief_stories(monkeypatch):
    """Spend fewer steps on each size and scenario in which the mutant survives."""
    monkeypatch.setattr("seatrial.checker.fuzzing.script_runs.STEPS", 2_000)


@pytest.mark.parametrize(
    ("mutant", "expected"),
    [
        (changes.CommitsOldTerms, ["raft"]),
        (changes.LearnerRefusesVote, ["raft", f"raft+{LEARNERS}"]),
        (
            changes.AdoptsProposedTerm,
            ["raft", "raft+pre-vote+check-quorum", f"raft+pre-vote+check-quorum+{LEARNERS}"],
        ),
        (changes.OwnCampaignRule, ["raft", "raft+pre-vote"]),
        (changes.CountsLearners, ["raft+check-quorum", f"raft+check-quorum+{LEARNERS}"]),
        (changes.RefusesTransfers, ["raft+transfer", f"raft+pre-vote+check-quorum+{LEARNERS}+transfer"]),
        (changes.OwnQuorum, ["raft+single-change+joint+learners"]),
        (changes.JointWithSnapshots, ["raft+joint+learners+snapshots"]),
        (changes.LongLease, ["raft-reads-lease"]),
        (
            changes.LeasesWithPreVote,
            [
                "raft",
                "raft-reads-lease",
                f"raft+{LEASES}+{READS}",
                f"raft+{LEASES}+{LEARNERS}+snapshots+{READS}",
            ],
        ),
        ("prevote-raises-term", ["raft-prevote"]),
        ("vote-twice", ["raft"]),
    ],
)
def test_the_classes_of_a_mutant_select_its_scenarios(mutant, expected):
    assert expected == plan_of("raft", mutant)


def test_a_scenario_with_features_or_of_the_user_is_kept():
    own = evolve(find_scenario("raft"), properties=find_scenario("raft").properties[:1])
    assert ["raft+snapshots"] == plan_of("raft+snapshots", changes.AdoptsProposedTerm)
    assert ["unnamed:raft"] == plan_of(own, changes.AdoptsProposedTerm)


def test_a_script_keeps_its_scenario():
    with pytest.raises(WrongUsage, match=r"as in raft\+check-quorum"):
        Cluster("raft", mutant=changes.ErasesVote)
    assert ["raft"] == plan_of("raft", changes.AdoptsProposedTerm, start_from=Cluster("raft"))


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_the_printed_command_repeats_the_finding(run_json, command):
    report = run_json(command, "raft", "--mutant", "feature_changes:ErasesVote", "--terms", 1).json
    assert ("violated", "raft+check-quorum") == (report["verdict"], report["scenario"])
    _, *words = shlex.split(report["remarks"][-1])
    assert [command, "raft+check-quorum"] == words[:2]
    assert report["trace"]["id"] == run_json(*words).json["trace"]["id"]


@pytest.mark.stages("states", "related-searches")
def test_a_check_goes_on_to_a_combination():
    with pytest.raises(CheckFailed, match="quorum-check-needs-majority") as failure:
        check("raft", mutant=changes.CountsLearners, servers=3)
    assert f"raft+check-quorum+{LEARNERS}" == failure.value.report.case.name


@pytest.mark.stages("random-runs", "related-runs")
def test_a_simulation_goes_on_to_the_feature(run_json):
    report = run_json("simulate raft --mutant feature_changes:AdoptsProposedTerm --runs 20").json
    assert ("violated", "raft+pre-vote+check-quorum") == (report["verdict"], report["scenario"])


class NeverRepairs(PreVote):
    def next_index_after_rejection(self, next_index, match_index):
        return next_index


@pytest.mark.stages("random-runs", "related-runs")
def test_each_further_scenario_that_a_mutant_survived_is_named(run_json):
    report = run_json(f"simulate raft --mutant {__name__}:NeverRepairs --runs 2 --recovery-steps 0").json
    names = f"raft+{LEASES}", f"raft+{LEASES}+{LEARNERS}"
    expected = [f"It also survived in {name} (random runs: 2)." for name in names]
    assert expected == report["remarks"][-2:]


@pytest.mark.stages("states", "recoveries")
def test_after_a_stall_nothing_says_that_the_mutant_survived(run_json):
    report = run_json("check", "raft", "--mutant", f"{__name__}:NeverRepairs", "--no-deepen").json
    assert "can stop making progress" in report["answer"]["findings"][0]
    assert "survived" not in " ".join(report["answer"]["findings"])


@pytest.mark.parametrize(
    "mutant",
    [
        pytest.param(changes.AdoptsProposedTerm, marks=pytest.mark.stages("examples", "related-runs")),
        pytest.param(changes.ErasesVote, marks=pytest.mark.stages("examples", "recoveries")),
    ],
)
def test_fuzz_selects_the_features(mutant, tmp_path):
    short = settings(max_examples=10, database=None, derandomize=True)
    test = type(
        "Test", (Fuzz,), {"scenario": "raft", "mutant": mutant, "traces": tmp_path, "settings": short}
    )
    with pytest.raises(CheckFailed) as failure:
        test().test_keeps_its_properties()
    assert "check-quorum" in failure.value.trace.scenario


@pytest.mark.stages("states", "related-runs")
def test_options_that_rule_a_feature_out_are_named(run_json):
    words = ("--mutant", "feature_changes:AdoptsProposedTerm", "--terms", 0, "--no-deepen", "--servers", 1)
    remarks = run_json("check", "raft", *words).json["remarks"]
    assert any(line.startswith("raft+pre-vote+check-quorum could not run: ") for line in remarks)


@pytest.mark.stages("states", "related-searches", "related-runs", "random-runs")
@pytest.mark.parametrize("command", ["check", "simulate --runs 2"])
def test_a_scenario_that_cannot_run_is_named_once(run_json, command):
    options = "--mutant feature_changes:AdoptsProposedTerm --terms 0 --servers 1"
    remarks = run_json(f"{command} raft {options}").json["remarks"]
    assert 1 == sum(line.startswith(f"raft+{LEASES} could not run: ") for line in remarks)


@pytest.mark.stages("states", "related-searches")
def test_the_first_search_of_a_feature_finds_its_bug():
    with pytest.raises(CheckFailed, match="term-begins-with-a-candidate") as failure:
        check("raft", mutant=changes.AdoptsProposedTerm, servers=2, terms=2)
    report = failure.value.report
    assert (f"raft+{LEASES}", ()) == (report.case.name, report.other_searches)


def test_a_selected_scenario_is_not_vacuous_for_a_rule_that_needs_other_bounds():
    """The first search of joint consensus has no request, so this leader changes and commits nothing."""
    settings = follow_mutant(CaseSettings.of("raft", {}, changes.JointWaitsForOwnTerm))
    assert "holds" == search(settings.scenario, mutant=settings.mutant, asked=settings.asked).verdict
    assert "vacuous" == search(settings.scenario, mutant=settings.mutant).verdict


@pytest.mark.stages("states")
def test_a_selected_scenario_is_vacuous_if_the_users_bounds_leave_the_change_untested():
    """No leader of a single server ever lacks a quorum, so this rule is never called."""
    with pytest.raises(CheckFailed, match="VACUOUS") as failure:
        check("raft", mutant=changes.ErasesVote, servers=1, deepen=False)
    assert "raft+check-quorum" == failure.value.report.case.name


@pytest.mark.parametrize("command", ["check", "simulate"])
def test_a_property_of_the_feature_selects_its_scenario(run_json, command):
    words = ("--mutant", "feature_changes:AdoptsProposedTerm", "--property", "term-begins-with-a-candidate")
    report = run_json(command, "raft", *words).json
    assert (f"raft+{LEASES}", "violated") == (report["scenario"], report["verdict"])
    assert "term-begins-with-a-candidate" == report["trace"]["property"]


@pytest.mark.parametrize("mutant", [changes.AdoptsProposedTerm, changes.CountsLearners])
@pytest.mark.stages("states", "related-runs")
def test_a_sampled_violation_of_a_feature_is_the_verdict_without_deepening(mutant):
    with pytest.raises(CheckFailed, match="a random run found this trace") as failure:
        check("raft", mutant=mutant, deepen=False)
    assert "check-quorum" in failure.value.report.case.name


@pytest.mark.stages("states", "related-runs")
@pytest.mark.usefixtures("brief_stories")
def test_a_mutant_of_leases_also_runs_with_its_other_feature():
    with pytest.raises(CheckFailed) as failure:
        check("raft", mutant=changes.LeasesWithPreVote, deepen=False)
    assert "pre-vote" in failure.value.report.case.name


def test_the_advice_on_bounds_names_a_switch_that_is_off():
    report = search("raft+transfer", mutant=changes.RefusesTransfers)
    assert "--transfers" in suggest_bounds(report).partition("set to 0: ")[2].partition(";")[0]


def test_a_surviving_mutant_of_a_python_model_names_the_fault_that_is_off():
    report = check(two_phase_commit, mutant=Forgetful, crashes=0)
    assert "Your options turn off crashes" in report.case.remarks()[0]


def remarks_if_it_survives(scenario, mutant):
    question = Question(follow_mutant(CaseSettings.of(scenario, {}, mutant)))
    return " ".join(texts_of(conclusion.why_it_survived(question, make_case(scenario, {}, mutant))))


def test_a_named_combination_says_which_feature_is_off():
    remarks = remarks_if_it_survives("raft+snapshots", changes.AdoptsProposedTerm)
    assert "These features of the mutant were off: pre-vote, check-quorum." in remarks


@pytest.mark.parametrize("preset", [item.name for item in scenarios() if item.name.startswith("raft")])
def test_a_preset_reaches_the_test_of_each_mutant_or_names_check_raft(preset):
    """Every pair of a preset and a built-in mutant is refused, or has one of these two guarantees."""
    scenario = find_scenario(preset)
    entries = [entry for entry in zoo_entries() if issubclass(entry.test.mutant.protocol, Raft)]
    assert len(entries) > 50

    def is_tested(mutant):
        tests = (test for name in plan_of(preset, mutant) for test in find_scenario(name).mutation_tests)
        return any(test.mutant.name == mutant for test in tests)

    untested = next((entry.name for entry in entries if not is_tested(entry.name)), None)
    if preset in {"raft", "raft-faults", "raft-partition"}:
        assert untested is None
    else:  # the remarks are the same for every mutant
        context = ReportContext(scenario.complete({}), untested, is_survivor=True)
        remarks = " ".join(texts_of(scenario.report_notes(context)))
        assert scenario.summary in remarks
        assert "seatrial check raft." in remarks


@pytest.mark.stages("states", "recoveries")
@pytest.mark.usefixtures("brief_stories")
def test_a_preset_that_passes_a_mutant_says_what_it_is_for():
    report = check("raft-election", mutant=changes.CommitsOldTerms, deepen=False, servers=2, terms=1)
    assert "raft-election covers only this: Three servers elect a leader" in " ".join(report.case.remarks())


@pytest.mark.parametrize(
    "preset", [pytest.param(name, marks=pytest.mark.deep) for name in ("raft-faults", "raft-partition")]
)
def test_a_preset_that_sounds_strict_finds_figure_8(preset):
    check(preset, mutant=changes.CommitsOldTerms, violates="leader-completeness")


@pytest.mark.parametrize(
    ("preset", "mutant"),
    [
        ("raft-faults", "commit-index-regress"),
        pytest.param("raft-faults", "commit-old-term-by-count", marks=pytest.mark.deep),
        pytest.param("raft-partition", "stale-term-ack-counted", marks=pytest.mark.deep),
    ],
)
@pytest.mark.stages("states")
def test_a_preset_that_sounds_strict_finds_a_built_in_mutant(preset, mutant):
    """That each preset reaches the test of each mutant is checked above, without a search."""
    with pytest.raises(CheckFailed) as failure:
        check(preset, mutant=mutant)
    assert find_scenario("raft").find_mutation_test(mutant).killed_by == failure.value.trace.property


class ShortLeaseWithPreVote(changes.LeasesWithPreVote):
    def lease_duration(self):
        return Fraction(1, 2)


def test_a_mutant_is_refused_if_one_of_its_features_cannot_run_with_it():
    with pytest.raises(WrongUsage, match="or name the scenario raft-reads-lease"):
        plan_of("raft", ShortLeaseWithPreVote)
    assert ["raft-reads-lease"] == plan_of("raft-reads-lease", ShortLeaseWithPreVote)


class KeepsLease(Transfer):
    def overrides_lease(self, *_):
        return False


def test_a_rule_that_needs_a_partner_feature_runs_with_it():
    assert [f"raft+{LEASES}+{LEARNERS}+transfer"] == plan_of("raft", KeepsLease)[-1:]


@pytest.mark.stages("states")
def test_a_selected_scenario_is_vacuous_if_the_users_bound_hides_the_bug():
    with pytest.raises(CheckFailed, match="VACUOUS"):
        check("raft", mutant=changes.LongLease, terms=1)


def test_a_selected_property_of_the_users_is_checked_with_the_features_too():
    def anything(_cluster):
        return True

    settings = CaseSettings.of("raft", {}, changes.AdoptsProposedTerm, "anything", [anything])
    related = follow_mutant(settings).related
    assert [["anything"]] * 2 == [list(build_case(other).added) for other in related]


def test_the_first_screen_lists_every_feature():
    _, _, listed = " ".join(help_data()["starter-notes"]["raft"]).partition(": ")
    assert set(NAMES) == set(listed.split(", "))
