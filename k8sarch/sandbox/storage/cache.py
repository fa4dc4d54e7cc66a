"""Keeps what is the same for everybody with the same tape: recorded stretches, and the results of jobs.

A key covers all that its entry was computed from, so nobody gets an entry without having its whole tape.
Entries are kept in memory, and on the disk unless they are personal. Both places drop the least recently used
entries when they are full. Unpickling can run code, so each file is signed with the secret key and a digest
of the source. A file with another signature counts as missing.
"""

import hmac
import logging
import os
import pickle
import shutil
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from functools import cached_property
from hashlib import sha256
from operator import itemgetter
from pathlib import Path
from threading import Semaphore
from typing import Any
from uuid import NAMESPACE_OID, UUID, uuid5

import brotli
from cachetools import LRUCache
from django.conf import settings

import k8sarch
from k8sarch.cluster import CompressingFile, release
from k8sarch.sandbox.storage.folders import Folder

log = logging.getLogger(__name__)

CACHE_MEMORY_BYTES_MAX = 256 * 1024 * 1024
CACHE_DISK_BYTES_MAX = 1024 * 1024 * 1024
DISK_RESERVE = 1024 * 1024 * 1024  # free bytes that the cache leaves to the database

SIGNATURE_BYTES = 32
FILE_BYTES_MIN = 256 * 1024  # smaller files count as this size, which limits their number
WRITES_WAITING_MAX = 32
Entry = tuple[Any, int]  # a value, and its bytes in memory


def make_key(*inputs: object) -> UUID:
    """Return the key of what is computed from `inputs`. Their `repr` must tell different ones apart."""
    return uuid5(NAMESPACE_OID, repr(inputs))


class Cache:
    """Values by key. Nobody may change a value. Use it from one thread."""

    def __init__(self, folder: Folder) -> None:
        self.folder = folder
        self.memory: LRUCache[UUID, Entry] = LRUCache(CACHE_MEMORY_BYTES_MAX, getsizeof=itemgetter(1))
        self.writer = ThreadPoolExecutor(1, "cache")
        self._write_slots = Semaphore(WRITES_WAITING_MAX)

    def get(self, key: UUID) -> Any:
        """Return a value, or None. A value that is not in memory is read from the disk, which blocks."""
        entry = self.memory.get(key) or self._read(key)
        if entry is None:
            return None
        self._remember(key, entry)
        return entry[0]

    def put(self, key: UUID, value: Any, size: int, *, is_personal: bool) -> None:
        """Keep a value of about `size` bytes. Unless it `is_personal`, it is written in the background."""
        self._remember(key, (value, size))
        if not is_personal and self._write_slots.acquire(blocking=False):
            self.writer.submit(self._write, key, (value, size)).add_done_callback(Future.result)  # logs bugs

    def _remember(self, key: UUID, entry: Entry) -> None:
        if entry[1] <= self.memory.maxsize:
            self.memory[key] = entry

    def _read(self, key: UUID) -> Entry | None:
        content = self.folder.read(key)
        signature, packed = content[:SIGNATURE_BYTES], content[SIGNATURE_BYTES:]
        if not packed or not hmac.compare_digest(signature, self._sign(key, packed)):
            return None
        with suppress(OSError):
            os.utime(self.folder.path_of(key))  # the oldest files are removed first
        return pickle.loads(brotli.decompress(packed))  # noqa: S301 - signed

    def _write(self, key: UUID, entry: Entry) -> None:
        try:
            if shutil.disk_usage(settings.DATA_DIR).free < DISK_RESERVE:
                return
            file = CompressingFile()
            pickle.dump(entry, file, pickle.HIGHEST_PROTOCOL)
            packed = file.finish()
            self.folder.save(key, self._sign(key, packed) + packed)
            self.folder.remove_surplus(CACHE_DISK_BYTES_MAX, FILE_BYTES_MIN)
        except OSError as error:
            log.warning("the entry %s of the cache was not written: %s", key, error)
        finally:
            self._write_slots.release()

    def _sign(self, key: UUID, packed: bytes) -> bytes:
        return hmac.digest(settings.SECRET_KEY.encode(), self.code_digest + key.bytes + packed, sha256)

    @cached_property
    def code_digest(self) -> bytes:
        """A digest of all code that computes entries. The release covers only the cluster, not its scenes."""
        digest = sha256(release().encode())
        for path in sorted(Path(k8sarch.__file__).parent.rglob("*.py")):
            digest.update(path.read_bytes())
        return digest.digest()


cache = Cache(Folder("cache", ".entry"))
