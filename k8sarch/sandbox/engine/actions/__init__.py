"""What people do to sandboxes besides commands: ask, undo, copy, share, and steer a class."""
