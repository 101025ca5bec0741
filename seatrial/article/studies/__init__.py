"""Timed simulations of Raft, and exact calculations of availability and cost.

The model has no time. `seatrial.teaching.timing` adds it from outside. Every step goes through `System.step`,
so a study measures the protocol that the checker verifies, and a timed run replays without a clock.

Time is in whole microseconds, and each trial's generator is derived from the seed, its row and its number. A
result therefore depends neither on the machine nor on which other trials are run. `heartbeats` and `writes`
measure quantities that also have exact formulas, which checks the simulation. Start at `study`.
"""
