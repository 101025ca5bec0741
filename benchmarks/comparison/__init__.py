"""The parts of benchmarks/peers.py: `spaces` to search, `tools` to run, `targets` and `tables` of results."""
