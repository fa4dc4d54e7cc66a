"""The /etc/resolv.conf of a pod: where and how its programs look up names.

Source: pkg/kubelet/network/dns/dns.go (GetPodDNS, appendDNSConfig).

Simplified: the /etc/resolv.conf of a machine affects only its pods, not its own programs or the pulling of
images. Every DNS server outside the cluster answers.
"""

from ..api.document import Document
from ..cni.names import Resolver, cluster_resolver, parse_resolver
from ..kernel.files import Files
from .settings import KubeletSettings


def resolver_of(pod: Document, settings: KubeletSettings, files: Files) -> Resolver | None:
    """Return the resolver of a pod, or None for that of a usual pod. `files`: those of the machine."""
    spec = pod["spec"]
    policy, config = spec.get("dnsPolicy") or "ClusterFirst", spec.get("dnsConfig") or {}
    if policy == "ClusterFirst" and spec.get("hostNetwork"):
        policy = "Default"
    namespace, domain = pod["metadata"]["namespace"], settings.cluster_domain
    domains = (f"{namespace}.svc.{domain}", f"svc.{domain}", domain) if domain else ()
    text = files.content(settings.resolv_conf) if settings.resolv_conf else "nameserver 127.0.0.1"
    node = parse_resolver(text or "")
    searches = tuple(dict.fromkeys((*domains, *node.searches)))
    own = Resolver(settings.cluster_dns, searches, ("ndots:5",)) if settings.cluster_dns else node
    if policy == "ClusterFirst" and not config and own == cluster_resolver(namespace):
        return None
    begun = {"Default": node, "None": Resolver((), (), ())}.get(policy)
    servers, searches, options = begun or own
    values = {option.partition(":")[0]: option for option in options}
    for each in config.get("options") or ():
        value = each.get("value")
        values[each["name"]] = f"{each['name']}:{value}" if value else each["name"]
    return Resolver(
        tuple(dict.fromkeys((*servers, *(config.get("nameservers") or ())))),
        tuple(dict.fromkeys((*searches, *(config.get("searches") or ())))),
        tuple(values.values()),
    )
