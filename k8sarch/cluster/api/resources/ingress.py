"""Ingress: which host names and paths lead to which Services. IngressClass: their controller."""

from collections.abc import Iterator

from ...kernel.clock import Instant
from ..document import Document, get
from ..errors import Problem, invalid
from ..resource import AGE, NAME, Column, Field, Resource, first_few
from ..validation import immutable

CLASS_ANNOTATION = "kubernetes.io/ingress.class"
GROUP = "networking.k8s.io/v1"


def hosts_cell(ingress: "Ingress", now: Instant) -> str:
    """The first three hosts; "*" if no rule names one."""
    return first_few([rule["host"] for rule in ingress.rules if rule.get("host")], "*")


def address_cell(ingress: "Ingress", now: Instant) -> str:
    """The addresses that the ingress controller reported."""
    found = get(ingress.document, "status.loadBalancer.ingress") or ()
    return ",".join(each.get("ip") or each.get("hostname", "") for each in found)


class Ingress(Resource):
    """Routes for HTTP requests from outside. Without an ingress controller it has no effect, as in every
    cluster."""

    __slots__ = ()
    api_version, kind, plural, singular, short = GROUP, "Ingress", "ingresses", "ingress", ("ing",)
    subresources = ("status",)
    counts_generation = True
    values_max = 2_000  # every node applies it to the connections of pods

    class_name = Field("spec.ingressClassName", str, default="")
    rules = Field("spec.rules", list, default=())

    columns = (
        NAME,
        Column("Class", lambda ingress, now: ingress.class_name or "<none>"),
        Column("Hosts", hosts_cell),
        Column("Address", address_cell),
        Column("Ports", lambda ingress, now: "80, 443" if get(ingress.document, "spec.tls") else "80"),
        AGE,
    )

    @classmethod
    def defaulted(cls, document: Document) -> Document:
        if "spec" in document and "status" in document:
            return document
        return {"spec": {}, "status": {"loadBalancer": {}}, **document}

    def problems(self) -> Iterator[Problem]:
        spec = self.document.get("spec") or {}
        if not self.rules and "defaultBackend" not in spec:
            yield invalid("spec", None, "either `defaultBackend` or `rules` must be specified")

    def problems_of_creation(self) -> Iterator[Problem]:
        yield from self.problems()
        annotated = self.annotations.get(CLASS_ANNOTATION)
        if annotated is not None and get(self.document, "spec.ingressClassName", annotated) != annotated:
            detail = "must match `ingressClassName` when both are specified"
            yield invalid(f"annotations.{CLASS_ANNOTATION}", annotated, detail)

    def warnings(self) -> Iterator[str]:
        if CLASS_ANNOTATION in self.annotations and get(self.document, "spec.ingressClassName") is None:
            advice = "please use 'spec.ingressClassName' instead"
            yield f'annotation "{CLASS_ANNOTATION}" is deprecated, {advice}'


class IngressClass(Resource):
    """Names the controller of a class of Ingresses."""

    __slots__ = ()
    api_version, kind, plural, singular = GROUP, "IngressClass", "ingressclasses", "ingressclass"
    namespaced = False
    counts_generation = True

    controller_name = Field("spec.controller", str, default="")

    columns = (
        NAME,
        Column("Controller", lambda class_, now: class_.controller_name),
        Column("Parameters", lambda class_, now: get(class_.document, "spec.parameters.name") or "<none>"),
        AGE,
    )

    @property
    def is_default(self) -> bool:
        """Whether an Ingress without a class gets this one."""
        return self.annotations.get("ingressclass.kubernetes.io/is-default-class") == "true"

    def problems_of_update(self, old: "IngressClass") -> Iterator[Problem]:
        return immutable("spec.controller", self.controller_name, old.controller_name)
