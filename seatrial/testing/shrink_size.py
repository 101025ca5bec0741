"""Shrink the drawn parameters of a failure, for example from five servers to three.

Hypothesis's own shrinking is off, because it could only shrink seeds. So the parameters are lowered here, one
at a time. The failing run is first replayed on the smaller model, which is enough for a bound that the run
does not use up. A smaller group has other majorities and needs another run, so the model is then fuzzed
briefly.

A smaller size is accepted only if a run fails in it, and only if the user's strategies can draw it.
"""

from collections.abc import Sequence
from contextlib import suppress
from random import Random

from seatrial.checker.finding import FindingKind
from seatrial.checker.fuzzing.execution import Execution, Violated
from seatrial.checker.fuzzing.explorer import FAILURES, Explorer
from seatrial.checker.fuzzing.runs import shrunk
from seatrial.checker.fuzzing.shrink import replayed
from seatrial.checker.fuzzing.state_machine import DUELS, NotRecovered, failure_of
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.support.shrinking import begin_attempt, until_interrupted
from seatrial.testing.models import Model, Models
from seatrial.testing.sizes import Size

MAX_SIZES = 60
"""The maximum number of smaller models to try."""

STEPS_PER_SIZE, TOTAL_STEPS = 15_000, 60_000
"""The effort of fuzzing them. It is not a time, so that the result is the same on every machine."""

RULES_PER_EXAMPLE = 50

RUNS = (*FAILURES, *["duel"] * DUELS)

Failure = Violated | NotRecovered


def shrink_run(model: Model, failure: Failure) -> None:
    """Remove steps from a failure's run, in place. A lasso or a sequence of incidents is shrunk already."""
    if (
        isinstance(failure, NotRecovered)
        and model.recovery
        and failure.unmet.kind is not FindingKind.LIVENESS
        and not failure.unmet.is_decisive
    ):
        failure.unmet = model.recovery.shrink(failure.unmet)
        failure.args = (failure.unmet,)
    if isinstance(failure, Violated) and failure.violation.loop is None:
        failure.violation = shrunk(model.case, failure.violation, model.case.checked)


def shrink_size(
    models: Models, model: Model, failure: Failure, tried: Sequence[Size]
) -> tuple[Model, Failure]:
    """Return the smallest model that is found to have the same kind of failure, and its shrunk failure.

    If no smaller model fails, these are the arguments. `tried` lists the sizes that the test has run.
    """
    shrinker = _SizeShrinker(models, model, failure, tried)
    with until_interrupted():
        while any([shrinker.lower(name) for name, _ in shrinker.model.size]):  # noqa: C419  # try each
            pass
    return shrinker.model, shrinker.failure


class _SizeShrinker:
    """Lowers the drawn parameters of a failure. `model` and `failure` hold the smallest result so far."""

    def __init__(self, models: Models, model: Model, failure: Failure, tried: Sequence[Size]) -> None:
        self._models, self.model, self.failure, self._tried = models, model, failure, tried
        self._visited: set[Size] = set()
        self._steps_left = TOTAL_STEPS

    def lower(self, name: str) -> bool:
        """Try lower values of one parameter, keeping the first that fails. Return whether one did."""
        if name not in dict(self.model.size):
            return False
        for size in self._models.sizes.smaller(self.model.size, self._tried, name):
            if size in self._visited or len(self._visited) >= MAX_SIZES:
                continue
            self._visited.add(size)
            begin_attempt(len(self.failure.violation.actions))
            with suppress(WrongUsage):  # a size that cannot run must not hide the failure
                model = self._models.build(size)
                if failure := self._replay(model) or self._fuzz(model):
                    shrink_run(model, failure)
                    self.model, self.failure = model, failure
                    return True
        return False

    def _replay(self, model: Model) -> Violated | None:
        """Replay the failing run on a smaller model. Return the violation that it causes there, or None."""
        if isinstance(self.failure, NotRecovered):
            return None
        system = model.case.system
        violation = replayed(
            system, Inspector(model.case.checked), follow(system, self.failure.violation.actions)
        )
        return None if violation is None else Violated(violation)

    def _fuzz(self, model: Model) -> Failure | None:
        """Fuzz a smaller model briefly, with a fixed seed. Return a failure of the same kind, or None."""
        random, target = Random(0), model.target  # noqa: S311  # not for secrets
        last = max(0, self._steps_left - STEPS_PER_SIZE)
        try:
            while self._steps_left > last:
                execution = Execution(target.table)
                explorer = Explorer(execution, random, target.weights)
                for index in range(RULES_PER_EXAMPLE):
                    before = execution.steps
                    getattr(explorer, random.choice(RUNS))()
                    outcome = target.check_recovery(execution, random, index)
                    if outcome and outcome.unmet:
                        found = failure_of(outcome.unmet)
                        return found if type(found) is type(self.failure) else None
                    self._steps_left -= max(10, execution.steps - before)  # a tiny model may take no step
                    if self._steps_left <= last:
                        break
        except Violated as failure:
            return failure if isinstance(self.failure, Violated) else None
        return None
