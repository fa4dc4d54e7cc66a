"""Compares the failure report with a real control plane that loses a node, or drains one.

See docs/how-to/record-scenarios.md.
"""
