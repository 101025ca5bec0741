"""Which API servers a client can reach. Scripts, views and recovery checks all ask this one function."""

from collections.abc import Collection, Sequence

from seatrial.model.kubernetes.spec import host_of
from seatrial.model.kubernetes.whole.network import Network, is_local


def reachable_hosts(
    network: Network, client: str, control_hosts: Collection[str], pool: Sequence[str]
) -> list[str]:
    """Return the control-plane hosts at which a client's requests can arrive, whether or not they work.

    Args:
        network: The links, and the server that the client is pinned to.
        client: A kubelet, a kube-proxy, or a user outside the cluster who does not name a host.
        control_hosts: The hosts that have an API server.
        pool: Those behind the API endpoint.
    """
    own = host_of(client)
    if own in control_hosts and is_local(client, own, network.endpoint):
        hosts = [own]
    elif own and network.endpoint.is_distributed:
        hosts = list(control_hosts)
    else:
        hosts = [host for host in pool if host == network.choice_of(own)] or list(pool)
    return [host for host in hosts if network.carries(client, host)]
