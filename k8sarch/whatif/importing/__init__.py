"""Turns manifests and exports into the spec of a cluster. `application.py` has the steps in order."""
