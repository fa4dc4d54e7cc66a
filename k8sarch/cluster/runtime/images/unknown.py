"""What runs in place of an image that the simulation does not know.

Nothing is downloaded, so the files and the behaviour of such an image are unknown. It is assumed to work, and
every text that is made up for it says so.

Simplified: the program of an image that is not known here does not run. It is replaced by a server that
answers on every port, and whose webhooks allow every request. In a Job, in an init container, and in a pod
without ports and probes that is not restarted, it succeeds after two seconds. The image has every program
that is called; such a program does nothing and succeeds. Its log and an event say this.
"""

from ...kernel.clock import ms, seconds
from ...shell.call import MARK
from ..image import Image

STAND_IN = "stand-in/"  # how the images of an imported application begin; these need no CPU time
WORK_TIME = seconds(2)  # of a container that runs to completion
# official images that start a shell, which ends at once without a terminal
SHELL_IMAGES = ("almalinux", "amazonlinux", "archlinux", "eclipse-temurin", "oraclelinux", "photon", "rust")


def unknown_image(name: str, runs_to_completion: bool) -> Image:
    """Return the behaviour that is assumed for an image."""
    is_stand_in = name.startswith(STAND_IN)
    return Image(
        name,
        size=60_000_000,
        starts=0 if is_stand_in else ms(500),
        exits=WORK_TIME if runs_to_completion else None,
        program="stand-in" if is_stand_in else name.rpartition("/")[2],
        prints=(f"{MARK} {assumption(name, runs_to_completion)}",),
        command=("sh",) if name in SHELL_IMAGES else (),
        tools="busybox bash curl",
        is_known=False,
    )


def assumption(name: str, runs_to_completion: bool) -> str:
    """Return the sentence that tells a learner what is assumed about an image."""
    behaviour = "does its work and succeeds" if runs_to_completion else "starts and answers requests"
    return f"The image {name} is not known here, so its program does not run. We pretend that it {behaviour}."


def output_of(program: str, image: Image) -> str:
    """Return the line that stands for the output of a program of the image."""
    if image.is_known:
        return f"{MARK} {program[:100]} does not run here. We pretend that it succeeds.\n"
    return f"{MARK} The image {image.name} is not known here. We pretend that {program[:100]} succeeds.\n"


def response_of(image: Image) -> str:
    """Return the line that stands for an HTTP response of the image."""
    return f"{MARK} The image {image.name} is not known here. This line stands for its response.\n"
