"""Raft's earlier rules of membership, on which old traces and links replay. Never correct them."""
