"""Rejections that carry a hint (§5.3, last paragraphs): the feature ``fast-backtracking``.

Without a hint, a leader steps back by one entry for each rejection. `rules` decide what a follower sends and
what the leader makes of it, and `handlers` applies them around the handlers of basic Raft.
"""
