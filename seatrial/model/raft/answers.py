"""Recognize the answers of Raft's rules that have the right type, but on which no handler can act.

Only mutated rules are checked, so this costs the correct protocols nothing. An answer that is merely wrong,
such as a negative match index, may be harmless, and is left to the properties.
"""

from typing import Any

from seatrial.model.raft.state import Role


def why_meaningless(rules: object, rule: str, answer: Any, arguments: tuple[Any, ...]) -> str | None:
    """Return a clause that says why no server could act on the answer of a rule, or None if one could."""
    if rule == "compaction_index" and answer > len(arguments[0]):
        return "a snapshot cannot reach beyond the end of the log"
    if rule in {"synced_after_write", "synced_after_truncation"} and answer < 0:
        return "a synced index cannot be negative"
    if rule == "campaign_role" and answer is Role.PRE_CANDIDATE and not hasattr(rules, "pre_candidate_term"):
        return "the feature pre-vote is off"
    return None
