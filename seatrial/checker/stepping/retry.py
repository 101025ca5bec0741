"""Continue the replay of a failed goal under the current rules."""

from random import Random

from seatrial.checker.case import Case
from seatrial.checker.fuzzing.recovery_run import RecoveryRun
from seatrial.checker.fuzzing.script import Impossible
from seatrial.checker.stepping.run import Run
from seatrial.checker.trace.replay import Replay
from seatrial.core.property import Property
from seatrial.core.recovery import ENDLESS_STEPS, Attempt


def meets_goal_later(replayed: Replay, goal: Property) -> bool:
    """Return whether a goal that is unmet at the end of a replayed trace is met if the run continues.

    The recorded steps are repeated, and the scenario's recovery procedure then settles the system again. The
    result is False if the scenario has no such procedure.
    """
    trace = replayed.trace
    case = Case(replayed.scenario, trace.scenario, replayed.parameters, trace.mutant, (), replayed.system)
    recovery = case.recovery()
    if recovery is None or recovery.procedure.retry is None:
        return False
    run: Run | RecoveryRun
    if recovery.procedure.statements:
        run = RecoveryRun(case, {}, ())
        run.max_length = lambda: len(replayed.run) + ENDLESS_STEPS
    else:
        run = Run(case)
    captions = [(caption.start, caption.text) for caption in trace.captions]
    try:
        for action in replayed.run:
            run.take_first([action], "repeat a step")
        return recovery.procedure.retry(Attempt(run, Random(0), (), captions=captions), goal)  # noqa: S311
    except Impossible:  # such as a request for which no user is left
        return False
