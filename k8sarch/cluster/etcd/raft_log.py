"""The Raft log of one member.

Indexes start at 1. Committed entries are never overwritten. A compacted log still knows the term of the last
entry that it removed.
Source: Raft paper, sections 5.3 and 7; etcd raft `log.go`.
"""

from .messages import Entry


class RaftLog:
    """Entries `offset` + 1 … `last_index`; those up to `commit` are committed."""

    __slots__ = ("offset", "offset_term", "entries", "last_index", "commit")

    def __init__(
        self, offset: int = 0, offset_term: int = 0, entries: tuple[Entry, ...] | list[Entry] = ()
    ) -> None:
        self.offset = offset
        self.offset_term = offset_term
        self.entries = list(entries)
        self.last_index = offset + len(self.entries)  # 0 when there never was an entry
        self.commit = offset

    @property
    def last_term(self) -> int:
        """The term of the newest entry, or 0 when there never was one."""
        return self.entries[-1].term if self.entries else self.offset_term

    def term_at(self, index: int) -> int | None:
        """The term of the entry at `index`; 0 for index 0; None when the entry is compacted or does not
        exist."""
        if self.offset < index <= self.last_index:
            return self.entries[index - self.offset - 1].term
        return self.offset_term if index == self.offset else None

    def entry(self, index: int) -> Entry:
        """The entry at `index`, which must exist."""
        return self.entries[index - self.offset - 1]

    def slice(self, first: int, last: int) -> tuple[Entry, ...]:
        """The entries `first` … `last`, or as many of them as exist. `first` must not be compacted."""
        assert first > self.offset, f"entry {first} is compacted, the log begins after {self.offset}"
        return tuple(self.entries[first - self.offset - 1 : last - self.offset])

    def is_up_to_date(self, last_index: int, last_term: int) -> bool:
        """Whether a log with this last entry is at least as up to date as ours (paper, 5.4.1)."""
        return (last_term, last_index) >= (self.last_term, self.last_index)

    def put(self, entries: tuple[Entry, ...]) -> list[Entry]:
        """Append `entries` after the entry that precedes them, and return the entries that they replaced."""
        first = entries[0].index
        assert self.commit < first <= self.last_index + 1, (
            f"entries from {first} would overwrite commit {self.commit} or leave a gap from {self.last_index}"
        )
        place = first - self.offset - 1
        dropped = self.entries[place:]
        self.entries[place:] = entries
        self.last_index = entries[-1].index
        return dropped

    def last_not_after(self, index: int, term: int) -> int:
        """The last index up to `index` whose term is not above `term`: the latest entry on which two logs can
        agree.

        Does not go back beyond the last compaction.
        """
        index = min(index, self.last_index)
        while index > self.offset and self.entries[index - self.offset - 1].term > term:
            index -= 1
        return index

    def compact(self, index: int) -> None:
        """Remove the entries up to `index`, which must be committed."""
        if index <= self.offset:
            return
        assert index <= self.commit, f"entry {index} is not committed (commit {self.commit})"
        term = self.entries[index - self.offset - 1].term
        del self.entries[: index - self.offset]
        self.offset, self.offset_term = index, term

    def restore(self, index: int, term: int) -> None:
        """Replace the whole log by a snapshot that covers the entries up to `index`."""
        assert index > self.commit, f"a snapshot at {index} would take commit {self.commit} back"
        self.offset, self.offset_term, self.entries = index, term, []
        self.last_index = self.commit = index
