"""The steps that the rules of Raft (`raft.py`) return and a member (`member.py`) executes.

Steps are executed in order. After a Save, Store or StoreSnapshot, all later steps, including those of later
plans, wait until the data is on the disk.
"""

from ..kernel.journal import Causes, Fact
from ..kernel.structs import struct
from .messages import Entry, Snapshot


@struct
class Save:
    """Write to disk: the term, and the member that we voted for in it ("" for none)."""

    term: int
    voted_for: str


@struct
class LogBegin:
    """Only on disk, in a log that was compacted: the entries that follow begin after the entry (`index`,
    `term`)."""

    index: int
    term: int


@struct
class Store:
    """Write to disk: these entries, replacing all entries from the index of the first one on, and the commit
    index."""

    entries: tuple[Entry, ...]
    commit: int


@struct
class StoreSnapshot:
    """Write to disk: this snapshot, replacing the log."""

    snapshot: Snapshot


@struct
class Send:
    """Send a message. `because` None means the causes of the event that produced this plan."""

    to: str
    message: object
    because: Causes | None = None


@struct
class Confirm:
    """Our own entries up to `index` are on our disk. Count them for the majority of `term`."""

    index: int
    term: int


@struct
class Apply:
    """The entries up to `index` are committed. Apply them to the store."""

    index: int


@struct
class Restore:
    """Replace the content of the store by this snapshot."""

    snapshot: Snapshot


@struct
class Listen:
    """Restart the election timer; with `fresh`, with a new random time-out."""

    fresh: bool = False


@struct
class Beat:
    """We are the leader: start the heartbeat timer and stop the election timer."""


@struct
class Record:
    """Record `fact`. Its causes are the silence of the members `silent` if there are any, else the causes of
    this plan and `also`. The fact is the cause of the following steps."""

    fact: Fact
    silent: tuple[str, ...] = ()
    also: tuple[int, ...] = ()


@struct
class Answer:
    """Our own read `number` may be served once the entry `index` is applied."""

    number: int
    index: int


Step = Save | Store | StoreSnapshot | Send | Confirm | Apply | Restore | Listen | Beat | Record | Answer

LISTEN, LISTEN_FRESH, BEAT = Listen(), Listen(fresh=True), Beat()
