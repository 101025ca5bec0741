"""Shrink, save and show a failing run, and say what the runs have covered. Start at `report`."""
