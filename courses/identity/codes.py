"""The alphabet of join codes and personal codes."""

ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789"
"""Base 32 without I, O, 0 and 1, which are misread from a projector. Eight symbols are 40 bits."""


def normalize_code(text: str) -> str:
    """The code as stored: upper case, without dashes and spaces."""
    return "".join(symbol for symbol in text.upper() if symbol.isascii() and symbol.isalnum())
