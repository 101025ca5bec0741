"""Turn reports and traces into text, pages and pictures. No renderer knows a protocol.

A trace file holds actions, not explanations. `seatrial.render.narration` replays it and builds a
`Narrative`: the steps, the fields that each changes, the messages in flight, and where the correct protocol
diverges from a mutant. The scenario supplies the words. Most renderers only arrange a narrative, so they
agree with each other; ITF and the regression test need values rather than words, and read the replay itself.

`formats` selects a renderer by name. `text`, `html` and `svg` are packages, and the other formats are one
module each. `html` and `svg` share `pictures`, `steps`, `bilingual` and `templating`, and neither imports the
other. `phrases` has the sentences that formats share, and `lines` wraps text.

Renderers return their output; the command line prints and saves it. A message made by `say` keeps its
template and arguments, so `language.localize` can translate it at the last moment. Text from a model or a
trace is untrusted, and each format escapes it in its own way.

This module imports nothing, so that ``--help`` can name the formats without loading Jinja.

``README.md`` specifies what the readers of each format can rely on.
"""

TRACE_FORMATS = ("markdown", "mermaid", "itf", "shiviz", "dot", "pytest", "html", "svg")
"""The formats of a trace, besides text and JSON: `seatrial.render.formats` loads their renderers."""

SUMMARY_FORMATS = ("text", "markdown", "svg")
"""The formats of the summary of a trace."""
