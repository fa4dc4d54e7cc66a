"""systemd, which starts containerd and the kubelet from their unit files."""
