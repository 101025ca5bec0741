"""The properties of a whole cluster."""
