"""Explain a replayed trace in words that every renderer displays."""
