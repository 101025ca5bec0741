"""Patches that keep a host's code inside the simulation.

They are installed once for a test, and act only on the thread that is running a host's code. pytest,
Hypothesis and other threads get the original functions.

Start at `sandbox`, which installs them, and at `patches`, which explains how. Most functions here that begin
with the parameters ``loop, original`` are replacements: they get the running host's event loop and the
original function, followed by the caller's arguments.
"""
