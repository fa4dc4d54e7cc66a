"""The sandboxes of this process, in five layers: actions, jobs, host, delivery and core. Each layer imports
only those after it."""
