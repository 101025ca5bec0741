"""What a report says of a mutated rule: how often it was wrong, and for a survivor, what may show it."""

from collections.abc import Callable
from typing import Any

import pytest
from console import HERE as SUPPORT
from console import Ran

from seatrial.checker.case import make_case
from seatrial.checker.check import search_case
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.answer import Tally

Run = Callable[..., Ran]
Mine = Callable[..., str]


def told(ran: Ran) -> str:
    """Return what a command printed, in one line."""
    return " ".join(ran.out.split())


def test_a_rule_that_was_never_wrong(run: Run, mine: Mine) -> None:
    """The bounds may keep the wrong answer from being given: the report says so, and what may show it."""
    name = mine("def vote_is_free(self, voted_for, candidate): return True")
    words = ("check", "raft", "--mutant", name, "--requests", 0)
    ran = run(*words)
    assert ran.code == 0
    assert (
        "the mutated rule vote_is_free was called with 3 different sets of arguments, and always returned "
        "what the correct rule returns larger bounds may show it (reached: --terms, --in-flight; at 0: "
        "--requests, --crashes, --losses, --duplicates, --cuts; larger sizes: --servers, --batch, --down) "
        "seatrial zoo vote-twice finds a mutant of the same rule with "
    ) in told(ran)
    expected = {"name": "vote_is_free", "asked": 3, "otherwise": 0, "first": None}
    assert expected == run(*words, "--format", "json").json["mutant_rule"]
    assert run(*words, "--in-flight", 3).code == 12, "and larger bounds do show it"


def test_a_rule_that_was_never_called(run: Run, mine: Mine) -> None:
    """A rule that was never called cannot have been wrong."""
    name = mine("def survives_crash(self, durable): return Durable()")
    ran = run("check", "raft", "--mutant", name, "--requests", 0, "--terms", 1)
    said = "the mutated rule survives_crash was never called in the visited states, so nothing could show it"
    assert said in told(ran)


def test_a_rule_that_was_wrong(run: Run, mine: Mine) -> None:
    """Where the rule was wrong and no property is violated, the first wrong answer is told."""
    name = mine("def role_in_adopted_term(self, role): return role")
    words = ("check", "raft", "--mutant", name, "--property", "one-vote-per-term", "--requests", 0)
    ran = run(*words)
    assert ran.code == 0
    assert (
        "with 2 different sets of arguments, and returned something else than the correct rule 1 time, "
        "but no checked property is violated the first: the mutated rule role_in_adopted_term (role leader) "
        "returned leader; the correct rule returns follower larger bounds"
    ) in told(ran)
    expected: dict[str, Any] = {
        "name": "role_in_adopted_term",
        "asked": 2,
        "otherwise": 1,
        "first": {"arguments": {"role": "leader"}, "wrong": "leader", "right": "follower"},
    }
    assert expected == run(*words, "--format", "json").json["mutant_rule"]


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (
            "kubernetes-one-scheduler --mutant forget-assumed --pods 1",
            "larger sizes: --schedulers, --nodes, --pods seatrial zoo forget-assumed finds it with pods 3",
        ),
        ("kubernetes-one-scheduler --mutant forget-assumed --pods 1 --nodes 3", "--schedulers, --pods sea"),
        (
            "raft --mutant duplicate-votes-counted --servers 3",
            "--servers, --batch, --down) seatrial zoo duplicate-votes-counted finds it with servers 4",
        ),
        (
            "kubernetes-topology --mutant first-endpoint-only --property at-most-one --dead cp1,db1,db2,db3",
            "larger sizes: --control-planes, --members seatrial zoo first-endpoint-only finds it with dead",
        ),
        (
            "kubernetes-topology --mutant first-endpoint-only --property at-most-one --dead cp1,db1,db2",
            "larger sizes: --control-planes, --members, --dead seatrial",
        ),
        (
            "kubernetes-partition --mutant read-without-quorum --cuts 0 --members 1 --give-ups 0",
            "larger bounds may show it (at 0: --deaths, --cuts, --give-ups; larger sizes: --members)",
        ),
    ],
    ids=["size", "largest size", "bounds", "all in a set", "not all in a set", "names of two words"],
)
def test_what_may_show_it(run: Run, words: str, said: str) -> None:
    """A parameter is named if it can grow: a bound that was reached or is 0, or a size, but no switch."""
    ran = run("check", *words.split())
    assert ran.code == 14, "some witnesses are beyond these bounds"
    assert said in told(ran)


