"""Differential tests: the same kubectl steps on a real control plane and on the simulated cluster.

docs/explanation/fidelity.md explains the method, and docs/how-to/record-scenarios.md the commands.
"""
