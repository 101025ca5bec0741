"""Tables generated from the code, inserted between ``<!-- name -->`` and ``<!-- end of name -->``."""

import ast
import inspect
import re
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from generator.api import api
from generator.audit_fields import audit_fields
from generator.cli import commands, json_fields
from generator.proof import story

from seatrial.checker.mutation import zoo
from seatrial.core import Description
from seatrial.core.property import PropertyKind
from seatrial.core.rule import Mutant, Rule, description_of, rules_of
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import SessionSnapshots, Snapshots, UnbatchedSnapshots
from seatrial.model.raft.transfer.rules import PreVoteTransfer, Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd, EtcdCheckQuorum, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange, SingleOrJoint
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeat, NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote, PreVoteOnly
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex
from seatrial.registry.catalogue import find_scenario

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
    AsyncWrites,
)


def etcd_rules() -> Lines:
    """Tabulate the rules in which etcd's library differs from the paper."""
    rows = ((f"`{rule.name}`", rule.description, rule.cites) for rule in _own_rules(Etcd))
    yield from _table(("rule", "description", "source"), rows)


def variants() -> Lines:
    """Tabulate the Raft variants, with links to their source."""
    rows = []
    for protocol in VARIANTS:
        link = f"[`{protocol.__name__}`](../../{protocol.__module__.replace('.', '/')}.py)"
        rows.append((link, description_of(protocol)))
    yield from _table(("variant", "description"), rows)


def invariants() -> Lines:
    """Tabulate the state and step invariants of basic Raft."""
    rows = (
        (f"`{prop.name}`", prop.description, prop.cites)
        for prop in find_scenario("raft").properties
        if prop.kind in {PropertyKind.ALWAYS, PropertyKind.STEP}
    )
    yield from _table(("property", "description", "source"), rows)


def mutant_sources() -> Lines:
    """Count the mutants that cite a bug report, and those that do not."""
    total = len(zoo.zoo_entries())
    reported = len(_reported_mutants())
    yield (
        f"Of the {total} mutants, the {reported} below cite an issue, a pull request, an incident or a "
        f"published account of bugs.\nThe other {total - reported} cite only the paper, "
        "documentation or code that defines the rule."
    )


def reported_bugs() -> Lines:
    """Tabulate the mutants that cite a bug report, with their sources."""
    rows = ((f"`{mutant.name}`", mutant.cites) for mutant in _reported_mutants())
    yield from _table(("mutant", "source"), rows)


def _reported_mutants() -> list[Mutant]:
    mutants = (entry.test.mutant for entry in zoo.zoo_entries())
    return [mutant for mutant in mutants if BUG_REPORT.search(mutant.cites)]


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
    "mutant sources": mutant_sources,
    "mutants": reported_bugs,
    "hooks": hooks,
    "systems": systems,
    "api": api,
}

SLOW_TABLES = {"story": story}


def _own_rules(protocol: type[Raft]) -> list[Rule]:
    return [rule for name, rule in rules_of(protocol).items() if name in vars(protocol)]


def _table(head: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> Lines:
    yield "| " + " | ".join(head) + " |"
    yield "|" + "---|" * len(head)
    for row in rows:
        yield "| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |"
