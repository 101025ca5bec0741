"""How long a recovery takes with upstream's default timers. The model itself has no clock.

Each wait is a range of seconds. A recovery adds up its waits, as if none overlapped. The lower end of a
failover is 0, because the failed host may have led nothing, and a client may miss it.
"""

from math import ceil

from seatrial.core.incidents import Duration
from seatrial.model.kubernetes.whole.network import Endpoint

# etcd: --election-timeout, and ServerConfig.ReqTimeout. Raft waits for one to two election timeouts.
ELECTION_TIMEOUT = 1
ELECTION_ROUNDS = 2  # one split vote
REQUEST_TIMEOUT = 5 + 2 * ELECTION_TIMEOUT

# kube-apiserver: the keepalive of its etcd clients (storagebackend/factory/etcd3.go).
KEEPALIVE_TIME = 30
KEEPALIVE_TIMEOUT = 10

# AWS's network load balancer: HealthCheckIntervalSeconds, UnhealthyThresholdCount, HealthCheckTimeoutSeconds.
CLOUD_CHECK_INTERVAL = 30
CLOUD_FAILED_CHECKS = 2
CLOUD_CHECK_TIMEOUT = 10

# haproxy: DEF_CHKINTR and DEF_FALLTIME, and "timeout check" in kubeadm's High Availability Considerations.
CHECK_INTERVAL = 2
FAILED_CHECKS = 3
CHECK_TIMEOUT = 10

# kube-vip: --leaseDuration and --leaseRetry.
VIP_LEASE_DURATION = 15
VIP_RETRY_PERIOD = 2

# keepalived: a backup takes over after three advertisements (advert_int) and a skew of up to one more.
VRRP_TAKEOVER = 4

# k3s: an agent checks every second that its tunnel to a server is up, which waits for remotedialer's pings.
AGENT_CHECK_INTERVAL = 1
TUNNEL_TIMEOUT = 60

# Kubernetes: RecommendedDefaultLeaderElectionConfiguration, and JitterFactor of client-go.
LEASE_DURATION = 15
RETRY_PERIOD = 2
JITTER_FACTOR = 1.2

# kube-controller-manager: --node-monitor-grace-period, --node-monitor-period and --node-eviction-rate.
OLD_GRACE_PERIOD = 40
GRACE_PERIOD = 50
MONITOR_PERIOD = 5
SECONDS_PER_EVICTED_NODE = 10

# The kubelet renews its lease of 40 seconds after nodeLeaseRenewIntervalFraction of it, with 4% of jitter.
RENEWAL_INTERVAL = 10.4

POD_START_ALLOWANCE = 10
"""Not a timer: the time assumed for binding and starting a pod whose image is on the node."""


def _takeover(name: str, lease_duration: int, retry_period: int) -> Duration:
    """Return how long a standby may need to take over a lease. `name` identifies the timer in reports.

    The standby may see the last renewal one retry late, and the expiry too.
    """
    longest_retry = retry_period * (1 + JITTER_FACTOR)
    return Duration(0, ceil(lease_duration + 2 * longest_retry), (name,))


NO_WAIT = Duration(0, 0, ())

ETCD_FAILOVER = Duration(0, ELECTION_ROUNDS * 2 * ELECTION_TIMEOUT + REQUEST_TIMEOUT, ("election",))
"""The time until etcd serves again: an election, and the timeout of a request to the lost member."""

ETCD_KEEPALIVE = Duration(0, KEEPALIVE_TIME + KEEPALIVE_TIMEOUT, ("keepalive",))
"""The time until an API server drops its connections to a silent external member, even to a follower."""

HEALTH_CHECK = Duration(0, FAILED_CHECKS * (CHECK_INTERVAL + CHECK_TIMEOUT), ("health-check",))

ENDPOINT_FAILOVER = {
    Endpoint.RELIABLE: Duration(
        0, CLOUD_FAILED_CHECKS * CLOUD_CHECK_INTERVAL + CLOUD_CHECK_TIMEOUT, ("health-check",)
    ),
    Endpoint.BALANCER: HEALTH_CHECK,
    Endpoint.VIP: _takeover("vip-lease", VIP_LEASE_DURATION, VIP_RETRY_PERIOD),
    Endpoint.FIXED: NO_WAIT,
    Endpoint.PER_NODE: Duration(0, TUNNEL_TIMEOUT + AGENT_CHECK_INTERVAL, ("tunnel",)),
    Endpoint.KEEPALIVED: Duration(0, VRRP_TAKEOVER, ("vrrp",)) + HEALTH_CHECK,
}
"""For each kind of API endpoint, the time until no client is sent to a lost API server."""

LEADER_FAILOVER = _takeover("leader-lease", LEASE_DURATION, RETRY_PERIOD)
"""The time until another scheduler and another controller manager lead."""

POD_START = Duration(0, POD_START_ALLOWANCE, ("pod-start",))

NODE_DETECTION = Duration(
    OLD_GRACE_PERIOD - ceil(RENEWAL_INTERVAL), GRACE_PERIOD + 2 * MONITOR_PERIOD, ("node-grace-period",)
)
"""The time until the node lifecycle controller notices a lost node.

The grace period runs from the last renewal of the node's lease. Both that renewal and the expiry may be seen
one monitor period late.
"""


def replacement(toleration: int, lost_nodes: int) -> Duration:
    """Return the time until the pods of lost nodes run elsewhere, while the control plane works."""
    tainting = Duration(0, lost_nodes * SECONDS_PER_EVICTED_NODE, ("eviction-rate",))
    return NODE_DETECTION + tainting + Duration(toleration, toleration, ("toleration",)) + POD_START
