"""Timed simulations of Raft, and exact calculations of availability and cost."""
