"""One cycle of a controller: desired state, observed state, difference, action."""

from collections.abc import Mapping

from k8sarch.diagrams.dot import Box, Drawing, Line


def drawing(data: Mapping[str, object]) -> Drawing:
    """`desired` and `observed` are numbers of pods."""
    desired, observed = int(str(data.get("desired", "5"))), int(str(data.get("observed", "3")))
    missing = desired - observed
    return Drawing(
        title="One turn of the loop",
        message=f"You write the desired state, {desired} replicas, and leave. The ReplicaSet controller "
        f"reads it, reads the observed state, {observed} pods, and acts on the difference: it "
        "creates the missing Pod objects, and counts again. The scheduler and the kubelets watch these "
        "objects, and place and run the pods.",
        boxes=(
            Box("you", "You", "write once, then leave", kind="you"),
            Box("desired", "Desired", f"spec.replicas: {desired}", "1.1", "object"),
            Box("observed", "Observed", f"pods that count: {observed}", "1.1", "object"),
            Box(
                "controller",
                "ReplicaSet controller",
                f"{desired} - {observed} = {missing} missing",
                "4.1",
                "controller-manager",
            ),
            Box("machines", "Scheduler, kubelets", "place and run the pods", "5.1"),
        ),
        lines=(
            Line("you", "desired", "declare", "from-you"),
            Line("desired", "controller", "reads", arrow="back"),
            Line("observed", "controller", "reads", arrow="back"),
            Line("controller:e", "observed:e", f"creates {missing}", "from-controller-manager", pulls=False),
            Line("machines", "observed", "watch"),
        ),
        rows=(("desired", "observed"),),
        gap=(40, 30),
    )
