"""The low-level modelling API: a system as a pure transition function over immutable values.

A process is a function ``react(process, local, event)``. It returns a new local state and the messages to
send, or None if the event is disabled. A global state is every local state plus the messages in flight. All
nondeterminism, such as a timeout, a delivery or a crash, is an `Action` that an engine chooses, so a run is
just a list of actions. Models built from `seatrial.Process` are compiled to this form, and every engine works
on it.

The engines rely on four things:

- `react` and the properties are pure, and all values are immutable, because their results are memoized.
- The actions of a state have a fixed order. It breaks ties between equally short traces.
- A `Bound` prunes successors and is never visible to `react`, so a bound cannot change the protocol. A
  fault budget is a bound on a counter of the environment process.
- Trace ids hash action kinds and the class and field names of events and messages. Never rename those.

An exception in `react` or in a property is reported with the shortest run that leads to it. An action with
several parts is atomic, so an exception in one is not reported if another is disabled or exceeds a bound. The
ids in ``symmetries`` need a class of their own. The search verifies `react` and the properties under their
permutations, but not that ``kinds`` has the same actions for each id.

A `Scenario` builds a `System` from parameters, and adds its properties, its mutants and a `Description` for
display. Read `process`, then `system`, whose `System.actions` and `System.step` define the semantics.
"""

from seatrial.core.liveness import Fairness, always_eventually, eventually, eventually_always, leads_to
from seatrial.core.network import Network
from seatrial.core.parameter import Parameter
from seatrial.core.process import Bound, Message, Outcome, Passed, ProcessId, Receive
from seatrial.core.property import Shape, always, each_step, sometimes
from seatrial.core.rule import mutant, rule
from seatrial.core.scenario import Box, Description, Figure, Scenario, mutation_test
from seatrial.core.system import Action, ActionKind, System

__all__ = [
    "Action",
    "ActionKind",
    "Bound",
    "Box",
    "Description",
    "Fairness",
    "Figure",
    "Message",
    "Network",
    "Outcome",
    "Parameter",
    "Passed",
    "ProcessId",
    "Receive",
    "Scenario",
    "Shape",
    "System",
    "always",
    "always_eventually",
    "each_step",
    "eventually",
    "eventually_always",
    "leads_to",
    "mutant",
    "mutation_test",
    "rule",
    "sometimes",
]
