"""The parameters of Python models."""

from attrs import frozen

from seatrial.core.parameter import Parameter


@frozen
class Argument(Parameter):
    """An argument of a scenario's function. It may set any bounds, whatever their names."""
