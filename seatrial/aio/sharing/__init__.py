"""Notice global variables through which the hosts or the runs of a test share state."""
