"""The parameters of Python models."""

from attrs import frozen

from seatrial.core.parameter import Parameter


@frozen
class Argument(Parameter):
    """A parameter from the arguments of a ``@scenario`` function. It may set bounds of any name."""
