"""Certificates and keys in PEM files, and the checks of a TLS handshake.

Source: Go `crypto/tls/tls.go`, `crypto/x509/verify.go`; client-go `util/cert/pem.go`, `util/keyutil/key.go`.
Simplified: all private keys are Ed25519 keys, and there are no intermediate authorities.
"""

import re
from base64 import b64decode
from contextlib import suppress
from datetime import datetime, timedelta
from functools import lru_cache
from typing import NamedTuple

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey

from .clock import EPOCH, Instant
from .cost import charge
from .files import FileFault, Files

PEM_MAX = 16_384  # characters that are read of a file
CERTIFICATES_MAX = 8  # in one file
PARSE_COST = 150  # of a key or a certificate
CERTIFICATE_BLOCK = re.compile(r"-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\n?")
KEY_BLOCK = re.compile(r"-----BEGIN PRIVATE KEY-----\s+(MC4CAQAwBQYDK2VwBCIEI[A-Za-z0-9+/]{43})\s+-----END")
SERVER_AUTH, CLIENT_AUTH = "1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2"
UNTRUSTED = "tls: failed to verify certificate: "
UNKNOWN_AUTHORITY = "x509: certificate signed by unknown authority"
MALFORMED = (
    ValueError,
    TypeError,
    KeyError,
    UnsupportedAlgorithm,
    x509.InvalidVersion,
    x509.DuplicateExtension,
    x509.UnsupportedGeneralNameType,
)


class TLSError(ValueError):
    """A file cannot be used. The text is the error of Go."""


class Certificate(NamedTuple):
    """A parsed X.509 certificate, valid from `start` until `end`.

    `names`: its DNS names and IP addresses. `usages`: the identifiers of its extended key usages.
    """

    pem: str
    common_name: str
    organizations: tuple[str, ...]
    names: tuple[str, ...]
    usages: tuple[str, ...]
    start: Instant
    end: Instant
    is_authority: bool

    def load(self) -> x509.Certificate:
        return x509.load_pem_x509_certificate(self.pem.encode())


def to_datetime(instant: Instant) -> datetime:
    """Return the date and time of an instant, in UTC."""
    return EPOCH + timedelta(microseconds=instant)


def read_file(files: Files, path: str) -> str:
    """Return the content of a file. A relative path starts at the root. Raises TLSError."""
    try:
        return files.read(path if path.startswith("/") else f"/{path}")
    except FileFault as error:
        raise TLSError(f"open {path}: {str(error).lower()}") from None


