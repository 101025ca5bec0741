"""Find where the start-up of a whole cluster ends in a trace, and explain the trace's last state."""

from seatrial.checker.trace.replay import Replay
from seatrial.core.incidents import Availability
from seatrial.core.system import GlobalState
from seatrial.stored.history import history_of


def healthy_step(replayed: Replay) -> int:
    """Return the step before the first fault, or the end of the first phase if that is earlier.

    It is 0 for a run without faults.
    """
    faults = (index for index, action in enumerate(replayed.run) if replayed.system.is_fault(action))
    return min([next(faults, 0), *(caption.start for caption in replayed.trace.captions if caption.start)])


def opening_step(replayed: Replay) -> int:
    """Return the step at which a page opens a trace: after the start-up of a whole cluster, or else 0.

    If the run has no fault, or begins with one, the start-up lasts until the end of the first phase.
    """
    captions = replayed.trace.captions
    if not captions or replayed.scenario.failure_model() is None:
        return 0
    return healthy_step(replayed) or next((caption.start for caption in captions if caption.start), 0)


def availability_in(replayed: Replay, state: GlobalState) -> Availability | None:
    """Return why a cluster works or not in a state of a trace. Other models have no such explanation."""
    model = replayed.scenario.failure_model()
    if model is None or history_of(replayed.scenario).is_outdated(replayed.parameters):
        return None
    view = replayed.scenario.description.cluster_view
    return model.availability(view.of(replayed.system.processes, tuple(map(view.project, state.locals))))
