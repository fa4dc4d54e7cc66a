"""The causes that a cell of the report can have, each with what helps and its lesson."""

from enum import Enum


class Cause(Enum):
    """Why a workload suffered. The last three happen to every sound workload. `lesson` is a number in the
    course."""

    def __init__(self, title: str, text: str, advice: str, lesson: str) -> None:
        self.title, self.text, self.advice, self.lesson = title, text, advice, lesson

    ONE_REPLICA = (
        "One replica",
        "Nothing answers until its only pod is replaced.",
        "Run two replicas on different nodes and zones, if the program can run twice.",
        "6.1",
    )
    SAME_NODE = (
        "All replicas on one node",
        "They fail together.",
        "Spread the pods over the nodes.",
        "6.5",
    )
    SAME_ZONE = (
        "All replicas in one zone",
        "They fail together.",
        "Spread the pods over the zones.",
        "7.6",
    )
    NO_CAPACITY = (
        "No spare capacity",
        "The other nodes have no room for the requests of a new pod.",
        "Keep a node's worth of room free. Lower the requests only if the program needs less.",
        "3.2",
    )
    VOLUME = (
        "A volume tied to one place",
        "Its volume can be reached only from one zone or node, so the pod cannot start elsewhere.",
        "Use storage that all zones can reach, or let replicas in other zones keep their own copies.",
        "6.3",
    )
    ATTACHED = (
        "A disk that is attached elsewhere",
        "The new pod is on another node, and the old pod still holds the disk, which is ReadWriteOnce.",
        "Roll out with the strategy Recreate. After a node has died, taint it as out of service.",
        "6.3",
    )
    ANTI_AFFINITY = (
        "An affinity rule that cannot be met",
        "A required pod affinity or anti-affinity rules out every node that is left.",
        "Make the rule a preference, or keep a spare node.",
        "3.5",
    )
    HARD_SPREAD = (
        "A hard spread constraint",
        "The constraint still counts nodes that take no pods, so a new pod stays Pending.",
        "Set nodeTaintsPolicy: Honor, or whenUnsatisfiable: ScheduleAnyway.",
        "3.4",
    )
    HOST_PORT = (
        "A host port",
        "A new pod needs a port that is taken on every node that is left.",
        "Use a Service instead of the host port, or keep a spare node.",
        "3.1",
    )
    PINNED = (
        "No other node is allowed",
        "No node that is left matches its node selector, its node affinity and its tolerations.",
        "Allow more nodes, or add some that match in another zone.",
        "3.3",
    )
    BUDGET = (
        "A budget that blocks drains",
        "Its PodDisruptionBudget allows no eviction, so the drain waits until it gives up.",
        "Let the budget allow one unavailable pod.",
        "6.4",
    )
    OVERLAPPING_BUDGETS = (
        "Two budgets for one pod",
        "The API server refuses to evict a pod that several PodDisruptionBudgets select.",
        "Let only one budget select its pods.",
        "6.4",
    )
    PREEMPTED = (
        "Its other pods had to make room",
        "The scheduler deleted them for pods with a higher priority.",
        "Keep a node's worth of room free, or raise its priority.",
        "3.2",
    )
    NO_BUDGET = (
        "No budget holds the drain back",
        "The drain evicted its last working pod before another was ready.",
        "Give it a PodDisruptionBudget with maxUnavailable: 1.",
        "6.4",
    )
    STRATEGY = (
        "A rollout that stops all pods first",
        "The strategy Recreate, or a large maxUnavailable, stops the old pods before new ones are ready.",
        "Use RollingUpdate with maxUnavailable: 0, if two versions can run at the same time.",
        "0.3",
    )
    STATEFUL = (
        "A StatefulSet waits for its dead pod",
        "The dead kubelet cannot confirm that the pod has ended, and no second pod may have its name.",
        "Once you know that the machine is off, taint its node as out of service.",
        "6.3",
    )
    NO_CONTROLLER = (
        "A pod without a controller",
        "Nothing creates it again.",
        "Run it in a Deployment.",
        "0.1",
    )
    NO_QUORUM = (
        "The control plane is lost, too",
        "Without a majority of etcd, nobody notices the lost pods or replaces them.",
        "Put the control plane into three zones.",
        "7.4",
    )
    NOT_EVICTED = (
        "The pod is not evicted",
        "It tolerates an unreachable node, or so many nodes are down that Kubernetes stops evicting.",
        "Check the tolerationSeconds of the pod.",
        "6.1",
    )
    NOT_CREATED = (
        "A new pod does not start",
        "Its controller cannot create it, for example because of a quota, or it does not become ready.",
        "Leave room for one more pod in the quota.",
        "1.3",
    )
    NODE_TIMEOUT = (
        "A dead node is noticed late",
        "Its pods get requests until the node counts as unreachable. They are replaced five minutes later.",
        "Let clients retry. Every workload has this gap.",
        "6.1",
    )
    EVICTION = (
        "Evicted pods are replaced",
        "The other pods answer while a new one starts.",
        "",
        "6.4",
    )
    ROLLOUT = (
        "Pods are replaced in turn",
        "The other pods answer while a new one starts.",
        "",
        "0.3",
    )
