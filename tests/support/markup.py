"""Compare rendered HTML without depending on how its template is formatted."""

import re


def compact(html: str) -> str:
    """Collapse whitespace to single spaces, and remove it next to angle brackets."""
    return re.sub(r" ?([<>]) ?", r"\1", " ".join(html.split()))
