"""The alphabet of join codes, start codes and personal codes."""

import secrets

ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789"
"""Base 32 without I, O, 0 and 1, which are misread from a projector. Eight symbols are 40 bits."""


def generate_code(length: int) -> str:
    return "".join(secrets.choice(ALPHABET) for _position in range(length))


def normalize_code(text: str) -> str:
    """The code as stored: upper case, without dashes and spaces."""
    return "".join(symbol for symbol in text.upper() if symbol.isascii() and symbol.isalnum())
