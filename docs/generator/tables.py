"""Tables generated from the code, inserted between ``<!-- name -->`` and ``<!-- end of name -->``."""

import ast
import inspect
import json
import re
from collections.abc import Callable, Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

from generator.api import api
from generator.audit_fields import audit_fields
from generator.cli import commands, json_fields
from generator.proof import story

from seatrial.checker.mutation import zoo
from seatrial.core import Description
from seatrial.core.property import PropertyKind
from seatrial.core.rule import Rule, description_of, rules_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import SessionSnapshots, Snapshots, UnbatchedSnapshots
from seatrial.model.raft.transfer.rules import PreVoteTransfer, Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd, EtcdCheckQuorum, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange, SingleOrJoint
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeat, NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote, PreVoteOnly
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex
from seatrial.registry.catalogue import find_scenario, lemmas
from seatrial.scenarios.kubernetes.scenarios import SCENARIOS as KUBERNETES

ROOT = Path(__file__).parents[2]

Lines = Iterator[str]

BUG_REPORT = re.compile(r"#\d|outage|NSDI|Students' Guide")
"""Matches a citation of an issue, a pull request, an incident or a published account of real bugs."""

VARIANTS: tuple[type[Raft], ...] = (
    NoOp,
    ImmediateHeartbeat,
    CheckQuorum,
    PreVote,
    PreVoteOnly,
    Membership,
    SingleChange,
    JointConsensus,
    SingleOrJoint,
    Etcd,
    EtcdCheckQuorum,
    EtcdPreVote,
    Snapshots,
    UnbatchedSnapshots,
    Sessions,
    SessionSnapshots,
    ReadIndex,
    LeaseReads,
    Transfer,
    PreVoteTransfer,
)


def etcd_rules() -> Lines:
    """Tabulate the rules in which etcd's library differs from the paper."""
    rows = ((f"`{rule.name}`", rule.description, rule.cites) for rule in _own_rules(Etcd))
    yield from _table(("rule", "description", "source"), rows)


def variants() -> Lines:
    """Tabulate the Raft variants, with the rules that each overrides or adds."""
    rows = []
    for protocol in VARIANTS:
        link = f"[`{protocol.__name__}`](../../{protocol.__module__.replace('.', '/')}.py)"
        names = ", ".join(f"`{rule.name}`" for rule in _own_rules(protocol))
        rows.append((link, description_of(protocol), names))
    yield from _table(("variant", "description", "rules"), rows)


def invariants() -> Lines:
    """Tabulate the state and step invariants of basic Raft."""
    rows = (
        (f"`{prop.name}`", prop.description, prop.cites)
        for prop in find_scenario("raft").properties
        if prop.kind in {PropertyKind.ALWAYS, PropertyKind.STEP}
    )
    yield from _table(("property", "description", "source"), rows)


def cluster_scenarios() -> Lines:
    """Tabulate the Kubernetes scenarios. The last column is written in the page, and preserved."""
    page = (ROOT / "docs" / "models" / "kubernetes.md").read_text(encoding="utf-8")
    shows = dict(re.findall(r"^\| `(kubernetes[\w-]*)` \|.*\| (.*) \|$", page, re.MULTILINE))
    rows = (
        (
            f"`{scenario.name}`",
            f"{_manifest()[scenario.name]['states']:,}",
            shows.get(scenario.name, scenario.summary),
        )
        for scenario in KUBERNETES
        if scenario.expected == "holds"
    )
    yield from _table(("scenario", "states", "what it shows"), rows)


def mutant_sources() -> Lines:
    """Count the mutants that cite a bug report, and those that do not."""
    entries = zoo.zoo_entries()
    reported = sum(bool(BUG_REPORT.search(entry.test.mutant.cites)) for entry in entries)
    yield (
        f"Of the {len(entries)} mutants, {reported} cite an issue, a pull request, an incident or a "
        f"published account of bugs.\nThe other {len(entries) - reported}, marked †, cite only the paper, "
        "documentation or code that defines the rule."
    )


def lemma_table() -> Lines:
    """Tabulate the lemmas and their expected outcomes."""
    rows = ((f"`{lemma.name}`", lemma.description, lemma.expected, lemma.cites) for lemma in lemmas())
    yield from _table(("lemma", "statement", "expected", "source"), rows)


