"""The starting point of a timed run, and the choice of a model that allows the player's moves."""

from collections.abc import Mapping
from typing import Any, Self

from attrs import field, frozen

from seatrial.checker.case import Case, make_case
from seatrial.checker.start import follow
from seatrial.checker.stepping.linked_model import on_model
from seatrial.checker.trace.replay import Replay
from seatrial.core.errors import WrongUsage
from seatrial.core.system import Action, System
from seatrial.model.raft.state import Server
from seatrial.registry.catalogue import find_scenario
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.stored.corrections import current_model

DEFAULT_SERVERS = 5

FIRST_REQUESTS, MAX_REQUESTS = 8, 500
"""The model needs an action for each request in advance. So it begins with a few, and grows up to a limit."""

SETTINGS = frozenset({"servers", "batch", "down"})
"""The parameters that apply to a timed run. The others bound a search."""

FREEDOMS: Mapping[str, int | None] = {
    "in-flight": None,
    "challengers": None,
    "crashes": 1,
    "losses": 1,
    "duplicates": 1,
    "cuts": 1,
    "one-way": 1,
    "heartbeats": 1,
}
"""The parameter values with which a model has the actions of a timed run. Its bounds are then ignored."""


@frozen
class Setup:
    """The starting point of a timed run: a Raft scenario, its parameters and an optional mutant.

    The actions of `prefix` are taken before the clock starts. `script` is a trace to play step by step
    instead of using the clock. Without a script, `model` is the version of the rules that a link was made
    with, or None for the current version.
    """

    settings: Mapping[str, Any]
    mutant: str | None = None
    prefix: tuple[Action, ...] = ()
    scenario: str = "raft"
    script: Replay | None = field(default=None, eq=False)
    model: str | None = None

    @classmethod
    def playing(cls, replayed: Replay) -> Self:
        """Return the setup that plays a trace."""
        return cls(replayed.parameters, replayed.trace.mutant, (), replayed.trace.scenario, replayed)

    def build(self, values: Mapping[str, Any]) -> Case:
        """Return the `Case` for this setup, with the parameters in `values` overriding `settings`."""
        given = {**self.settings, **values}
        if self.script is None:
            return on_model(make_case(self.scenario, given, self.mutant), self.model or current_model())
        return make_case(self.script.scenario, given, self.mutant, name=self.scenario)

    def checked(self) -> Self:
        """Return this setup. Raises WrongUsage if its mutant cannot take the steps of the `prefix`."""
        if self.prefix:
            self.prefix_on(self.widest_case().system)
        return self

    def prefix_on(self, system: System) -> tuple[Action, ...]:
        """Return a system's actions for the `prefix`. Raises WrongUsage if it cannot take them."""
        actions = follow(system, self.prefix)
        if len(actions) < len(self.prefix):
            raise WrongUsage(f"{self.mutant} cannot take the steps to these logs; choose another mutant")
        return actions

    def widest_case(self) -> Case:
        """Return the `Case` that allows the player the most kinds of moves.

        It has each parameter value of `FREEDOMS` that the scenario accepts and that keeps the script
        playable.
        """
        scenario = find_scenario(self.scenario) if self.script is None else self.script.scenario
        known = {parameter.name for parameter in scenario.parameters}
        requests = scenario.complete(self.settings).get("requests") or 0
        requests += FIRST_REQUESTS + sum(action.kind == "request" for action in self.prefix)
        wanted = {name: value for name, value in {**FREEDOMS, "requests": requests}.items() if name in known}
        if case := self._playable_case(wanted):
            return case
        values: dict[str, int | None] = {}
        for name, value in wanted.items():
            if self._playable_case({**values, name: value}):
                values[name] = value
        return self.build(values)

    def _playable_case(self, values: Mapping[str, Any]) -> Case | None:
        try:
            case = self.build(values)
        except WrongUsage:
            return None
        run = () if self.script is None else self.script.run
        return case if len(follow(case.system, run)) == len(run) else None


def is_playable(replayed: Replay) -> bool:
    """Return whether the animation can draw a trace, which requires a Raft scenario with Raft servers."""
    has_servers = any(isinstance(local, Server) for local in replayed.system.initial_locals)
    return has_servers and isinstance(replayed.scenario.description, RaftDescription)
