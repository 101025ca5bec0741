"""Patches that keep a host's code inside the simulation.

They are installed once for a test, and act only on the thread that is running a host's code. pytest,
Hypothesis and other threads get the original functions.
"""
