"""Build a case on the version of a model with which a link was made; see `seatrial.stored.corrections`."""

from attrs import evolve

from seatrial.checker.case import Case, make_case
from seatrial.checker.trace.link import unknown_model
from seatrial.stored.corrections import as_in_model, current_model


def on_model(case: Case, number: int | str) -> Case:
    """Return the same case on version `number` of its model, which may predate some corrections.

    Raises WrongUsage if this release has no such version.
    """
    if str(number) not in map(str, range(current_model() + 1)):
        raise unknown_model()
    scenario = as_in_model(case.scenario, int(number))
    if scenario is case.scenario:
        return case
    earlier = make_case(scenario, case.chosen_parameters, case.mutant, name=case.name)
    return evolve(earlier, choices=case.choices)
