"""What the packages and kubeadm install: files and API objects, as plain data."""
