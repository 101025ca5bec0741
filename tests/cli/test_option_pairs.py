"""Each pair of options ends with a verdict or a refusal in every format, and never with an internal error.

The options come from the declarations of the commands and the scenarios. One command tries many pairs, but
they count only if it reaches a verdict, because a refusal of one option would hide the others. A default can
cause an error too, so each option is also tried without each other one.
"""

import json
import re
import shlex
from collections import Counter
from contextlib import suppress
from functools import cache
from importlib import import_module
from itertools import count, cycle, permutations
from random import Random
from unittest.mock import patch

import click
import pytest
from attrs import evolve
from proof_notes import omit_proof_notes
from sampled_runs import switch_off

from seatrial import Cluster, WrongUsage
from seatrial.checker.fuzzing.incident_runs import IncidentRuns
from seatrial.checker.fuzzing.macro_search import search_macro_steps
from seatrial.checker.plan.frontier import Frontier
from seatrial.checker.trace.replay import replay
from seatrial.cli.main import seatrial
from seatrial.cli.output import publish
from seatrial.registry.catalogue import scenarios
from seatrial.render import TRACE_FORMATS
from seatrial.render.formats import render_in_format
from seatrial.render.lines import as_text
from seatrial.render.narration.narrator import narrate

pytestmark = pytest.mark.slow

VERDICTS = {0, 11, 12, 13, 14, 20}

LIMITS = {"check": {"--max-states": "60"}, "simulate": {"--runs": "2", "--steps": "40"}}
"""Every command has these options, to keep it short."""

LONG_TRACE = 60
"""All formats take ten seconds for a whole cluster's trace, so the slow test takes them in turn for those."""

NOT_TRIED = {"--cluster"}
"""It starts Ray."""

VALUES = {
    "--events": ["1"],
    "--categories": ["host"],
    "--time-limit": ["10h"],
    "--max-memory": ["64G"],
    "--max-delays": ["0"],
    "--lang": ["zh-TW"],
    "--add-property": [f"{__name__}:anything"],
    "--start-from": ["start.json"],
}
"""The values of the options for which a choice or a small number does not do."""


@cache
def command_options(verb):
    command = seatrial.get_command(click.Context(seatrial), verb)
    visible = [option for option in command.params if not option.hidden]
    options = {max(option.opts, key=len): option for option in visible}
    return {name: option for name, option in options.items() if name not in {*NOT_TRIED, *LIMITS[verb]}}


def pairs_of(verb, scenario):
    """Return each option with each other one, and whether that other one is given."""
    options = [*command_options(verb), *(parameter.option for parameter in scenario.parameters)]
    return {(*pair, is_given) for pair in permutations(options, 2) for is_given in (True, False)}


def new_pairs(verb, scenario):
    """Return the pairs with an option that no scenario with more parameters has."""
    ordered = sorted(scenarios(), key=lambda other: -len(other.parameters))
    earlier = ordered[: ordered.index(scenario)]
    known = {parameter.option for other in earlier for parameter in other.parameters}
    if earlier:
        known.update(command_options(verb))
    return {pair for pair in pairs_of(verb, scenario) if not known.issuperset(pair[:2])}