def parse_certificates(text: str) -> tuple[Certificate, ...]:
    """Return the certificates in a file, at least one. Raises TLSError."""
    blocks = CERTIFICATE_BLOCK.findall(text, 0, PEM_MAX)[:CERTIFICATES_MAX]
    charge(sum(PARSE_COST + len(block) // 10 for block in blocks))
    if not blocks:
        raise TLSError("data does not contain any valid RSA or ECDSA certificates")
    return tuple(map(parse_block, blocks))


@lru_cache(maxsize=512)
def parse_block(pem: str) -> Certificate:
    """Parse the PEM block of one certificate. Raises TLSError."""
    try:
        certificate = x509.load_pem_x509_certificate(pem.encode())
        certificate.public_key(), certificate.issuer  # noqa: B018  # they are parsed on first use
        extensions = {type(extension.value): extension.value for extension in certificate.extensions}
        common_names, organizations = (
            tuple(
                str(attribute.value) for attribute in certificate.subject.get_attributes_for_oid(identifier)
            )
            for identifier in (x509.NameOID.COMMON_NAME, x509.NameOID.ORGANIZATION_NAME)
        )
        return Certificate(
            pem,
            "".join(common_names[-1:]),
            organizations,
            tuple(str(name.value) for name in extensions.get(x509.SubjectAlternativeName, ())),
            tuple(usage.dotted_string for usage in extensions.get(x509.ExtendedKeyUsage, ())),
            (certificate.not_valid_before_utc - EPOCH) // timedelta(microseconds=1),
            (certificate.not_valid_after_utc - EPOCH) // timedelta(microseconds=1),
            x509.BasicConstraints in extensions and extensions[x509.BasicConstraints].ca,
        )
    except MALFORMED:
        raise TLSError("x509: malformed certificate") from None


def parse_key(text: str) -> Ed25519PrivateKey:
    """Return the private key in a file. Raises TLSError."""
    charge(PARSE_COST)
    block = KEY_BLOCK.search(text, 0, PEM_MAX)
    if block is None:
        raise TLSError("data does not contain a valid RSA or ECDSA private key")
    return key_from_seed(b64decode(block[1])[-32:])


@lru_cache(maxsize=512)
def key_from_seed(seed: bytes) -> Ed25519PrivateKey:
    return Ed25519PrivateKey.from_private_bytes(seed)


def parse_key_pair(certificate_pem: str, key_pem: str) -> Certificate:
    """Return the certificate if the key belongs to it. Raises TLSError."""
    for name, text in (("certificate", certificate_pem), ("key", key_pem)):
        if "-----END " not in text:
            raise TLSError(f"tls: failed to find any PEM data in {name} input")
    if "CERTIFICATE-----" not in certificate_pem and "PRIVATE KEY-----" in certificate_pem:
        raise TLSError(
            "tls: failed to find certificate PEM data in certificate input, but did find a private key; "
            "PEM inputs may have been switched"
        )
    if "CERTIFICATE-----" in key_pem and "PRIVATE KEY-----" not in key_pem:
        raise TLSError("tls: found a certificate rather than a key in the PEM for the private key")
    if not KEY_BLOCK.search(key_pem, 0, PEM_MAX):
        raise TLSError("tls: failed to parse private key")
    certificate = parse_certificates(certificate_pem)[0]
    if parse_key(key_pem).public_key() != certificate.load().public_key():
        raise TLSError("tls: private key does not match public key")
    return certificate


@lru_cache(maxsize=512)
def is_signed_by(pem: str, authority: str) -> bool:
    """Whether `authority` has issued the certificate `pem`, or is the same certificate. Both are PEM
    blocks."""
    issuer = parse_block(authority).load()
    with suppress(InvalidSignature, *MALFORMED):
        if isinstance(issuer.public_key(), Ed25519PublicKey) and parse_block(authority).is_authority:
            parse_block(pem).load().verify_directly_issued_by(issuer)
            return True
    return pem == authority


def verify(
    certificate: Certificate, authorities: tuple[Certificate, ...], now: Instant, host: str = ""
) -> str:
    """Return why a certificate is refused, or "". `host`: the name under which a server was dialed."""
    if not certificate.start <= now < certificate.end:
        return validity_error(certificate, now)
    if host and host not in certificate.names:
        return name_error(certificate, host)
    for authority in authorities:
        if is_signed_by(certificate.pem, authority.pem):
            return "" if authority.start <= now < authority.end else validity_error(authority, now)
    return UNKNOWN_AUTHORITY


def verify_client(certificate: Certificate, authorities: tuple[Certificate, ...], now: Instant) -> str:
    """Return why a server refuses the certificate of a client, or ""."""
    if certificate.usages and CLIENT_AUTH not in certificate.usages:
        return "x509: certificate specifies an incompatible key usage"
    return verify(certificate, authorities, now)


def validity_error(certificate: Certificate, now: Instant) -> str:
    side, limit = ("before", certificate.start) if now < certificate.start else ("after", certificate.end)
    times = f"{to_datetime(now):%Y-%m-%dT%H:%M:%SZ} is {side} {to_datetime(limit):%Y-%m-%dT%H:%M:%SZ}"
    return f"x509: certificate has expired or is not yet valid: current time {times}"


def is_address(name: str) -> bool:
    return ":" in name or name.replace(".", "").isdecimal()


def name_error(certificate: Certificate, host: str) -> str:
    if names := [name for name in certificate.names if is_address(name) == is_address(host)]:
        return f"x509: certificate is valid for {', '.join(names)}, not {host}"
    if is_address(host):
        return f"x509: cannot validate certificate for {host} because it doesn't contain any IP SANs"
    return f"x509: certificate is not valid for any names, but wanted to match {host}"


class TLSFiles:
    """The certificate that a process presents, and the authorities that it trusts. Raises TLSError.

    `paths`: of the certificate, its key, and the authorities. The last may be empty.
    """

    __slots__ = ("files", "paths", "texts", "certificate", "authorities")

    def __init__(self, files: Files, *paths: str) -> None:
        self.files = files
        self.paths = paths
        self.texts: list[str] = []
        self.load()

    def load(self) -> None:
        """Read the files again. Raises TLSError, and then keeps what it had."""
        texts = [read_file(self.files, path) if path else "" for path in self.paths]
        if texts != self.texts:
            self.texts = texts
            authorities = parse_certificates(texts[2]) if self.paths[2] else ()
            self.certificate = parse_key_pair(texts[0], texts[1])
            self.authorities = authorities


def handshake_error(
    client: TLSFiles | None, server: TLSFiles | None, client_clock: Instant, server_clock: Instant
) -> str:
    """Return the error of a client when both sides check certificates, or ""."""
    if client is None or server is None:
        return ""
    if error := verify(server.certificate, client.authorities, client_clock):
        return f"{UNTRUSTED}{error}"
    if not server.authorities:
        return ""
    error = verify_client(client.certificate, server.authorities, server_clock)
    if error == UNKNOWN_AUTHORITY:
        return "remote error: tls: certificate required"  # Go sends none that the server would not accept
    if not error:
        return ""
    return f"remote error: tls: {'expired' if 'expired' in error else 'bad'} certificate"


class Endpoint(NamedTuple):
    """The API server and the credentials that a kubeconfig selects.

    `authorities`: None if the server is not verified. `path`: of the kubeconfig.
    """

    host: str
    port: int
    authorities: tuple[Certificate, ...] | None = None
    certificate: Certificate | None = None
    token: str = ""
    path: str = ""
    scheme: str = "https"

    @property
    def server(self) -> str:
        return f"{self.host}:{self.port}"

    @property
    def url(self) -> str:
        return f"{self.scheme}://{self.server}"
