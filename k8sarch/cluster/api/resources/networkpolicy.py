"""NetworkPolicy: which connections the selected pods may have."""

from ...kernel.clock import Instant
from ..document import Document
from ..resource import AGE, NAME, Column, Field, Resource
from ..selectors import format_selector, from_label_selector


def selector_cell(policy: "NetworkPolicy", now: Instant) -> str:
    """The selector of the pods."""
    return format_selector(from_label_selector(policy.pod_selector)) or "<none>"


class NetworkPolicy(Resource):
    """Isolates the selected pods, apart from the connections that its rules allow."""

    __slots__ = ()
    api_version, kind, plural, singular, short = (
        "networking.k8s.io/v1",
        "NetworkPolicy",
        "networkpolicies",
        "networkpolicy",
        ("netpol",),
    )
    counts_generation = True
    values_max = 2_000  # every node applies it to the connections of pods

    pod_selector = Field("spec.podSelector", dict, default={})

    columns = (NAME, Column("Pod-Selector", selector_cell), AGE)

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        """The types follow from the rules: Ingress always, Egress if there are rules for it."""
        spec = document.get("spec") or {}
        filled = {"podSelector": {}, **spec}
        if not spec.get("policyTypes"):
            filled["policyTypes"] = ["Ingress", "Egress"] if spec.get("egress") else ["Ingress"]
        for direction in ("ingress", "egress"):
            if spec.get(direction):
                filled[direction] = [
                    {**rule, "ports": [{"protocol": "TCP", **port} for port in rule["ports"]]}
                    if rule.get("ports")
                    else rule
                    for rule in spec[direction]
                ]
        return document if filled == spec else {**document, "spec": filled}
