"""openssl: makes and reads keys, certificate requests and certificates.

Source: the manual pages of OpenSSL 3.0.
Simplified: openssl has only genrsa, genpkey, req, x509, verify, dgst, and rsa for public keys. Every new key
is an Ed25519 key, also that of `genrsa`, and is not secret. `req` needs `-subj`. There are no configuration
files and no passphrases, and the only extension that you can add is subjectAltName. `-CAcreateserial` writes
no file.
"""

from collections.abc import Callable
from functools import partial
from hashlib import sha256
from ipaddress import ip_address
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat, load_pem_public_key

from ...api.x509 import SIGNATURE_COST, derive_key, key_text, make_builder, public_key_text
from ...kernel.clock import days, seconds
from ...kernel.cost import charge
from ...kernel.files import FileFault
from ...kernel.tls import MALFORMED, PEM_MAX, UNKNOWN_AUTHORITY, parse_certificates, parse_key, verify
from ...shell.call import Call, Options
from ...shell.dialects import Dialect
from ...shell.options import Programs, Syntax
from ..host import host_of
from .openssl_text import Signed, date_text, extensions_text, full_text, name_text

NO_EXTENSION = "req: [simulated] The only extension here is one subjectAltName with DNS and IP names."
ATTRIBUTES = {"CN": "3", "C": "6", "L": "7", "ST": "8", "O": "10", "OU": "11"}  # below 2.5.4
SUBCOMMAND = Dialect(
    unknown="{program}: Unknown option: -{name}",
    no_value="{program}: Option -{name} needs a value",
    hint="{program}: Use -help for summary.",
    has_clusters=False,
)
PROGRAMS = Programs()


class Failure(Exception):
    """The text is what openssl prints."""


@PROGRAMS.register(
    "openssl",
    dialect=Dialect("Invalid command '{word}'; type \"help\" for a list.", has_clusters=False),
    until_operand=True,
)
def openssl(call: Call) -> int:
    """openssl"""
    name, *arguments = call.operands or [""]
    try:
        if name not in COMMANDS:
            raise Failure(f"[simulated] openssl has only these commands here: {', '.join(COMMANDS)}")
        charge(SIGNATURE_COST + sum(map(len, call.arguments)))
        call.name = name  # the messages begin with the name of the subcommand
        method, syntax = COMMANDS[name]
        return method(Command(call, *syntax.parse(call, arguments))) or 0
    except Failure as error:
        message = str(error)
    except (*MALFORMED, OverflowError):
        message = f"{name}: Invalid name, number or extension"
    call.tasks.write(call.task, 2, f"{message}\n")
    return 1


