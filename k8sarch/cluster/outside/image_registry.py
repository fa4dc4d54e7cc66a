"""The registries from which all nodes pull. `runtime/images/names.py` decides which images they have.

Simplified: all registries are one machine, and parallel downloads do not slow each other down; an image that
this program does not know exists, and is a server.
"""

from ..kernel.clock import ms
from ..kernel.component import Component, ConnectionClosed, ConnectionRefused
from ..runtime.images import image_named, why_refused
from ..runtime.messages import FetchImage, ImageLayers

MANIFEST_LATENCY = ms(120)
BYTES_PER_SECOND = 50_000_000


class ImageRegistry(Component):
    """Sends image layers after the time that the download takes."""

    def receive(self, message: object, sender: str) -> None:
        match message:
            case FetchImage():
                image, why = image_named(message.image), why_refused(message.image)
                if why:
                    self.after(
                        MANIFEST_LATENCY,
                        self.reply,
                        (sender, ImageLayers(message.number, message.image, 0, why)),
                    )
                    return
                download = 0 if message.is_present else image.size * 1_000_000 // BYTES_PER_SECOND
                layers = ImageLayers(message.number, message.image, image.size, "")
                self.after(MANIFEST_LATENCY + download, self.reply, (sender, layers))
            case ConnectionRefused() | ConnectionClosed():
                pass
            case _:
                raise AssertionError(f"{self.address} cannot be sent {message!r}")

    def reply(self, entry: tuple[str, ImageLayers]) -> None:
        """Send the image after its download time."""
        sender, layers = entry
        self.send(sender, layers)
