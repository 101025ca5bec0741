"""Compare seatrial's predictions with a real Kubernetes control plane.

See docs/development/conformance.md.
"""
