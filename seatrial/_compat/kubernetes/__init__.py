"""The Kubernetes controllers of release 0.1, which its traces need in order to replay.

`controllers` is a variant of today's rules. `patches` makes the argument ``as_released`` select it.
`scenario` gives scenarios a class that falls back to it for a trace that today's controllers cannot produce.
"""
