"""The objects and requests of the Kubernetes API."""