class Command:
    """One run. Its methods raise Failure."""

    def __init__(self, call: Call, options: Options, operands: list[str]) -> None:
        self.call, self.host = call, host_of(call)
        self.now = self.host.machine.world.now + self.host.machine.clock_skew
        self.options = options
        self.operands = operands
        if len(options.getlist("addext")) > 1:
            raise Failure(NO_EXTENSION)

    def warn(self, text: str) -> None:
        self.call.tasks.write(self.call.task, 2, f"{text}\n")

    def load(self, name: str | None, what: str, parse: Callable[[str], Any]) -> Any:
        """Parse a file, or the standard input."""
        try:
            text = (self.call.files.read(self.call.path(name)) if name else self.call.read())[:PEM_MAX]
            charge(len(text))
            return parse(text)
        except FileFault as error:
            raise Failure(f"Could not open file or uri for loading {what} from {name}: {error}") from None
        except MALFORMED:
            raise Failure(f"Could not read {what} from {name or '<stdin>'}") from None

    def load_request(self) -> x509.CertificateSigningRequest:
        name = self.options.get("in")
        return self.load(name, "certificate request", lambda text: x509.load_pem_x509_csr(text.encode()))

    def write(self, name: str | None, text: str) -> None:
        if not name:
            self.call.print(text)
            return
        try:
            self.call.files.write(self.call.path(name), text)
        except FileFault as error:
            raise Failure(f'Can\'t open "{name}" for writing, {error}') from None

    def seed(self) -> str:
        return f"{self.now} {self.host.random()} {self.host.random()}"

    def generate_key(self) -> None:
        self.write(self.options.get("out"), key_text(self.create_key("algorithm")))

    def create_key(self, option: str) -> Ed25519PrivateKey:
        """Return a new key, and warn unless `option` asks for its algorithm."""
        if self.options.get(option, "").lower() != "ed25519":
            self.warn("[simulated] This is an Ed25519 key. No other algorithm is available here.")
        return derive_key(self.seed())

    def request(self) -> None:
        options = self.options
        if not any(name in options for name in ("new", "newkey", "x509")):
            self.show(self.load_request())
            return
        if "days" in options and "x509" not in options:
            self.warn("Ignoring -days without -x509; not generating a certificate")
        csr_builder = x509.CertificateSigningRequestBuilder(parse_subject(options.get("subj", "")))
        if "addext" in options:
            csr_builder = csr_builder.add_extension(parse_names(options["addext"]), critical=False)
        if "key" in options:
            key = self.load(options["key"], "private key", parse_key)
        else:
            key = self.create_key("newkey")
            if "nodes" not in options and "noenc" not in options:
                self.warn(
                    "[simulated] The key is not encrypted. Without -noenc, openssl asks for a pass phrase."
                )
            self.write(options.get("keyout", "privkey.pem"), key_text(key))
        request = csr_builder.sign(key, None)
        self.show(self.sign(request, request.subject, key) if "x509" in options else request)

    def sign(
        self, request: x509.CertificateSigningRequest, issuer: x509.Name, key: Ed25519PrivateKey
    ) -> x509.Certificate:
        options = self.options
        day_count = int(options.get("days", "30"))
        if "x509" in options and day_count < 1:
            hint = "req: Use -help for summary."
            raise Failure(f'req: Non-positive number "{day_count}" for option -days\n{hint}')
        if day_count < -1:
            raise Failure("x509: -days parameter arg must be >= -1")
        end = self.now + days(day_count)
        draft = make_builder(request.subject, request.public_key(), self.seed(), self.now, end, issuer)
        if "x509" in options:
            draft = draft.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        if "x509" in options or options.get("copy_extensions", "none") != "none":
            for extension in request.extensions:
                if isinstance(extension.value, x509.SubjectAlternativeName):
                    draft = draft.add_extension(extension.value, extension.critical)
        return draft.sign(key, None)

    def certificate(self) -> int:
        if "req" in self.options:
            self.show(self.sign_request())
            return 0
        if any(name in self.options for name in ("CA", "signkey", "days")):
            raise Failure("x509: [simulated] Only a request can be signed here. Use -req.")
        certificate = self.load(self.options.get("in"), "certificate", parse_certificates)[0]
        if "checkend" not in self.options:
            self.show(certificate.load())
            return 0
        expires = certificate.end <= self.now + seconds(int(self.options["checkend"]))
        self.call.print("Certificate will expire\n" if expires else "Certificate will not expire\n")
        return int(expires)

    def sign_request(self) -> x509.Certificate:
        options, request = self.options, self.load_request()
        name = options.get("CAkey") or options.get("CA") or options.get("signkey")
        if not name:
            raise Failure("We need a private key to sign with, use -key or -CAkey or -CA with private key")
        key, issuer = self.load(name, "CA private key", parse_key), request.subject
        if not request.is_signature_valid:
            raise Failure("Certificate request self-signature did not match the contents")
        if "CA" in options:
            authority = self.load(options["CA"], "CA certificate", parse_certificates)[0].load()
            if authority.public_key() != key.public_key():
                raise Failure("CA certificate and CA private key do not match")
            issuer = authority.subject
        self.warn(f"Certificate request self-signature ok\nsubject={name_text(request.subject)}")
        return self.sign(request, issuer, key)

    def show(self, signed: Signed) -> None:
        """Write the parts that the options ask for, in their order, and then the PEM text."""
        parts = {
            "text": full_text(signed),
            "subject": f"subject={name_text(signed.subject)}",
            "pubkey": public_key_text(signed.public_key()).strip(),
            "ext": extensions_text(signed, tuple(self.options.get("ext", "").split(","))),
        }
        if isinstance(signed, x509.Certificate):
            label, digest = (
                ("sha256", hashes.SHA256()) if "sha256" in self.options else ("SHA1", hashes.SHA1())
            )
            parts["fingerprint"] = f"{label} Fingerprint={signed.fingerprint(digest).hex(':').upper()}"
            parts["issuer"] = f"issuer={name_text(signed.issuer)}"
            parts["serial"] = f"serial={signed.serial_number:X}"
            parts["startdate"] = f"notBefore={date_text(signed.not_valid_before_utc)}"
            parts["enddate"] = f"notAfter={date_text(signed.not_valid_after_utc)}"
            parts["dates"] = f"{parts['startdate']}\n{parts['enddate']}"
        text = "".join(f"{parts[name]}\n" for name in self.options if parts.get(name))
        pem = "" if "noout" in self.options else signed.public_bytes(Encoding.PEM).decode()
        self.write(self.options.get("out"), text + pem)

    def verify_files(self) -> int:
        trusted, status = self.options.get("CAfile"), 0
        authorities = self.load(trusted, "trusted certificates", parse_certificates) if trusted else ()
        for name in self.operands or [""]:
            certificate = self.load(name, "certificate file", parse_certificates)[0]
            error = verify(certificate, authorities, self.now)
            if not error:
                self.call.print(f"{name or 'stdin'}: OK\n")
                continue
            status, (number, why) = 2, verify_error(error)
            text = f"{name_text(certificate.load().subject)}\nerror {number} at 0 depth lookup: {why}\n"
            self.call.tasks.write(self.call.task, 2, f"{text}error {name or 'stdin'}: verification failed\n")
        return status

    def convert_key(self) -> None:
        """Pipes and files hold text, so each byte of DER becomes one character."""
        if "pubin" not in self.options:
            raise Failure("rsa: [simulated] Only public keys can be read here. Use -pubin.")
        key = self.load(self.options.get("in"), "public key", lambda text: load_pem_public_key(text.encode()))
        encoding = Encoding.DER if self.options.get("outform", "").lower() == "der" else Encoding.PEM
        content = key.public_bytes(encoding, PublicFormat.SubjectPublicKeyInfo)
        self.write(self.options.get("out"), content.decode("latin-1"))

    def digest(self) -> None:
        for name, text in self.call.inputs(self.operands):
            digest = sha256(text.encode("latin-1" if "\0" in text else "utf-8", "replace")).hexdigest()
            self.call.print(f"SHA2-256({'stdin' if name == '-' else name})= {digest}\n")

    def version(self) -> None:
        self.call.print("OpenSSL 3.0.13 30 Jan 2024 (Library: OpenSSL 3.0.13 30 Jan 2024)\n")


