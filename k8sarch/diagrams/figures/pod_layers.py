"""The parts of a pod on its machine, and which component requests them."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing, Frame, Line


def drawing(data: Mapping[str, object]) -> Drawing:
    return Drawing(
        title="A pod, seen from its machine",
        message="The kubelet asks the container runtime through the Container Runtime Interface. The "
        "runtime makes the pod's sandbox, which holds its address, and starts containers in it "
        "from images on the disk. A request from a client reaches the container directly: neither "
        "kubelet nor runtime is on its way.",
        boxes=(
            Box("kubelet", "kubelet", "says what should run", "5.1", "kubelet"),
            Box("runtime", "container runtime", "makes it run", "5.2", "runtime"),
            Box("images", "images", "layers on the disk", "5.2", "object"),
            Box("sandbox", "sandbox", "network, address", "5.2", "object"),
            Box("container", "container", "a process", "5.2"),
            Box("client", "a client", "asks", "5.7", "object"),
        ),
        lines=(
            Line("kubelet", "runtime", "CRI", "from-kubelet"),
            Line("runtime", "images", kind="from-runtime"),
            Line("runtime", "sandbox", kind="from-runtime"),
            Line("runtime", "container", kind="from-runtime"),
            Line("client", "container", kind="watches"),
        ),
        frames=(Frame("pod", "pod", ("sandbox", "container")),),
        rows=(("images", "sandbox", "container"), ("runtime", "client")),
        gap=(10, 34),
    )
