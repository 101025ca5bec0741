"""For each built-in mutant, the parameters that expose its bug in a whole cluster, or why none do.

``tests/scenarios/test_cluster_mutants.py`` follows every entry on both topologies.
"""

from collections.abc import Mapping

from seatrial.core.mutant_settings import MutantSettings
from seatrial.scenarios.kubernetes.parameters import MUTANTS
from seatrial.support.text import say

_INTRUSION = MutantSettings({"intrusions": 1}, is_default=True)
_RESTORE = MutantSettings({"restores": 1}, is_default=True)
_SCALING = MutantSettings({"operations": 2})
_STATEFUL_SET = MutantSettings({"stateful-replicas": 1, "operations": 2})

_RAFT_DECIDES = MutantSettings(obstacle=say("its etcd runs on Raft, whose own rules replace the mutated one"))
_NOT_MODELLED = MutantSettings(obstacle=say("it leaves out the step that the mutant changes"))
_NO_PROPERTY = MutantSettings(obstacle=say("it does not check the property that the mutant violates"))
_RARE = MutantSettings(obstacle=say("its searches rarely reach the state in which the mutant does harm"))

EXTERNAL: Mapping[str, MutantSettings] = {
    # The default faults expose all that have no entry below.
    **dict.fromkeys(MUTANTS, MutantSettings()),
    "no-authoriser": _INTRUSION,
    "one-certificate-for-all": _INTRUSION,
    "restore-keeps-later-writes": _RESTORE,
    "bind-without-precondition": _SCALING,
    "delete-the-oldest": _SCALING,
    "forget-assumed": _SCALING,
    "ignore-room": _SCALING,
    "keep-what-is-marked": _SCALING,
    "reuse-address-early": _SCALING,
    "serve-from-the-ending": _SCALING,
    "create-over": _STATEFUL_SET,
    "evict-by-force": _STATEFUL_SET,
    "remove-without-kubelet": _STATEFUL_SET,
    "report-end-early": _STATEFUL_SET,
    "stick-to-last": MutantSettings({"user-pods": 2, "stops": 2}),
    "anyone-may-lead": _RAFT_DECIDES,
    "forgets-in-crash": _RAFT_DECIDES,
    "write-on-one-disk": _RAFT_DECIDES,
    "restore-under-kubelets": _NOT_MODELLED,
    "store-open-to-all": _NOT_MODELLED,
    "trust-cache-after-restart": _NOT_MODELLED,
    "watch-skips-one": _NOT_MODELLED,
    "count-excluded-nodes": MutantSettings(
        obstacle=say("none of its nodes is excluded from disruption checks")
    ),
    "forget-deletion": _NO_PROPERTY,
    "forget-expected": _NO_PROPERTY,
    "keep-no-execute": _NO_PROPERTY,
    "outlive-the-lease": _NO_PROPERTY,
    "restore-under-apiservers": _NO_PROPERTY,
    "delete-the-newest": _RARE,
    "no-admission": _RARE,
    "read-without-quorum": _RARE,
    "take-name-for-pod": _RARE,
}

STACKED: Mapping[str, MutantSettings] = {
    **EXTERNAL,
    "first-endpoint-only": MutantSettings(
        obstacle=say("each API server uses only the etcd member on its own host")
    ),
}
