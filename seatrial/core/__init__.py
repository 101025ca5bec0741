"""The low-level modelling API: a system as a pure transition function over immutable values.

All engines work on this representation, and models built from `seatrial.Process` are compiled to it.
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
