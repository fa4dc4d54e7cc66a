"""Digests along the history of a branch. They are saved with it, so that another release can find out from
which instant on it replays the tape differently (engine/host/upgrades.py).

They are kept as bytes, because they are written with each position.
"""

from hashlib import blake2b
from struct import Struct
from typing import NamedTuple

import orjson

from k8sarch.cluster import Change, Cluster

DIGESTS_MAX = 32  # of one branch, spread evenly over its history
PACKED = Struct(">QI4s")
CHANGE_HASH_BYTES = 4


def hash_change(change: Change) -> bytes:
    """Return a short hash of a change: its instant, its content and its causes."""
    serialized = orjson.dumps(change.row(), default=tuple, option=orjson.OPT_NON_STR_KEYS)
    return blake2b(serialized, digest_size=CHANGE_HASH_BYTES).digest()


class Digest(NamedTuple):
    """The first four bytes of the digest of a history, after the change `number`, at the instant `at`."""

    at: int
    number: int
    value: bytes

    @classmethod
    def of(cls, cluster: Cluster) -> "Digest":
        journal = cluster.world.journal
        return cls(cluster.now, journal.count, journal.digest[:4])


def unpack(packed: bytes) -> list[Digest]:
    """Return the digests, oldest first."""
    return [Digest(*fields) for fields in PACKED.iter_unpack(packed)]


def pack(digests: list[Digest]) -> bytes:
    return b"".join(PACKED.pack(*digest) for digest in digests)


def append_digest(packed: bytes, cluster: Cluster) -> bytes:
    """Add the digest of a cluster that is at the end of the branch, between two events. Beyond DIGESTS_MAX,
    the one whose neighbours are closest together is dropped."""
    new = PACKED.pack(*Digest.of(cluster))
    if packed.endswith(new):
        return packed
    packed += new
    if len(packed) <= DIGESTS_MAX * PACKED.size:
        return packed
    instants = [fields[0] for fields in PACKED.iter_unpack(packed)]
    gaps = [later - earlier for earlier, later in zip(instants, instants[2:], strict=False)]
    start = (gaps.index(min(gaps)) + 1) * PACKED.size
    return packed[:start] + packed[start + PACKED.size :]


def up_to(packed: bytes, cluster: Cluster) -> bytes:
    """Return the digests that a branch shares which forks at the position of `cluster`."""
    current = Digest.of(cluster)
    return pack([digest for digest in unpack(packed) if digest.at < current.at or digest == current])
