"""What `System` works out once: the peers in `wiring`, the fault `budgets`, and what a `crash` resets."""
