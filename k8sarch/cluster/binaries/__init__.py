"""The command lines of the components: each module turns flags and files into the settings of one of them."""

from ..kernel.binary import Binary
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
    "runtime": Binary("containerd", containerd.configure),
    "kubelet": Binary("kubelet", kubelet.configure),
    "etcd": Binary("etcd", etcd.configure),
    "api-server": Binary("kube-apiserver", kube_apiserver.configure),
    "scheduler": Binary("kube-scheduler", kube_scheduler.configure),
    "controller-manager": Binary("kube-controller-manager", kube_controller_manager.configure),
    "kube-proxy": Binary("kube-proxy", kube_proxy.configure),
    "network-plugin": Binary("kindnetd", kindnetd.configure),
}
