"""The story of the proof of Raft in ten steps: what each adds, and what breaks without its rule."""

from collections.abc import Iterator

from attrs import frozen

from seatrial.checker.proof.counterexample import counterexample_without
from seatrial.checker.proof.lemmas import prove
from seatrial.core.catalogue import find_lemma
from seatrial.core.lemma import Lemma
from seatrial.properties.raft.proof import RAFT_IS_SAFE as PROOF


@frozen
class Chapter:
    """A title, its text, the parts of the proof that it is about, and a condition that they need."""

    title: str
    text: str
    parts: tuple[str, ...]
    step: str
    without: str


STORY = (
    Chapter(
        "A server votes once in a term",
        "Time is divided into terms. A server moves on to later ones only, and in each it gives its vote "
        "to one candidate, first come, first served.",
        ("terms-are-left-for-good", "one-vote"),
        "vote",
        "{m} voted for nobody else in term {t}",
    ),
    Chapter(
        "So a term has at most one leader",
        "A leader has the votes of a majority. Another one in the same term would have those of another "
        "majority, and the member that is in both voted once.",
        ("leaders-have-a-quorum", "election-safety"),
        "lead",
        "a quorum voted for {n}",
    ),
    Chapter(
        "Every entry comes from the one leader of its term",
        "Only a leader makes entries, and it marks them with its term. It never changes its own log but "
        "at the end. So the index and the term of an entry say which entry it is.",
        ("entries-come-from-leaders", "leaders-keep-their-log"),
        "request",
        "{n} leads term {t}",
    ),
    Chapter(
        "A follower takes over only what fits",
        "With new entries, the leader sends the index and the term of the one before. A follower that "
        "does not have that entry refuses. So wherever two logs have the same entry, they are the same up "
        "to there.",
        ("logs-are-their-leaders", "log-matching"),
        "append",
        "these are of the same term",
    ),
    Chapter(
        "It deletes only what conflicts",
        "A message may be late, and say less than a follower knows by now. So a follower deletes entries "
        "only if one of the leader's contradicts them. What it once acknowledged, the leader can rely on.",
        ("acknowledged-logs-match", "acknowledged-is-kept"),
        "append",
        "at {k}, {m} has no entry or one of another term",
    ),
    Chapter(
        "Voters compare logs",
        "A server that acknowledged an entry votes only for a candidate whose log is at least as up to "
        "date as its own: a later last term, or the same and no fewer entries.",
        ("voters-compare-logs",),
        "vote",
        "the log of {n} is at least as up to date as that of {m}",
    ),
    Chapter(
        "An entry is committed when a majority has it",
        "Whoever is elected later needs a vote from that majority. The voter has the entry, and compared "
        "logs.",
        ("committed-by-counting", "the-lost-was-not-committed"),
        "commit",
        "a quorum acknowledged the entry at {i}",
    ),
    Chapter(
        "But only an entry of the leader's own term",
        "An entry of an older term may be on a majority and still be replaced, by a leader whose last "
        "entry is of a later term: Figure 8 of the paper. An entry of the leader's own term has no such "
        "rival, and what is before it is committed with it.",
        ("committed-by-counting", "what-is-not-lost-all-leaders-have"),
        "commit",
        "the entry at {i} is of term {t}",
    ),
    Chapter(
        "So a committed entry is never lost",
        "All later leaders have it, and nobody who applied it will ever see another one in its place. A "
        "follower learns from its leader what is committed, and applies no more than it knows to match "
        "the leader's log.",
        ("the-applied-is-never-replaced", "leader-completeness", "state-machine-safety"),
        "apply",
        "the log of {n} matches the leader's up to {i}",
    ),
)
"""What follows on the first chapter, which is about majorities."""


def story() -> Iterator[str]:
    """Return the chapters: the first from a lemma, the others from the proof."""
    yield from _majorities()
    parts = {part.name: part for part in (*PROOF.invariant, *PROOF.conclusions)}
    steps = {step.name: step for step in PROOF.steps}
    for number, one in enumerate(STORY, start=2):
        yield f"\n### {number}. {one.title}\n\n{one.text}\n"
        yield from (f"- {parts[name].description} (`{name}`)" for name in one.parts)
        broken = counterexample_without(PROOF, steps[one.step], one.without)
        assert broken is not None, f"nothing breaks in the chapter {number}"
        words = one.without.format(**{name: name for name in broken.step.parameters})
        kept = "this" if broken.conjunct.name in one.parts else f"“{broken.conjunct.description}”"
        yield f"\nIf the step `{one.step}` did not ask that *{words}*, {kept} would not be kept:\n"
        yield from (
            "```text",
            *broken.state_lines,
            f"and then {broken.step.template.format(**broken.arguments)}",
            "```",
        )


def _majorities() -> Iterator[str]:
    meet, halves = (find_lemma(name) for name in ("majorities-intersect", "halves-intersect"))
    assert isinstance(meet, Lemma)
    assert isinstance(halves, Lemma)
    yield "### 1. Two majorities meet\n"
    yield "More than half and more than half is more than all: somebody is in both. All else rests on this.\n"
    yield f"- {meet.description} (`{meet.name}`)"
    yield f"\nIf half of the members were enough:\n\n```text\n{prove(halves).explanation}\n```"
