"""The certificate authority of a cluster: reads certificate requests, and signs them.

The certificates are real, but protect nothing: all clusters have the same key, which is public. It is an
Ed25519 key, because such signatures need no random numbers, so that a tape always gives the same bytes.
Source: k8s `pkg/controller/certificates/authority`, `pkg/apis/certificates/helpers.go`.
"""

import re
from base64 import b64decode, b64encode
from datetime import UTC, datetime, timedelta
from hashlib import blake2b
from ipaddress import ip_address
from typing import Any, NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

from ..kernel.clock import Duration, Instant, days, minutes
from ..kernel.cost import charge, charge_bytes
from ..kernel.tls import MALFORMED, Certificate, TLSError, is_address, key_from_seed, to_datetime
from .times import EPOCH


def derive_key(seed: str) -> Ed25519PrivateKey:
    return key_from_seed(blake2b(seed.encode(errors="replace"), digest_size=32).digest())


KEY = derive_key("kubernetes")
ISSUER = x509.Name.from_rfc4514_string("CN=kubernetes")
BACKDATE = minutes(5)
EARLIEST_TIME = datetime(1950, 1, 1, tzinfo=UTC)  # of UTCTime in RFC 5280
SHORT_LIFE = minutes(8 * 60)  # a shorter certificate is not also shortened by BACKDATE
SIGNATURE_COST = 1_000
REQUEST_MAX = 64 * 1024  # characters
NO_REQUEST = "PEM block type must be CERTIFICATE REQUEST"
PEM_TYPE = re.compile(rb"^-----BEGIN ([A-Z0-9 ]*)-----", re.MULTILINE)
# the arguments of x509.KeyUsage, each with the usages that set it
KEY_USAGES = (
    ("signing", "digital signature"),
    ("content commitment",),
    ("key encipherment",),
    ("data encipherment",),
    ("key agreement",),
    ("cert sign",),
    ("crl sign",),
    ("encipher only",),
    ("decipher only",),
)
EXTENDED_USAGES = {
    "any": "2.5.29.37.0",
    "server auth": "1.3.6.1.5.5.7.3.1",
    "client auth": "1.3.6.1.5.5.7.3.2",
    "code signing": "1.3.6.1.5.5.7.3.3",
    "email protection": "1.3.6.1.5.5.7.3.4",
    "s/mime": "1.3.6.1.5.5.7.3.4",
    "ipsec end system": "1.3.6.1.5.5.7.3.5",
    "ipsec tunnel": "1.3.6.1.5.5.7.3.6",
    "ipsec user": "1.3.6.1.5.5.7.3.7",
    "timestamping": "1.3.6.1.5.5.7.3.8",
    "ocsp signing": "1.3.6.1.5.5.7.3.9",
    "microsoft sgc": "1.3.6.1.4.1.311.10.3.3",
    "netscape sgc": "2.16.840.1.113730.4.1",
}
USAGES = tuple(sorted((*(usage for usages in KEY_USAGES for usage in usages), *EXTENDED_USAGES)))
NAME_TYPES = {
    x509.DNSName: "DNS",
    x509.RFC822Name: "Email",
    x509.IPAddress: "IP",
    x509.UniformResourceIdentifier: "URI",
}


class CertificateRequest(NamedTuple):
    """A PKCS #10 request. `names`: its subject alternative names."""

    subject: x509.Name
    public_key: Any
    names: tuple[x509.GeneralName, ...]

    def attributes(self, identifier: x509.ObjectIdentifier) -> list[str]:
        return [str(attribute.value) for attribute in self.subject.get_attributes_for_oid(identifier)]

    @property
    def common_name(self) -> str:
        return "".join(self.attributes(x509.NameOID.COMMON_NAME)[-1:])

    @property
    def organizations(self) -> list[str]:
        return self.attributes(x509.NameOID.ORGANIZATION_NAME)

    def names_of(self, type: str) -> list[str]:
        """The alternative names of a type in NAME_TYPES."""
        return [str(name.value) for name in self.names if NAME_TYPES[name.__class__] == type]


def parse_request(encoded: str) -> CertificateRequest:
    """Read `spec.request`, and verify its signature. Raises ValueError, TooExpensive."""
    charge(SIGNATURE_COST)
    charge_bytes(len(encoded))
    pem = b64decode(encoded) if len(encoded) <= REQUEST_MAX else b""
    block = PEM_TYPE.search(pem)
    if block is None or block[1] != b"CERTIFICATE REQUEST":
        raise ValueError(NO_REQUEST)
    try:
        request = x509.load_pem_x509_csr(pem)
        name_lists = [
            extension.value
            for extension in request.extensions
            if isinstance(extension.value, x509.SubjectAlternativeName)
        ]
        names = tuple(name for name_list in name_lists for name in name_list if type(name) in NAME_TYPES)
        parsed = CertificateRequest(request.subject, request.public_key(), names)
        is_signed = request.is_signature_valid
    except MALFORMED as error:
        raise ValueError("asn1: structure error: not a certificate request") from error
    if not is_signed:
        raise ValueError("x509: verification failure")
    return parsed


