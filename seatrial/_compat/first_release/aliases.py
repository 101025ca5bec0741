"""The alias table: where the modules and names of release f8a2c34 are today."""

from collections.abc import Callable, Mapping
from importlib import import_module
from pkgutil import resolve_name
from typing import Any

from seatrial._compat import table

MODULES = {
    "checker.case": "checker.case",
    "checker.catalogue": "registry.catalogue",
    "checker.check": "checker.check",
    "checker.citation": "checker.citation",
    "checker.claims": "article.evaluation",
    "checker.cli": "cli.main",
    "checker.compiled.search": "checker.search.compiled.search",
    "checker.compiled.simulate": "checker.fuzzing.plan checker.fuzzing.walks",
    "checker.encoding": "core.encoding",
    "checker.engines": "checker.search.engines",
    "checker.errors": "core.errors",
    "checker.inspection": "checker.search.inspection",
    "checker.machine": "checker.fuzzing.state_machine",
    "checker.quotient": "checker.search.runs",
    "checker.reference": "checker.search.reference",
    "checker.render.trace": "render.text.trace",
    "checker.replay": "checker.trace.replay",
    "checker.report": "checker.report",
    "checker.shrink": "checker.fuzzing.shrink",
    "checker.simulation": "checker.fuzzing.simulate",
    "checker.smt": "checker.proof.lemmas",
    "checker.stateful": "testing.fuzz",
    "checker.story": "checker.narration.narrative",
    "checker.storyteller": "checker.narration.narrator",
    "checker.table": "checker.table",
    "checker.trace": "checker.trace.file checker.trace.step",
    "checker.verdict": "checker.search.verdict",
    "checker.zoo": "checker.mutation.zoo",
    "model.bounds": "core.process",
    "model.environment": "core.faults",
    "model.kubernetes.actions": "model.kubernetes.actions.kinds",
    "model.kubernetes.apiserver": "model.kubernetes.control_plane.apiserver",
    "model.kubernetes.balancer": "model.kubernetes.control_plane.balancer",
    "model.kubernetes.cluster": "model.kubernetes.cluster",
    "model.kubernetes.component": "model.kubernetes.control_plane.component",
    "model.kubernetes.controllers": "model.kubernetes.control_plane.controllers",
    "model.kubernetes.data": "model.kubernetes.api.data",
    "model.kubernetes.decision": "model.kubernetes.control_plane.decision",
    "model.kubernetes.etcd": "model.kubernetes.store.etcd",
    "model.kubernetes.events": "model.kubernetes.events",
    "model.kubernetes.faults": "model.kubernetes.faults",
    "model.kubernetes.grants": "model.kubernetes.api.grants",
    "model.kubernetes.handler": "model.kubernetes.rules",
    "model.kubernetes.kubelet": "model.kubernetes.node.kubelet",
    "model.kubernetes.mutants.apiserver": "model.kubernetes.mutants.apiserver",
    "model.kubernetes.mutants.control": "model.kubernetes.mutants.control",
    "model.kubernetes.mutants.node": "model.kubernetes.mutants.node",
    "model.kubernetes.mutants.store": "model.kubernetes.mutants.store",
    "model.kubernetes.node_actions": "model.kubernetes.actions.on_nodes",
    "model.kubernetes.objects": "model.kubernetes.api.objects",
    "model.kubernetes.observer": "model.kubernetes.control_plane.observer",
    "model.kubernetes.outside_actions": "model.kubernetes.actions.external",
    "model.kubernetes.proxy": "model.kubernetes.node.proxy",
    "model.kubernetes.raft_store": "model.kubernetes.store.raft_store",
    "model.kubernetes.requests": "model.kubernetes.api.requests",
    "model.kubernetes.rules": "model.kubernetes.rules",
    "model.kubernetes.runtime": "model.kubernetes.runtime",
    "model.kubernetes.scheduler": "model.kubernetes.control_plane.scheduler",
    "model.kubernetes.selection": "model.kubernetes.store.listing",
    "model.kubernetes.spec": "model.kubernetes.spec",
    "model.kubernetes.store": "model.kubernetes.store.state",
    "model.kubernetes.topology": "model.kubernetes.topology",
    "model.kubernetes.user": "model.kubernetes.user",
    "model.kubernetes.verbs": "model.kubernetes.store.effects",
    "model.network": "core.network",
    "model.ongaro.events": "model.ongaro.events",
    "model.ongaro.group": "model.ongaro.group",
    "model.ongaro.handlers": "model.ongaro.handlers",
    "model.ongaro.state": "model.ongaro.state",
    "model.ongaro.transitions": "model.ongaro.transitions",
    "model.process": "core.process",
    "model.raft.elections": "model.raft.elections",
    "model.raft.events": "model.raft.events",
    "model.raft.group": "model.raft.group",
    "model.raft.handlers": "model.raft.handlers",
    "model.raft.membership": "model.raft.variants.membership",
    "model.raft.membership_changes": "model.raft.replication",
    "model.raft.membership_group": "model.raft.group",
    "model.raft.messages": "model.raft.messages",
    "model.raft.mutants.commitment": "model.raft.mutants.commitment",
    "model.raft.mutants.disks": "model.raft.mutants.disks",
    "model.raft.mutants.logs": "model.raft.mutants.logs",
    "model.raft.mutants.membership": "model.raft.mutants.membership",
    "model.raft.mutants.offices": "model.raft.mutants.leases",
    "model.raft.mutants.votes": "model.raft.mutants.votes",
    "model.raft.no_op": "model.raft.variants.new_leader",
    "model.raft.opening": "model.raft.initial_states",
    "model.raft.pre_elections": "model.raft.elections",
    "model.raft.prompt": "model.raft.variants.new_leader",
    "model.raft.quorum": "model.raft.quorum",
    "model.raft.readings": "article.evidence.readings",
    "model.raft.replication": "model.raft.replication",
    "model.raft.rules": "model.raft.rules",
    "model.raft.stability": "model.raft.variants.pre_vote",
    "model.raft.state": "model.raft.state",
    "model.raft.terms": "model.raft.term_renaming",
    "model.raft.timing": "model.raft.timing",
    "model.rules": "core.rule",
    "model.world": "core.system",
    "properties.article_lemmas": "article.evidence.lemmas",
    "properties.availability_lemmas": "properties.lemmas.availability",
    "properties.catalogue": "properties.proofs",
    "properties.description": "core.scenario",
    "properties.kubernetes_access": "properties.kubernetes.access",
    "properties.kubernetes_clusters": "properties.kubernetes.clusters",
    "properties.kubernetes_components": "properties.kubernetes.components",
    "properties.kubernetes_description": "properties.kubernetes.display.description",
    "properties.kubernetes_on_raft": "properties.kubernetes.on_raft",
    "properties.kubernetes_pods": "properties.kubernetes.pods",
    "properties.kubernetes_progress": "properties.kubernetes.liveness",
    "properties.kubernetes_refusals": "properties.kubernetes.display.disabled",
    "properties.kubernetes_scenario": "properties.kubernetes.parameters",
    "properties.kubernetes_scenarios": "properties.kubernetes.scenarios",
    "properties.kubernetes_sights": "properties.kubernetes.reachability",
    "properties.kubernetes_store": "properties.kubernetes.store",
    "properties.kubernetes_store_scenarios": "properties.kubernetes.scenarios",
    "properties.kubernetes_traffic": "properties.kubernetes.traffic",
    "properties.membership_lemmas": "properties.lemmas.membership",
    "properties.ongaro": "properties.ongaro.scenario",
    "properties.ongaro_description": "properties.ongaro.description",
    "properties.ongaro_safety": "properties.ongaro.safety",
    "properties.promise": "core.liveness",
    "properties.quorum_lemmas": "properties.lemmas.quorum",
    "properties.raft": "properties.raft.scenarios",
    "properties.raft_account": "properties.raft.display.explanation",
    "properties.raft_description": "properties.raft.display.description",
    "properties.raft_hunts": "properties.raft.mutation_tests",
    "properties.raft_membership": "properties.raft.reachability",
    "properties.raft_parameters": "properties.raft.parameters",
    "properties.raft_progress": "properties.raft.liveness",
    "properties.raft_progress_scenarios": "properties.raft.liveness_scenarios",
    "properties.raft_roles": "properties.raft.pre_vote",
    "properties.raft_safety": "properties.raft.safety",
    "properties.raft_steps": "properties.raft.steps",
    "properties.raft_views": "properties.raft.projections",
    "properties.reachability": "properties.raft.reachability",
    "properties.statement": "core.property core.lemma core.scenario core.parameter",
    "properties.symbolic": "properties.lemmas.symbolic",
    "properties.tolerance": "properties.lemmas.tolerance",
    "properties.topology": "properties.kubernetes.topology core.lemma",
    "properties.topology_lemmas": "properties.lemmas.topology",
    "properties.venn": "properties.lemmas.venn",
}
"""For each old module, the modules of `seatrial` that hold its contents, separated by spaces."""

