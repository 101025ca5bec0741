"""A pytest plugin that limits a test to the stages which it is about. See ``tests/README.md``."""

from contextlib import ExitStack, contextmanager
from unittest.mock import patch

import pytest

from seatrial.checker.stage import Stage

PLANNED = {
    *(
        "states",
        "extra-searches",
        "smaller-groups",
        "shortest-trace",
        "larger-bounds",
        "last-level",
        "events",
    ),
    *("random-runs", "faulty-runs", "recoveries", "more-runs", "wide-runs", "macro-steps", "vacuity"),
    *("related-searches", "related-runs"),
}
"""The names of the stages of a check, a simulation and the last runs of a `Fuzz` test."""

FUZZ_METHODS = {
    "events": ["_run_sequences"],
    "examples": ["_run_prelude", "_run_default"],
    "wide-examples": ["_run_wide"],
    "steered-examples": ["_run_steered", "_replay_steered"],
    "rare-states": ["_search_rare_states"],
    "vacuity": ["_check_vacuity"],
}
"""The other stages of a `Fuzz` test raise their failures, as Hypothesis does, so they are methods."""


@contextmanager
def only_stages(*names):
    """Skip all other stages of each check, simulation and `Fuzz` test in this process."""
    assert set(names) <= PLANNED | FUZZ_METHODS.keys()
    perform = Stage.perform

    def perform_selected(stage, question, earlier, resources):
        assert stage.name in PLANNED
        return perform(stage, question, earlier, resources) if stage.name in names else earlier

    with ExitStack() as stack:
        stack.enter_context(patch.object(Stage, "perform", perform_selected))
        for name in FUZZ_METHODS.keys() - set(names):
            for method in FUZZ_METHODS[name]:
                stack.enter_context(patch(f"seatrial.testing.fuzz._Runner.{method}", lambda *_: None))
        yield


@pytest.fixture(autouse=True)
def _selected_stages(request):
    marker = request.node.get_closest_marker("stages")
    with only_stages(*marker.args) if marker and marker.args else ExitStack():
        yield
