"""Deletes bootstrap tokens when they expire.

Source: pkg/controller/bootstrap/tokencleaner.go.
"""

from collections.abc import Iterator

from ..apiserver.bootstrap_tokens import SECRET_PREFIX, token_in
from ..client.informer import Event
from ..kernel.clock import FOREVER
from .controller import Cache, Controller, Watch
from .plan import Delete, Requeue, Step, Why


def token_secret(event: Event, cache: Cache) -> tuple[str, ...]:
    return (event.key,) if event.key.startswith(f"kube-system/{SECRET_PREFIX}") else ()


class TokenCleaner(Controller):
    """The keys are Secrets."""

    name = "token-cleaner"
    watches = (Watch("secrets", token_secret),)

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        secret = cache.find("secrets", key)
        if secret is None or (token := token_in(secret)) is None or token.expires >= FOREVER:
            return
        if token.expires > cache.now:
            yield Requeue(token.expires - cache.now, keeps_causes=True)
        else:
            yield Why(f"The bootstrap token in Secret {key} has expired")
            yield Delete("secrets", secret)
