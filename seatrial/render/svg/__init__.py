"""Render a trace as a standalone SVG figure, for slides, papers and notebooks."""
