"""Turn a user's property function into the properties that the engines check.

`binding` decides which processes it takes, and `preflight` which it may read. `properties` makes it depend on
as few processes as possible. `checks` memoizes it by its `footprint`, the fields that it has read so far.
`predicate` calls it on read-only `views`, and `results` decides what its result means.
"""
