"""The generator is deterministic, and its default seeds cover what the audit models."""

import json
import math
import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT))

from conformance.generator import DEFAULT_SEEDS, FAILURES, generate
from conformance.manifests import ZONE
from conformance.traits import TRAITS

SCENARIOS = [generate(seed) for seed in DEFAULT_SEEDS]
MANIFESTS = [json.dumps([item.nodes, item.prerequisites, item.workloads, item.added]) for item in SCENARIOS]

FRAGMENTS = [
    *('"DELETE"', '"pods/eviction"', '"pods/binding"', '["nodes"]', '"failurePolicy": "Ignore"'),
    *('"LimitRange"', '"CSINode"', '"ephemeral"', '"ReadWriteMany"'),
    *(f'"kind": "{kind}"' for kind in ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job")),
    *('"priorityClassName": "medium"', '"name": "urgent"', '"backoffLimit": 0', '"podReplacementPolicy"'),
    *('"name": "solo"', '"name": "etcd-cp3"', '"OrderedReady"', '"Parallel"', '"never-ready"'),
    *(
        '"initContainers"',
        '"restartPolicy": "Always"',
        '"limits"',
        '"hostPort"',
        '"priorityClassName": "high"',
    ),
    *('"nodeSelector"', '"nodeAffinity": {"requiredDuring', '"podAffinity"', '"podAntiAffinity"'),
    *('"namespaces"', '"namespaceSelector"', '"key": "dedicated"', '"unschedulable"'),
    '"node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}',
    *('"maxSkew": 2', '"minDomains"', '"nodeTaintsPolicy": "Honor"', '"nodeAffinityPolicy": "Ignore"'),
    *('"matchLabelKeys"', '"csi"', '"local"', '"volumeClaimTemplates"'),
    *('"minAvailable"', '"maxUnavailable"', '%"', '"AlwaysAllow"', '"selector": {"matchLabels": {"tier"'),
]


def overlapping_budgets(scenario):
    budgets = [item for item in scenario.workloads if item["kind"] == "PodDisruptionBudget"]
    for item in scenario.workloads:
        labels = item["spec"].get("template", item)["metadata"].get("labels", {})
        matching = [
            budget
            for budget in budgets
            if budget["metadata"]["namespace"] == item["metadata"]["namespace"]
            and budget["spec"]["selector"]["matchLabels"].items() <= labels.items()
        ]
        if len(matching) > 1:
            return True
    return False


SITUATIONS = {
    "one node lost": lambda s: len(s.lost_nodes) == 1,
    "several nodes lost": lambda s: len(s.lose) > 1,
    "a zone lost": lambda s: any(target.startswith("zone=") for target in s.lose),
    "one drain": lambda s: len(s.drain) == 1,
    "several drains": lambda s: len(s.drain) > 1,
    "a rolling drain": lambda s: s.rolling,
    "a quota in a drain": lambda s: s.quota and s.drain,
    "a quota of objects in a loss": lambda s: s.quota and s.quota.resource == "count/pods" and s.lose,
    "quorum lost": lambda s: 2 * len({*s.lost_nodes} & {*s.etcd_nodes}) > len(s.etcd_nodes),
    "one of three members lost": lambda s: (
        (len({*s.lost_nodes} & {*s.etcd_nodes}), len(s.etcd_nodes)) == (1, 3)
    ),
    "a managed control plane": lambda s: not s.etcd_nodes,
    "no zones": lambda s: all(ZONE not in node["metadata"]["labels"] for node in s.nodes),
    "a deleted PriorityClass": lambda s: s.deleted,
    "an unready pod": lambda s: s.failing,
    "overlapping budgets in a drain": lambda s: s.drain and overlapping_budgets(s),
}


@pytest.mark.slow
def test_a_seed_determines_the_scenario_under_any_hash_seed():
    program = "from conformance.generator import *; print([generate(seed) for seed in DEFAULT_SEEDS])"
    for hash_seed in ("1", "2"):
        environment = os.environ | {"PYTHONHASHSEED": hash_seed}
        printed = subprocess.check_output(
            [sys.executable, "-c", program], cwd=ROOT, env=environment, text=True
        )
        assert f"{SCENARIOS}\n" == printed


def test_there_are_at_least_60_different_clusters():
    assert len(set(MANIFESTS)) == len(MANIFESTS) >= 60


def test_every_failure_meets_every_trait():
    assert 1 == math.gcd(len(FAILURES), len(TRAITS))


@pytest.mark.slow
@pytest.mark.parametrize("fragment", FRAGMENTS)
def test_default_seeds_cover_a_feature(fragment):
    assert any(fragment in text for text in MANIFESTS)


@pytest.mark.parametrize("situation", SITUATIONS)
def test_default_seeds_cover_a_situation(situation):
    assert any(map(SITUATIONS[situation], SCENARIOS))


def test_every_scenario_has_one_failure_of_existing_nodes():
    for scenario in map(generate, range(500)):
        assert bool(scenario.lost_nodes) != bool(scenario.drain)
        assert set(scenario.drain) <= {node["metadata"]["name"] for node in scenario.nodes}
