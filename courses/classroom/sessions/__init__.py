"""The sessions of a class, and their summaries."""
