"""The simulated images: those of the sample application and of the lessons, one module for each, and a table
of well-known ones. For any other image, see `unknown.py`."""

from dataclasses import replace

from ..image import Image
from .api import API
from .cache import CACHE
from .crasher import CRASHER
from .db import DB
from .front import FRONT
from .greeter import GREETER
from .k8sarch import K8SARCH
from .names import pull_error, repository_of, why_absent
from .nginx import NGINX
from .pause import PAUSE
from .policy import POLICY
from .slow_start import SLOW_START
from .unknown import STAND_IN, unknown_image
from .web import WEB
from .well_known import WELL_KNOWN

IMAGES: tuple[Image, ...] = (
    WEB,
    API,
    DB,
    NGINX,
    CRASHER,
    SLOW_START,
    FRONT,
    GREETER,
    CACHE,
    PAUSE,
    POLICY,
    K8SARCH,
    *WELL_KNOWN,
)
BY_NAME: dict[str, Image] = {image.name: image for image in IMAGES}
# image → what its variant on Alpine Linux has besides BusyBox
ALPINE_TOOLS = {"nginx": "curl", "postgres": "bash", "redis": "", "node": "", "python": ""}

__all__ = ["BY_NAME", "IMAGES", "image_named", "pull_error", "why_refused"]


def image_named(reference: str, runs_to_completion: bool = False) -> Image:
    """Return the image for `reference`, with or without registry and tag. `runs_to_completion`: whether the
    program is expected to end, which decides what is assumed of an unknown image."""
    name = repository_of(reference)
    image = BY_NAME.get(name) or unknown_image(name, runs_to_completion)
    if name in ALPINE_TOOLS and "alpine" in reference.rpartition(":")[2]:
        return replace(image, tools=f"busybox apk {ALPINE_TOOLS[name]}")
    return image


def why_refused(reference: str) -> str:
    """Return the error of a pull, or "" if the registry has the image."""
    if reference.startswith(STAND_IN):
        return ""
    return why_absent(reference, BY_NAME.get(repository_of(reference)))
