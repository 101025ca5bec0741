"""Deliberately buggy versions of Raft, used to test that the properties detect bugs.

Each mutant overrides one rule. Its docstring, which reports display, states the bug and its consequence.
``cites`` gives the violated part of the paper and any known reports of the bug.
"""
