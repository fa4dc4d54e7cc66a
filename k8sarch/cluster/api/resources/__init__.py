"""All kinds. `BY_PLURAL["pods"]` and `BY_KIND["Pod"]` return the class."""

from ..resource import Resource
from .administration import ADMINISTRATION
from .admissionpolicy import (
    MutatingAdmissionPolicy,
    MutatingAdmissionPolicyBinding,
    MutatingWebhookConfiguration,
    ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicyBinding,
    ValidatingWebhookConfiguration,
)
from .apiservice import APIService
from .certificatesigningrequest import CertificateSigningRequest
from .configmap import ConfigMap
from .controllerrevision import ControllerRevision
from .cronjob import CronJob
from .customresourcedefinition import CustomResourceDefinition
from .daemonset import DaemonSet
from .deployment import Deployment
from .endpoints import Endpoints
from .endpointslice import EndpointSlice
from .event import Event, EventV1
from .flowcontrol import FlowSchema, PriorityLevelConfiguration
from .horizontalpodautoscaler import HorizontalPodAutoscaler, HorizontalPodAutoscalerV1
from .ingress import Ingress, IngressClass
from .job import Job
from .lease import Lease
from .limitrange import LimitRange
from .namespace import Namespace
from .networkpolicy import NetworkPolicy
from .node import Node
from .persistentvolume import PersistentVolume
from .persistentvolumeclaim import PersistentVolumeClaim
from .pod import Pod
from .poddisruptionbudget import PodDisruptionBudget
from .priorityclass import PriorityClass
from .replicaset import ReplicaSet
from .replicationcontroller import ReplicationController
from .resourceclaim import ResourceClaim, ResourceClaimTemplate
from .resourcequota import ResourceQuota
from .reviews import REVIEWS
from .runtimeclass import RuntimeClass
from .secret import Secret
from .service import Service
from .serviceaccount import ServiceAccount
from .statefulset import StatefulSet
from .storageclass import StorageClass
from .stored import STORED
from .volumeattachment import VolumeAttachment

RESOURCES: tuple[type[Resource], ...] = (
    Namespace,
    Node,
    Pod,
    Service,
    Endpoints,
    EndpointSlice,
    NetworkPolicy,
    Ingress,
    IngressClass,
    Deployment,
    ReplicaSet,
    DaemonSet,
    StatefulSet,
    ReplicationController,
    ControllerRevision,
    Job,
    CronJob,
    HorizontalPodAutoscaler,
    Lease,
    Event,
    ConfigMap,
    Secret,
    ServiceAccount,
    LimitRange,
    PersistentVolume,
    PersistentVolumeClaim,
    PodDisruptionBudget,
    PriorityClass,
    ResourceQuota,
    ResourceClaim,
    ResourceClaimTemplate,
    RuntimeClass,
    StorageClass,
    VolumeAttachment,
    CustomResourceDefinition,
    APIService,
    ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicyBinding,
    MutatingAdmissionPolicy,
    MutatingAdmissionPolicyBinding,
    ValidatingWebhookConfiguration,
    MutatingWebhookConfiguration,
    CertificateSigningRequest,
    *STORED,
    FlowSchema,
    PriorityLevelConfiguration,
    *ADMINISTRATION,
    *REVIEWS,
)
# All kinds, in every version that clients may use.
SERVED: tuple[type[Resource], ...] = (*RESOURCES, HorizontalPodAutoscalerV1, EventV1)
BY_PLURAL: dict[str, type[Resource]] = {resource.plural: resource for resource in RESOURCES}
BY_KIND: dict[str, type[Resource]] = {resource.kind: resource for resource in RESOURCES}
KINDS_WITHOUT_EFFECT = tuple(sorted(resource.kind for resource in RESOURCES if not resource.has_effect))

__all__ = [
    "APIService",
    "BY_KIND",
    "BY_PLURAL",
    "SERVED",
    "CertificateSigningRequest",
    "ConfigMap",
    "ControllerRevision",
    "CronJob",
    "DaemonSet",
    "CustomResourceDefinition",
    "Deployment",
    "EndpointSlice",
    "Endpoints",
    "Event",
    "HorizontalPodAutoscaler",
    "Ingress",
    "IngressClass",
    "Job",
    "KINDS_WITHOUT_EFFECT",
    "Lease",
    "LimitRange",
    "Namespace",
    "NetworkPolicy",
    "Node",
    "PersistentVolume",
    "PersistentVolumeClaim",
    "Pod",
    "PodDisruptionBudget",
    "PriorityClass",
    "RESOURCES",
    "ReplicaSet",
    "ReplicationController",
    "Resource",
    "ResourceQuota",
    "Secret",
    "Service",
    "ServiceAccount",
    "StatefulSet",
    "StorageClass",
    "VolumeAttachment",
]
