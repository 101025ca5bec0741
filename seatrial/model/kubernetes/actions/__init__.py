"""The events, faults and actions of the Kubernetes model."""
