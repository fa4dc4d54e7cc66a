"""The exception that actions raise when they refuse a request."""


class Refused(ValueError):
    """An action was refused. The text is a sentence for the page."""
