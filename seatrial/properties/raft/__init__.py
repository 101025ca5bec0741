"""Properties, scenarios, mutation tests and trace formatting for the Raft model."""
