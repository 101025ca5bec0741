"""The starting point of the Kubernetes cluster player: a healthy cluster, or any step of a trace."""

import re
from collections.abc import Sequence
from functools import cached_property
from typing import Any, Self

from attrs import frozen

from seatrial.checker.case import Case, make_case, recorded_case
from seatrial.checker.description.describer import parts_of
from seatrial.checker.search.runs import states_of
from seatrial.checker.stepping.linked_model import on_model
from seatrial.checker.trace.file import SCRIPTED
from seatrial.checker.trace.link import damaged_link
from seatrial.checker.trace.replay import Replay
from seatrial.core.console import Call
from seatrial.core.errors import WrongUsage
from seatrial.render.bilingual import text_pair
from seatrial.render.narration.whole_cluster import availability_in, healthy_step
from seatrial.render.outage import what_happened
from seatrial.stored.corrections import current_model
from seatrial.stored.history import history_of
from seatrial.support.text import as_typed, joined, say
from seatrial.teaching.story import Story, console_of, given_parameters, require_console

STACKED = "kubernetes-stacked"
EXTERNAL = "kubernetes-external"

MAX_NAMED_FAULTS = 2

SHAPE_PARAMETERS = (
    "control-planes",
    "members",
    "zones",
    "control-plane-zones",
    "member-zones",
    "worker-zones",
)


def is_cluster_trace(replayed: Replay) -> bool:
    """Return whether the Kubernetes cluster player can play a trace.

    It must be a loop-free trace of a whole cluster that a story can repeat. Traces of the first revision of
    that model cannot be played, because it has no verbs.
    """
    if history_of(replayed.scenario).is_outdated(replayed.parameters):
        return False
    if replayed.trace.scenario not in {STACKED, EXTERNAL} or replayed.trace.loop is not None:
        return False
    case = on_model(recorded_case(replayed.trace), replayed.model_number)
    if console_of(case) is None:
        return False
    if replayed.trace.property != SCRIPTED:
        try:
            Story.along(case, replayed.run)
        except WrongUsage:  # a story ends at any violation, but a search for one property goes past others
            return False
    return True


def with_shape(case: Case, shape: str) -> Case:
    """Return a whole-cluster case with the topology that a link gives, such as ``external:4:3:2``.

    The numbers count control-plane nodes, etcd members and zones. If `case` is a whole cluster too, its other
    parameters and its mutant are kept. Raises WrongUsage if `shape` is invalid.
    """
    match = re.fullmatch(r"(stacked|external):([1-9]):([1-9]):([0-9])", shape)
    if match is None:
        raise damaged_link()
    topology, control_planes, members, zones = match.groups()
    given = given_parameters(case) if case.name in {STACKED, EXTERNAL} else {}
    values = {name: value for name, value in given.items() if name not in SHAPE_PARAMETERS}
    values["control-planes"] = int(control_planes)
    if topology == "external":
        values["members"] = int(members)
    if int(zones) > 1:
        values["zones"] = int(zones)
    return make_case(f"kubernetes-{topology}", values, case.mutant if given else None)


