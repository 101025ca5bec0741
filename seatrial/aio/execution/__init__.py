"""Draw a plan from a seed, and run it. Start at `run`."""
