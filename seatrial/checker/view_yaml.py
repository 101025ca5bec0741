"""Let PyYAML, which dispatches on exact types, write the tuple and string subclasses of views."""

from functools import cache
from typing import Any

from seatrial.core.view import Items, Label


@cache
def register_representers() -> None:
    """Represent `Items` as a tuple and a `Label` as a string."""
    import yaml  # noqa: PLC0415  # slow to import

    # A dumper has its own table once a program has added to it.
    bases = yaml.representer.SafeRepresenter, yaml.representer.Representer
    classes: list[Any] = [*bases, yaml.SafeDumper, yaml.Dumper]
    for cls in classes:
        cls.add_multi_representer(Items, lambda dumper, items: dumper.represent_data(tuple(items)))
        cls.add_multi_representer(Label, lambda dumper, label: dumper.represent_data(str(label)))
