"""Tables that repeat the code: a page has each between ``<!-- name -->`` and ``<!-- end of name -->``."""

import ast
import json
import re
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

from generator.api import api
from generator.proof import story

from seatrial.checker import zoo
from seatrial.checker.search.simulation import Plan
from seatrial.core.catalogue import find_scenario, lemmas
from seatrial.core.property import Kind, Property
from seatrial.core.rule import Rule, rules_of, sentence_of
from seatrial.core.scenario import Hunt, Scenario
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.etcd import Etcd, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.new_leader import NoOp, Prompt
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.properties.kubernetes.scenarios import SCENARIOS as KUBERNETES
from seatrial.properties.raft.liveness_scenarios import LIVENESS_SCENARIOS
from seatrial.properties.raft.operations import OPERATIONS
from seatrial.properties.raft.scenarios import RAFT_SCENARIOS

ROOT = Path(__file__).parents[2]

Lines = Iterator[str]

VARIANTS: tuple[type[Raft], ...] = (
    NoOp,
    Prompt,
    CheckQuorum,
    PreVote,
    Membership,
    SingleChange,
    JointConsensus,
    Etcd,
    EtcdPreVote,
)


def rules() -> Lines:
    """Return every decision of Raft."""
    yield from _rules(rules_of(Raft).values())


def variants() -> Lines:
    """Return what each variant of Raft decides otherwise."""
    for protocol in VARIANTS:
        yield f"### {protocol.__name__}\n"
        yield f"{sentence_of(protocol)} (`{protocol.__module__.replace('.', '/')}.py`)\n"
        yield from _rules(rules_of(protocol)[name] for name in rules_of(protocol) if name in vars(protocol))
        yield ""


def invariants() -> Lines:
    """Return what must hold of Raft, always or at each step."""
    yield from _properties(Kind.ALWAYS, Kind.STEP)


def witnesses() -> Lines:
    """Return what must be reachable."""
    yield from _properties(Kind.SOMETIMES)


def scenarios() -> Lines:
    """Return the scenarios on Raft."""
    rows = (
        (f"`{one.name}`", one.sentence, f"`{one.protocol.__name__}`")
        for one in (*RAFT_SCENARIOS, *OPERATIONS)
        if one.protocol
    )
    yield from _table(("scenario", "what it is about", "protocol"), rows)


def mutants() -> Lines:
    """Return Raft's mutants that violate a safety property."""
    yield from _mutants(RAFT_SCENARIOS)


def liveness_mutants() -> Lines:
    """Return Raft's mutants that violate a liveness property only."""
    yield from _mutants(LIVENESS_SCENARIOS)


def cluster_scenarios() -> Lines:
    """Return the scenarios on Kubernetes with their counts; what each shows stands in the page, by hand."""
    page = (ROOT / "docs" / "kubernetes.md").read_text(encoding="utf-8")
    shows = dict(re.findall(r"^\| `(kubernetes-[\w-]+)` \|.*\| (.*) \|$", page, re.MULTILINE))
    rows = (
        (f"`{one.name}`", one.expected, f"{_manifest()[one.name]['states']:,}", shows[one.name])
        for one in KUBERNETES
    )
    yield from _table(("scenario", "expected", "states", "what it shows"), rows)


def cluster_mutants() -> Lines:
    """Return the mutants of Kubernetes."""
    yield from _mutants(KUBERNETES)


def lemma_table() -> Lines:
    """Return every lemma, with what must come of it."""
    rows = ((f"`{one.name}`", one.sentence, one.expected, one.cites) for one in lemmas())
    yield from _table(("lemma", "what it says", "expected", "source"), rows)


def hunts() -> Lines:
    """Return how each hunt ends, as the manifest of the tests and the committed traces have it."""
    rows = []
    for one in zoo.exhibits():
        trace = json.loads((ROOT / "traces" / "zoo" / f"{one.name}.json").read_text(encoding="utf-8"))
        mutant, star = one.hunt.mutant, "*" if "loop" in trace or not one.is_exhausted else ""
        searched = _manifest()[f"{one.found_as} {one.name}"] if one.is_exhausted else None
        steps, states = len(trace["actions"]), f"{searched['states']:,}" if searched else "calm search"
        names = f"`{one.name}`", f"`{mutant.rule}`", one.hunt.killed_by, f"`{one.found_as}`"
        rows.append((*names, f"{steps}{star}", states, mutant.cites))
    yield from _table(("mutant", "the rule", "violates", "in", "steps", "states", "source"), rows)


