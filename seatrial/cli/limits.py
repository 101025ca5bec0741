"""Apply ``--time-limit`` and ``--max-memory`` from the moment a command starts to load its scenario."""

from functools import partial

import click

from seatrial.checker.search.budget import MIB, Budget, LimitReached, time_limit
from seatrial.checker.search.verdict import Limits, Verdict
from seatrial.cli.help import GroupedCommand
from seatrial.cli.options import ALL_FORMATS, format_for
from seatrial.cli.output import publish
from seatrial.cli.scenario_command import ScenarioCommand

ARGUMENTS = "seatrial.arguments"
"""The key under which ``Context.meta`` has the command's arguments as they were typed."""


class LimitedCommand(ScenarioCommand, GroupedCommand):
    """A command whose limits also cover parsing, which imports the scenario and may build its system."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        """Read the limits first, then parse everything within them."""
        if ctx.resilient_parsing:
            return super().parse_args(ctx, args)
        ctx.meta[ARGUMENTS] = tuple(args)
        parser = self.make_parser(ctx)
        parser.ignore_unknown_options = True
        raw, _, _ = parser.parse_args([*args])
        early = {
            option.name: option.type_cast_value(ctx, raw[option.name])
            for option in self.params
            if option.name in {"time_limit", "max_memory", "form", "output"} & raw.keys()
        }
        deadline = time_limit(early.get("time_limit"))
        memory = early["max_memory"] * MIB if "max_memory" in early else None
        budget = Budget(Limits(seconds=early.get("time_limit"), memory=memory))
        try:
            rest = budget.call(partial(super().parse_args, ctx, args))
        except LimitReached as error:
            reason = error.stop.while_building().text
            report = {"verdict": Verdict.INCOMPLETE.value, "stopped_by": reason, "trace": None}
            form = early.get("form") or format_for(early.get("output"), ALL_FORMATS.choices)
            publish(report, lambda _: f"INCOMPLETE ({reason}).", form, early.get("output"))
            ctx.exit(Verdict.INCOMPLETE.exit_code)
        ctx.with_resource(deadline)
        return rest
