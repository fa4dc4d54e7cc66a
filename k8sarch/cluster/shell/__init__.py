"""A simulated shell and the commands of a container. Nothing here runs on the host."""
