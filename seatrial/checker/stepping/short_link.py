"""Abbreviate the actions of a whole cluster's trace, so that its link fits on a slide.

Such a trace has many actions, but most are routine steps that a verb would take anyway. ``["settle", 90]``
stands for the first 90 steps of that verb. Any other action is given by a short digest, which identifies it
among the enabled ones.

Expanding a link therefore runs the model, and the result depends on the model's version. The link also has
the trace's id, and an expansion is accepted only if its actions hash to that id.
"""

from base64 import urlsafe_b64encode
from collections.abc import Iterator, Sequence
from contextlib import suppress
from hashlib import sha256

from seatrial.checker.case import Case, make_case, recorded_case
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.stepping.linked_model import on_model
from seatrial.checker.stepping.run import Run
from seatrial.checker.trace.file import Trace, canonical, encode_action, trace_id
from seatrial.checker.trace.link import (
    SHORT,
    SHORT_DICTIONARY,
    damaged_link,
    is_built_in,
    pack,
    trace_field,
    unknown_model,
)
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.core.system import Action
from seatrial.registry.catalogue import recorded_scenario
from seatrial.stored.corrections import current_model, earlier_models
from seatrial.stored.history import history_of

VERBS = ("settle", "write")

DIGEST_BYTES = 3

MAX_ITEMS = 500
"""Bounds the work of opening a link."""


def shortest_field(trace: Trace) -> str:
    """Return the shortest value for a link's ``trace`` field: an id, or the abbreviated or full trace.

    Raises WrongUsage if the trace needs code that is not part of seatrial.
    """
    content = trace.as_json()
    whole = trace_field(content)
    if is_built_in(content):
        return whole
    case = recorded_case(trace)
    console = case.scenario.description.play_console(case.system.initial_locals)
    if console is None or not console.is_default or case.is_outdated or trace.loop is not None:
        return whole  # the cluster's page, which opens short links, cannot play it
    for number in _model_numbers(case):
        with suppress(WrongUsage):  # such as a trace of another model, or one that goes on after a violation
            run = Run(on_model(case, number))
            short = {**content, "actions": list(_abbreviate(run, trace)), "steps": []}
            expand(short)
            return min(whole, SHORT + pack(short, SHORT_DICTIONARY), key=len)
    return whole


def _model_numbers(case: Case) -> list[int]:
    """Return the numbers of the versions of a case's model, newest first."""
    return [current_model(), *earlier_models(case.scenario)]


def _abbreviate(run: Run, trace: Trace) -> Iterator[Json]:
    """Take a trace's actions on an empty `run`, and yield ``[verb, count]`` items and digests for them."""
    starts = {caption.start for caption in trace.captions}
    may_be_verb = True  # trying the verbs after every step would be slow
    while run.length < len(trace.actions):
        rest = trace.actions[run.length :]
        matches = {verb: _matching(_steps_of(run, verb), rest) for verb in VERBS if may_be_verb}
        verb = max(matches, key=lambda name: len(matches[name]), default="")
        steps = matches.get(verb, [])
        if len(steps) > 1:
            yield [verb, len(steps)]
            may_be_verb = True
        else:
            yield _digest(rest[0])
            steps = [_enabled_action(run, _digest(rest[0]))]
            may_be_verb = not starts.isdisjoint({run.length, run.length + 1}) or run.system.is_fault(steps[0])
        _take(run, steps)


def expand(content: Json) -> Json:
    """Return the JSON of an abbreviated trace with its actions in full.

    The current version of the model is tried first, and then the earlier ones. Raises WrongUsage if the
    content is damaged, or if no version gives actions that match the trace's id.
    """
    try:
        name = content["scenario"]
        parameters = history_of(recorded_scenario(name)).from_stored(content["parameters"])
        case = make_case(name, parameters, content["mutant"])
        if len(content["actions"]) > MAX_ITEMS:
            raise damaged_link()
        for number in _model_numbers(case):
            with suppress(WrongUsage):
                actions = _expand_on(Run(on_model(case, number)), content["actions"])
                if trace_id(name, content["parameters"], content["mutant"], actions) == content["id"]:
                    return {**content, "actions": actions}
    except (LookupError, TypeError, AttributeError) as error:
        raise damaged_link() from error
    raise unknown_model()


def _expand_on(run: Run, items: Sequence[Json]) -> list[Json]:
    """Take abbreviated actions on `run`, and return their full JSON. Raises WrongUsage if one fails."""
    for item in items:
        match item:
            case [str(verb), int(count)] if verb in VERBS:
                _take(run, _steps_of(run, verb)[:count])
            case str(digest):
                _take(run, [_enabled_action(run, digest)])
            case _:
                raise TypeError(item)
    return [encode_action(action) for action in run.actions]


def _steps_of(run: Run, verb: str) -> list[Action]:
    """Return the actions that a verb would take next, up to any failure. `run` itself is not changed."""
    fork = run.fork()
    verbs = run.case.scenario.description.cluster_verbs(fork)
    with suppress(Violated, WrongUsage):
        getattr(verbs, verb)()
    return fork.actions[run.length :]


def _matching(steps: Sequence[Action], recorded: Sequence[Json]) -> list[Action]:
    """Return the longest prefix of `steps` that equals the start of the JSON actions in `recorded`."""
    matching = []
    for step, wanted in zip(steps, recorded, strict=False):
        if canonical(encode_action(step)) != canonical(wanted):
            break
        matching.append(step)
    return matching


def _enabled_action(run: Run, digest: str) -> Action:
    state = run.state
    for action in run.system.candidates(state):
        # The digest is compared first, because a step of a cluster takes much longer.
        if _digest(encode_action(action)) == digest and run.system.step(state, action) is not None:
            return action
    raise unknown_model()


def _digest(action: Json) -> str:
    return urlsafe_b64encode(sha256(canonical(action).encode()).digest()[:DIGEST_BYTES]).decode()


def _take(run: Run, steps: Sequence[Action]) -> None:
    with suppress(Violated):  # by the last step of a counterexample
        for step in steps:
            if run.violation is not None or not run.try_take(step):
                raise unknown_model()
