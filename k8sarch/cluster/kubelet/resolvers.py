"""The /etc/resolv.conf of a pod: where and how its programs look up names.

Source: pkg/kubelet/network/dns/dns.go (GetPodDNS, appendDNSConfig).
"""

from ..api.document import Document
from ..cni.names import Resolver, cluster_resolver
from .settings import KubeletSettings

NODE_RESOLVER = Resolver(("192.168.0.254",), (), ())  # of a node, which has no search domains


def resolver_of(pod: Document, settings: KubeletSettings) -> Resolver | None:
    """Return the resolver of a pod, or None for that of a usual pod."""
    spec = pod["spec"]
    policy, config = spec.get("dnsPolicy") or "ClusterFirst", spec.get("dnsConfig") or {}
    if policy == "ClusterFirst" and spec.get("hostNetwork"):
        policy = "Default"
    namespace, domain = pod["metadata"]["namespace"], settings.cluster_domain
    domains = (f"{namespace}.svc.{domain}", f"svc.{domain}", domain) if domain else ()
    own = Resolver(settings.cluster_dns, domains, ("ndots:5",)) if settings.cluster_dns else NODE_RESOLVER
    if policy == "ClusterFirst" and not config and own == cluster_resolver(namespace):
        return None
    begun = {"Default": NODE_RESOLVER, "None": Resolver((), (), ())}.get(policy)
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
