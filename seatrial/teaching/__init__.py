"""Material for teaching: the interactive play page and its server, the trace gallery, and the course."""
