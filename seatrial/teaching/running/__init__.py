"""The Raft cluster that runs by itself in ``seatrial play raft``, and the player of Raft's traces.

`timeline` runs the model from a `setup`, on the clock of `timers` or along a trace, and can rewind.
`moves` has the player's interventions, and `saving` turns a run into a trace or a test. `page` sends short
stretches of `frames` to ``running.js``, which only draws them, and keeps the run in its `address`.
`html` renders the page.
"""