class Sweep:
    """Runs commands until some pairs are covered."""

    def __init__(self, verb, scenario, capsys):
        self.verb = verb
        self.scenario = scenario
        self.capsys = capsys
        self.random = Random(scenario.name)  # noqa: S311  # not cryptographic
        self.options = sorted({option for option, _, _ in pairs_of(verb, scenario)})
        self.numbers = count()
        self.refused = set()
        self.blamed = Counter()
        self.texts = []
        self.long_formats = cycle(TRACE_FORMATS)
        self.is_thorough = False

    def cover(self, pairs):
        waiting = set(pairs)
        for first, second, is_given in self.random.sample(sorted(pairs), len(pairs)):
            required = {first, second} if is_given else {first}
            if (first, second, is_given) not in waiting or frozenset(required) in self.refused:
                continue
            decided = self.extend({first: True, second: is_given}, waiting)
            if used := self.reach_verdict(decided, required, {second} - required):
                waiting -= {(one, other, other in used) for one in used for other in self.options}
            else:
                self.refused.add(frozenset(required))
                waiting -= {
                    (a, b, given) for a, b, given in waiting if ({a, b} if given else {a}) == required
                }

    def extend(self, decided, waiting):
        """Decide for each other option whether giving it or leaving it out covers more pairs."""
        decided = dict(decided)
        for option in self.random.sample(self.options, len(self.options)):
            given = [other for other in decided if decided[other]]
            gain = sum((option, other, is_given) in waiting for other, is_given in decided.items())
            gain += sum(
                ((other, option, True) in waiting) - ((other, option, False) in waiting) for other in given
            )
            conflicts = any(frozenset({option, other}) in self.refused for other in (*given, option))
            is_risky = self.random.random() > 0.7 ** self.blamed[option]
            decided.setdefault(option, gain > 0 and not conflicts and not is_risky)
        return {option for option in decided if decided[option]}

    def reach_verdict(self, chosen, required, absent):
        """Change the options until a command reaches a verdict. Return them, or None if none does."""
        while refusal := self.run(self.arguments(chosen)):
            named = set(re.findall(r"--[\w-]+", refusal))
            if "also give" in refusal and (missing := named - chosen - absent):
                required = required | {max(missing)}
                chosen = chosen | required
                continue
            spare = chosen - required
            if not spare:
                return None
            if blamed := sorted(spare & named):
                self.blamed.update(blamed)
                chosen = chosen - {self.random.choice(blamed)}
            elif named & required:
                chosen = required
            else:
                chosen = chosen - set(self.random.sample(sorted(spare), len(spare) // 2 + 1))
        return chosen

    def arguments(self, chosen):
        words = [word for limit in LIMITS[self.verb].items() for word in limit]
        for name, option in command_options(self.verb).items():
            if name in chosen and option.is_flag:
                words.append(self.random.choice([name, *option.secondary_opts]))
            elif name in chosen:
                words += [name, self.random.choice(self.values_of(name, option) or ["unknown"])]
        for _ in range(20):
            given = self.parameter_values(chosen)
            with suppress(WrongUsage):
                self.scenario.complete(given)
                break
        for parameter in self.scenario.parameters:
            if parameter.name in given:
                text = "none" if given[parameter.name] is None else str(given[parameter.name])
                is_set = parameter.option.startswith("--set ")
                words += ["--set", f"{parameter.name}={text}"] if is_set else [parameter.option, text]
        return words

    def values_of(self, name, option):
        names = [prop.name for prop in self.scenario.all_properties]
        declared = {
            "--mutant": [test.mutant.name for test in self.scenario.mutation_tests],
            "--property": names,
            "--never": [*names, *(goal.name for goal in self.scenario.settled_goals())],
            "--weight": ["deliver=2"],
            **dict.fromkeys(("--output", "--checkpoint", "--resume"), (f"saved{next(self.numbers)}",)),
        }
        return {**VALUES, **declared}.get(name, getattr(option.type, "choices", ["2"]))

    def parameter_values(self, chosen):
        """Return a valid value other than the default for each chosen parameter, as users type it."""
        stored = {}
        given = {}
        for parameter in self.scenario.parameters:
            default = stored[parameter.name] = parameter.default_value(stored)
            if parameter.option not in chosen:
                continue
            near = [None, parameter.minimum, (default or 1) - 1, (default or 0) + 1]
            # Other kinds of parameter store an index, a bit mask, or a digit for each of some items.
            digits = ["".join(self.random.choices("12", k=length)) for length in range(1, 8)]
            codes = [int(text, base) for text in digits for base in (10, 16)]
            valid = []
            for value in near if parameter.metavar in {"N", "SECONDS"} else codes:
                with suppress(WrongUsage):
                    valid.append(parameter.validate(value, stored))
            stored[parameter.name] = self.random.choice(
                [value for value in valid if value != default] or [default]
            )
            given[parameter.name] = parameter.display_value(stored[parameter.name], stored)
        return given

    def run(self, words):
        """Run a command, and return its refusal if there is one."""
        if "--resume" in words and "--checkpoint" not in words:
            self.run(["--checkpoint" if word == "--resume" else word for word in words])
        arguments = [self.verb, self.scenario.name, *words]
        command = shlex.join(["seatrial", *arguments])
        refusal = ""
        try:
            assert seatrial.main(arguments, standalone_mode=False) in VERDICTS
        except WrongUsage as error:
            refusal = str(error)
        except Exception as error:
            error.add_note(command)
            raise
        finally:
            printed = "".join(self.capsys.readouterr())
        # The guard around models turns their exceptions into messages.
        assert not re.findall(r"raised \w+(?:Error|Exception).*|without explanations.*", printed + refusal), (
            command
        )
        return refusal

    def publish(self, report, text, form, output, trace=None, **options):
        """Render a result in every format, with one replay for all of them."""
        narrative = None
        if trace is not None:
            replayed = replay(trace)
            narrative = narrate(replayed)
            is_sampled = len(trace.actions) > LONG_TRACE and not self.is_thorough
            with patch("seatrial.render.formats.narrate", return_value=narrative):
                for other in [next(self.long_formats)] if is_sampled else TRACE_FORMATS:
                    assert render_in_format(replayed, other, options.get("language"))
        assert json.dumps(report)
        self.texts.append(as_text(text(narrative)))
        return publish(report, text, form or "json", output, trace, **options)


@pytest.fixture
def sweep(verb, scenario, capsys, monkeypatch, tmp_path, *, brief_shortening):
    sweep = Sweep(verb, scenario, capsys)
    monkeypatch.chdir(tmp_path)
    module = "check_report" if verb == "check" else verb
    monkeypatch.setattr(import_module(f"seatrial.cli.{module}"), "publish", sweep.publish)
    # Only a time limit ends --deepen while larger bounds add no states.
    smallest = Frontier.smallest
    monkeypatch.setattr(Frontier, "smallest", lambda self: smallest(self) if len(self.sizes) < 3 else None)
    monkeypatch.setattr("seatrial.checker.plan.deepening.LOOKAHEAD_RUNS", 2)
    monkeypatch.setattr("seatrial.checker.plan.deepening.LOOKAHEAD_STEPS", 20)
    # A macro-step search would use all of --time-limit.
    monkeypatch.setattr("seatrial.checker.fuzzing.macro_search.search_macro_steps", brief_macro_search)
    Cluster(scenario.name).save("start.json")
    return sweep


def brief_macro_search(system, properties, late, limits, **options):
    return search_macro_steps(system, properties, late, evolve(limits, states=60), **options)


def anything(cluster):
    return True


def each(scenarios):
    return pytest.mark.parametrize("scenario", scenarios, ids=lambda scenario: scenario.name)


def declaring_scenarios():
    """Yield each scenario with an option that no scenario with more parameters has."""
    known = set()
    for scenario in sorted(scenarios(), key=lambda scenario: -len(scenario.parameters)):
        options = {parameter.option for parameter in scenario.parameters}
        if options - known:
            yield scenario
        known |= options


@each(list(declaring_scenarios()))
@pytest.mark.parametrize("verb", ["check"])
def test_each_option_with_each_other(verb, scenario, sweep, monkeypatch):
    """A command has many options, so a sample of the pairs brings many others along."""
    omit_proof_notes(monkeypatch)
    # --max-states does not limit random runs.
    monkeypatch.setattr("seatrial.checker.fuzzing.walk_runs.RUNS", 2)
    monkeypatch.setattr("seatrial.checker.fuzzing.script_runs.STEPS", 500)
    switch_off(monkeypatch, IncidentRuns)
    pairs = sorted(new_pairs(verb, scenario))
    sweep.cover(sweep.random.sample(pairs, min(len(pairs), 6 if scenario.failure_model() else 12)))
    assert sweep.texts
    if scenario.failure_model():
        sweep.cover([("--events", "--categories", True)])  # the sample may have no search of events
        assert any("one failure, at worst" in text for text in sweep.texts)


@pytest.mark.deep
@each(list(declaring_scenarios()))
@pytest.mark.parametrize("verb", LIMITS)
def test_every_pair_in_every_format(verb, scenario, sweep):
    sweep.is_thorough = True
    sweep.cover(pairs_of(verb, scenario))
    assert sweep.texts
