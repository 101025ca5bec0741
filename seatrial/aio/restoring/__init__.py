"""Restore a program's global variables before each run. Start at `module_state`."""
