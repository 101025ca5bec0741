"""A pytest plugin that limits a test to the stages which it is about. See ``tests/README.md``."""

from contextlib import ExitStack, contextmanager
from unittest.mock import patch

import pytest

from seatrial.checker.plan.stage import Stage
from seatrial.checker.plan.results import Results
from attrs import evolve

PURPOSES = {
    "every state": "states", "the first states": "states", "the remaining states": "states",
    "extra searches": "extra-searches", "random runs with the faults": "faulty-runs",
    "random runs and recoveries": "recoveries", "searches of": "related-searches",
    "random runs of": "related-runs", "random runs with your": "random-runs",
    "smaller groups": "smaller-groups", "a shortest trace": "shortest-trace", "more random runs": "more-runs",
    "ever larger": "larger-bounds", "sequences of": "events", "the rest of the last": "last-level",
}
NAMES = {*PURPOSES.values(), "examples", "wide-examples", "steered-examples", "rare-states", "vacuity", "macro-steps", "wide-runs"}


def name_of(stage):
    return next(name for start, name in PURPOSES.items() if str(stage.purpose).startswith(start))


@contextmanager
def only_stages(*names):
    """Skip all other stages of each check, simulation and `Fuzz` test in this process."""
    assert set(names) <= NAMES
    from seatrial.checker.fuzzing import simulate, related_runs
    from seatrial.testing import fuzz, _sampled
    from seatrial.core.strategy import Generator

    perform = Stage.perform
    run_series = fuzz._Runner._run_series
    series_of = _sampled.series_of
    generators = {Generator.FAULTY_WALKS: "faulty-runs", Generator.STORIES: "recoveries", Generator.INCIDENTS: "recoveries"}

    def selected(stage, results):
        return perform(stage if name_of(stage) in names else evolve(stage, is_due=lambda _: False), results)

    def series(runner, models, settings, effort=0):
        name = "steered-examples" if effort else "wide-examples" if models.is_wide else "examples"
        if name in names:
            run_series(runner, models, settings, effort)

    nothing = lambda *_, **__: None
    empty = lambda *_, **__: ()
    skipped = [
        ("events", fuzz._Runner, "_run_sequences", nothing),
        ("rare-states", fuzz._Runner, "_search_rare_states", nothing),
        ("vacuity", fuzz._Runner, "_check_vacuity", nothing),
        ("related-runs", _sampled, "try_related", empty),
        ("related-runs", related_runs, "try_related", empty),
        ("macro-steps", simulate, "_run_macro_searches", empty),
        ("wide-runs", simulate, "_walk_widened", nothing),
        ("vacuity", simulate, "confirm_vacuity", lambda *_: ((), None)),
    ]
    with ExitStack() as stack:
        stack.enter_context(patch.object(Stage, "perform", selected))
        stack.enter_context(patch.object(fuzz._Runner, "_run_series", series))
        stack.enter_context(patch.object(_sampled, "series_of", lambda s, g: series_of(s, g) if generators[g] in names else []))
        for name, owner, attribute, replacement in skipped:
            if name not in names:
                stack.enter_context(patch.object(owner, attribute, replacement))
        yield


@pytest.fixture(autouse=True)
def _selected_stages(request):
    marker = request.node.get_closest_marker("stages")
    with only_stages(*marker.args) if marker and marker.args else ExitStack():
        yield
