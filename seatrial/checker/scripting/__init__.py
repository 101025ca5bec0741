"""Scripted runs: a test directs a scenario step by step, with verbs such as ``crash`` and ``partition``.

`cluster.Cluster` is the user's interface. The verbs belong to each model's `Description`, and expand to
ordinary actions. `run` takes those on the fuzzer's `Execution`, which checks the safety properties after
every step. A verb that turns out to be impossible is rewound, and takes no step.

A script should not have to state bounds, so it runs on a system without them. But fault budgets also decide
which actions exist, so `bounds` starts them high, and `run` rebuilds the system with larger ones when they
are used up. A larger budget must never disable an earlier step. A saved trace gets the smallest bounds that
it needs. Start at `cluster`.
"""
