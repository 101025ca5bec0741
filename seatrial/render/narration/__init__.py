"""Explain a replayed trace in words that every renderer displays.

`narrator` runs the trace again and builds a `Narrative`: one moment per state, where moment k follows step k,
and one flight per copy of a message. The model's words come from its `Description`, and sentences stay
translatable. Renderers lay out a narrative, so all formats tell the same story. For a mutant, `divergence`
runs the correct protocol on the same actions to find where the two part.

A summary has two stages. `slicing` drops the steps that the outcome does not depend on, and `summary` groups
the rest into phases. Steps keep their numbers, and the effort is counted in steps rather than seconds, so
every machine gets the same summary.

Nothing here changes a trace or its id. Start at `narrative`.
"""
