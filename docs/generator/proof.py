"""Generate the ten-part outline of the Raft proof, with a counterexample for each omitted precondition."""

from collections.abc import Iterator

from attrs import frozen

from seatrial.checker.proof.counterexample import counterexample_without
from seatrial.checker.proof.lemmas import prove
from seatrial.core.lemma import Lemma
from seatrial.properties.raft.proof import RAFT_IS_SAFE as PROOF
from seatrial.registry.catalogue import find_lemma


@frozen
class Chapter:
    """One part of the outline. The conjuncts in `parts` need the precondition `without` of `step`."""

    title: str
    text: str
    parts: tuple[str, ...]
    step: str
    without: str


STORY = (
    Chapter(
        "A server votes once per term",
        "Time is divided into terms, and a server's term never decreases. In each term it votes for at most "
        "one candidate, first come, first served.",
        ("terms-are-monotonic", "one-vote"),
        "vote",
        "{m} voted for nobody else in term {t}",
    ),
    Chapter(
        "A term has at most one leader",
        "A leader needs the votes of a majority. Two leaders of one term would need two majorities, and a "
        "server in both would have voted twice.",
        ("leaders-have-a-quorum", "election-safety"),
        "lead",
        "a quorum voted for {n}",
    ),
    Chapter(
        "Every entry comes from the leader of its term",
        "Only a leader creates entries, and it labels them with its term. It only ever appends to its own "
        "log, so an index and a term identify an entry.",
        ("entries-come-from-leaders", "leaders-keep-their-log"),
        "request",
        "{n} leads term {t}",
    ),
    Chapter(
        "A follower accepts only entries that extend a matching log",
        "The leader sends new entries with the index and term of the preceding one. A follower without that "
        "entry rejects them. Two logs that share an entry are therefore identical up to it.",
        ("log-matches-entry-leader", "log-matching"),
        "append",
        "both entries have the same term",
    ),
    Chapter(
        "A follower deletes only conflicting entries",
        "A delayed message may carry fewer entries than the follower already has. The follower therefore "
        "truncates its log only on a conflict, so the leader can rely on its earlier acknowledgements.",
        ("acknowledged-logs-match", "acknowledged-entry-is-kept"),
        "append",
        "at {k}, {m} has no entry or one of another term",
    ),
    Chapter(
        "Voters compare logs",
        "A server that acknowledged an entry votes only for a candidate whose log is at least as up to date "
        "as its own: it has a later last term, or the same last term and at least as many entries.",
        ("voters-compare-logs",),
        "vote",
        "the log of {n} is at least as up to date as that of {m}",
    ),
    Chapter(
        "An entry is committed when a majority has it",
        "Every later leader needs a vote from that majority. The voter has the entry, and rejects a "
        "candidate whose log is behind its own.",
        ("committed-by-counting", "lost-entry-is-uncommitted"),
        "commit",
        "a quorum acknowledged the entry at {i}",
    ),
    Chapter(
        "A leader counts replicas only for entries of its own term",
        "An entry of an earlier term can be on a majority and still be overwritten by a leader whose last "
        "entry has a later term (Figure 8 of the paper). That cannot happen to an entry of the current "
        "term, and committing it also commits all preceding entries.",
        ("committed-by-counting", "later-leaders-keep-entry"),
        "commit",
        "the entry at {i} is of term {t}",
    ),
    Chapter(
        "A committed entry is never lost",
        "Every later leader has the entry, so no server applies a different one at its index. A follower "
        "learns the commit index from the leader, and applies only entries that it knows to match the "
        "leader's log.",
        ("applied-prefix-matches-leader", "leader-completeness", "state-machine-safety"),
        "apply",
        "the log of {n} matches the leader's up to {i}",
    ),
)
"""The chapters after the first, which `_majorities` generates."""


def story() -> Iterator[str]:
    """Yield the outline as Markdown: the first chapter from a lemma, the others from the proof."""
    yield from _majorities()
    parts = {part.name: part for part in (*PROOF.invariant, *PROOF.conclusions)}
    steps = {step.name: step for step in PROOF.steps}
    for number, section in enumerate(STORY, start=2):
        yield f"\n### {number}. {section.title}\n\n{section.text}\n"
        yield from (f"- {parts[name].description} (`{name}`)" for name in section.parts)
        broken = counterexample_without(PROOF, steps[section.step], section.without)
        assert broken is not None, f"chapter {number} has no counterexample"
        condition = section.without.format(**{name: name for name in broken.step.parameters})
        subject = "the above" if broken.conjunct.name in section.parts else f"“{broken.conjunct.description}”"
        yield f"\nIf `{section.step}` did not require that *{condition}*, it could violate {subject}:\n"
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
    yield "### 1. Any two majorities intersect\n"
    yield "Two sets that each contain more than half of the servers cannot be disjoint.\n"
    yield f"- {meet.description} (`{meet.name}`)"
    yield f"\nIf half of the servers formed a quorum:\n\n```text\n{prove(halves).explanation}\n```"
