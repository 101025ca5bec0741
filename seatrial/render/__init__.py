"""Protocol-independent renderers for reports and traces, with one module or package per format."""

TRACE_FORMATS = ("markdown", "mermaid", "itf", "shiviz", "dot", "pytest", "html", "svg")
"""The formats of a trace, besides text and JSON: `seatrial.render.formats` loads their renderers."""

SUMMARY_FORMATS = ("text", "markdown", "svg")
"""The formats of the summary of a trace."""
