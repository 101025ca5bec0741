"""The Raft cluster that runs by itself in ``seatrial play raft``.

`timeline` runs the model on a clock, and keeps every step so that it can rewind.
`moves` has the player's interventions, and `saving` turns a run into a trace or a test. `page` sends short
stretches of `frames` to ``running.js``, which only draws them.
"""
