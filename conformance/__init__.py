"""Compare seatrial's predictions with a real Kubernetes control plane.

See conformance/README.md.
"""
