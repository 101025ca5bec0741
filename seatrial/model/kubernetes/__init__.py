"""A model of a Kubernetes cluster: etcd, API servers, controllers, schedulers, kubelets and kube-proxy.

Start with `rules`, which holds every decision that the components make. Traces record the names of state,
event and message classes, their fields and their ``__str__`` output, so these must not change.
"""
