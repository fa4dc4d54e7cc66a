"""The release of the simulation. With the same release, a tape produces the same cluster, byte for byte."""

from collections.abc import Iterable
from functools import cache
from hashlib import blake2b
from importlib.metadata import version
from importlib.resources import files
from platform import python_version
from types import CodeType
from typing import Any

LIBRARIES = ("kubernetes-validate", "orjson", "jsonpatch", "google-re2", "PyYAML", "cryptography")
FACTS = "facts.py"  # in modules with this name, `describe` methods only put a fact into words


@cache
def release() -> str:
    """A digest of everything that a cluster's behaviour depends on: this package, Python and the
    libraries."""
    folders, sources = [files(__package__)], {}
    while folders:
        for entry in folders.pop().iterdir():
            if entry.is_dir():
                folders.append(entry)
            elif entry.name.endswith(".py"):
                sources[str(entry)] = entry.name, entry.read_bytes()
    return digest_of(sources[path] for path in sorted(sources))


def digest_of(sources: Iterable[tuple[str, bytes]]) -> str:
    """Return a digest of the code in these (file name, content) pairs.

    Comments, docstrings and the texts of facts are not included, so that a corrected sentence does not
    invalidate checkpoints and shared moments. The text of a command is, because the journal records it.
    """
    digest = blake2b(python_version().encode(), digest_size=8)
    for library in LIBRARIES:
        digest.update(f"{library} {version(library)}".encode())
    for name, source in sources:
        code = compile(source, "", "exec", dont_inherit=True, optimize=2)  # 2: without docstrings
        digest.update(repr(plain(code, skip="describe" if name == FACTS else "")).encode())
    return digest.hexdigest()


def plain(value: Any, skip: str) -> Any:
    """Reduce compiled code, or a constant of it, to plain values without positions in the source.
    Functions named `skip` are left out."""
    if isinstance(value, CodeType):
        if value.co_name == skip:
            return None
        names = (value.co_name, value.co_names, value.co_varnames, value.co_freevars, value.co_cellvars)
        return names, value.co_flags, value.co_code, value.co_exceptiontable, plain(value.co_consts, skip)
    if isinstance(value, frozenset):
        return sorted(map(repr, value))
    return tuple(plain(each, skip) for each in value) if isinstance(value, tuple) else value
