"""Scenarios that start from Figures 7 and 8 of the Raft paper. Server n1 is the paper's S1.

They are not in the catalogue, so refer to them by path: ``seatrial.properties.raft.figures:figure_8``.
"""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.scenario import mutation_test
from seatrial.core.system import System
from seatrial.model.raft.group import raft_group
from seatrial.model.raft.initial_states import ScriptedTerm, with_logs
from seatrial.model.raft.mutants.commitment import CommitOldTermByCount
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import ServerId
from seatrial.properties.raft.parameters import RAFT_PARAMETERS, Build, make_bounds, with_defaults
from seatrial.properties.raft.safety import leader_completeness
from seatrial.properties.raft.scenarios import RAFT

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


def figure_builder(terms: tuple[ScriptedTerm, ...]) -> Build:
    """Return a build function for a cluster that starts after the given terms."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        bounds = make_bounds(parameters)
        setup = with_logs(raft_group(bounds), terms)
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
