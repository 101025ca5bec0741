"""What `System` computes once: the fields that refer to peers, the fault budgets, and what a crash resets."""