def walks() -> Lines:
    """Return how random walks find each mutant that violates a safety property, but for the deepest."""
    rows = []
    for one in zoo.exhibits():
        if one.liveness is not None or not one.is_exhausted:
            continue
        walked = zoo.walk(one, Plan(late=None))
        assert walked.trace is not None, f"{one.name} is not found"
        weights = ", ".join(f"{kind} {factor:g}" for kind, factor in one.hunt.weights.items())
        shortest = _manifest()[f"{one.found_as} {one.name}"]["depth"]
        star = "" if walked.shortened.shortest or len(walked.trace.actions) == shortest else "*"
        figures = (
            walked.simulation.runs,
            walked.simulation.steps,
            walked.shortened.found,
            walked.shortened.shrunk,
        )
        told = f"{len(walked.trace.actions)}{star}"
        rows.append((f"`{one.name}`", *(f"{figure:,}" for figure in figures), told, weights or "-"))
    yield from _table(("mutant", "runs", "steps", "failed after", "shrunk to", "told in", "weights"), rows)


def systems() -> Lines:
    """Return the examples, with their numbers of states as the tests have them."""
    tests = (ROOT / "tests" / "objects" / "test_examples.py").read_text(encoding="utf-8")
    pinned = ast.literal_eval(re.search(r"^EXAMPLES = (\{.*?^\})", tests, re.MULTILINE | re.DOTALL)[1])  # type: ignore[index]  # it is there
    rows = []
    for name, (_, _, states) in pinned.items():
        file, found = ROOT / "seatrial" / "examples" / f"{name}.py", find_scenario(name.replace("_", "-"))
        text = file.read_text(encoding="utf-8")
        mutants = [one.mutant for one in found.hunts]
        system = text[: min(text.index(f"class {one.protocol.__name__}(") for one in mutants)]
        told = ", ".join(f"`{one.name}`" for one in mutants)
        link = f"[{found.name}](../{file.relative_to(ROOT).as_posix()})"
        rows.append((link, _first_sentence(file), f"{_lines_of_code(system)}", f"{states:,}", told))
    yield from _table(("system", "what it shows", "lines", "states", "mutants"), rows)


def _lines_of_code(text: str) -> int:
    """Return how many lines are neither empty nor a comment, nor of a docstring."""
    told = set[int]()
    for one in ast.walk(ast.parse(text)):
        if isinstance(one, ast.Expr) and isinstance(one.value, ast.Constant):
            told |= {*range(one.lineno, (one.end_lineno or one.lineno) + 1)}
    lines = enumerate(text.splitlines(), start=1)
    return sum(bool(line.strip()) and line.strip()[0] != "#" and at not in told for at, line in lines)


def _first_sentence(file: Path) -> str:
    docstring = ast.get_docstring(ast.parse(file.read_text(encoding="utf-8"))) or ""
    return " ".join(docstring.split("\n\n")[0].split()).rstrip(":").replace("``", "`")


TABLES: dict[str, Callable[[], Lines]] = {
    "rules": rules,
    "variants": variants,
    "invariants": invariants,
    "witnesses": witnesses,
    "scenarios": scenarios,
    "mutants": mutants,
    "liveness mutants": liveness_mutants,
    "cluster scenarios": cluster_scenarios,
    "cluster mutants": cluster_mutants,
    "lemmas": lemma_table,
    "hunts": hunts,
    "systems": systems,
    "api": api,
}

SLOW_TABLES = {"walks": walks, "story": story}


@cache
def _manifest() -> dict[str, dict[str, Any]]:
    """Return what every search comes to, as the tests have it."""
    found: dict[str, dict[str, Any]] = json.loads(
        (ROOT / "tests/support/manifest.json").read_text(encoding="utf-8")
    )
    return found


def _rules(found: Iterable[Rule]) -> Lines:
    yield from _table(
        ("rule", "what it says", "source"), ((f"`{one.name}`", one.sentence, one.cites) for one in found)
    )


def _properties(*kinds: Kind) -> Lines:
    stated: dict[str, Property] = {one.name: one for each in RAFT_SCENARIOS for one in each.properties}
    rows = ((f"`{one.name}`", one.sentence, one.cites) for one in stated.values() if one.kind in kinds)
    yield from _table(("property", "what it says", "source"), rows)


def _mutants(among: Iterable[Scenario]) -> Lines:
    """Return each mutant once, where it is hunted first."""
    found: dict[str, tuple[Scenario, Hunt]] = {}
    for scenario in among:
        for hunt in scenario.hunts:
            found.setdefault(hunt.mutant.name, (scenario, hunt))
    rows = (
        (
            f"`{name}`",
            one.mutant.sentence,
            f"`{one.mutant.rule}`",
            one.killed_by,
            f"`{scenario.name}`",
            one.mutant.cites,
        )
        for name, (scenario, one) in found.items()
    )
    yield from _table(("mutant", "the mistake", "the rule", "violates", "in", "source"), rows)


def _table(head: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> Lines:
    yield "| " + " | ".join(head) + " |"
    yield "|" + "---|" * len(head)
    for row in rows:
        yield "| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |"
