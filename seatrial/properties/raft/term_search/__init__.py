"""Search Raft term by term, with any delay, loss and duplication of messages.

docs/development/term-search.md has the soundness argument. Comments cite its assumptions as A1 to A9.

- `plan` says which searches ``check`` runs.
- `search` explores rows of `nodes`, which are closed under the silent `steps` of one server.
- `assumptions` and `symmetry` check what the argument needs of a mutant.
- `runs` turns a path of the search into runs of the plain model.
"""
