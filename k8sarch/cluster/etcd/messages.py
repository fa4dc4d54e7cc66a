"""The messages between members of etcd, and between a member and its clients.

Messages are never modified. A client numbers its requests (`id`) and watches (`watch_id`), and every answer
carries that number. Keys are text, values are opaque. A range of keys is [key, end); an empty `end` means the
single key.
Source: etcd `api/etcdserverpb/rpc.proto` and raft `raftpb/raft.proto`. The messages between members are named
as in the Raft paper.

There is only what the API server and etcdctl need: a transaction compares the three revisions for equality,
and there are no leases, nested transactions or watch filters.
"""

from typing import Any

from ..kernel.journal import Causes
from ..kernel.structs import struct

# Between members


@struct
class Command:
    """The content of a log entry: the `request` of a client of the member `origin`, which identifies it by
    `number`. `cost`: the maximum size of what it writes, in bytes."""

    origin: str
    number: int
    request: "Txn | Compact | Alarm | MemberChange"
    cost: int = 0


@struct
class Entry:
    """One entry of the log. `because` are the causes of its proposal. `command` is None for the empty entry
    of a new leader."""

    index: int
    term: int
    because: Causes
    command: Command | None


@struct
class Member:
    """`name`: empty until it has started. `address`: of the process that `peer_url` leads to."""

    id: int
    name: str
    peer_url: str
    address: str
    is_learner: bool = False


@struct
class Snapshot:
    """The content of the store after the entries up to `index` (see `mvcc.Store.frozen`)."""

    index: int
    term: int
    content: tuple[Any, ...]
    members: tuple[Member, ...] = ()


@struct
class PreVoteRequest:
    """From a member that hears no leader, to all: "would you vote for me in this term?" No member's term
    changes."""

    term: int
    last_log_index: int
    last_log_term: int


@struct
class PreVoteReply:
    """`term` is the requested term if the vote is granted, else the term of the answering member."""

    term: int
    granted: bool


@struct
class VoteRequest:
    """From a candidate to all members. A member grants at most one vote per term. `is_transfer`: the leader
    has asked for this election."""

    term: int
    last_log_index: int
    last_log_term: int
    is_transfer: bool = False


@struct
class TimeoutNow:
    """From the leader to its successor, which has all entries: stand for election at once."""

    term: int


@struct
class VoteReply:
    """The answer. It is sent after the vote is on the voter's disk."""

    term: int
    granted: bool


@struct
class Heartbeat:
    """From the leader to each follower, every 100 ms. `commit` does not exceed what the follower is known to
    have. `round` numbers the leader's checks that it still leads, which reads need (0: none so far)."""

    term: int
    commit: int
    round: int


@struct
class HeartbeatReply:
    """From a follower to the leader: it still follows and has received the check `round`."""

    term: int
    round: int


@struct
class AppendEntries:
    """From the leader to a follower: `entries` follow the entry (`previous_index`, `previous_term`). All
    entries up to `commit` are committed."""

    term: int
    previous_index: int
    previous_term: int
    entries: tuple[Entry, ...]
    commit: int


@struct
class AppendReply:
    """Accepted: the follower's log matches the leader's up to `index` and is on its disk. Refused: the
    follower lacks the entry at `index`; the leader should try after `hint_index`, where the follower's entry
    has `hint_term`."""

    term: int
    index: int
    accepted: bool
    hint_index: int = 0
    hint_term: int = 0


@struct
class InstallSnapshot:
    """From the leader to a follower that needs entries which the leader no longer has."""

    term: int
    snapshot: Snapshot


@struct
class Forward:
    """From a member to the leader: append this command to the log."""

    command: Command


@struct
class ReadIndexRequest:
    """From a member to the leader: which entry must be applied before a linearizable read?"""

    number: int


@struct
class ReadIndexReply:
    """The answer of the leader, after a majority has confirmed that it still leads."""

    number: int
    index: int


# Contents of the store


@struct
class KeyValue:
    """A key with its current value. `version` counts the writes since it was created."""

    key: str
    value: Any
    create_revision: int
    mod_revision: int
    version: int


@struct
class Event:
    """A change of one key. For a deletion, `resolve_key_ref` has the value None, version 0 and the revision
    of the deletion. `previous` is the state before the change, None for a creation."""

    kind: str  # "PUT" or "DELETE"
    key_value: KeyValue
    previous: KeyValue | None


PUT, DELETE = "PUT", "DELETE"
ETCDCTL = "etcdctl"  # the `note` of its transactions has only this


# Requests of clients, and their answers


@struct
class Compare:
    """Whether `target` ("mod", "create" or "version") of `key` equals `value`. All three are 0 for a key that
    does not exist."""

    key: str
    target: str
    value: int


@struct
class Put:
    """Store `value` under `key`."""

    key: str
    value: Any


@struct
class Delete:
    """Remove the keys in [key, end); without `end`, the one key."""

    key: str
    end: str = ""


@struct
class Get:
    """Read the keys in [key, end); without `end`, the one key."""

    key: str
    end: str = ""


@struct
class Txn:
    """If all `compares` hold, execute `success`, else `failure`, all at one revision. A key can be put only
    once. A Txn without writes is handled like a linearizable Range. `note` is data of the client that etcd
    only passes on."""

    id: int
    compares: tuple[Compare, ...]
    success: tuple[Put | Delete | Get, ...]
    failure: tuple[Put | Delete | Get, ...] = ()
    note: tuple[str | int, ...] = ()


@struct
class TxnReply:
    """`results` has one element per executed operation: the key as written, the deleted keys, or the keys
    that were found."""

    id: int
    succeeded: bool
    revision: int
    results: tuple[tuple[KeyValue, ...], ...]


