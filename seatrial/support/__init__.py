"""Utilities that know nothing of models."""
