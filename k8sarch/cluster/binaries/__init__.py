"""The command lines of the components: each module turns flags and files into the settings of one of them.

A component runs because something on its machine starts it, with the configuration that is there. File names
are relative to `k8sarch/cluster/`.

1. `kernel/machine.py` gets power and starts `systemd/systemd.py`, which executes the enabled units:
   containerd and the kubelet.
2. `kubelet/static_pods.py` reads the manifests, and asks the runtime for their containers. The pods of
   DaemonSets come from the API.
3. `runtime/components.py` sees that an image holds a component, and executes it with the command and the
   mounts of the container.
4. Both ways end in `Machine.execute`. There a module of this package turns flags and files into settings, or
   raises `StartError`. A flag that the module does not read with `Flags.get` gets a warning in the log.
5. The kubelet probes the container, and the component answers with `failed_checks` (`kernel/component.py`).
6. When the process ends, its `Supervisor` is told. systemd or the kubelet then decides about a restart.
"""

from ..kernel.binary import Binary
from ..logs import log
from . import (
    containerd,
    etcd,
    kindnetd,
    kube_apiserver,
    kube_controller_manager,
    kube_proxy,
    kube_scheduler,
    kubelet,
)

BINARIES = {  # by the name of the component
    "runtime": Binary("containerd", containerd.configure, log),
    "kubelet": Binary("kubelet", kubelet.configure, log),
    "etcd": Binary("etcd", etcd.configure, log),
    "api-server": Binary("kube-apiserver", kube_apiserver.configure, log),
    "scheduler": Binary("kube-scheduler", kube_scheduler.configure, log),
    "controller-manager": Binary("kube-controller-manager", kube_controller_manager.configure, log),
    "kube-proxy": Binary("kube-proxy", kube_proxy.configure, log),
    "network-plugin": Binary("kindnetd", kindnetd.configure, log),
}
