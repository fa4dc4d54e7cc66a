"""The types of the rows of the Objects scene."""

from typing import Literal, NotRequired, TypedDict

# "local": the storage is part of a node. "": the volume needs no attachment and belongs to no node.
DiskState = Literal["", "local", "attaching", "attached", "detaching", "detached"]


class ClaimDisk(TypedDict):
    volume: str
    node: str
    state: DiskState


class AutoscalerUsage(TypedDict):
    """The first metric of an autoscaler, if its target is a utilization and it has been measured."""

    name: str
    target: str
    percent: str
    amount: str


class RefusedEvictions(TypedDict):
    pod: str  # whose eviction was refused last
    at: int
    count: int  # of the refusals for that pod


class KindFields(TypedDict, total=False):
    """The fields of an object that depend on its kind."""

    # Workloads:
    wants: int  # pods, or completions of a Job
    image: str
    paused: bool
    ready: int  # pods, according to the status
    # Deployment:
    limits: tuple[str, str] | None  # maxSurge and maxUnavailable
    stuck: bool
    # ReplicaSet:
    revision: int
    # StatefulSet:
    first: int  # the lowest ordinal
    claims: list[str]  # the names of its claim templates
    # Job:
    succeeded: int
    failed: int
    limit: int | None  # backoffLimit
    outcome: str  # "Complete", "Failed" or ""
    reason: str  # of that condition
    # CronJob:
    schedule: str
    last: int | None  # when it last created a Job
    # Service, PodDisruptionBudget and webhook configurations:
    selector: str
    headless: bool
    # PersistentVolumeClaim:
    phase: str
    size: str
    # ResourceQuota:
    amounts: list[tuple[str, str, str]]  # resource, used ("" until the controller has counted), hard
    # PodDisruptionBudget:
    rule: str
    healthy: int
    allowed: int
    # HorizontalPodAutoscaler:
    range: tuple[int, int | None]
    usage: AutoscalerUsage | None
    waits: bool  # before it scales down
    # ConfigMap, Secret and custom objects:
    entries: list[tuple[str, str]]  # the first names and values
    # The first webhook of a configuration:
    webhook: str
    checks: str  # operations and resources
    service: str
    policy: str  # failurePolicy


class ObjectRow(KindFields):
    kind: str
    namespace: str
    name: str
    owner: str  # the reference of the object that controls it, or ""
    created: int | None
    deleting: int | None
    finalizers: list[str]
    targets: NotRequired[list[str]]  # the references of the workloads and bare pods that it selects or owns
    disk: NotRequired[ClaimDisk]  # of a bound claim
    was: NotRequired[tuple[int, int]]  # after scaling: the former count, and the instant
    refusal: NotRequired[str]  # why the API server does not accept its pods
    evictions: NotRequired[RefusedEvictions]  # of a budget


class PodSetting(TypedDict):
    """A value that the first container of a pod has from a ConfigMap or Secret."""

    how: str  # "variable" or "file"
    name: str
    value: str  # masked for a Secret
    old: bool  # whether it differs from the stored value


class StoredPodRow(TypedDict):
    """What the projection does not have about a pod."""

    owner: str
    labels: str  # the first ones, such as "app=mail"
    status: str  # the column of kubectl
    finished: int | None  # when its last container ended
    finalizers: list[str]
    uses: list[str]  # the references of its claims, ConfigMaps and Secrets
    target: str  # the node that a pod of a DaemonSet was created for
    reads: NotRequired[list[PodSetting]]


class PlanRow(TypedDict):
    """The last plan of a controller for one object."""

    controller: str
    key: str
    at: int
    steps: list[tuple[int, str, str]]  # count, verb, resource


class ObjectsTables(TypedDict, total=False):
    objects: dict[str, ObjectRow]  # by reference
    pods: dict[str, StoredPodRow]  # by "namespace/name"
    controllers: dict[str, PlanRow]  # by "controller key"
