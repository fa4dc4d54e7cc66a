"""Teaches the architecture of Kubernetes with a simulated cluster."""

__version__ = "1.1.0"
