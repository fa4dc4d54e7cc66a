"""Signing in, joining a class, merging learners, and exporting and deleting personal data."""
