"""Decides whether NetworkPolicies allow a connection.

A pod is isolated for ingress or egress if any policy for that direction selects it. It then accepts only the
connections that a rule of such a policy allows. The packets of all others are dropped.

Source: kubernetes.io/docs/concepts/services-networking/network-policies; pkg/apis/networking/types.go.

Simplified: both ends of a connection are checked on the node where it starts. A connection is dropped if
thousands of rules would have to be checked.
"""

from ipaddress import IPv4Address, ip_network

from ..api.document import Document
from ..api.selectors import from_label_selector, selects
from ..kernel.cost import TooExpensive, budget, charge, units_left
from ..kernel.journal import Causes, merge
from .address_plan import DNS_SERVER

DECISIONS_MAX = 1000
DECISION_COST_MAX = 30_000
DNS_POD: Document = {
    "metadata": {"namespace": "kube-system", "name": "coredns", "labels": {"k8s-app": "kube-dns"}},
    "spec": {"containers": []},
}


class Policies:
    """The policies, the pods by address, and the labels of the namespaces, as known to a node."""

    def __init__(self) -> None:
        self.policies: dict[str, Document] = {}
        self.because: dict[str, Causes] = {}  # policy → causes of its newest version
        self.pods: dict[str, Document] = {DNS_SERVER: DNS_POD}  # by address
        self.namespaces: dict[str, dict[str, str]] = {}
        # decisions since the last change: (source, target, port, protocol) → causes of a refusal, or None
        self.decided: dict[tuple[str, str, int, str], Causes | None] = {}

    def cause_of_refusal(self, source: str, target: str, port: int, protocol: str) -> Causes | None:
        """Return the causes of the policies that drop a connection between two addresses, or None if it is
        allowed."""
        asked = source, target, port, protocol
        if asked not in self.decided:
            if len(self.decided) >= DECISIONS_MAX:
                self.decided.clear()
            try:
                with budget(DECISION_COST_MAX):
                    self.decided[asked] = self.decide(source, target, port, protocol)
            except TooExpensive:
                if not units_left():  # it was the budget of the caller that ran out
                    raise
                self.decided[asked] = merge(*self.because.values())
        return self.decided[asked]

    def decide(self, source: str, target: str, port: int, protocol: str) -> Causes | None:
        """Apply all policies to a connection. This is expensive."""
        _, keys = self.blocking(source, target, port, protocol)
        return merge(*(self.because.get(key, ()) for key in keys)) if keys else None

    def blocking(self, source: str, target: str, port: int, protocol: str) -> tuple[str, list[str]]:
        """Return the direction in which a connection is denied, Egress or Ingress, and the keys of the
        policies that deny it. Both are empty if the connection is allowed."""
        if source == target:
            return "", []
        ends = (("Egress", source, target), ("Ingress", target, source))
        for direction, address, peer in ends:
            pod = self.pods.get(address)
            chosen = [] if pod is None else self.isolating(direction, pod)
            if chosen and not any(
                self.allows(rule, policy, peer, port, protocol, target)
                for policy in chosen
                for rule in policy["spec"].get(direction.lower()) or ()
            ):
                return direction, ["{namespace}/{name}".format_map(each["metadata"]) for each in chosen]
        return "", []

    def isolating(self, direction: str, pod: Document) -> list[Document]:
        """Return the policies that select a pod for one direction, Ingress or Egress."""
        metadata = pod["metadata"]
        return [
            policy
            for policy in self.policies.values()
            if policy["metadata"]["namespace"] == metadata["namespace"]
            and direction in policy["spec"].get("policyTypes", ())
            and matches(policy["spec"].get("podSelector") or {}, metadata.get("labels"))
        ]

    def allows(
        self, rule: Document, policy: Document, peer: str, port: int, protocol: str, target: str
    ) -> bool:
        """Return whether a rule allows a connection with the address `peer`."""
        ports, peers = rule.get("ports") or (), rule.get("from") or rule.get("to") or ()
        charge(1 + len(ports))
        if ports and not any(self.has_port(each, port, protocol, target) for each in ports):
            return False
        return not peers or any(self.is_peer(each, policy["metadata"]["namespace"], peer) for each in peers)

    def has_port(self, wanted: Document, port: int, protocol: str, target: str) -> bool:
        """Return whether a port of a rule matches the connection. A named port refers to the target pod."""
        number = wanted.get("port")
        if wanted.get("protocol", "TCP") != protocol:
            return False
        if number is None:
            return True
        if isinstance(number, str):
            pod = self.pods.get(target) or {"spec": {"containers": ()}}
            charge(sum(1 + len(container.get("ports") or ()) // 5 for container in pod["spec"]["containers"]))
            return any(
                each.get("name") == number and each["containerPort"] == port
                for container in pod["spec"]["containers"]
                for each in container.get("ports") or ()
            )
        return number <= port <= (wanted.get("endPort") or number)

    def is_peer(self, wanted: Document, namespace: str, address: str) -> bool:
        """Return whether a rule in `namespace` selects an address."""
        block = wanted.get("ipBlock")
        if block:
            charge(10 * (1 + len(block.get("except") or ())))
            here = IPv4Address(address)
            return here in ip_network(block["cidr"], strict=False) and not any(
                here in ip_network(each, strict=False) for each in block.get("except") or ()
            )
        pod = self.pods.get(address)
        if pod is None:
            return False
        metadata = pod["metadata"]
        if wanted.get("namespaceSelector") is None:
            is_near = metadata["namespace"] == namespace
        else:
            labels = self.namespaces.get(metadata["namespace"])
            is_near = matches(wanted["namespaceSelector"], labels)
        return is_near and matches(wanted.get("podSelector") or {}, metadata.get("labels"))


def matches(selector: Document, labels: dict[str, str] | None) -> bool:
    """Return whether a label selector matches. Raises TooExpensive."""
    charge(3 + 2 * (len(selector.get("matchLabels") or ()) + len(selector.get("matchExpressions") or ())))
    return selects(from_label_selector(selector), labels)
