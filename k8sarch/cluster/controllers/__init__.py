"""The list of controllers, and what their shared informers read and index."""

from ..api.resources.lease import UNWATCHED
from .admission_policy_status import AdmissionPolicyStatusController
from .attach_detach import AttachDetachController
from .bootstrap_signer import BootstrapSigner
from .certificate_approver import CertificateApprover
from .certificate_cleaner import CertificateCleaner
from .certificate_signer import CertificateSigner
from .clusterrole_aggregation import ClusterRoleAggregationController
from .controller import (
    DEFINITIONS,
    OWNED_RESOURCES,
    Controller,
    claims_of,
    namespace_of,
    node_of,
    orphan_namespace,
    owner_uids,
    service_of,
)
from .cronjob import CronJobController
from .daemonset import DaemonSetController
from .deployment import DeploymentController
from .disruption import DisruptionController
from .endpoints import EndpointsController
from .endpointslice import EndpointSliceController
from .endpointslice_mirroring import EndpointSliceMirroringController
from .ephemeral_volume import EphemeralVolumeController
from .garbage_collector import COLLECTED, GarbageCollector
from .gateway import GatewayController
from .horizontal_pod_autoscaler import HorizontalPodAutoscalerController
from .ingress_status import IngressStatusController
from .job import JobController
from .local_path_provisioner import LocalPathProvisioner
from .namespace import NamespaceController
from .network_disks import NetworkDiskAttacher, NetworkDiskProvisioner, NetworkDiskResizer
from .node_ipam import NodeIpamController
from .node_lifecycle import NodeLifecycleController
from .pod_garbage_collector import PodGarbageCollector
from .replicaset import ReplicaSetController, ReplicationControllerController
from .resource_claim import ResourceClaimController
from .resource_quota import ResourceQuotaController
from .root_ca_publisher import RootCAPublisher
from .service_account import ServiceAccountController
from .service_account_token import TokenController
from .service_lb import ServiceLoadBalancerController
from .statefulset import StatefulSetController
from .taint_eviction import TaintEvictionController
from .token_cleaner import TokenCleaner
from .ttl_after_finished import TTLAfterFinishedController
from .volume_binder import VolumeBinder
from .webhook_certificate import WebhookCertificateController
from .website_operator import WebsiteOperator

CONTROLLERS: tuple[type[Controller], ...] = (
    DeploymentController,
    ReplicaSetController,
    DaemonSetController,
    StatefulSetController,
    ReplicationControllerController,
    JobController,
    CronJobController,
    HorizontalPodAutoscalerController,
    TTLAfterFinishedController,
    EndpointSliceController,
    EndpointSliceMirroringController,
    EndpointsController,
    IngressStatusController,
    GatewayController,
    WebhookCertificateController,
    NodeIpamController,
    NodeLifecycleController,
    TaintEvictionController,
    GarbageCollector,
    NamespaceController,
    PodGarbageCollector,
    ServiceAccountController,
    TokenController,
    RootCAPublisher,
    CertificateApprover,
    CertificateSigner,
    CertificateCleaner,
    BootstrapSigner,
    TokenCleaner,
    ClusterRoleAggregationController,
    DisruptionController,
    ResourceQuotaController,
    AdmissionPolicyStatusController,
    VolumeBinder,
    LocalPathProvisioner,
    NetworkDiskProvisioner,
    NetworkDiskAttacher,
    NetworkDiskResizer,
    AttachDetachController,
    EphemeralVolumeController,
    ResourceClaimController,
    ServiceLoadBalancerController,
    WebsiteOperator,
)

# resource → the field selector of its informer, or None for all objects
WATCHED: dict[str, str | None] = {
    "namespaces": None,
    "nodes": None,
    "leases": ",".join(f"metadata.name!={name}" for name in UNWATCHED),
    "pods": None,
    "services": None,
    "endpointslices": None,
    "endpoints": None,
    "deployments": None,
    "replicasets": None,
    "daemonsets": None,
    "controllerrevisions": None,
    "serviceaccounts": None,
    "configmaps": None,
}

# resources that most clusters do not use; their informers start when the first object is created
RARE = (
    "ingresses",
    "ingressclasses",
    *(resource for resource in OWNED_RESOURCES if resource not in WATCHED),
    "poddisruptionbudgets",
    "secrets",
    "clusterroles",
    "certificatesigningrequests",
    "resourcequotas",
    "persistentvolumes",
    "volumeattachments",
    "apiservices",
    "validatingadmissionpolicies",
    "csidrivers",
    "resourceclaims",
    "resourceclaimtemplates",
    DEFINITIONS,
)
# resource → the resource without which it is not needed; their informers start together
COMPANIONS = {
    "storageclasses": "persistentvolumeclaims",
}
# resources that are watched only when the garbage collector needs them, or with their companion
ON_DEMAND = tuple(resource for resource in COLLECTED if resource not in (*WATCHED, *RARE))
RARE_INDICES = {"owners": owner_uids, "orphans": orphan_namespace, "namespace": namespace_of}

# resource → index name → the function that returns the values under which an object is indexed
INDICES = {
    "namespaces": {"owners": owner_uids},
    "nodes": {"owners": owner_uids},
    "leases": {"owners": owner_uids},
    "serviceaccounts": {"owners": owner_uids, "namespace": namespace_of},
    "configmaps": {"owners": owner_uids, "namespace": namespace_of},
    "pods": {
        "owners": owner_uids,
        "orphans": orphan_namespace,
        "namespace": namespace_of,
        "node": node_of,
        "claims": claims_of,
    },
    "services": {"owners": owner_uids, "namespace": namespace_of},
    "endpoints": {"owners": owner_uids, "namespace": namespace_of},
    "endpointslices": {"owners": owner_uids, "namespace": namespace_of, "service": service_of},
    "daemonsets": RARE_INDICES,
    "controllerrevisions": RARE_INDICES,
    "deployments": {"owners": owner_uids, "namespace": namespace_of},
    "replicasets": {"owners": owner_uids, "orphans": orphan_namespace, "namespace": namespace_of},
}

__all__ = ["COMPANIONS", "CONTROLLERS", "INDICES", "ON_DEMAND", "RARE", "RARE_INDICES", "WATCHED"]
