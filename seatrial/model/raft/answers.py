"""Recognize the answers of Raft's rules that have the right type but no meaning, such as a negative index.

The handlers would fail on them many steps later. Only mutated rules are checked, so this costs the correct
protocols nothing. An answer that is merely wrong, such as an index beyond the log, is left to the properties.
"""

from typing import Any

from seatrial.model.raft.state import Role

_NEXT_INDEXES = {"initial_next_index", "next_index_after_ack", "next_index_after_rejection"}

_STORED_INDEXES = {
    "initial_match_index",
    "match_index_after_ack",
    "leader_commit_index",
    "follower_commit_index",
    "persisted_commit_index",
    "commit_index_after_snapshot",
}


def why_meaningless(rules: object, rule: str, answer: Any, arguments: tuple[Any, ...]) -> str | None:
    """Return a clause that says why no server could act on the answer of a rule, or None if one could."""
    if rule in _NEXT_INDEXES and answer < 1:
        return "the first entry of a log has index 1"
    if _stored_index(rule, answer) < 0:
        return "a log index cannot be negative"
    if rule == "compaction_index" and answer > len(arguments[0]):
        return "a snapshot cannot reach beyond the end of the log"
    if rule == "campaign_role" and answer is Role.PRE_CANDIDATE and not hasattr(rules, "pre_candidate_term"):
        return "the feature pre-vote is off"
    return None


def _stored_index(rule: str, answer: Any) -> Any:
    """Return the log index in an answer that a server will look up later, or 0 if there is none."""
    match rule:
        case "prev_entry_id":
            return answer[0]
        case "after_restart":
            return answer.commit_index
        case "persisted_state":
            return answer.commit_index_
        case "create_snapshot" | "restore_snapshot":
            return answer.index
    return answer if rule in _STORED_INDEXES else 0
