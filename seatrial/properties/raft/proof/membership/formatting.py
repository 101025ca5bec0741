"""Format a finite model of the membership proof, including its configurations."""

from collections.abc import Sequence

from seatrial.core.lemma import Facts
from seatrial.properties.raft.proof import formatting as raft


def format_state(facts: Facts) -> Sequence[str]:
    """Return lines for the servers and logs, then a line with each configuration's quorums."""
    by_configuration: dict[tuple[int, int], list[str]] = {}
    for term, index, quorum in sorted(facts["quorum"]):
        members = sorted(server for server, owner in facts["member"] if owner == quorum)
        by_configuration.setdefault((term, index), []).append(f"{{{', '.join(members)}}}")
    return [
        *raft.format_state(facts),
        *(
            f"{_label(*position)} has the quorum {' or '.join(sorted(set(quorums)))}"
            for position, quorums in by_configuration.items()
        ),
    ]


def _label(term: int, index: int) -> str:
    return f"the configuration of term {term} at {index}" if index else "the initial configuration"
