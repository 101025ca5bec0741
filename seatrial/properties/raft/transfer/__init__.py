"""The properties of Raft with leadership transfer.

A transfer only starts an ordinary election, so a bug in it costs availability and cannot violate the safety
properties of basic Raft. `properties` therefore states what a transfer promises: its target is up to date,
needs no pre-vote, and is not made a follower again by the old leader.
"""
