"""The properties of the Kubernetes models.

Safety properties are grouped by subject: `store`, `access`, `pods`, `components` and `traffic`. They read
states and never call the rules, so a mutant cannot change what counts as correct. A property over several
processes declares a projection onto the fields that it reads, which lets engines memoize it. The witnesses in
`reachability` guard against a vacuous pass. Users' properties read a `view`.

Stored traces record violation messages, so reword them in `seatrial.scenarios.kubernetes.display.wording`.
"""
