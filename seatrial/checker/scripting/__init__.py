"""Scripted runs. `cluster` is the user's interface, `run` takes the steps, and `bounds` keeps bounds away."""
