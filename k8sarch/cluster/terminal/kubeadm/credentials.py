"""The phases that write certificates and kubeconfig files, and that copy the authorities to other machines.

Source: kubernetes.io, "Creating Highly Available Clusters with kubeadm".
"""

import re
from base64 import b64decode, b64encode
from functools import partial
from hashlib import sha256

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from ...api.document import Document
from ...installation import pki
from ...installation.addons import system_object
from ...installation.configuration import KUBERNETES, PKI
from ...installation.kubeadm_objects import TOKEN_GROUP, readable
from ...kernel.tls import PEM_MAX, is_address, parse_key_pair, read_file
from .run import KubeadmError, Run, Steps
from .steps import apply_all
from .tokens import new_token, token_secret

CERTIFICATES = (  # each authority before those that it signs
    *(
        name
        for authority in pki.AUTHORITIES
        for name in (
            authority,
            *(name for name, each in pki.CERTIFICATES.items() if each.authority == authority),
        )
    ),
    "sa",
)
SHARED = (*(f"{name}.{suffix}" for name in pki.AUTHORITIES for suffix in ("crt", "key")), "sa.key", "sa.pub")
UPLOADED = "kubeadm-certs"
NONCE_SIZE = 12


def write_certificate(run: Run, name: str) -> Steps:
    paths = f"{PKI}/{name}.crt", f"{PKI}/{name}.key"
    exists = any(map(run.files.exists, paths))
    if name == "ca":
        yield f'[certs] Using certificateDir folder "{PKI}"'
    if name == "sa":
        run.write({} if exists else pki.service_account_files())
        yield (
            '[certs] Using the existing "sa" key' if exists else '[certs] Generating "sa" key and public key'
        )
    elif exists:
        parse_key_pair(*(read_file(run.files, path) for path in paths))
        what = "authority" if name in pki.AUTHORITIES else "and key on disk"
        yield f"[certs] Using existing {name} certificate {what}"
    else:
        yield f'[certs] Generating "{name}" certificate and key'
        if name in pki.AUTHORITIES:
            run.write(pki.authority_files(name, run.clock))
            return
        extra = run.config.extra_names if name == "apiserver" else ()
        run.write(pki.certificate_files(name, run.files.content, run.config, run.node, run.clock, extra))
        if names := (*pki.alternative_names(name, run.config, run.node), *extra):
            hosts, addresses = (
                sorted(each for each in names if not is_address(each)),
                filter(is_address, names),
            )
            signed = f"DNS names [{' '.join(hosts)}] and IPs [{' '.join(addresses)}]"
            yield f"[certs] {name} serving cert is signed for {signed}"


def write_kubeconfig(run: Run, name: str) -> Steps:
    if name == "admin":
        yield f'[kubeconfig] Using kubeconfig folder "{KUBERNETES}"'
    if run.files.exists(path := f"{KUBERNETES}/{name}.conf"):
        yield f'[kubeconfig] Using existing kubeconfig file: "{path}"'
    else:
        run.write(pki.kubeconfig_files(f"{name}.conf", run.files.content, run.config, run.node, run.clock))
        yield f'[kubeconfig] Writing "{name}.conf" kubeconfig file'


def new_key(run: Run) -> str:
    return run.random_text("0123456789abcdef", 64)


def print_key(run: Run) -> Steps:
    yield new_key(run)


def cipher_of(run: Run) -> AESGCM:
    if not re.fullmatch("[0-9a-fA-F]{64}", key := run.flags["certificate-key"]):
        raise KubeadmError(f'certificateKey: Invalid value: "{key}": must be an AES key of size 32, in hex')
    return AESGCM(bytes.fromhex(key))


def upload_certificates(run: Run) -> Steps:
    if not run.has("upload-certs"):
        yield "[upload-certs] Skipping phase. Please see --upload-certs"
        return
    key = run.flags.setdefault("certificate-key", new_key(run))
    yield f'[upload-certs] Storing the certificates in Secret "{UPLOADED}" in the "kube-system" Namespace'
    description = "Proxy for managing TTL for the kubeadm-certs secret"
    yield partial(
        store_certificates, token=token_secret(run, new_token(run), "2h", description, is_usable=False)
    )
    if not run.has("skip-certificate-key-print"):
        yield f"[upload-certs] Using certificate key:\n{key}"


def store_certificates(run: Run, token: Document) -> Steps:
    """The Secret belongs to `token`, so it is deleted when that expires."""
    cipher, data = cipher_of(run), {}
    owner = run.request("create", "secrets", token["metadata"]["name"], token)["metadata"]
    for name in SHARED:
        content = read_file(run.files, f"{PKI}/{name}")[:PEM_MAX].encode()
        nonce = sha256(content).digest()[:NONCE_SIZE]
        data[name.replace("/", "-")] = b64encode(nonce + cipher.encrypt(nonce, content, None)).decode()
    secret = system_object("Secret", UPLOADED, data=data)
    reference = {"apiVersion": "v1", "kind": "Secret", "name": owner["name"], "uid": owner["uid"]}
    secret["metadata"]["ownerReferences"] = [reference]
    return apply_all(readable(secret, f"kubeadm:{UPLOADED}", TOKEN_GROUP))


def download_certificates(run: Run) -> Steps:
    if "certificate-key" not in run.flags:
        return
    yield (
        f'[download-certs] Downloading the certificates in Secret "{UPLOADED}" in the "kube-system" Namespace'
    )
    cipher, data = cipher_of(run), run.request("get", "secrets", UPLOADED, unless="NotFound").get("data")
    if not data:
        raise KubeadmError(
            f'error downloading certs: Secret "{UPLOADED}" was not found in the "kube-system" Namespace. '
            "This Secret might have expired. Please, run `kubeadm init phase upload-certs --upload-certs` on "
            "a control plane to generate a new one"
        )
    for name in SHARED:
        sealed = b64decode(data.get(name.replace("/", "-"), "")[: 2 * PEM_MAX])
        try:
            content = cipher.decrypt(sealed[:NONCE_SIZE], sealed[NONCE_SIZE:], None).decode()
        except (InvalidTag, ValueError):
            why = "error decoding secret data with provided key: cipher: message authentication failed"
            raise KubeadmError(f"error downloading certs: {why}") from None
        run.write({f"{PKI}/{name}": content})
    yield f'[download-certs] Saving the certificates to the folder: "{PKI}"'
