"""etcdctl and etcdutl, for the shells of the workstation, of machines, and of the container of etcd."""

from ..shell.call import Program
from .etcdctl import etcdctl
from .etcdutl import etcdutl

ETCD_TOOLS: dict[str, Program] = {"etcdctl": etcdctl, "etcdutl": etcdutl}
