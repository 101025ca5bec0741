"""Render traces as interactive HTML pages."""
