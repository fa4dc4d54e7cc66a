"""Certificates and requests as `openssl -text` prints them.

Source: the output of OpenSSL 3.0.
"""

from datetime import datetime
from textwrap import indent
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from ...kernel.tls import CLIENT_AUTH, SERVER_AUTH

TITLES = {  # by the name of the extension in options
    "keyUsage": "Key Usage",
    "extendedKeyUsage": "Extended Key Usage",
    "basicConstraints": "Basic Constraints",
    "subjectKeyIdentifier": "Subject Key Identifier",
    "authorityKeyIdentifier": "Authority Key Identifier",
    "subjectAltName": "Subject Alternative Name",
}
KEY_USAGES = {
    "digital_signature": "Digital Signature",
    "key_encipherment": "Key Encipherment",
    "key_cert_sign": "Certificate Sign",
    "crl_sign": "CRL Sign",
}
PURPOSES = {SERVER_AUTH: "TLS Web Server Authentication", CLIENT_AUTH: "TLS Web Client Authentication"}
NAME_LABELS: dict[type, str] = {x509.DNSName: "DNS", x509.IPAddress: "IP Address", x509.RFC822Name: "email"}

Signed = x509.Certificate | x509.CertificateSigningRequest


def name_text(name: x509.Name) -> str:
    return ", ".join(f"{each.rfc4514_attribute_name} = {each.value!s}" for each in name)


def date_text(date: datetime) -> str:
    return f"{date:%b} {date.day:2} {date:%H:%M:%S %Y} GMT"


def hex_lines(data: bytes, width: int) -> str:
    return ":\n".join(data[start : start + width].hex(":") for start in range(0, len(data), width))


def section(title: str, *lines: str) -> str:
    return "\n".join((title, *(indent(line, "    ") for line in lines if line)))


def extension_value(value: Any) -> str:
    match value:
        case x509.KeyUsage():
            return ", ".join(text for name, text in KEY_USAGES.items() if getattr(value, name))
        case x509.ExtendedKeyUsage():
            return ", ".join(PURPOSES.get(each.dotted_string, each.dotted_string) for each in value)
        case x509.BasicConstraints():
            return f"CA:{value.ca}".upper()
        case x509.SubjectAlternativeName():
            names = ", ".join(f"{NAME_LABELS.get(type(each), 'URI')}:{each.value}" for each in value)
            return names.replace(":::1", ":0:0:0:0:0:0:0:1")
    return (value.key_identifier or b"").hex(":").upper()


def extensions_text(signed: Signed, names: tuple[str, ...] = tuple(TITLES)) -> str:
    return "\n".join(
        section(f"X509v3 {TITLES[name]}: {'critical' * each.critical}", extension_value(each.value))
        for each in signed.extensions
        if (name := each.oid._name) in TITLES and name in names
    )


def algorithm_name(identifier: x509.ObjectIdentifier) -> str:
    return identifier._name.replace("ed25519", "ED25519")


def key_section(key: Any) -> str:
    if isinstance(key, Ed25519PublicKey):
        numbers = section("pub:", hex_lines(key.public_bytes_raw(), 15))
        text = section("Public Key Algorithm: ED25519", "ED25519 Public-Key:", numbers)
    else:
        text = f"Public-Key: ({getattr(key, 'key_size', 0)} bit)"
    return section("Subject Public Key Info:", text)


def full_text(signed: Signed) -> str:
    algorithm = f"Signature Algorithm: {algorithm_name(signed.signature_algorithm_oid)}"
    subject = f"Subject: {name_text(signed.subject)}", key_section(signed.public_key())
    signature, extensions = (
        section("Signature Value:", hex_lines(signed.signature, 18)),
        extensions_text(signed),
    )
    if isinstance(signed, x509.CertificateSigningRequest):
        requested = section("Requested Extensions:", extensions)
        attributes = section("Attributes:", "" if extensions else "(none)", requested)
        data = section("Data:", "Version: 1 (0x0)", *subject, attributes)
        return section("Certificate Request:", data, algorithm, signature)
    start, end = date_text(signed.not_valid_before_utc), date_text(signed.not_valid_after_utc)
    serial = abs(signed.serial_number)
    data = section(
        "Data:",
        "Version: 3 (0x2)",
        section("Serial Number:", serial.to_bytes((serial.bit_length() + 7) // 8).hex(":")),
        algorithm,
        f"Issuer: {name_text(signed.issuer)}",
        section("Validity", f"Not Before: {start}", f"Not After : {end}"),
        *subject,
        extensions and section("X509v3 extensions:", extensions),
    )
    return section("Certificate:", data, algorithm, signature)
