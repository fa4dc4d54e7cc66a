"""`kubeadm token`, and the command with which a machine joins.

Source: kubernetes.io, "kubeadm token".
"""

from functools import partial
from hashlib import sha256
from string import ascii_lowercase, digits

from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from ...api.document import Document
from ...api.times import timestamp
from ...apiserver.bootstrap_tokens import SECRET_PREFIX, SECRET_TYPE, TOKEN, USAGES, token_in
from ...client.kubeconfig import encode
from ...installation.addons import system_object
from ...installation.kubeadm_objects import TOKEN_GROUP
from ...kernel.clock import FOREVER
from ...kernel.tls import Certificate, Endpoint
from ...kubectl.parser import parse_go_duration
from ...kubectl.printers import aligned
from .certs import short_duration
from .run import KubeadmError, Run, Steps


def new_token(run: Run) -> str:
    return ".".join(run.random_text(ascii_lowercase + digits, length) for length in (6, 16))


def token_secret(run: Run, token: str, ttl: str, description: str, is_usable: bool = True) -> Document:
    if not TOKEN.fullmatch(token):
        raise KubeadmError(f'the bootstrap token "{token}" was not of the form "{TOKEN.pattern}"')
    data = {"token-id": token[:6], "token-secret": token[7:], "description": description}
    try:
        data["expiration"] = (
            timestamp(run.clock + lifetime) if ttl != "0" and (lifetime := parse_go_duration(ttl)) else ""
        )
    except OverflowError:
        raise KubeadmError(f'time: invalid duration "{ttl}"') from None
    if is_usable:
        data["auth-extra-groups"] = run.flags.get("groups", TOKEN_GROUP)
        for usage in run.values("usages", ",".join(USAGES)):
            if usage not in USAGES:
                raise KubeadmError(f"invalid bootstrap token usage string: {usage}")
            data[f"usage-bootstrap-{usage}"] = "true"
    data = {key: encode(value) for key, value in data.items() if value}
    return system_object("Secret", SECRET_PREFIX + token[:6], type=SECRET_TYPE, data=data)


def public_key_hash(certificate: Certificate) -> str:
    key = certificate.load().public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    return f"sha256:{sha256(key).hexdigest()}"


def join_command(endpoint: Endpoint | None, token: str, separator: str = " ") -> str:
    if endpoint is None or not endpoint.authorities:
        raise KubeadmError("failed to get join command: no CA certificates found in kubeconfig")
    pin = public_key_hash(endpoint.authorities[0])
    return f"kubeadm join {endpoint.server} --token {token}{separator}--discovery-token-ca-cert-hash {pin}"


def generate(run: Run) -> Steps:
    yield new_token(run)


def create(run: Run) -> Steps:
    run.words = run.words or [new_token(run)]
    token, key = run.words[0], run.flags.get("certificate-key")
    secret = token_secret(run, token, run.flags.get("ttl", "24h"), run.flags.get("description", ""))
    if not run.request("create", "secrets", secret["metadata"]["name"], secret, unless="AlreadyExists"):
        raise KubeadmError(f'a token with id "{token[:6]}" already exists')
    if run.has("print-join-command"):
        yield join_command(run.endpoint, token) + (f" --control-plane --certificate-key {key}" if key else "")
    else:
        yield token


def list_tokens(run: Run) -> Steps:
    rows = []
    for token in filter(None, map(token_in, run.request("list", "secrets")["items"])):
        expiry = ["<forever>", "<never>"]
        if token.expires < FOREVER:
            expiry = [short_duration(token.expires - run.clock), timestamp(token.expires)]
        cells = (",".join(token.usages), token.description, ",".join(token.groups))
        rows.append([token.text, *expiry, *(cell or "<none>" for cell in cells)])
    if rows:
        yield aligned([["TOKEN", "TTL", "EXPIRES", "USAGES", "DESCRIPTION", "EXTRA GROUPS"], *rows])


def delete(run: Run) -> Steps:
    if not run.words:
        raise KubeadmError("missing argument; 'token delete' is missing token")
    return (partial(delete_one, identifier=word.partition(".")[0]) for word in run.words)


def delete_one(run: Run, identifier: str) -> Steps:
    name = SECRET_PREFIX + identifier
    if not (identifier.isalnum() and run.request("delete", "secrets", name, unless="NotFound")):
        raise KubeadmError(f'failed to delete bootstrap token "{identifier}": secrets "{name}" not found')
    yield f'bootstrap token "{identifier}" deleted'