NAMES = {
    "checker.catalogue:claims": "seatrial._compat.first_release.running:claims",
    "checker.catalogue:complete": "seatrial.core:Scenario.complete",
    "checker.catalogue:find_claim": "seatrial.article.claims:find_claim",
    **{
        f"checker.{module}:Tell": "seatrial.checker.search.verdict:ProgressCallback"
        for module in ("claims", "compiled.search", "reference", "table", "zoo")
    },
    "checker.check:check": "seatrial._compat.first_release.running:check",
    "checker.simulation:run_simulation": "seatrial._compat.first_release.running:run_simulation",
    "checker.stateful:Fuzz": "seatrial._compat.first_release.fuzzing:Fuzz",
    "checker.story:Story": "seatrial.checker.narration.narrative:Narrative",
    "checker.storyteller:story_of": "seatrial.checker.narration.narrator:narrate",
    "checker.trace:read": "seatrial._compat.first_release.running:read",
    "checker.trace:tell": "seatrial.checker.trace.step:steps_of",
    "checker.verdict:BROKEN_PROMISE": "seatrial.checker.search.verdict:LIVENESS_VIOLATED",
    "checker.verdict:WRONG_USAGE": "seatrial.cli.main:WRONG_USAGE",
    "properties.catalogue:CLAIMS": "seatrial.article.claims:CLAIMS",
    "properties.catalogue:SCENARIOS": "seatrial.properties.catalogue:SCENARIOS",
    "properties.promise:Promise": "seatrial.core.liveness:LivenessProperty",
    "properties.raft_progress_scenarios:PROGRESS_SCENARIOS": (
        "seatrial.properties.raft.liveness_scenarios:LIVENESS_SCENARIOS"
    ),
    "properties.statement:Parameter": "seatrial._compat.first_release.statements:Parameter",
    "properties.statement:Property": "seatrial._compat.first_release.statements:Property",
    "properties.statement:Scenario": "seatrial._compat.first_release.statements:Scenario",
    "properties.statement:always": "seatrial._compat.first_release.statements:always",
    "properties.statement:promises_in": "seatrial._compat.first_release.statements:promises_in",
    "properties.statement:sometimes": "seatrial._compat.first_release.statements:sometimes",
}
"""Names that were renamed, or whose old behaviour needs an adapter."""

