"""The interface between a real node's transition and one variant of the model."""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Sequence
from typing import Generic, TypeVar

from seatrial.core.process import Event, Outcome
from seatrial.model.raft.rules import Raft, Rules
from seatrial.model.raft.state import Server
from seatrial.model.raft.variants.etcd import Etcd, EtcdPreVote
from seatrial.real.comparison import (
    Observation,
    Transition,
    comparable_state,
    describe_difference,
    not_possible,
)
from seatrial.real.response import Response
from seatrial.real.server import RealServer
from seatrial.support.text import Text

Local = TypeVar("Local", bound=Server)


class Extension(ABC, Generic[Rules, Local]):
    """Base class that compares a real node's steps with one variant of the model, such as snapshots."""

    def __init__(self, rules: Rules) -> None:
        self.rules = rules

    @abstractmethod
    def owns(self, event: Event) -> bool:
        """Return whether the event belongs to this variant, and so must not be compared with the others."""

    @abstractmethod
    def project(self, server: RealServer, view: Response) -> Local:
        """Convert a real node's state to the variant's."""

    @abstractmethod
    def predict(self, server: Local, step: Transition) -> Outcome | None:
        """Return the variant's outcome for the step's event, or None if it is disabled."""

    @abstractmethod
    def observe(self, step: Transition, actual: Local, expected: Outcome) -> tuple[Observation, Observation]:
        """Return two dictionaries of messages and state to compare: the real node's, then the model's."""

    def difference(self, step: Transition) -> Text | None:
        """Describe how the step differs from the variant's, or return None."""
        expected = self.predict(self.project(step.before, step.ask(step.before, "look")["view"]), step)
        if expected is None:
            return not_possible(step.event)
        real, model = self.observe(step, self.project(step.after, step.response["view"]), expected)
        real = comparable_state(step.after) | real
        return describe_difference(real, comparable_state(expected.local) | model)


def difference_from_variants(extensions: Sequence[Extension[Raft, Server]], step: Transition) -> Text | None:
    """Describe the first difference between a step and the variants that apply to it, or return None."""
    owners: Iterable[Extension[Raft, Server]] = [each for each in extensions if each.owns(step.event)]
    return next(filter(None, (extension.difference(step) for extension in owners or extensions)), None)


def combine(protocol: type[Raft], variant: type[Rules]) -> type[Rules]:
    """Return `protocol` with the rules of `variant` added. A mutant's own rules take precedence."""
    if issubclass(protocol, variant):
        return protocol
    base = EtcdPreVote if issubclass(protocol, EtcdPreVote) else Etcd
    extended = type(variant.__name__, (variant, base), {})
    return extended if issubclass(extended, protocol) else type(protocol.__name__, (protocol, extended), {})
