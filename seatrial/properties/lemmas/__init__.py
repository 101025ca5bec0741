"""Lemmas about quorums and failure tolerance, proved with Z3 for every cluster size."""
