"""Every component of a cluster, and which components it talks to."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing, Line


def drawing(data: Mapping[str, object]) -> Drawing:
    return Drawing(
        title="Every component and what it talks to",
        message="Five lines meet at the API server: from kubectl, from the scheduler, from the "
        "controller-manager, and from the kubelet and the kube-proxy of every worker. The API "
        "server alone speaks to etcd. The kubelet alone speaks to the container runtime, which "
        "runs the pods. kube-proxy writes network rules.",
        boxes=(
            Box("control", "control-plane machine", kind="frame", size=(424, 164), at=(216, 82)),
            Box("etcd", "etcd", "keeps every object", "2.2", "etcd", size=(146, 42), at=(216, 56)),
            Box("scheduler", "scheduler", "picks a node", "3.1", "scheduler", size=(112, 42), at=(72, 132)),
            Box("api", "API server", "the only way in", "1.1", "api-server", size=(124, 42), at=(216, 132)),
            Box(
                "manager",
                "controller\nmanager",
                "",
                "4.1",
                "controller-manager",
                size=(112, 42),
                at=(360, 132),
            ),
            Box("kubectl", "kubectl", "you", "0.1", "you", (92, 42), (62, 204)),
            Box("worker", "worker", kind="frame", size=(294, 150), at=(281, 289)),
            Box("kubelet", "kubelet", "runs its pods", "5.1", "kubelet", size=(136, 42), at=(216, 263)),
            Box("proxy", "kube-proxy", "writes rules", "5.7", "kube-proxy", size=(120, 42), at=(358, 263)),
            Box("runtime", "runtime", "runs containers", "5.2", "runtime", size=(136, 42), at=(216, 333)),
            Box("rules", "network rules", "in the kernel", "5.7", "object", (120, 42), (358, 333)),
        ),
        lines=(
            Line("api:n", "etcd:s", kind="from-api-server"),
            Line("scheduler:e", "api:w", kind="from-scheduler"),
            Line("manager:w", "api:e", kind="from-controller-manager"),
            Line("kubectl:e", "api:s", kind="from-you"),
            Line("kubelet:n", "api:s", kind="from-kubelet"),
            Line("proxy:n", "api:s", kind="from-kube-proxy"),
            Line("kubelet:s", "runtime:n", kind="from-kubelet"),
            Line("proxy:s", "rules:n", kind="from-kube-proxy"),
        ),
        placed=True,
    )
