"""Mutation testing: run the zoo of mutants, monitor mutated rules, and measure rule coverage."""
