"""Mutants of the Kubernetes model: deliberate implementation bugs and operator errors.

Each is a subclass that overrides one rule. It cites a bug report or the documentation that it contradicts.
"""
