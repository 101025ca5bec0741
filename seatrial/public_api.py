"""The declaration of the public API. Whatever it does not cover is internal, and may change in any release.

The API reference and the list of `Cluster` methods are generated from it. Besides the members declared here,
these are public:

- the attributes in the docstring of a public class of `seatrial` or `seatrial.core`;
- the rules of a public protocol class, such as ``Raft``;
- the hooks of `seatrial.core.Description`, and its ``is_verbatim``, ``cluster_view`` and ``cluster_verbs``;
- for type checkers, the cluster classes of ``seatrial.typed``, and ``seatrial.support.mypy_plugin``.
"""

MODULES = (
    "seatrial",
    "seatrial.core",
    "seatrial.checker.trace.file",
    "seatrial.cli.streams",
    "seatrial.core.system",
    "seatrial.core.verbs",
    "seatrial.core.view",
    "seatrial.model.kubernetes.rules",
    "seatrial.model.kubernetes.whole.rules",
    "seatrial.model.raft.applying.rules",
    "seatrial.model.raft.backtracking.rules",
    "seatrial.model.raft.disk.rules",
    "seatrial.model.raft.messages",
    "seatrial.model.raft.mutants.votes",
    "seatrial.model.raft.rules",
    "seatrial.model.raft.snapshots.rules",
    "seatrial.model.raft.state",
    "seatrial.model.raft.timer.rules",
    "seatrial.model.raft.transfer.rules",
    "seatrial.model.raft.variants.clients",
    "seatrial.model.raft.variants.etcd",
    "seatrial.model.raft.variants.membership",
    "seatrial.model.raft.variants.new_leader",
    "seatrial.model.raft.variants.pre_vote",
    "seatrial.model.raft.variants.reads",
    "seatrial.model.raft.variants.sees_server",
    "seatrial.objects.scenario",
    "seatrial.properties.kubernetes.view",
    "seatrial.properties.raft.safety",
    "seatrial.properties.raft.view",
    "seatrial.registry.modules",
    "seatrial.registry.scripts",
    "seatrial.render.language",
    "seatrial.support.text",
)
"""The public modules. The public names of each are its ``__all__``."""

MEMBERS = {
    "AuditReport": ("verdict", "cases", "trace", "assert_survives", "as_json"),
    "Cluster": (
        *("view", "in_flight", "steps", "trace", "crash", "restart", "partition", "heal", "deliver", "drop"),
        *("settle", "enabled", "take", "copy", "phase", "save", "from_logs"),
    ),
    "FuzzAsyncio": ("live", "now", "before_run"),
    "History": ("call", "returns"),
    "Host": ("app", "is_up", "disk", "import_private", "call"),
    "RecordedHistory": ("call", "returns", "fails", "times_out"),
    "Report": ("verdict", "exit_code", "property_statuses", "as_json"),
    "Scenario": (
        *("always", "each_step", "sometimes", "eventually", "always_eventually", "eventually_always"),
        "as_scenario",
    ),
    "Venn": ("well_formed", "size", "size_outside", "within", "definitions"),
}
"""The public methods and properties of the classes in `seatrial`."""

SCRIPTED_SCENARIOS = ("raft", "kubernetes", "kubernetes-stacked")
"""Every method that a `Cluster` gets from one of these scenarios is public, and so is every attribute that
the docstrings of its view describe.
"""
