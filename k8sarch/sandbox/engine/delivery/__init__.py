"""Sends frames, verdicts and views to the connections of pages."""
