"""Runs the sandboxes in the event loop, and opens, saves and unloads them."""