build_syntax = partial(Syntax, dialect=SUBCOMMAND)
COMMANDS: dict[str, tuple[Callable[[Command], int | None], Syntax]] = {
    "genrsa": (
        Command.generate_key,
        build_syntax(
            "-out=",
            lacks="-3 F4 aes des engine f4 passout primes propquery provider rand traditional verbose "
            "writerand",
        ),
    ),
    "genpkey": (
        Command.generate_key,
        build_syntax(
            "-out= -algorithm= -pkeyopt=",
            lacks="aes config des engine genparam outform paramfile pass propquery provider quiet text",
        ),
    ),
    "req": (
        Command.request,
        build_syntax(
            "-in= -out= -key= -keyout= -newkey= -subj= -days= -addext= -new -x509 -nodes -noenc -sha256 "
            "-noout -text -subject -pubkey",
            lacks="CA CAkey batch config copy engine extensions inform keyform keygen md modulus multivalue "
            "nameopt newhdr outform passin passout pkeyopt precert propquery provider rand reqexts reqopt "
            "section set sha sigopt utf verbose verify vfyopt writerand",
        ),
    ),
    "x509": (
        Command.certificate,
        build_syntax(
            "-in= -out= -CA= -CAkey= -signkey= -days= -ext= -checkend= -copy_extensions= -req "
            "-CAcreateserial -sha256 -noout -text -subject -issuer -dates -startdate -enddate -serial "
            "-fingerprint -pubkey",
            lacks="CAform CAkeyform CAserial addreject addtrust alias badsig certopt checkemail checkhost "
            "checkip clrext clrreject clrtrust dateopt email engine extensions extfile force hash inform "
            "issuer key keyform md modulus nameopt new next nocert ocsp ocspid outform passin preserve "
            "propquery provider purpose rand set setalias sha sigopt subj subject trustout vfyopt writerand "
            "x509toreq",
        ),
    ),
    "verify": (
        Command.verify_files,
        build_syntax(
            "-CAfile=",
            lacks="CApath CAstore CRLfile allow attime auth check crl engine explicit extended ignore "
            "inhibit issuer nameopt no partial policy propquery provider purpose show suiteB trusted "
            "untrusted use verbose verify vfyopt x509_strict",
        ),
    ),
    "rsa": (
        Command.convert_key,
        build_syntax(
            "-in= -out= -outform= -pubin",
            lacks="RSAPublicKey aes check des engine inform modulus noout passin passout propquery provider "
            "pubout pvk text traditional",
        ),
    ),
    "dgst": (
        Command.digest,
        build_syntax(
            "-sha256 -hex",
            lacks="-cdr binary debug engine fips hmac keyform list mac macopt md out passin propquery "
            "provider prverify rand sha sign signature sigopt verify writerand xoflen",
        ),
    ),
    "version": (Command.version, build_syntax(lacks="-abcdefmoprv")),
}


def verify_error(error: str) -> tuple[int, str]:
    """Return OpenSSL's number and words for an error of Go."""
    if error == UNKNOWN_AUTHORITY:
        return 20, "unable to get local issuer certificate"
    return (9, "certificate is not yet valid") if " is before " in error else (10, "certificate has expired")


def parse_subject(text: str) -> x509.Name:
    if not text.startswith("/"):
        raise Failure('req: [simulated] No questions are asked. Give the subject: -subj "/CN=NAME/O=GROUP"')
    pairs = [part.partition("=") for part in text.split("/") if part]
    return x509.Name(
        x509.NameAttribute(x509.ObjectIdentifier(f"2.5.4.{ATTRIBUTES[name]}"), value)
        for name, _, value in pairs
    )


def parse_names(text: str) -> x509.SubjectAlternativeName:
    extension, _, value = text.replace(" ", "").partition("=")
    pairs = [part.partition(":") for part in value.split(",")]
    if extension != "subjectAltName" or any(kind not in ("DNS", "IP") for kind, _, _ in pairs):
        raise Failure(NO_EXTENSION)
    return x509.SubjectAlternativeName(
        x509.IPAddress(ip_address(name)) if kind == "IP" else x509.DNSName(name) for kind, _, name in pairs
    )
