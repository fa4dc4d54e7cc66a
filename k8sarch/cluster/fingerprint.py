"""The release of the simulation. With the same release, a tape produces the same cluster, byte for byte."""

from collections.abc import Iterable, Sequence
from hashlib import blake2b, sha256
from importlib.metadata import version
from importlib.resources import files
from platform import python_version
from types import CodeType
from typing import Any

LIBRARIES = ("kubernetes-validate", "orjson", "jsonpatch", "google-re2", "PyYAML", "cryptography")
FACTS_MODULE = "facts.py"  # in modules with this name, `describe` methods only put a fact into words

_release = ""


def release() -> str:
    """Return a digest of everything that a cluster's behaviour depends on: this package, Python and the
    libraries. Unless `load_release` was called, the first call compiles the package, which takes a second."""
    if not _release:
        load_release(b"")
    return _release


def load_release(stamp: bytes) -> bytes:
    """Determine the release, and return a stamp with which the next process can do that without compiling.

    `stamp` is the result of an earlier call. It is ignored if it is damaged or out of date.
    """
    global _release
    stamp = current_stamp(read_sources(), stamp)
    _release = stamp.split()[0].decode()
    return stamp


def current_stamp(sources: Sequence[tuple[str, bytes]], earlier: bytes) -> bytes:
    """Return `DIGEST CHECKSUM` for these sources. The checksum covers the digest and all its inputs, so
    `earlier` is returned if its checksum is right."""
    inputs = sha256(versions())
    for name, source in sources:
        inputs.update(f"{name} {len(source)} ".encode() + source)

    def make_stamp(digest: bytes) -> bytes:
        return digest + b" " + sha256(inputs.digest() + digest).hexdigest().encode()

    is_valid = earlier == make_stamp(earlier.partition(b" ")[0])
    return earlier if is_valid else make_stamp(compute_digest(sources).encode())


def versions() -> bytes:
    """The versions of Python and the libraries."""
    return "".join([python_version(), *(f"{library} {version(library)}" for library in LIBRARIES)]).encode()


def read_sources() -> list[tuple[str, bytes]]:
    """Return (file name, content) for each module of this package."""
    folders, sources = [files(__package__)], {}
    while folders:
        for entry in folders.pop().iterdir():
            if entry.is_dir():
                folders.append(entry)
            elif entry.name.endswith(".py"):
                sources[str(entry)] = entry.name, entry.read_bytes()
    return [sources[path] for path in sorted(sources)]


def compute_digest(sources: Iterable[tuple[str, bytes]]) -> str:
    """Return a digest of the code in these (file name, content) pairs.

    Comments, docstrings and the texts of facts are not included, so that a corrected sentence does not
    invalidate checkpoints and shared moments. The text of a command is, because the journal records it.
    """
    digest = blake2b(versions(), digest_size=8)
    for name, source in sources:
        code = compile(source, "", "exec", dont_inherit=True, optimize=2)  # 2: without docstrings
        digest.update(repr(strip_positions(code, skip="describe" if name == FACTS_MODULE else "")).encode())
    return digest.hexdigest()


def strip_positions(value: Any, skip: str) -> Any:
    """Reduce compiled code, or a constant of it, to plain values without positions in the source.
    Functions named `skip` are left out."""
    if isinstance(value, CodeType):
        if value.co_name == skip:
            return None
        names = (value.co_name, value.co_names, value.co_varnames, value.co_freevars, value.co_cellvars)
        return (
            names,
            value.co_flags,
            value.co_code,
            value.co_exceptiontable,
            strip_positions(value.co_consts, skip),
        )
    if isinstance(value, frozenset):
        return sorted(map(repr, value))
    return tuple(strip_positions(item, skip) for item in value) if isinstance(value, tuple) else value
