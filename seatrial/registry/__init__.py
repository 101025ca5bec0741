"""Find scenarios and users' modules by name."""
