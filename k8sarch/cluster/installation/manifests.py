"""The manifests of the control plane's static pods.

Source: `kubeadm init --dry-run` of v1.34.3.
"""

from ..api.document import Document
from ..cni.address_plan import node_address
from ..kernel.addresses import LOOPBACK
from .configuration import KUBERNETES, MANIFESTS, PKI, SYSTEM, ClusterConfiguration, dump_yaml

ETCD_DATA = "/var/lib/etcd"
CERTIFICATE_VOLUMES = {
    "ca-certs": "/etc/ssl/certs",
    "k8s-certs": PKI,
    "usr-share-ca-certificates": "/usr/share/ca-certificates",
}
PROBES = {
    "livenessProbe": {"failureThreshold": 8, "initialDelaySeconds": 10, "periodSeconds": 10},
    "readinessProbe": {"failureThreshold": 3, "periodSeconds": 1},
    "startupProbe": {"failureThreshold": 24, "initialDelaySeconds": 10, "periodSeconds": 10},
}


def manifests(config: ClusterConfiguration, node: str, members: tuple[str, ...]) -> dict[str, str]:
    """Return the four files of a control plane machine by path. `members`: the machines that run etcd."""
    pods = (
        etcd(config, node, members),
        api_server(config, node),
        controller_manager(config),
        scheduler(config),
    )
    return {f"{MANIFESTS}/{pod['metadata']['name']}.yaml": dump_yaml(pod) for pod in pods}


def etcd(config: ClusterConfiguration, node: str, members: tuple[str, ...]) -> Document:
    url = f"https://{node_address(node)}"
    flags = {
        "advertise-client-urls": f"{url}:2379",
        "cert-file": f"{PKI}/etcd/server.crt",
        "client-cert-auth": "true",
        "data-dir": ETCD_DATA,
        "feature-gates": "InitialCorruptCheck=true",
        "initial-advertise-peer-urls": f"{url}:2380",
        "initial-cluster": ",".join(f"{name}=https://{node_address(name)}:2380" for name in members),
        "key-file": f"{PKI}/etcd/server.key",
        "listen-client-urls": f"https://{LOOPBACK}:2379,{url}:2379",
        "listen-metrics-urls": f"http://{LOOPBACK}:2381",
        "listen-peer-urls": f"{url}:2380",
        "name": node,
        "peer-cert-file": f"{PKI}/etcd/peer.crt",
        "peer-client-cert-auth": "true",
        "peer-key-file": f"{PKI}/etcd/peer.key",
        "peer-trusted-ca-file": f"{PKI}/etcd/ca.crt",
        "snapshot-count": "10000",
        "trusted-ca-file": f"{PKI}/etcd/ca.crt",
        "watch-progress-notify-interval": "5s",
    }
    volumes = {"etcd-certs": f"{PKI}/etcd", "etcd-data": ETCD_DATA}
    health = probes(2381, ("/livez", "/readyz", "/readyz"), scheme="HTTP")
    pod = static_pod(config, "etcd", flags, volumes, health, cpu="100m", memory="100Mi")
    pod["metadata"]["annotations"] = {"kubeadm.kubernetes.io/etcd.advertise-client-urls": f"{url}:2379"}
    return pod


def api_server(config: ClusterConfiguration, node: str) -> Document:
    address = node_address(node)
    flags = {
        "advertise-address": address,
        "allow-privileged": "true",
        "authorization-mode": "Node,RBAC",
        "client-ca-file": f"{PKI}/ca.crt",
        "enable-admission-plugins": "NodeRestriction",
        "enable-bootstrap-token-auth": "true",
        "etcd-cafile": f"{PKI}/etcd/ca.crt",
        "etcd-certfile": f"{PKI}/apiserver-etcd-client.crt",
        "etcd-keyfile": f"{PKI}/apiserver-etcd-client.key",
        "etcd-servers": f"https://{LOOPBACK}:2379",
        "kubelet-client-certificate": f"{PKI}/apiserver-kubelet-client.crt",
        "kubelet-client-key": f"{PKI}/apiserver-kubelet-client.key",
        "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
        "proxy-client-cert-file": f"{PKI}/front-proxy-client.crt",
        "proxy-client-key-file": f"{PKI}/front-proxy-client.key",
        "requestheader-allowed-names": "front-proxy-client",
        "requestheader-client-ca-file": f"{PKI}/front-proxy-ca.crt",
        "requestheader-extra-headers-prefix": "X-Remote-Extra-",
        "requestheader-group-headers": "X-Remote-Group",
        "requestheader-username-headers": "X-Remote-User",
        "secure-port": "6443",
        "service-account-issuer": "https://kubernetes.default.svc.cluster.local",
        "service-account-key-file": f"{PKI}/sa.pub",
        "service-account-signing-key-file": f"{PKI}/sa.key",
        "service-cluster-ip-range": config.service_subnet,
        "tls-cert-file": f"{PKI}/apiserver.crt",
        "tls-private-key-file": f"{PKI}/apiserver.key",
    }
    health = probes(6443, ("/livez", "/readyz", "/livez"), host=address)
    pod = static_pod(config, "kube-apiserver", flags, CERTIFICATE_VOLUMES, health, cpu="250m")
    annotation = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"
    pod["metadata"]["annotations"] = {annotation: f"{address}:6443"}
    return pod


