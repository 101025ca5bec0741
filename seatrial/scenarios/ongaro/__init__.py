"""The scenario for comparing state counts with TLC. Its parameters mirror TLC's, and it has no mutants."""
