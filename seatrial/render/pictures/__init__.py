"""Draw states as SVG fragments, for figures and pages."""
