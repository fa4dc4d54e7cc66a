"""A WebSocket consumer whose messages do not wait for the database thread.

Before each message, Channels closes old database connections, in the one thread that all coroutines share for
the database. A learner's command would wait there for other writes, for more than a second while a fault hits
a class (measured). Connections here never get old: CONN_MAX_AGE is None.
"""

from contextlib import suppress

from autobahn.exception import Disconnected
from channels.consumer import get_handler_name
from channels.generic.websocket import AsyncWebsocketConsumer

from k8sarch.site.asgi_types import Message


class PromptConsumer(AsyncWebsocketConsumer):
    """Passes each message directly to its handler."""

    async def dispatch(self, message: Message) -> None:
        """Call the handler of the message. Raises ValueError if there is none."""
        handler = getattr(self, get_handler_name(message), None)
        if handler is None:
            raise ValueError(f"No handler for message type {message['type']}")
        with suppress(Disconnected):  # Daphne raises this for a socket that closes; `disconnect` follows
            await handler(message)
