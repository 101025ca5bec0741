"""Exhaustive state-space search.

`reference` is a plain breadth-first search that specifies the behaviour of `compiled`, the fast engine.
`engines` selects between them, and `verdict` defines their limits and results. `inspection` evaluates safety
properties for every engine; `liveness` checks liveness properties on the finished state graph.
"""