def controller_manager(config: ClusterConfiguration) -> Document:
    kubeconfig = f"{KUBERNETES}/controller-manager.conf"
    flags = {
        **client_flags(kubeconfig),
        "client-ca-file": f"{PKI}/ca.crt",
        "cluster-name": "kubernetes",
        "cluster-signing-cert-file": f"{PKI}/ca.crt",
        "cluster-signing-key-file": f"{PKI}/ca.key",
        "controllers": "*,bootstrapsigner,tokencleaner",
        "requestheader-client-ca-file": f"{PKI}/front-proxy-ca.crt",
        "root-ca-file": f"{PKI}/ca.crt",
        "service-account-private-key-file": f"{PKI}/sa.key",
        "use-service-account-credentials": "true",
    }
    if config.pod_subnet:
        flags["allocate-node-cidrs"], flags["cluster-cidr"] = "true", config.pod_subnet
        flags["service-cluster-ip-range"] = config.service_subnet
    volumes = {**CERTIFICATE_VOLUMES, "kubeconfig": kubeconfig}
    health = probes(10257, ("/healthz", "", "/healthz"))
    return static_pod(config, "kube-controller-manager", flags, volumes, health, cpu="200m")


def scheduler(config: ClusterConfiguration) -> Document:
    kubeconfig = f"{KUBERNETES}/scheduler.conf"
    flags, health = client_flags(kubeconfig), probes(10259, ("/livez", "/readyz", "/livez"))
    return static_pod(config, "kube-scheduler", flags, {"kubeconfig": kubeconfig}, health, cpu="100m")


def client_flags(kubeconfig: str) -> dict[str, str]:
    """Return the flags that scheduler and controller manager have in common."""
    names = ("authentication-kubeconfig", "authorization-kubeconfig", "kubeconfig")
    return {**dict.fromkeys(names, kubeconfig), "bind-address": LOOPBACK, "leader-elect": "true"}


def probes(port: int, paths: tuple[str, ...], host: str = LOOPBACK, scheme: str = "HTTPS") -> Document:
    """Return the probes of a container, and their port. `paths`: one for each of PROBES; "" for none."""
    found: Document = {"ports": [{"containerPort": port, "name": "probe-port", "protocol": "TCP"}]}
    for (name, settings), path in zip(PROBES.items(), paths, strict=True):
        if path:
            request = {"host": host, "path": path, "port": "probe-port", "scheme": scheme}
            found[name] = {**settings, "httpGet": request, "timeoutSeconds": 15}
    return found


def static_pod(
    config: ClusterConfiguration,
    name: str,
    flags: dict[str, str],
    volumes: dict[str, str],
    health: Document,
    **requests: str,
) -> Document:
    """Return the pod of a component. `volumes`: name → the path on the machine and in the container."""
    flags = flags | {flag: value for program, flag, value in config.extra_args if program == name}
    mode = {} if name == "etcd" else {"readOnly": True}
    mounts, sources = [], []
    for volume, path in sorted(volumes.items()):
        type_ = "FileOrCreate" if volume == "kubeconfig" else "DirectoryOrCreate"
        mounts.append({"mountPath": path, "name": volume, **mode})
        sources.append({"hostPath": {"path": path, "type": type_}, "name": volume})
    container = {
        "name": name,
        "image": config.image(name),
        "imagePullPolicy": "IfNotPresent",
        "command": [name, *(f"--{flag}={value}" for flag, value in sorted(flags.items()))],
        "resources": {"requests": requests},
        "volumeMounts": mounts,
        **health,
    }
    labels = {"component": name, "tier": "control-plane"}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": SYSTEM, "labels": labels},
        "spec": {
            "containers": [container],
            "hostNetwork": True,
            "priority": 2_000_001_000,
            "priorityClassName": "system-node-critical",
            "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}},
            "volumes": sources,
        },
        "status": {},
    }
