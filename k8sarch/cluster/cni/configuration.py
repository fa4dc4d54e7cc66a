"""The file with which a network plugin tells the runtime how to connect pods.

Source: the CNI specification; containerd, internal/cri/server/cni_conf_syncer.go.

Simplified: the plugins that this file names must exist, but whichever they are, pods are connected as by
kindnet.
"""

import orjson

from ..api.document import get
from ..kernel.cost import charge_bytes
from ..kernel.files import Files
from .address_plan import pod_range

CNI_FOLDER = "/etc/cni/net.d"
PLUGIN_FOLDER = "/opt/cni/bin"
CNI_FILE = f"{CNI_FOLDER}/10-kindnet.conflist"
TEXT_MAX = 16_384  # characters that are read
NOT_READY = (
    "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady "
    "message:Network plugin returns error: cni plugin not initialized"
)


def cni_configuration(node: str) -> str:
    """Return the content of CNI_FILE."""
    ipam = {"type": "host-local", "routes": [{"dst": "0.0.0.0/0"}], "ranges": [[{"subnet": pod_range(node)}]]}
    plugins = [{"type": "ptp", "ipam": ipam}, {"type": "portmap", "capabilities": {"portMappings": True}}]
    network = {"cniVersion": "0.3.1", "name": "kindnet", "plugins": plugins}
    return orjson.dumps(network, option=orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE).decode()


def read_plugins(files: Files, folder: str) -> tuple[str, ...]:
    """Return the programs that the first configuration in `folder` names."""
    name = next((name for name in files.names(folder) if name.endswith((".conf", ".conflist", ".json"))), "")
    text = (files.content(f"{folder}/{name}") or "")[:TEXT_MAX]
    charge_bytes(len(text))
    try:
        network = orjson.loads(text)
    except orjson.JSONDecodeError:
        return ()
    plugins = get(network, "plugins")
    if not isinstance(plugins, list):
        plugins = [network]
    names = (get(plugin, path) for plugin in plugins for path in ("type", "ipam.type"))
    return tuple(name for name in names if isinstance(name, str))
