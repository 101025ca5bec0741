"""Mark the step at which a mutant's run leaves the inductive proof of its protocol. This loads Z3."""

from attrs import evolve

from seatrial.checker.proof.mutant import locate_deviation
from seatrial.checker.trace.replay import Replay
from seatrial.registry.catalogue import inductions
from seatrial.render.narration.narrative import Narrative
from seatrial.support.text import say


def with_nonconformance(narrative: Narrative, replayed: Replay) -> Narrative:
    """Return a mutant's narrative with a note on the first step that the protocol's proof does not allow.

    The narrative is unchanged if there is no such step, no proof or no mutant. It is also unchanged for a
    proof with `refinements`, which can take seconds for one run and is left to ``prove --trace``.
    """
    proof = next(
        (candidate for candidate in inductions() if candidate.scenario == replayed.trace.scenario), None
    )
    if proof is None or proof.refinements or replayed.trace.mutant is None:
        return narrative
    located = locate_deviation(proof, replayed, expects_deviation=True)
    if located is None:
        return narrative
    number, deviation = located
    moments = list(narrative.moments)
    moments[number] = evolve(
        moments[number],
        nonconformance=say("the proof does not cover this run from here on: {}", deviation.description),
    )
    return evolve(narrative, moments=tuple(moments))
