"""Check that my_saga is correct, and that each mutant violates its target property."""

import pytest
from my_saga import MUTANTS, my_saga

from seatrial import Fuzz, check


def test_properties_hold():
    check(my_saga)


@pytest.mark.parametrize("mutant", MUTANTS)
def test_mutant_is_detected(mutant):
    check(my_saga, mutant=mutant, violates=MUTANTS[mutant])


class TestFuzz(Fuzz):
    scenario = my_saga
