"""Scripted runs: a test directs a scenario step by step, with verbs such as ``crash`` and ``partition``.

`cluster.Cluster` is the user's interface. The verbs belong to each model's `Description`, and expand to
ordinary actions, which `seatrial.checker.stepping` takes and checks. A verb that turns out to be impossible
is rewound, and takes no step. `staleness` refuses an assertion on an outdated view, and `story` writes a
failing run as a script. Start at `cluster`.
"""