@struct
class Range:
    """Read the keys in [key, end). `revision` 0 means the current one. A `serializable` read returns what
    this member has, which may be stale."""

    id: int
    key: str
    end: str = ""
    revision: int = 0
    limit: int = 0
    serializable: bool = False


@struct
class RangeReply:
    """`revision` is the revision of the store at the time of the read. `count` is the number of keys without
    the limit. `era`: see `EtcdMember.enter_era`."""

    id: int
    revision: int
    key_values: tuple[KeyValue, ...]
    count: int
    era: int = 0


@struct
class Compact:
    """Remove the history before `revision`."""

    id: int
    revision: int


@struct
class CompactReply:
    """Revisions below `revision` can no longer be read."""

    id: int
    revision: int


@struct
class Alarm:
    """`action`: "list" the alarms, "raise" one for the member `member`, or "disarm" all. The only kind is
    NOSPACE."""

    id: int
    action: str
    member: str = ""


@struct
class AlarmReply:
    """The members with an alarm, or those whose alarm was disarmed."""

    id: int
    members: tuple[str, ...]


@struct
class MemberChange:
    """`action`: "list", "add", "add-learner", "promote", "remove", or "publish", with which a member tells
    its `name`. Either `peer_url` or `member_id` says who is meant. etcd fills in `address`."""

    id: int
    action: str
    peer_url: str = ""
    member_id: int = 0
    name: str = ""
    address: str = ""


@struct
class MembersReply:
    """The members after the change."""

    id: int
    members: tuple[Member, ...]
    cluster_id: int


@struct
class MoveLeader:
    """Ask the leader to hand over to another member. The answer is a MembersReply."""

    id: int
    member_id: int


@struct
class SaveSnapshot:
    """Ask a member for a copy of its database. That needs no majority. `name`: only for display."""

    id: int
    name: str


@struct
class SnapshotReply:
    """`label`: the content of the file, see data_directory.py."""

    id: int
    label: str


@struct
class Defragment:
    """Ask a member to rewrite its database file without the free pages."""

    id: int


@struct
class DefragmentReply:
    """The file contains only what is in use."""

    id: int


@struct
class Watch:
    """Watch the changes in [key, end) from `start_revision` on; 0 means from now on. `wants_progress`:
    also report the revisions that change only other keys."""

    watch_id: int
    key: str
    end: str = ""
    start_revision: int = 0
    wants_progress: bool = False


@struct
class WatchCreated:
    """The watch exists. Changes up to `revision` follow immediately if they were requested, later ones as
    they happen."""

    watch_id: int
    revision: int


@struct
class WatchResponse:
    """All events of one revision that match the watch, in order. Without events it reports progress: the
    watch has received everything up to `revision`."""

    watch_id: int
    revision: int
    events: tuple[Event, ...]


@struct
class CancelWatch:
    """End a watch."""

    watch_id: int


@struct
class WatchCancelled:
    """The watch has ended. `compact_revision` above 0: the requested revision is compacted, so the client
    must list again and watch from there."""

    watch_id: int
    compact_revision: int
    why: str


@struct
class AskProgress:
    """Ask how far a watch has come. The answer is a WatchResponse without events, sent after all earlier
    responses."""

    watch_id: int


@struct
class Status:
    """Ask a member for its view of the cluster."""

    id: int


@struct
class StatusReply:
    """The view of the member that was asked."""

    id: int
    leader: str  # "" when this member knows none
    term: int
    role: str
    commit: int
    applied: int
    revision: int
    size: int  # of the database file, in bytes
    in_use: int  # bytes of the file that are not free
    quota: int
    alarms: tuple[str, ...]  # the members that have no space
    cluster_id: int
    members: tuple[Member, ...]
    version: str


@struct
class Refused:
    """A request failed. `reason` is one of the constants below, `why` is etcd's error message. After
    `timed-out`, a write may still be committed."""

    id: int
    reason: str
    why: str
    compact_revision: int = 0


COMPACTED = "compacted"
FUTURE_REVISION = "future-revision"
TIMED_OUT = "timed-out"
TOO_MANY_REQUESTS = "too-many-requests"
DUPLICATE_KEY = "duplicate-key"
TOO_LARGE = "too-large"
NO_SPACE = "no-space"
BAD_MEMBER = "bad-member"
SANDBOX_FULL = "sandbox-full"
TOO_MANY_KEYS = "too-many-keys"
DROPPED = "dropped"

WHY = {
    COMPACTED: "etcdserver: mvcc: required revision has been compacted",
    FUTURE_REVISION: "etcdserver: mvcc: required revision is a future revision",
    TIMED_OUT: "etcdserver: request timed out",
    TOO_MANY_REQUESTS: "etcdserver: too many requests",
    DUPLICATE_KEY: "etcdserver: duplicate key given in txn request",
    TOO_LARGE: "etcdserver: request is too large",
    NO_SPACE: "etcdserver: mvcc: database space exceeded",
    SANDBOX_FULL: "this sandbox keeps at most 16 MiB of objects and their earlier versions",
    TOO_MANY_KEYS: "[simulated] A cluster keeps at most 500 keys that are no Kubernetes objects.",
    DROPPED: "raft proposal dropped",
}
TIMED_OUT_AFTER_LEADER_FAILURE = "etcdserver: request timed out, possibly due to previous leader failure"
# A write timed out while there was no leader. Source: `processInternalRaftRequestOnce` in v3_server.go.
NEVER_PROPOSED = "rpc error: code = DeadlineExceeded desc = context deadline exceeded"


def prefix_end(prefix: str) -> str:
    """The `end` for which [prefix, end) contains exactly the keys that start with `prefix`, which must not be
    empty."""
    return prefix[:-1] + chr(ord(prefix[-1]) + 1)
