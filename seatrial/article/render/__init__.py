"""Render claims, answers and studies as text, Markdown, JSON and SVG charts."""
