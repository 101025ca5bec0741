"""Proofs with Z3: lemmas that hold for every cluster size, and inductive invariants of protocols."""
