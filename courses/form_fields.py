"""Validation that the forms of several features share."""

import unicodedata

from django import forms
from django.utils.translation import gettext_lazy as _

# A reference to a thing in a cluster, such as nodes/worker-2, pods/shop/web-1 or change/812.
REFERENCE = r"^[A-Za-z0-9][A-Za-z0-9:@|._/-]*$"


def printable_text(text: str) -> str:
    """`text` with single spaces. Refuses invisible characters and those that change the direction of writing,
    and text without any letter or digit.
    """
    if any(unicodedata.category(symbol) in {"Cc", "Cf", "Cs", "Co", "Cn"} for symbol in text):
        raise forms.ValidationError(_("Use only visible letters, digits and symbols."))
    text = " ".join(text.split())
    if not any(symbol.isalnum() for symbol in text):
        raise forms.ValidationError(_("Use at least one letter or digit."))
    return text


def optional_printable_text(text: str) -> str:
    """Like `printable_text`, but a blank text becomes ""."""
    return printable_text(text) if text.strip() else ""
