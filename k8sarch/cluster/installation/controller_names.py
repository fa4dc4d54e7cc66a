"""The names of the controllers in the flag --controllers.

Source: `kube-controller-manager --help`, v1.34.3; cmd/kube-controller-manager/app for the older names.
"""

NAME_LIST = """
bootstrap-signer certificatesigningrequest-approving certificatesigningrequest-cleaner
certificatesigningrequest-signing cloud-node-lifecycle clusterrole-aggregation cronjob daemonset deployment
device-taint-eviction disruption endpoints endpointslice endpointslice-mirroring ephemeral-volume
garbage-collector horizontal-pod-autoscaler job kube-apiserver-serving-clustertrustbundle-publisher
legacy-serviceaccount-token-cleaner namespace node-ipam node-lifecycle node-route
persistentvolume-attach-detach persistentvolume-binder persistentvolume-expander persistentvolume-protection
persistentvolumeclaim-protection pod-garbage-collector podcertificaterequest-cleaner replicaset
replicationcontroller resourceclaim resourcequota root-ca-certificate-publisher selinux-warning service-cidr
service-lb serviceaccount serviceaccount-token statefulset storage-version-migrator
storageversion-garbage-collector taint-eviction token-cleaner ttl-after-finished ttl
validatingadmissionpolicy-status volumeattributesclass-protection
"""
# An older name, and the present one if that is another.
ALIAS_LIST = """
attachdetach:persistentvolume-attach-detach bootstrapsigner:bootstrap-signer cloud-node-lifecycle
clusterrole-aggregation cronjob csrapproving:certificatesigningrequest-approving
csrcleaner:certificatesigningrequest-cleaner csrsigning:certificatesigningrequest-signing daemonset deployment
disruption endpoint:endpoints endpointslice endpointslicemirroring:endpointslice-mirroring ephemeral-volume
garbagecollector:garbage-collector horizontalpodautoscaling:horizontal-pod-autoscaler job namespace
nodeipam:node-ipam nodelifecycle:node-lifecycle persistentvolume-binder persistentvolume-expander
podgc:pod-garbage-collector pv-protection:persistentvolume-protection
pvc-protection:persistentvolumeclaim-protection replicaset replicationcontroller resourcequota
root-ca-cert-publisher:root-ca-certificate-publisher route:node-route service:service-lb serviceaccount
serviceaccount-token statefulset tokencleaner:token-cleaner ttl ttl-after-finished
"""
NAMES = tuple(f"{name}-controller" for name in NAME_LIST.split())
OFF_BY_DEFAULT = ("bootstrap-signer-controller", "selinux-warning-controller", "token-cleaner-controller")
ALIASES = {each.partition(":")[0]: f"{each.rpartition(':')[2]}-controller" for each in ALIAS_LIST.split()}


def canonical_name(name: str) -> str:
    """Return the present form of a name in the flag."""
    return ALIASES.get(name, name)


def flag_name(controller: str) -> str:
    """Return the name in the flag for a `Controller.name`."""
    return ALIASES.get(controller, f"{controller}-controller")
