"""Shrink, save and show a failing run, and summarize the coverage of all runs. Start at `report`."""
