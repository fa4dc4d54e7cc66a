"""Finds the recorded causes of anything in a cluster, and the consequences of a change.

Every sentence is built from facts of the journal and from the current state, and every link is a change of
the journal. Pods appear with their keys ("shop/web-7"); the caller can shorten them. See references.py for
how to refer to things.
"""

from .because import because
from .chain import chain
from .consequences import explain_consequences
from .context import UnknownReference, records_of
from .records import Records
from .references import OF_MAX, named_by
from .text import as_lines, format_brief

__all__ = [
    "OF_MAX",
    "Records",
    "UnknownReference",
    "because",
    "explain_consequences",
    "chain",
    "format_brief",
    "named_by",
    "as_lines",
    "records_of",
]
