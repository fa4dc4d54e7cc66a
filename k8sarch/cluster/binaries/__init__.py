"""The command lines of the components: each module turns flags and files into the settings of one of them."""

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
