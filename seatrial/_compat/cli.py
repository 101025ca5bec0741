"""Former names of commands, options and choices. They are accepted, but neither shown nor completed.

``cli.json`` maps each former name to the current one. `seatrial.cli.main` applies it to a command as it loads
it, so the commands declare only their current names.
"""

import json
from collections.abc import Mapping
from copy import copy
from functools import cache
from pkgutil import get_data
from typing import TYPE_CHECKING, Any

import click

from seatrial.core.errors import WrongUsage

if TYPE_CHECKING:
    from click.shell_completion import CompletionItem

_TABLE = json.loads(get_data("seatrial._compat", "cli.json") or b"")

FORMER_COMMANDS: Mapping[str, str] = _TABLE["commands"]


class FormerOption(click.Option):
    """A hidden spelling of the option `current`, which receives its value. Giving both is an error."""

    def __init__(self, spelling: str, current: click.Option) -> None:
        # It is eager so that the value has moved before `current` looks for it.
        super().__init__(
            [spelling, f"former_{current.name}"],
            type=current.type,
            is_flag=current.is_flag or None,
            multiple=current.multiple,
            is_eager=True,
            hidden=True,
            expose_value=False,
        )
        self.current = current

    def handle_parse_result(self, ctx: click.Context, opts: Any, args: list[str]) -> tuple[Any, list[str]]:
        if self.name in opts:
            if self.current.name in opts and not ctx.resilient_parsing:
                raise WrongUsage(
                    f"{self.opts[0]} is the former name of {self.current.opts[-1]}; give only one of them"
                )
            opts[self.current.name] = opts.pop(self.name)
        if all(param.name != self.current.name for param in ctx.command.get_params(ctx)):
            # A parameter of the user's scenario has the current name, and takes precedence.
            return self.current.handle_parse_result(ctx, opts, args)
        return None, args


class _ChoiceWithFormerNames(click.Choice[str]):
    """The choices of `current`, and hidden former names for some of them."""

    def __init__(self, current: click.Choice[str], former: Mapping[str, str]) -> None:
        super().__init__([*current.choices, *former], case_sensitive=current.case_sensitive)
        self.current, self.former = current, former

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> str:
        return self.current.convert(self.former.get(self.normalize_choice(value, ctx), value), param, ctx)

    def get_metavar(self, param: click.Parameter, ctx: click.Context) -> str | None:
        return self.current.get_metavar(param, ctx)

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> "list[CompletionItem]":
        return self.current.shell_complete(ctx, param, incomplete)


@cache  # so that a command gains its former names once
def accept_former_names(name: str, command: click.Command) -> click.Command:
    """Add the former names of its options and choices to the command called `name`, and return it."""
    options = {option.opts[-1]: option for option in command.params if isinstance(option, click.Option)}
    for former, current in _TABLE["options"].get(name, {}).items():
        if current in options:  # a plugin may have replaced the command
            command.params.append(FormerOption(former, options[current]))
    for current, choices in _TABLE["choices"].get(name, {}).items():
        if current in options and isinstance(choice := options[current].type, click.Choice):
            options[current].type = _ChoiceWithFormerNames(choice, choices)
    return command


def hidden_copy(command: click.Command) -> click.Command:
    """Return a command for use under its former name."""
    alias = copy(command)
    alias.hidden = True
    return alias
