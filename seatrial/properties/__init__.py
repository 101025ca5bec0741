"""The properties, scenarios and lemmas of the built-in models. `catalogue` registers them by name."""
