"""Tables generated from the code, inserted between ``<!-- name -->`` and ``<!-- end of name -->``."""

import ast
import inspect
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path

from generator.api import API_TABLES
from generator.audit_fields import audit_fields
from generator.cli import commands, json_fields
from generator.cluster import CLUSTER_TABLES
from generator.proof import story

from seatrial.checker.mutation import zoo
from seatrial.core.property import PropertyKind
from seatrial.model.raft.applying.rules import AsyncApply
from seatrial.model.raft.backtracking.rules import EtcdBacktracking, FastBacktracking
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import SessionSnapshots, Snapshots, UnbatchedSnapshots
from seatrial.model.raft.timer.rules import ElectionTimer
from seatrial.model.raft.transfer.rules import PreVoteTransfer, Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd, EtcdCheckQuorum, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange, SingleOrJoint
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeat, NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote, PreVoteOnly
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.registry.catalogue import find_scenario

ROOT = Path(__file__).parents[2]

Lines = Iterator[str]

FEATURE_CLASSES: tuple[type[Raft], ...] = (
    Raft,
    SeesServer,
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
    AsyncApply,
    ElectionTimer,
    FastBacktracking,
    EtcdBacktracking,
)

RULES_BY_BUG: tuple[tuple[str, type[Raft], str], ...] = (
    ("Dropping a message, or reading its term", Raft, "ignores message_term"),
    ("Granting or counting votes", Raft, "vote_is_free log_is_up_to_date counts_vote vote_quorum"),
    ("A follower's log", Raft, "match_term log_after_append log_after_rejection"),
    ("Acknowledgements", Raft, "index_to_acknowledge acknowledged_index"),
    ("Committing", Raft, "leader_commit_index follower_commit_index"),
    ("Restarting", Raft, "persisted_state after_restart"),
    ("A cached value, or a second copy of a variable", SeesServer, "memory_after_step"),
    (
        "Counting an entry before it is on disk",
        AsyncWrites,
        "index_to_confirm counts_own_entry recoverable_commit_index",
    ),
    ("The index that is believed to be synced", AsyncWrites, "synced_after_write synced_after_truncation"),
    ("Applying entries", AsyncApply, "indexes_to_apply applied_after_restart applied_after_snapshot"),
    (
        "Taking a committed entry for an applied one",
        AsyncApply,
        "index_for_snapshot index_for_reads read_index may_campaign_before_applying",
    ),
    ("The election timer", ElectionTimer, "resets_timer"),
    ("The hint in a rejection", FastBacktracking, "hint hinted_index next_index_after_hint"),
    ("Disrupting a leader", PreVote, "campaign_role in_lease"),
    ("Pre-votes", PreVote, "grants_pre_vote counts_pre_vote"),
    ("Members", Membership, "has_quorum configuration configuration_after_restart"),
    ("Snapshots", Snapshots, "create_snapshot restore_snapshot retained_entries"),
    ("Reads", ReadIndex, "may_serve_reads confirms_leader"),
    ("Retries", Sessions, "is_duplicate"),
    ("Transfers", Transfer, "may_transfer_to is_caught_up"),
)
"""For each kind of bug, the class to derive from and the rules to override."""


def rules_by_bug() -> Lines:
    """Tabulate the rules that model each kind of bug, with their arguments."""
    rows = (
        (bug, f"`{protocol.__name__}`", ", ".join(_call(getattr(protocol, name)) for name in names.split()))
        for bug, protocol, names in RULES_BY_BUG
    )
    yield from _table(("The bug is in", "Class", "Rules"), rows)


def _call(method: Callable[..., object]) -> str:
    """Format a method's name and parameters, without `self` and the annotations."""
    _, *parameters = inspect.signature(method).parameters.values()
    bare = inspect.Signature([parameter.replace(annotation=parameter.empty) for parameter in parameters])
    return f"`{method.__name__}{bare}`"


def feature_classes() -> Lines:
    """List the classes that a mutant of Raft can derive from, by their module."""
    for module, classes in _by_module((protocol, protocol.__name__) for protocol in FEATURE_CLASSES).items():
        yield f"- [`{module.removeprefix('seatrial.model.raft.')}`]({_source(module)}): {classes}"


def invariants() -> Lines:
    """Tabulate the state and step invariants of basic Raft."""
    rows = (
        (f"`{prop.name}`", prop.description)
        for prop in find_scenario("raft").properties
        if prop.kind in {PropertyKind.ALWAYS, PropertyKind.STEP}
    )
    yield from _table(("Property", "Meaning"), rows)


def mutants() -> Lines:
    """Tabulate the built-in mutants by their module, with links to the source."""
    built_in = (entry.test.mutant for entry in zoo.zoo_entries())
    rows = []
    for module, names in _by_module((mutant.protocol, mutant.name) for mutant in built_in).items():
        *_, model, _, subject = module.split(".")
        rows.append((f"[{model}/{subject}]({_source(module)})", names))
    yield from _table(("Source", "Mutants"), rows)


def _by_module(named_classes: Iterable[tuple[type, str]]) -> dict[str, str]:
    """Return the names as a list in Markdown, for each module that defines one of the classes."""
    names = defaultdict(list)
    for protocol, name in named_classes:
        names[protocol.__module__].append(f"`{name}`")
    return {module: ", ".join(listed) for module, listed in names.items()}


def _source(module: str) -> str:
    return f"../../{module.replace('.', '/')}.py"


def systems() -> Lines:
    """Tabulate the example systems and their mutants."""
    rows = []
    for file in sorted((ROOT / "seatrial" / "examples").glob("[!_]*.py")):
        scenario = find_scenario(file.stem.replace("_", "-"))
        names = ", ".join(f"`{test.mutant.name}`" for test in scenario.mutation_tests)
        link = f"[{scenario.name}](../../{file.relative_to(ROOT).as_posix()})"
        rows.append((link, _first_sentence(file), names))
    yield from _table(("Example", "Subject", "Mutants"), rows)


def _first_sentence(file: Path) -> str:
    docstring = ast.get_docstring(ast.parse(file.read_text(encoding="utf-8"))) or ""
    return " ".join(docstring.split("\n\n")[0].split()).rstrip(":").replace("``", "`")


TABLES: dict[str, Callable[[], Iterable[str]]] = {
    "audit fields": audit_fields,
    "rules by bug": rules_by_bug,
    "feature classes": feature_classes,
    "invariants": invariants,
    "commands": commands,
    "json fields": json_fields,
    "mutants": mutants,
    "systems": systems,
    **API_TABLES,
    **CLUSTER_TABLES,
}

SLOW_TABLES = {"story": story}


def _table(head: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> Lines:
    yield "| " + " | ".join(head) + " |"
    yield "|" + "---|" * len(head)
    for row in rows:
        yield "| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |"
