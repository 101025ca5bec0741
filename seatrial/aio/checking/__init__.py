"""Decide whether a run has failed: by an invariant, an assertion, an exception or its clients' history."""