@frozen
class Origin:
    """The states from which a user of the cluster player can start to make moves.

    `stories` has a scripted cluster for the initial state and for each step of the trace `cited`. Without a
    trace, it has one healthy cluster. `model` is the version of the rules that they run on.
    """

    case: Case
    model: int | str
    stories: Sequence[Story]
    cited: Replay | None = None

    @classmethod
    def healthy(cls, case: Case, model: str | None = None) -> Self:
        number = model or current_model()
        case = on_model(case, number)
        return cls(case, number, [Story.begin(case)])

    @classmethod
    def citing(cls, replayed: Replay, model: str | None = None) -> Self:
        """Return the origin that plays a trace. Raises WrongUsage unless `is_cluster_trace` accepts it."""
        if not is_cluster_trace(replayed):
            raise WrongUsage(
                say("this trace is not of the full Kubernetes model; open its link on the site's index")
            )
        number = model or replayed.model_number
        case = on_model(recorded_case(replayed.trace), number)
        return cls(case, number, Story.along(case, replayed.run), replayed)

    @cached_property
    def bug_step(self) -> int | None:
        """The number of the first step in which a mutant's rule differs from the correct one, or None."""
        if self.cited is None or self.case.rule_monitor is None:
            return None
        states = states_of(self.case.system, self.cited.run)
        for number, (state, action) in enumerate(zip(states, self.cited.run, strict=False), 1):
            parts = parts_of(self.case.system, state, action, self.case.rule_monitor)
            if any(deviations for _, deviations in parts):
                return number
        return None

    @cached_property
    def stops(self) -> list[int]:
        """The step numbers at which playback pauses.

        They are the healthy cluster, each fault, the mutant's first effect and the end of each phase.
        """
        if self.cited is None:
            return [0]
        length = len(self.cited.run)
        faults = [step for step in range(1, length + 1) if self._is_fault(step)]
        ends = {caption.start for caption in self.cited.trace.captions} | {length}
        healthy = healthy_step(self.cited)
        last_faults = {number for number in faults if number + 1 not in faults}  # a partition takes several
        stops = {healthy, *ends, *last_faults, self.bug_step or healthy}
        return sorted(step for step in stops if step >= healthy)

    def encode_step(self, step: int, *, is_single: bool) -> dict[str, Any]:
        """Return the JSON for a step of the trace: its title, and the violation if it is the last step.

        `is_single` titles the step by its own action, instead of by its phase or its group of faults.
        """
        if self.cited is None:
            return {}
        encoded: dict[str, Any] = {"title": text_pair(self._title(step, is_single=is_single))}
        if self.finding and step == len(self.cited.run):
            encoded["finding"] = [self.cited.trace.property, text_pair(self.finding)]
        if step == len(self.cited.run) and (cause := availability_in(self.cited, self.stories[-1].run.state)):
            encoded["availability"] = text_pair(cause.text)
        return encoded

    def _title(self, step: int, *, is_single: bool) -> str:
        """Return the caption of the phase that ends with a step of the trace, or else that step."""
        assert self.cited is not None
        captions = self.cited.trace.captions
        started = [caption for caption in captions if caption.start < step]
        is_end = step in {len(self.cited.run), *(caption.start for caption in captions)}
        if step == 0:
            return say("The cluster starts, and has not settled yet")
        if not is_single and step == self.stops[0] and not self.cited.trace.title:
            return say("The cluster is healthy")
        first = step - 1
        while not is_single and first not in self.stops and self._is_fault(first):
            first -= 1
        if not is_single and started and (is_end or step - first > MAX_NAMED_FAULTS):
            return as_typed(started[-1].text)
        reword = self.case.scenario.description.reword
        return joined("; ", (reword(str(action)) for action in self.cited.run[first:step]))

    def _is_fault(self, step: int) -> bool:
        return self.cited is not None and step > 0 and self.cited.system.is_fault(self.cited.run[step - 1])

    def opening(self, step: int) -> Sequence[Call]:
        """Return the verb calls with which a saved test reaches the state after `step`."""
        if self.cited is None:
            return require_console(self.case).opening
        return [Call("take", (text,)) for text in self.stories[step].steps]

    def encode(self) -> dict[str, Any]:
        """Return the JSON for ``story.js`` that is the same in every state, such as the heading."""
        about: dict[str, Any] = {
            "heading": None,
            "stops": self.stops,
            "shape": self.shape,
            "model": self.model,
        }
        if self.cited is not None:
            trace = self.cited.trace
            heading: str = as_typed(trace.title or trace.id)
            if not trace.title and self.finding:
                heading = what_happened(trace.captions, self.finding)
            about |= {"heading": text_pair(heading), "mutant": self.case.mutant, "bugStep": self.bug_step}
        return about

    @property
    def finding(self) -> str | None:
        """The violation with which the trace ends, if any."""
        if self.cited is None or self.cited.trace.property == SCRIPTED or self.cited.is_witness:
            return None
        return self.cited.finding

    @property
    def shape(self) -> list[str] | None:
        """For a whole cluster, the topology and the numbers of control planes, members and zones.

        These are the parts of the text that `with_shape` reads. None for any other scenario.
        """
        if self.case.name not in {STACKED, EXTERNAL}:
            return None
        view = self.stories[0].view
        zones = {host.zone for host in view.hosts}
        counts = (len(view.control_planes), len(view.etcd.members), len(zones))
        return [self.case.name.removeprefix("kubernetes-"), *map(str, counts)]
