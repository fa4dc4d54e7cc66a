"""The images on a node's disk. Downloads run one at a time.

Source: kubelet's serializeImagePulls (default true; there the kubelet queues, here the runtime does),
containerd's content store.

Simplified: images share no layers.
"""

from collections import deque
from typing import TYPE_CHECKING, cast

from ..cni.routes import cause_of_silence
from ..kernel.clock import Instant, minutes, seconds
from ..kernel.component import Component
from ..kernel.impairments import DISK_FULL
from ..kernel.journal import Causes
from .facts import ImagePulled, ImagePullFailed, ImageRemoved
from .messages import FetchImage, ImageLayers, ImagePresent, ImageRefused, PullImage

if TYPE_CHECKING:
    from .containers import Containers

FILE = "images"
NO_SPACE = "mkdir /var/lib/containerd/io.containerd.content.v1.content/ingest: no space left on device"
AGE_MIN = minutes(2)  # imageMinimumGCAge
PINNED = "registry.k8s.io/pause:"  # the image of the sandboxes
PULL_TIMEOUT = seconds(30)  # for the whole download; then the pull fails with an i/o timeout


class ImageStore:
    """Stores and pulls images. `component` is the runtime."""

    def __init__(self, component: Component, registry: str) -> None:
        self.component = component
        self.registry = registry
        self.sizes: dict[str, int] = dict(component.file(FILE).records())  # reference → bytes
        self.pulled: dict[str, Instant] = {}  # reference → when this process downloaded it
        self.waiting: deque[tuple[PullImage, str, Instant, tuple[int, ...]]] = deque()
        self.is_pulling = False
        self.last_error = ""
        # keeps numbers distinct from those of an earlier process
        self.fetches = component.machine.starts << 20
        self.pending_fetch = 0  # number of the pending fetch, or 0

    def pull(self, message: PullImage, sender: str) -> None:
        """Answer immediately if the image is present. Otherwise queue its download."""
        if message.image in self.sizes and not message.always:
            self.send_present(message, sender, 0, self.component.world.because)
            return
        self.waiting.append((message, sender, self.component.now, self.component.world.because))
        self.start_next()

    def start_next(self) -> None:
        """Start the next download, unless one is running."""
        component = self.component
        while self.waiting and not self.is_pulling:
            message, sender, _, because = self.waiting[0]
            if message.image in self.sizes and not message.always:
                self.waiting.popleft()
                self.send_present(message, sender, 0, because)
                continue
            self.is_pulling = True
            self.fetches = self.pending_fetch = self.fetches + 1
            fetch = FetchImage(self.pending_fetch, message.image, message.image in self.sizes)
            component.send(self.registry, fetch, because)
            component.arm(
                "image pull",
                PULL_TIMEOUT,
                self.timed_out,
                because=because,
                then=f"Then the pull of {message.image} is given up.",
            )

    def receive_layers(self, layers: ImageLayers) -> None:
        """Handle the registry's answer."""
        if layers.number != self.pending_fetch:
            return  # the pull has already timed out
        self.pending_fetch = 0
        if layers.why:
            self.failed(layers.why, self.component.world.because)
            return
        message, sender, asked, because = self.waiting[0]
        component = self.component
        if message.image in self.sizes:
            self.finish(because, True)
            return
        if full := component.machine.impaired_by(DISK_FULL):
            self.failed(NO_SPACE, (*full, *because))
            return
        change = component.record(
            ImagePulled(component.machine.name, message.image, component.now - asked, layers.size), because
        )
        self.sizes[message.image], self.pulled[message.image] = layers.size, component.now
        file = component.file(FILE)
        file.write((message.image, layers.size))
        component.disarm("image pull")
        file.sync(component, self.stored, None, (change, *because))

    def stored(self, _: None) -> None:
        """The image is on disk."""
        self.finish(self.component.world.because, True)

    def remove_unused(self, because: Causes) -> None:
        """Remove the images that no container uses, except new and pinned ones.

        Source: pkg/kubelet/images/image_gc_manager.go (DeleteUnusedImages).
        """
        component = self.component
        sandboxes = cast("Containers", component.machine.components["containers"]).sandboxes.values()
        used = {each.reference for sandbox in sandboxes for each in sandbox.processes.values()}
        for image in list(self.sizes):
            age = component.now - self.pulled.get(image, -AGE_MIN)
            if image not in used and age >= AGE_MIN and not image.startswith(PINNED):
                del self.sizes[image]
                component.record(ImageRemoved(component.machine.name, image), because)
        component.file(FILE).replace(list(self.sizes.items()))

    def timed_out(self, _: None) -> None:
        """The registry did not answer in time."""
        registry = self.registry.partition("/")[0]
        self.pending_fetch = 0
        self.failed(f"dial tcp: lookup {registry}: i/o timeout", cause_of_silence(self.component, registry))

    def failed(self, why: str, because: Causes) -> None:
        """Record the failure and answer the request."""
        component = self.component
        image, self.last_error = self.waiting[0][0].image, why
        change = component.record(ImagePullFailed(component.machine.name, image, why), because)
        self.finish((change,), False, why)

    def finish(self, because: Causes, is_here: bool, why: str = "") -> None:
        """Answer the current request and start the next one."""
        message, sender, asked, _ = self.waiting.popleft()
        self.is_pulling = False
        self.component.disarm("image pull")
        if is_here:
            self.send_present(message, sender, self.component.now - asked, because)
        else:
            self.component.send(
                sender, ImageRefused(message.uid, message.container, message.image, why), because
            )
        self.start_next()

    def send_present(self, message: PullImage, sender: str, took: int, because: Causes) -> None:
        """Report that the image is available."""
        present = ImagePresent(message.uid, message.container, message.image, took, self.sizes[message.image])
        self.component.send(sender, present, because)
