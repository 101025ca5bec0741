"""The parts of peers.py: `spaces` to search, `tools` to run, `targets` and `tables` of results."""
