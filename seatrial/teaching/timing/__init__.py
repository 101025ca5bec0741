"""Time for the untimed models, for the running Raft and the timed studies.

`clock` schedules a model's own actions in a queue. `raft_time` decides when Raft's timers fire and its
messages arrive.
"""
