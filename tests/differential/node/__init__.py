"""Compares the simulated worker with a real kubelet, containerd and systemd in a virtual machine.

See docs/how-to/record-scenarios.md.
"""
