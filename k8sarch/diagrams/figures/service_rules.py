"""How a Service becomes network rules: the EndpointSlice, kube-proxy, and the path of a packet."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing, Line


def drawing(data: Mapping[str, object]) -> Drawing:
    return Drawing(
        title="A Service becomes rules on every node",
        message="The EndpointSlice controller lists the addresses of the ready pods. kube-proxy on every "
        "worker watches the list and writes it into the network rules of its own machine. A "
        "packet follows the rules of the machine it starts on to a pod; it never passes through "
        "kube-proxy.",
        boxes=(
            Box("slice", "EndpointSlice", "addresses of ready pods", "4.1", "object", (196, 42), (216, 22)),
            Box("worker-1", "worker-1", kind="frame", size=(196, 206), at=(102, 176)),
            Box("worker-2", "worker-2", kind="frame", size=(196, 206), at=(330, 176), side="right"),
            Box(
                "proxy-1", "kube-proxy", "watches, writes", "5.7", "kube-proxy", size=(148, 42), at=(102, 126)
            ),
            Box(
                "proxy-2", "kube-proxy", "watches, writes", "5.7", "kube-proxy", size=(148, 42), at=(330, 126)
            ),
            Box("rules-1", "rules", "web: pods A, B, C", "5.7", "object", (148, 42), (102, 190)),
            Box("rules-2", "rules", "web: pods A, B, C", "5.7", "object", (148, 42), (330, 190)),
            Box("packet", "a packet", "to Service web", "5.7", "you", (148, 42), (102, 250)),
            Box("pod", "web pod B", "chosen at random", "5.2", size=(148, 42), at=(330, 250)),
        ),
        lines=(
            Line("slice:s", "proxy-1:n", kind="watches"),
            Line("slice:s", "proxy-2:n", kind="watches"),
            Line("proxy-1:s", "rules-1:n", kind="from-kube-proxy"),
            Line("proxy-2:s", "rules-2:n", kind="from-kube-proxy"),
            Line("packet:n", "rules-1:s", kind="from-you"),
            Line("rules-1:e", "pod:w", kind="from-you"),
        ),
        placed=True,
    )
