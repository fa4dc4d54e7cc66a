"""A WebSocket client for testing consumers without a server."""

from channels import testing

from tests.support.timeouts import TIMEOUT


class WebsocketCommunicator(testing.WebsocketCommunicator):
    """Waits until the consumer has disconnected. By default, Channels cancels the consumer after one second,
    even if it is still saving."""

    async def disconnect(self, code: int = 1000, timeout: float = TIMEOUT) -> None:
        await super().disconnect(code, timeout)
