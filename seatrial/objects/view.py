"""The state of a Python model, as scripts and added properties see it."""

from collections.abc import Hashable, Mapping, Sequence
from functools import partial
from typing import Any, Never, Self

from seatrial.core.errors import WrongUsage, suggest_name
from seatrial.core.view import ClusterView
from seatrial.objects.process import VIEW, Participant, set_role
from seatrial.objects.system import State, with_links


class ProcessesView(ClusterView):
    """Copies of the processes: ``view["client1"]``, and ``view.clients`` as they were passed to `System`."""

    __slots__ = ("_groups", "_states")

    _groups: Mapping[str, tuple[str, ...]]
    _states: Sequence[State]

    @staticmethod
    def project(local: Any) -> Hashable:
        if not isinstance(local, State):
            return None
        return with_links(local, ()) if local.links_ else local

    @classmethod
    def of(cls, processes: Sequence[str], parts: Sequence[Any]) -> Self | None:  # noqa: ARG003  # states have names
        states = [part for part in parts if part is not None]
        if not states:
            return None
        view, system = cls(), states[0].system_
        view._members, view._groups, view._states = system.thaw(states), system.groups, states
        for name, process in view._members.items():
            set_role(process, VIEW, vars(Participant)["reader_"].__get__(process), partial(_refuse, name))
        return view

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or name not in self._groups:
            hint = "" if name.startswith("_") else f" ({suggest_name(name, self._groups)})"
            raise AttributeError(f"the System has no {name}{hint}")
        names = self._groups[name]
        return self._members[name] if names == (name,) else tuple(map(self._members.__getitem__, names))

    def __dir__(self) -> list[str]:
        return [*super().__dir__(), *self._groups]

    def __repr__(self) -> str:
        return f"<{'; '.join(f'{state.place_}: {state}' for state in self._states)}>"


def _refuse(process: str, name: str, _: object) -> Never:
    raise WrongUsage(f"{process}.{name} is read-only here; only a step of the model can change it")
