"""Fills each Secret of the type kubernetes.io/service-account-token with a token, and deletes it when its
account is gone.

Source: pkg/controller/serviceaccount/tokens_controller.go.
The cleaner of legacy tokens is left out: it acts only on tokens that were not used for a year.
"""

from base64 import b64encode
from collections.abc import Iterator

from ..api.document import Document, get, key_of
from ..api.resources.secret import ACCOUNT_NAME, ACCOUNT_TOKEN, ACCOUNT_UID, Secret
from ..api.x509 import CERTIFICATE
from ..apiserver.tokens import legacy_token
from ..client.informer import Event
from ..kernel.cost import charge
from .controller import Cache, Controller, Watch
from .plan import Delete, Step, Update, VerifyGone, Why

ACCOUNTS = "serviceaccounts"


def token_secret(event: Event, cache: Cache) -> tuple[str, ...]:
    return (event.key,) if Secret(event.document).type == ACCOUNT_TOKEN else ()


def secrets_of_account(event: Event, cache: Cache) -> list[str]:
    namespace, _, name = event.key.partition("/")
    secrets = cache.group("secrets", "namespace", namespace)
    charge(len(secrets) // 5)
    return [key for key, each in secrets.items() if Secret(each).annotations.get(ACCOUNT_NAME) == name]


def encoded(text: str) -> str:
    return b64encode(text.encode()).decode()


class TokenController(Controller):
    """The keys are Secrets."""

    name = "serviceaccount-token"
    watches = (Watch("secrets", token_secret), Watch(ACCOUNTS, secrets_of_account))

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        document = cache.find("secrets", key)
        if document is None:
            yield from remove_references(key, cache)
            return
        secret = Secret(document)
        if secret.type != ACCOUNT_TOKEN or ACCOUNT_NAME not in secret.annotations:
            return
        place, uid = (
            f"{secret.namespace}/{secret.annotations[ACCOUNT_NAME]}",
            secret.annotations.get(ACCOUNT_UID, ""),
        )
        account = cache.find(ACCOUNTS, place)
        if account is None or uid not in ("", account["metadata"]["uid"]):
            yield VerifyGone(ACCOUNTS, place, uid)
            yield Why(f"Secret {key} holds a token of the ServiceAccount {place}, which does not exist")
            yield Delete("secrets", document)
        elif (filled := with_token(secret, account)) is not None:
            yield Why(f"Secret {key} asks for a token of the ServiceAccount {place}")
            yield Update("secrets", filled)


def with_token(secret: Secret, account: Document) -> Document | None:
    """The Secret with its three keys; None if it has them."""
    data = {
        **secret.data,
        "ca.crt": encoded(CERTIFICATE),
        "namespace": secret.data.get("namespace") or encoded(secret.namespace),
        "token": secret.data.get("token") or encoded(legacy_token(account, secret.name)),
    }
    if data == secret.data:
        return None
    annotations = {**secret.annotations, ACCOUNT_UID: account["metadata"]["uid"]}
    return {
        **secret.document,
        "metadata": {**secret.document["metadata"], "annotations": annotations},
        "data": data,
    }


def remove_references(key: str, cache: Cache) -> Iterator[Step]:
    """Take a deleted Secret out of the lists of the accounts."""
    namespace, _, name = key.partition("/")
    for account in cache.group(ACCOUNTS, "namespace", namespace).values():
        listed = get(account, "secrets", [])
        charge(1 + len(listed) // 10)
        if (left := [each for each in listed if each.get("name") != name]) != listed:
            yield Why(f"ServiceAccount {key_of(account)} lists the Secret {name}, which was deleted")
            yield Update(ACCOUNTS, {**account, "secrets": left or None})
