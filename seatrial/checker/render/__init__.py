"""Protocol-independent renderers for reports and traces, with one module or package per format."""

TRACE_FORMATS = ("markdown", "mermaid", "itf", "shiviz", "dot", "pytest", "html")
"""The formats of a trace, besides text and JSON: `seatrial.checker.render.formats` loads their renderers."""
