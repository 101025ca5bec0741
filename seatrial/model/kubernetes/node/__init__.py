"""Node components: the kubelet, the container runtime and kube-proxy."""
