"""Faults for the whole class."""
