"""The sandboxes in memory and their clocks. This layer uses no database and no event loop."""
