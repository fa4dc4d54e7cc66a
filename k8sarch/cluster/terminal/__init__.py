"""The terminal of the workstation: its shell, ssh, the tools of the machines, and kubeadm."""
