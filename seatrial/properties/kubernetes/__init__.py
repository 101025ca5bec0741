"""Properties, scenarios and trace descriptions for the Kubernetes model.

Start with `scenarios`. A whole cluster has too many states to exhaust, so each scenario asks one question of
the smallest cluster that can answer it. It combines a `Spec` from `clusters` with default bounds, properties
and mutation tests. `full_cluster` has every component at once.

Safety properties are grouped by subject: `store`, `access`, `pods`, `components` and `traffic`. They read
states and never call the rules, so a mutant cannot change what counts as correct. A property over several
processes declares a projection onto the fields that it reads, which lets engines memoize it. Witnesses
(`reachability`) and mutation tests guard against a vacuous pass: the interesting events must occur, unless
the scenario lists them in ``never``, and each mutant must be caught.

`display` describes runs and draws states. Users' properties read a `view`, and their scripts call the verbs
in `scripting`. `whole` has the same parts for the whole cluster. The messages of properties are stored in
traces, so `display.wording` rewords them for display instead of changing them.
"""
