"""Fault scripts follow the recoveries of a cluster's `Fuzz` test, unless its sequences have covered them."""

from unittest.mock import patch

import pytest
from hypothesis import seed, settings

from seatrial import Fuzz
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.model.kubernetes.rules import Kubernetes


class Reworded(Kubernetes):
    """The correct rule in other words."""

    def may_evict(self, not_ready, nodes):
        return nodes > not_ready


@pytest.mark.filterwarnings("ignore::seatrial.ModelWarning")  # such a short test reaches few witnesses
@pytest.mark.parametrize(
    ("rules", "is_chosen", "has_scripts"), [(None, False, False), (Reworded, False, True), (None, True, True)]
)
def test_only_a_default_test_of_the_correct_rules_omits_them(rules, is_chosen, has_scripts):
    @seed(0)
    class Test(Fuzz):
        scenario = "kubernetes-stacked"
        mutant = rules

    Test.settings = settings(database=None, max_examples=2, stateful_step_count=2)
    with (
        patch("seatrial.testing.fuzz.SEQUENCES", 2),
        patch("seatrial.testing.fuzz.is_chosen", return_value=is_chosen),
        patch("seatrial.testing.fuzz.run_sampled_searches"),
        patch.object(RecoveryCheck, "provoke", return_value=None) as provoke,
    ):
        Test().test_keeps_its_properties()
    assert has_scripts == provoke.called
