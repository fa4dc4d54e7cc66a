"""Loads the certificates, keys and kubeconfig that the flags of a program name.

Each function raises StartError with the error of Go, after `prefix`.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from ..client.kubeconfig import load_endpoint
from ..kernel.binary import Invocation, StartError
from ..kernel.files import Files
from ..kernel.tls import Certificate, TLSError, TLSFiles, parse_certificates, parse_key, read_file


@contextmanager
def exit_on_error(prefix: str) -> Iterator[None]:
    try:
        yield
    except TLSError as error:
        raise StartError(f"{prefix}{error}") from None


def load_key_pair(files: Files, certificate: str, key: str, prefix: str = "") -> Certificate:
    with exit_on_error(prefix):
        return TLSFiles(files, certificate, key, "").certificate


def load_authorities(files: Files, path: str, prefix: str = "") -> tuple[Certificate, ...]:
    with exit_on_error(prefix):
        return parse_certificates(read_file(files, path))


def load_key(files: Files, path: str, prefix: str = "") -> None:
    """Check that a file holds a private or a public key."""
    with exit_on_error(prefix):
        text = read_file(files, path)
        if "-----BEGIN PUBLIC KEY-----" not in text:
            parse_key(text)


def use_kubeconfig(invocation: Invocation, path: str, prefix: str = "") -> None:
    """Let the client of the process use a kubeconfig. It is read only once."""
    with exit_on_error(prefix):
        invocation.endpoint = load_endpoint(invocation.files, path)


def use_tls(invocation: Invocation, role: str, certificate: str, key: str, ca: str, prefix: str = "") -> None:
    """Let the process use these files, also after they change. For `role`, see `Invocation`."""
    with exit_on_error(prefix):
        invocation.tls[role] = TLSFiles(invocation.files, certificate, key, ca)
