"""Mutants of Raft that each change the answer of one rule. Not all of them are harmful.

`CASES` maps a stable id to the arguments of `check`: the scenario, its parameters and the mutant.
"""

from itertools import product

from seatrial.model.raft.rules import Raft


def always_true(_):
    return True


def one_more(answer):
    return answer + 1


def one_less(answer):
    return max(answer - 1, 0)


CONDITIONS = [
    "vote_is_free",
    "log_is_up_to_date",
    "request_is_current",
    "counts_append",
    "is_committed_by_counting",
    "is_replicated",
    "accepts_leader",
    "match_term",
    "skips_consistency_check",
]
CHANGES = [
    *product(CONDITIONS, [always_true]),
    *product(["vote_quorum", "commit_quorum", "campaign_term"], [one_less]),
    *product(["initial_match_index", "index_to_acknowledge", "follower_commit_index"], [one_more]),
]
NARROWER = [("raft", {"servers": 4}), ("raft", {"servers": 5}), ("raft-faults", {})]


def mutant_of(rule, change):
    correct = getattr(Raft, rule)

    def changed(self, *arguments, **keywords):
        return change(correct(self, *arguments, **keywords))

    return type("Changed", (Raft,), {rule: changed})


def _cases():
    rows = [
        *product([("raft", {})], CHANGES),
        *product(NARROWER, [("log_is_up_to_date", always_true), ("commit_quorum", one_less)]),
    ]
    for (scenario, parameters), (rule, change) in rows:
        settings = [f"{name}={value}" for name, value in parameters.items()]
        name = "-".join([scenario, *settings, rule, change.__name__])
        yield name, (scenario, parameters, mutant_of(rule, change))


CASES = dict(_cases())