KEYWORDS = {
    "model.rules:mutant_of": {"healthy": "correct"},
    "model.rules:overridden": {"healthy": "correct"},
    "properties.kubernetes_scenario:scenario": {"promises": "liveness"},
    "properties.raft:changing_to": {"healthy": "correct"},
    "properties.raft:returning": {"healthy": "correct"},
    "properties.raft_parameters:building": {"healthy": "correct"},
    "properties.raft_parameters:changing": {"healthy": "correct"},
    "properties.raft_progress_scenarios:endless": {"healthy": "correct"},
}
"""Functions with renamed keyword arguments."""


def contents(module: str) -> dict[str, Any]:
    """Return the public names of an old module, with their values."""
    found: dict[str, Any] = {}
    for source in MODULES.get(module, "").split():
        current = import_module(f"seatrial.{source}")
        found |= vars(current)
        found |= {name: getattr(current, name) for name in table.NAMES.get(current.__name__, ())}
    for alias in (*NAMES, *KEYWORDS):
        owner, _, name = alias.partition(":")
        if owner == module:
            value = resolve_name(NAMES[alias]) if alias in NAMES else found[name]
            found[name] = _with_keywords(value, KEYWORDS[alias]) if alias in KEYWORDS else value
    return {name: value for name, value in found.items() if not name.startswith("_")}


def _with_keywords(function: Callable[..., Any], renamed: Mapping[str, str]) -> Callable[..., Any]:
    def call(*args: Any, **kwargs: Any) -> Any:
        return function(*args, **{renamed.get(key, key): value for key, value in kwargs.items()})

    return call
