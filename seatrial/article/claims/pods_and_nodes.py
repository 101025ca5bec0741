"""The article's claims about pods and nodes."""

from seatrial.article.claim import Claim, always, never, some_run
from seatrial.article.evidence import kubernetes_properties as cluster
from seatrial.article.evidence import subjects
from seatrial.article.evidence.kubernetes_scenarios import ADDRESSES, NODE
from seatrial.article.evidence.outages import REBUILT
from seatrial.properties.kubernetes import pods, reachability

POD_ADDRESS = Claim(
    "pod-address",
    "A pod gets its own IP address when it is created, and pods use these addresses to communicate.",
    reason=("Only pods without hostNetwork have their own address; the others share the node's. Also, a pod gets its address when it starts on a node, not when it is created."),
    correction=(
        "Pods with hostNetwork share their node's address. All other running pods have distinct addresses. A pod has no address yet when it is created or bound to a node. "
        "After it terminates, its address may be reused, so an address does not identify a pod."
    ),
    as_said=(always(REBUILT, pods.addresses_unique, host_network=1),),
    under_condition=(
        always(ADDRESSES, pods.addresses_unique),
        some_run(NODE, cluster.service_leads_to_pod),
    ),
    as_corrected=(
        some_run(ADDRESSES, cluster.address_reused),
        some_run(NODE, cluster.bound_without_address),
    ),
    about=(subjects.POD_START,),
    also_about=(subjects.POD_END & subjects.POD_CREATION, subjects.BINDING),
)

NODE_PARTS = Claim(
    "node-parts",
    "Every node needs a kubelet, a container runtime and a kube-proxy.",
    reason="Pods run without kube-proxy. Only Services need it.",
    correction=("Without a kubelet or a container runtime, a pod can be bound to the node but never runs. Without kube-proxy it runs, but no Service routes to it."),
    quoted="A network plugin such as Cilium can replace kube-proxy.",
    as_said=(
        never(NODE, reachability.pod_runs, kubelet=0),
        never(NODE, reachability.pod_runs, runtime=0),
        never(NODE, reachability.pod_runs, proxy=0),
    ),
    under_condition=(
        some_run(NODE, cluster.service_leads_to_pod),
        never(NODE, cluster.service_leads_to_pod, kubelet=0),
        never(NODE, cluster.service_leads_to_pod, runtime=0),
        never(NODE, cluster.service_leads_to_pod, proxy=0),
    ),
    as_corrected=(
        some_run(NODE, reachability.pod_bound, kubelet=0),
        some_run(NODE, reachability.pod_bound, runtime=0),
    ),
    about=(subjects.BINDING & subjects.POD_START,),
)
