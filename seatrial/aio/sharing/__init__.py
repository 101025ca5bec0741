"""Notice global variables through which the hosts of a test share state, as real machines cannot."""
