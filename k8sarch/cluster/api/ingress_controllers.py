"""Which pods are ingress controllers, and which Ingresses each of them serves.

Source: ingress-nginx, internal/ingress/controller/store/store.go (GetIngressClass); the documentation of
Traefik's provider kubernetesIngress, and of the NGINX Ingress Controller.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from ..kernel.cost import charge
from .document import Document, get

CLASS_ANNOTATION = "kubernetes.io/ingress.class"
NGINX_ANNOTATIONS = "nginx.ingress.kubernetes.io/"
REWRITE_TARGET, USE_REGEX = f"{NGINX_ANNOTATIONS}rewrite-target", f"{NGINX_ANNOTATIONS}use-regex"


class IngressController(NamedTuple):
    """`name`: the `spec.controller` of its IngressClasses. `annotated`: its class in the older annotation.
    `takes_classless`: whether it serves Ingresses without a class."""

    name: str
    annotated: str
    takes_classless: bool = False
    rewrites: bool = False  # whether it reads REWRITE_TARGET and USE_REGEX

    def serves(self, ingress: Document, classes: dict[str, Document]) -> bool:
        """Whether the Ingress has a class of this controller. `classes`: the IngressClasses by name."""
        if name := get(ingress, "spec.ingressClassName"):
            return get(classes.get(name) or {}, "spec.controller") == self.name
        annotated = get(ingress, ("metadata", "annotations", CLASS_ANNOTATION))
        return annotated == self.annotated if annotated else self.takes_classless


BY_IMAGE = {
    re.compile("ingress-nginx/controller"): IngressController("k8s.io/ingress-nginx", "nginx", rewrites=True),
    re.compile("nginx-ingress"): IngressController("nginx.org/ingress-controller", "nginx"),
    re.compile("kubernetes-ingress"): IngressController(
        "haproxy.org/ingress-controller/haproxy", "haproxy", True
    ),
    re.compile(r"(^|/)traefik($|[:@])"): IngressController("traefik.io/ingress-controller", "traefik", True),
}


def ingress_controller(image: str, arguments: Sequence[str]) -> IngressController | None:
    """The ingress controller that a container runs, or None."""
    found = next((each for pattern, each in BY_IMAGE.items() if pattern.search(image)), None)
    if found is None:
        return None
    charge(len(arguments) // 5)
    flags = {name: value for name, _, value in (each.lstrip("-").partition("=") for each in arguments)}
    return found._replace(
        name=flags.get("controller-class", found.name),
        annotated=flags.get("ingress-class", found.annotated),
        takes_classless=found.takes_classless or flags.get("watch-ingress-without-class") in ("", "true"),
    )


def controller_in(pod: Document) -> IngressController | None:
    """The ingress controller that a pod runs, or None."""
    for container in pod["spec"]["containers"]:
        arguments = (*get(container, "command", ()), *get(container, "args", ()))
        if found := ingress_controller(container.get("image") or "", arguments):
            return found
    return None
