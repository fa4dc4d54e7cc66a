"""The part of a kubelet's flags and configuration file that has an effect; see binaries/kubelet.py."""

from typing import NamedTuple

from ..api.document import Document
from ..cni.address_plan import DNS_SERVER
from ..cni.names import RESOLV_CONF
from ..kernel.clock import Duration, minutes, seconds
from ..kernel.files import FULL_DISK
from ..runtime.image import MEBIBYTE
from ..runtime.runtime import SOCKET


class KubeletSettings(NamedTuple):
    """`is_standalone`: whether it runs without an API server. `memory_threshold`, `disk_threshold`: the free
    bytes below which pods are evicted. `labels`, `taints`: for the registration of the node."""

    static_pod_path: str = ""
    runtime_endpoint: str = f"unix://{SOCKET}"
    is_standalone: bool = False
    missing_kubeconfig: str = ""  # the file that the TLS bootstrap has to write
    registers_node: bool = True
    labels: tuple[tuple[str, str], ...] = ()
    taints: tuple[Document, ...] = ()
    max_pods: int = 110
    memory_threshold: int = 100 * MEBIBYTE
    disk_threshold: int = int(FULL_DISK * 0.1500000059604645)  # Go keeps 15% as a float32
    pressure_transition_period: Duration = minutes(5)
    cluster_dns: tuple[str, ...] = (DNS_SERVER,)
    cluster_domain: str = "cluster.local"
    resolv_conf: str = RESOLV_CONF
    cgroup_driver: str = "systemd"  # as the runtime named it when the kubelet started
    allocatable: tuple[tuple[str, str], ...] = ()  # of the resources of which a part is reserved
    other_name: str = ""  # of the node, if it is not that of the machine
    status_period: Duration = seconds(10)
    report_period: Duration = minutes(5)


DEFAULTS = KubeletSettings()
