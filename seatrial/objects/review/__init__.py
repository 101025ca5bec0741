"""Find the declarations that have no effect on a system, so that none is ignored silently.

`_marks` looks at decorators, `_crashes` at `Durable` and ``restart``, and `_build` at the processes and
faults that the scenario function asks for.

The review follows the search. A counterexample may be right whatever was ignored, and then it must still be
reported, as its stored traces must still replay.
"""

from seatrial.core.errors import WrongUsage
from seatrial.core.view import warn_without_raising
from seatrial.objects.review._build import idle_faults, omitted_processes
from seatrial.objects.review._crashes import ignored_by_crashes
from seatrial.objects.review._ignored import Doubt
from seatrial.objects.review._marks import ignored_marks, nested_decorators
from seatrial.objects.system import System


def review(system: System, *, is_unsafe: bool) -> None:
    """Raise WrongUsage if an ignored declaration puts the verdict in doubt, and warn of any other.

    `is_unsafe` tells whether a run has violated a safety property.
    """
    found = [
        *ignored_marks(system),
        *nested_decorators(system),
        *ignored_by_crashes(system),
        *omitted_processes(system),
        *idle_faults(system),
    ]
    for text, doubt in found:
        if doubt is Doubt.ANY_VERDICT or (doubt is Doubt.SAFETY and not is_unsafe):
            raise WrongUsage(text)
    for text, _ in found:
        warn_without_raising(text, stacklevel=1)
