"""Search Raft term by term, with any delay, loss and duplication of messages.

docs/development/term-search.md has the soundness argument. Comments cite its assumptions as A1 to A10.

- `plan` says which searches ``check`` runs, and `grid` generates their bounds.
- `search` explores rows of `nodes`, which are closed under the silent `steps` of one server. All are
  numbers, whose types are in `numbering`.
- `assumptions` and `symmetry` check what the argument needs of a mutant.
- `invariants` evaluates users' invariants, with `quantifiers` and `watched` to tell their form.
- `runs` turns a path of the search into runs of the plain model.
"""
