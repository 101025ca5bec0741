"""Observe the calls of a protocol's rules."""