def test_a_search_that_was_stopped(run: Run) -> None:
    """A search that was stopped says nothing of bounds: the states that are left may show the mutant."""
    ran = run("check", "raft", "--mutant", "match-index-regress", "--max-states", 200)
    assert ran.code == 20
    assert told(ran).endswith("returns the rest of the states may show it")


def test_a_violation_that_the_rule_did_not_cause(run: Run, mine: Mine) -> None:
    """A violation without a wrong answer is not blamed on the rule, in whichever format it is shown."""
    name = mine("def vote_is_free(self, voted_for, candidate): return voted_for in {None, candidate}")
    words = ("check", "raft-split-votes", "--mutant", name)
    ran = run(*words)
    assert ran.code == 13, "as without the mutant"
    assert "what the correct rule returns: it did not cause what is shown below" in told(ran)
    ran = run(*words, "--format", "markdown")
    assert (f"the mutant {name} " in ran.err, 1) == (True, ran.err.count("\n"))
    assert run(*words, "--format", "json").json["mutant_rule"]["otherwise"] == 0


def test_a_violation_that_the_rule_caused(run: Run) -> None:
    """Of a rule that was wrong the trace tells where, and the report not how often."""
    ran = run("check", "raft", "--mutant", "vote-twice")
    assert ran.code == 12
    assert "the mutated rule vote_is_free (voted_for n" in told(ran)
    assert "different set" not in ran.out
    assert run("check", "raft", "--mutant", "vote-twice", "--format", "markdown").err == ""


def test_a_deadlock_is_no_survival(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Where a deadlock was found, the report tells how often the rule was wrong, and nothing of bounds."""
    monkeypatch.syspath_prepend(str(SUPPORT))
    ran = run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock")
    assert ran.code == 11
    assert "called with 2 different sets of arguments, and returned something else" in told(ran)
    assert "no checked property" not in told(ran)
    assert "may show it" not in told(ran)


def test_a_liveness_property_that_is_undetermined(run: Run) -> None:
    """Where a bound leaves a liveness property open, the rule is told of as a survivor's."""
    words = ("check", "kubernetes-addresses", "--mutant", "reuse-address-early", "--revisions", 4)
    ran = run(*words)
    assert ran.code == 20
    assert (
        "free_addresses was never called in the visited states: it did not cause what is shown below larger "
        "bounds may show it (reached: --revisions; larger sizes: --requests) "
        "seatrial zoo reuse-address-early finds it with revisions 12"
    ) in told(ran)
    report = run(*words, "--format", "json").json
    assert (report["verdict"], report["mutant_rule"]["asked"]) == ("undetermined", 0)


def test_without_a_mutant_nothing_is_watched(run: Run) -> None:
    """The correct protocol has no mutated rule."""
    ran = run("check", "raft-election", "--format", "json")
    assert ran.json["mutant_rule"] is None
    assert "mutated rule" not in run("check", "raft-election").out


def tally_of(name: str, engine: Engine) -> Tally:
    """Return what a mutant's rule was asked in a search of a small group."""
    parameters = {"servers": 2, "terms": 2, "in-flight": 2, "crashes": 1, "requests": 1}
    case = make_case("raft", parameters, name, "term-never-goes-back")
    with case.confirming():
        found = search_case(case, Limits(), engine)
    tally = case.tally()
    assert found.violation is None
    assert tally is not None
    return tally


@pytest.mark.parametrize("mutant", ["match-index-regress", "vote-not-persisted"])
def test_engines_ask_the_same(mutant: str) -> None:
    """What a rule is asked in a space does not depend on who explores it."""
    first, *others = (tally_of(mutant, one) for one in (Engine(), Engine(workers=2), Engine("reference")))
    assert 0 < first.otherwise < first.asked
    assert [(first.asked, first.otherwise)] * 2 == [(one.asked, one.otherwise) for one in others]


def test_watching_changes_nothing() -> None:
    """A mutant under watch has the states that it has without."""
    case = make_case("raft", {}, "match-index-regress")
    hunt = next(one for one in case.scenario.hunts if one.mutant.name == case.mutant)
    unwatched = case.scenario.build(case.parameters, hunt.mutant.protocol)
    watched, plain = (Engine().search(system, case.checked) for system in (case.system, unwatched))
    assert (watched.states, watched.transitions) == (plain.states, plain.transitions)
    assert watched.violation == plain.violation
