"""Fact-check an introductory article on Kubernetes and Raft, and answer cluster operators' questions."""
