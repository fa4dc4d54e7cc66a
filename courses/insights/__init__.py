"""The Overview of a class, with its detail pages. docs/how-to/insights.md has the rules."""
