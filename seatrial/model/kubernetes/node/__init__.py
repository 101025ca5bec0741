"""Node components: the kubelet and kube-proxy.

The `kubelet` compares the pods in its latest list response with the node's pod sandboxes. It creates
and terminates sandboxes to match, and reports their status. The sandboxes are part of the kubelet's process
state but not of its memory: they survive a kubelet crash, and are lost only with the host. Properties about
what runs read the sandboxes, since etcd knows only what was last reported.

The `proxy` copies the Service's endpoints into its forwarding rules, and keeps them while it is partitioned.
"""
