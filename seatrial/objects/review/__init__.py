"""Find the declarations that have no effect on a system, so that none is ignored silently.

`_marks` looks at decorators, `_crashes` at `Durable` and ``restart``, and `build` at the processes and
faults that the scenario function asks for. Each finding refuses the check, so whatever a correct model may
have, such as an unused helper or a spare process, is left out.

`Case.review` reports them only after the search. A counterexample may be right whatever was ignored, and then
it must still be reported, as its stored traces must still replay.
"""

from collections.abc import Sequence

from seatrial.objects.declarations.usage import functions_of
from seatrial.objects.inspection.bytecode import Body, reachable
from seatrial.objects.predicates.idle_checks import idle_checks
from seatrial.objects.predicates.properties import property_functions
from seatrial.objects.review._crashes import ignored_by_crashes
from seatrial.objects.review._marks import ignored_marks, nested_decorators
from seatrial.objects.review.build import idle_faults, omitted_processes
from seatrial.objects.state.scope import per_check
from seatrial.objects.system import System


def ignored_declarations(system: System) -> list[str]:
    """Return the cause, the remedy and the line of each declaration or check that has no effect."""
    found = [
        *ignored_marks(system),
        *nested_decorators(system),
        *ignored_by_crashes(system),
        *omitted_processes(system),
        *idle_faults(system),
        *_idle_checks(system),
    ]
    return list(dict.fromkeys(found))


@per_check
def _idle_checks(system: System) -> Sequence[str]:
    """Return an error for each check in the properties and the steps that cannot fail."""
    classes = tuple(system.survey.classes())
    methods = [function for cls in system.classes.values() for _, function in functions_of(cls)]
    properties = property_functions(system.build.scenario.definitions)
    found: list[str] = []
    for functions in (methods, properties):
        bodies = reachable(body for function in functions for body in Body.of(function, classes))
        found += idle_checks(bodies, classes, is_property=functions is properties)
    return found
