"""``seatrial list raft`` leads from Figure 2 of the paper to rules that a user's mutant can override."""

import pytest

from seatrial.checker.check import check
from seatrial.core.rule import rules_of
from seatrial.model.raft.rules import Raft
from seatrial.render.text.catalogue import listing_json, render_listing


def test_every_rule_is_listed_once():
    assert sorted(rule["name"] for rule in listing_json("raft")["rules"]) == sorted(rules_of(Raft))


@pytest.mark.parametrize("verbose", [False, True])
def test_a_sentence_of_figure_2_leads_to_its_rule(verbose):
    text = " ".join(render_listing("raft", verbose=verbose).split())
    candidates = text.partition("Figure 2, candidates")[2].partition("Figure 2, leaders")[0]
    assert "self_vote A candidate votes for itself." in candidates


class NoSelfVote(Raft):
    def self_vote(self, candidate):
        return None

    def initial_votes(self, candidate, votes):
        return frozenset()


def test_a_users_mutant_may_override_two_rules():
    """Alone, the first override elects two leaders. With the second, a candidate needs both other votes."""

    class OnlyForgetsItsVote(Raft):
        self_vote = NoSelfVote.self_vote

    bounds = {"terms": 1, "requests": 0, "in-flight": None}
    assert check("raft", bounds, mutant=OnlyForgetsItsVote).result.violation is not None
    assert check("raft", bounds, mutant=NoSelfVote).result.violation is None
