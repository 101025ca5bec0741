"""The article's claims about stacked and external etcd topologies and their cost."""

from seatrial.article.claim import Claim, always, never, some_run
from seatrial.article.evidence import kubernetes_properties as cluster
from seatrial.article.evidence import lemmas, subjects
from seatrial.article.evidence.kubernetes_scenarios import HOSTS, TOPOLOGY
from seatrial.properties.kubernetes import reachability
from seatrial.properties.lemmas import topology as topology_lemmas

STACKED_THREE = Claim(
    "stacked-three",
    "A stacked etcd topology requires at least three control-plane nodes.",
    reason="Three is the minimum that tolerates one failure. One or two nodes also work, but tolerate none.",
    as_said=(
        lemmas.stacked_takes_three,
        some_run(TOPOLOGY, reachability.pod_runs, control_planes=3, dead=1),
        never(TOPOLOGY, reachability.pod_runs, control_planes=2, dead=1),
    ),
    as_corrected=(
        some_run(TOPOLOGY, reachability.pod_runs, control_planes=2, dead=0),
        some_run(TOPOLOGY, reachability.pod_runs, control_planes=1, dead=0),
    ),
    about=(subjects.APISERVER_DOWN & subjects.MEMBER_DOWN & subjects.WRITE,),
)

STACKED_LOSES_BOTH = Claim(
    "stacked-loses-both",
    "In a stacked topology, losing a host loses both a control-plane node and an etcd member.",
    reason="By definition, both run on the same host and fail with it.",
    as_said=(
        always(HOSTS, cluster.a_dead_host_takes_both),
        some_run(HOSTS, cluster.a_dead_host_takes_one),
    ),
    as_corrected=(always(HOSTS, cluster.a_dead_host_takes_one, control_planes=2, members=3),),
    about=(subjects.CRASH,),
)

EXTERNAL_THREE_THREE = Claim(
    "external-three-three",
    "An external etcd topology requires at least three control-plane nodes and three etcd servers.",
    reason="Two control-plane nodes and three etcd servers tolerate the loss of any one host, because one surviving kube-apiserver is enough.",
    correction=(
        "etcd needs a majority, so three members is the minimum that tolerates a failure. The kube-apiservers need no majority, because each can serve every request. "
        "A third control-plane node helps only when two fail at once."
    ),
    quoted="The Kubernetes documentation calls for three control-plane nodes. Schedulers and controllers elect their leader through a lease stored in etcd, not by voting.",
    as_said=(
        lemmas.external_takes_three_and_three,
        never(TOPOLOGY, reachability.pod_runs, control_planes=2, members=3, dead=1),
    ),
    as_corrected=(
        lemmas.external_takes_two_and_three,
        topology_lemmas.two_and_three_tolerate_one_failure,
        topology_lemmas.third_control_plane_adds_nothing,
        some_run(TOPOLOGY, reachability.pod_runs, control_planes=2, members=3, dead=4),
    ),
    about=(subjects.APISERVER_DOWN & subjects.WRITE,),
    also_about=(subjects.MEMBER_DOWN & subjects.WRITE,),
)

EXTERNAL_DOUBLE_COST = Claim(
    "external-double-cost",
    "An external etcd topology requires twice as many servers as a stacked one.",
    reason="Only if you run as many control-plane nodes as etcd servers, such as 3 + 3. To tolerate one failure, 2 + 3 are enough, compared with 3 stacked hosts.",
    correction=(
        "Tolerating f failures requires 2f + 1 stacked hosts, or f + 1 control-plane nodes and 2f + 1 etcd servers: 3 versus 5 hosts for one failure, and 5 versus 8 for "
        "two. With 2f + 1 of each, the external topology uses twice as many hosts and tolerates no more failures."
    ),
    as_said=(lemmas.external_costs_twice,),
    under_condition=(lemmas.as_many_of_each_cost_twice,),
    as_corrected=(topology_lemmas.minimum_hosts_per_topology,),
)
