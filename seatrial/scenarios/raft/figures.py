"""Scenarios that start from Figures 7 and 8 of the Raft paper. Server n1 is the paper's S1.

They are not in the catalogue, so refer to them by path: ``seatrial.scenarios.raft.figures:figure_8``.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import evolve

from seatrial.core.scenario import mutation_test
from seatrial.core.system import System
from seatrial.model.raft.group import make_bounds, raft_group
from seatrial.model.raft.initial_states import ScriptedTerm, with_logs
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.mutants.commitment import CommitOldTermByCount
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import ServerId
from seatrial.properties.raft.safety import leader_completeness
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.scenarios.raft.parameters import RAFT_PARAMETERS, Build, with_defaults
from seatrial.scenarios.raft.scenarios import RAFT
from seatrial.support.text import say

N1, N2, N3, N4, N5, N6, N7 = SEVEN = tuple(ServerId(f"n{number}") for number in range(1, 8))

FIGURE_7: tuple[ScriptedTerm, ...] = (
    (N1, [SEVEN[1:]] * 3),
    (N7, [()] * 3),
    (N7, [()] * 5),
    (N6, [(N1, N2, N3, N4, N5), (N1, N2, N4, N5), (), ()]),
    (N1, [(N2, N4, N5)] * 2),
    (N4, [(N1, N2, N5), (N1, N2, N5), (N1, N5), ()]),
    (N5, [()] * 2),
    (N1, []),
)
"""The leaders of terms 1 to 8 and the recipients of their entries. n1 is the figure's leader, and n2 to n7
are followers (a) to (f).
"""

FIGURE_8: tuple[ScriptedTerm, ...] = ((N2, [(N1, N3, N4, N5)]), (N1, []))
"""All servers have an entry of term 1, and S1 leads term 2."""

FIGURE_8_PANELS = (
    ("a", "12 12 1 1 1", 0, say("n1 leads term 2, and copies its entry only to n2")),
    ("b", "12 12 1 1 13", 0, say("n5 leads term 3, and stores another entry at index 2")),
    ("c", "124 12 12 1 13", 0, say("n1 leads term 4; the entry of term 2 is on a majority")),
    ("d", "13 13 13 13 13", 0, say("n5 overwrites the entry of term 2 everywhere")),
    ("e", "124 124 124 1 13", 3, say("the entry of term 4 is on a majority, so all three are committed")),
)
"""Each panel's letter, the terms in the five logs, the least commit index of n1, and a title."""


class Figure7Description(RaftDescription):
    def figure_panels(self, run: Sequence[tuple[Any, ...]]) -> Mapping[int, tuple[str, str]]:
        return {0: ("", say("Figure 7: n1 is the leader, and n2 to n7 are the followers (a) to (f)"))}


class Figure8Description(RaftDescription):
    def figure_panels(self, run: Sequence[tuple[Any, ...]]) -> Mapping[int, tuple[str, str]]:
        """Map each step at which a run first matches a panel of Figure 8 to that panel's letter and title.

        The result is empty if the run never matches panel (c), because it is then not the paper's run.
        """
        panels: dict[int, tuple[str, str]] = {}
        for step, local_states in enumerate(run):
            logs = [figure.boxes for figure in map(self.figure, local_states) if figure]
            terms = " ".join("".join(str(box.epoch) for box in log) for log in logs)
            committed = sum(box.is_final for box in logs[0])
            for letter, wanted, least, title in FIGURE_8_PANELS:
                if terms == wanted and committed >= least and (letter, title) not in panels.values():
                    panels[step] = (letter, title)
        return panels if any(letter == "c" for letter, _ in panels.values()) else {}


def figure_builder(terms: tuple[ScriptedTerm, ...]) -> Build:
    """Return a build function for a cluster whose initial logs result from these scripted terms."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        bounds = make_bounds(parameters)
        setup = with_logs(raft_group(bounds, with_memory_of(Raft, protocol)), terms)
        return evolve(raft_group(bounds, protocol or Raft), initial_locals=setup.initial_locals)

    return build


figure_7 = evolve(
    RAFT,
    name="figure-7",
    summary="A new leader's followers have missing and conflicting entries (Figure 7).",
    parameters=with_defaults(
        RAFT_PARAMETERS, servers=7, terms=8, entries=12, batch=12, requests=24, in_flight=None
    ),
    build=figure_builder(FIGURE_7),
    description=Figure7Description(),
    mutation_tests=(),
    play_parameters={},
)

figure_8 = evolve(
    RAFT,
    name="figure-8",
    summary="An entry from an older term is overwritten although a majority stores it (Figure 8).",
    parameters=with_defaults(
        RAFT_PARAMETERS, servers=5, terms=6, entries=3, requests=4, crashes=3, in_flight=None
    ),
    build=figure_builder(FIGURE_8),
    description=Figure8Description(),
    mutation_tests=(mutation_test(CommitOldTermByCount, leader_completeness, {}),),
    play_parameters={},
)

figure_8_of_three = evolve(
    figure_8,
    name="figure-8-of-three",
    summary="Two successive leaders each have an unreplicated entry.",
    parameters=with_defaults(RAFT_PARAMETERS, terms=4, entries=1, requests=2),
    build=figure_builder(((N1, [()]), (N3, [()]))),
)
"""Figure 8 from stage (b), in the smallest cluster that exhibits the problem."""
