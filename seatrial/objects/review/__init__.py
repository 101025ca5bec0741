"""Find the declarations that have no effect on a system, so that none is ignored silently.

`_marks` looks at decorators, `_crashes` at `Durable` and ``restart``, and `_build` at the processes and
faults that the scenario function asks for.

`Case.review` reports them only after the search. A counterexample may be right whatever was ignored, and then
it must still be reported, as its stored traces must still replay.
"""

from seatrial.core.errors import IgnoredDeclaration
from seatrial.objects.review._build import idle_faults, omitted_processes
from seatrial.objects.review._crashes import ignored_by_crashes
from seatrial.objects.review._marks import ignored_marks, nested_decorators
from seatrial.objects.system import System


def ignored_declarations(system: System) -> list[IgnoredDeclaration]:
    """Return a warning for each declaration in a model that has no effect, such as a misplaced decorator."""
    found = [
        *ignored_marks(system),
        *nested_decorators(system),
        *ignored_by_crashes(system),
        *omitted_processes(system),
        *idle_faults(system),
        *system.build.ambiguous,
    ]
    return list({str(ignored): ignored for ignored in found}.values())