def make_builder(
    subject: x509.Name, public_key: Any, uid: str, start: Instant, end: Instant, issuer: x509.Name = ISSUER
) -> x509.CertificateBuilder:
    """Begin a certificate. An `end` before 1950 becomes that year: cryptography would panic."""
    serial = int.from_bytes(blake2b(uid.encode(), digest_size=16).digest())
    not_after = max(to_datetime(end), EARLIEST_TIME)
    return x509.CertificateBuilder(issuer, subject, public_key, serial, to_datetime(start), not_after)


def key_usage(usages: list[str]) -> x509.KeyUsage:
    return x509.KeyUsage(*(any(usage in usages for usage in setters) for setters in KEY_USAGES))


def sign_request(
    request: CertificateRequest, usages: list[str], uid: str, now: Instant, lifetime: Duration
) -> str:
    """Return the certificate for `status.certificate`. `uid` determines its serial number. Raises ValueError
    if the usages contradict each other."""
    end = now + lifetime - (0 if lifetime < SHORT_LIFE else BACKDATE)
    draft = make_builder(request.subject, request.public_key, uid, now - BACKDATE, end)
    extended = dict.fromkeys(EXTENDED_USAGES[usage] for usage in usages if usage in EXTENDED_USAGES)
    if any(usage not in EXTENDED_USAGES for usage in usages):
        draft = draft.add_extension(key_usage(usages), critical=True)
    if extended:
        draft = draft.add_extension(
            x509.ExtendedKeyUsage(map(x509.ObjectIdentifier, extended)), critical=False
        )
    draft = draft.add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
    draft = draft.add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(KEY.public_key()), False)
    if request.names:
        draft = draft.add_extension(x509.SubjectAlternativeName(request.names), critical=False)
    return b64encode(draft.sign(KEY, None).public_bytes(Encoding.PEM)).decode()


def expiry_of(encoded: str) -> Instant:
    """When the first certificate in `status.certificate` expires. Raises ValueError."""
    charge_bytes(len(encoded))
    try:
        end = x509.load_pem_x509_certificate(b64decode(encoded)).not_valid_after_utc
    except MALFORMED as error:
        raise ValueError("must contain at least one CERTIFICATE PEM block") from error
    return (end - EPOCH) // timedelta(microseconds=1)


def key_text(key: Ed25519PrivateKey) -> str:
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()


def public_key_text(key: Any) -> str:
    return key.public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def name_of(common_name: str, organizations: tuple[str, ...] = ()) -> x509.Name:
    groups = [
        x509.NameAttribute(x509.NameOID.ORGANIZATION_NAME, organization) for organization in organizations
    ]
    return x509.Name([*groups, x509.NameAttribute(x509.NameOID.COMMON_NAME, common_name)])


def issue(
    signer: tuple[Certificate, Ed25519PrivateKey],
    subject: tuple[str, tuple[str, ...]],
    key: Ed25519PrivateKey,
    names: tuple[str, ...],
    usages: tuple[str, ...],
    now: Instant,
    lifetime: Duration,
) -> str:
    """Return a certificate as kubeadm makes it. `subject`: common name and organizations. Raises TLSError."""
    charge(SIGNATURE_COST + 20 * (len(names) + len(subject[1])))
    issuer, issuer_key = signer[0].load().subject, signer[1]
    try:
        draft = make_builder(
            name_of(*subject), key.public_key(), key_text(key), now - BACKDATE, now + lifetime, issuer
        )
        draft = draft.add_extension(key_usage(["signing", "key encipherment"]), critical=True)
        if usages:
            draft = draft.add_extension(x509.ExtendedKeyUsage(map(x509.ObjectIdentifier, usages)), False)
        draft = draft.add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        draft = draft.add_extension(
            x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer_key.public_key()), False
        )
        if names:
            hosts = [x509.DNSName(name) for name in names if not is_address(name)]
            addresses = [x509.IPAddress(ip_address(name)) for name in names if is_address(name)]
            draft = draft.add_extension(x509.SubjectAlternativeName([*hosts, *addresses]), critical=False)
        return draft.sign(issuer_key, None).public_bytes(Encoding.PEM).decode()
    except (ValueError, OverflowError):
        raise TLSError("unable to sign certificate: x509: invalid name or validity") from None


def make_ca_certificate(common_name: str, now: Instant) -> str:
    """Return the certificate of an authority whose key is derived from its name."""
    name, key = name_of(common_name), derive_key(common_name)
    draft = make_builder(name, key.public_key(), "", now - BACKDATE, now + days(3650), name)
    draft = draft.add_extension(key_usage(["signing", "cert sign"]), critical=True)
    draft = draft.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
    draft = draft.add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
    return draft.sign(key, None).public_bytes(Encoding.PEM).decode()


CERTIFICATE = make_ca_certificate("kubernetes", 0)
