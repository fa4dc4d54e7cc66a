"""Maps a request to its shard. Another app registers the function that does so."""

from collections.abc import Callable
from typing import NamedTuple

from django.core.exceptions import ImproperlyConfigured

from k8sarch.site.asgi_types import Scope


class Route(NamedTuple):
    """`shard` is "" if any process can serve the request. If `identity` changes while a WebSocket is open,
    that socket is closed."""

    shard: str = ""
    identity: tuple[object, ...] = ()


ShardResolver = Callable[[Scope], Route]
_resolver: ShardResolver | None = None


def register_resolver(resolver: ShardResolver) -> None:
    """Call this in `AppConfig.ready()`. The resolver runs in a thread, and may query the database."""
    global _resolver
    _resolver = resolver


def resolve(scope: Scope) -> Route:
    """Return the route of a request. Raises DatabaseError, and ImproperlyConfigured without a resolver."""
    if _resolver is None:
        raise ImproperlyConfigured("No app has registered a shard resolver.")
    return _resolver(scope)
