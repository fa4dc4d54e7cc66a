"""The instructor's console: the tab Live."""