def mutation_tests() -> Lines:
    """Tabulate the mutation tests, using the committed traces."""
    rows = []
    for entry in zoo.zoo_entries():
        trace = json.loads(
            (ROOT / "seatrial" / "traces" / "zoo" / f"{entry.name}.json").read_text(encoding="utf-8")
        )
        mutant, star = entry.test.mutant, "*" if "loop" in trace or not entry.is_exhaustible else ""
        steps = f"{len(trace['actions'])}{star}"
        name = f"`{entry.name}`" + ("" if BUG_REPORT.search(mutant.cites) else " †")
        rows.append(
            (name, mutant.description, entry.test.killed_by, f"`{entry.found_as}`", steps, mutant.cites)
        )
    yield from _table(("mutant", "bug", "violates", "scenario", "trace length", "source"), rows)


def hooks() -> Lines:
    """Tabulate the methods of `Description`."""
    methods = {name: value for name, value in vars(Description).items() if inspect.isfunction(value)}
    rows = (
        (f"`{name}({', '.join([*inspect.signature(method).parameters][1:])})`", _one_line(method.__doc__))
        for name, method in methods.items()
        if name == method.__name__ and method.__module__ == Description.__module__ and name[0] != "_"
    )
    yield from _table(("method", "purpose"), rows)


def _one_line(docstring: str | None) -> str:
    return " ".join((docstring or "").split()).replace("``", "`")


def systems() -> Lines:
    """Tabulate the example systems, with the state counts that the tests pin."""
    tests = (ROOT / "tests" / "objects" / "test_examples.py").read_text(encoding="utf-8")
    pinned = ast.literal_eval(re.search(r"^EXAMPLES = (\{.*?^\})", tests, re.MULTILINE | re.DOTALL)[1])  # type: ignore[index]
    rows = []
    for name, (_, _, states) in pinned.items():
        file, scenario = ROOT / "seatrial" / "examples" / f"{name}.py", find_scenario(name.replace("_", "-"))
        text = file.read_text(encoding="utf-8")
        mutants = [test.mutant for test in scenario.mutation_tests]
        system = text[: min(text.index(f"class {mutant.protocol.__name__}(") for mutant in mutants)]
        names = ", ".join(f"`{mutant.name}`" for mutant in mutants)
        link = f"[{scenario.name}](../../{file.relative_to(ROOT).as_posix()})"
        rows.append((link, _first_sentence(file), f"{_lines_of_code(system)}", f"{states:,}", names))
    yield from _table(("system", "what it shows", "lines", "states", "mutants"), rows)


def _lines_of_code(text: str) -> int:
    """Count the lines that are not blank, comments or docstrings."""
    docstring_lines = set[int]()
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            docstring_lines |= {*range(node.lineno, (node.end_lineno or node.lineno) + 1)}
    lines = enumerate(text.splitlines(), start=1)
    return sum(
        bool(line.strip()) and line.strip()[0] != "#" and number not in docstring_lines
        for number, line in lines
    )


def _first_sentence(file: Path) -> str:
    docstring = ast.get_docstring(ast.parse(file.read_text(encoding="utf-8"))) or ""
    return " ".join(docstring.split("\n\n")[0].split()).rstrip(":").replace("``", "`")


TABLES: dict[str, Callable[[], Iterable[str]]] = {
    "audit fields": audit_fields,
    "etcd rules": etcd_rules,
    "variants": variants,
    "invariants": invariants,
    "commands": commands,
    "json fields": json_fields,
    "cluster scenarios": cluster_scenarios,
    "mutant sources": mutant_sources,
    "lemmas": lemma_table,
    "mutants": mutation_tests,
    "hooks": hooks,
    "systems": systems,
    "api": api,
}

SLOW_TABLES = {"story": story}


@cache
def _manifest() -> dict[str, dict[str, Any]]:
    """Return the search results that the tests pin."""
    manifest: dict[str, dict[str, Any]] = json.loads(
        (ROOT / "tests/support/manifest.json").read_text(encoding="utf-8")
    )
    return manifest


def _own_rules(protocol: type[Raft]) -> list[Rule]:
    return [rule for name, rule in rules_of(protocol).items() if name in vars(protocol)]


def _table(head: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> Lines:
    yield "| " + " | ".join(head) + " |"
    yield "|" + "---|" * len(head)
    for row in rows:
        yield "| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |"
