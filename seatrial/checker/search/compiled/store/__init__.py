"""Storage for a search's visited set, frontier and predecessors, in memory or on disk."""
