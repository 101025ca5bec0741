"""The parts of benchmarks/peers.py: `spaces` to search, `tools` that search them, `tables` of results."""
