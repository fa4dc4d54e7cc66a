"""Chooses the backend for an HTTP request to an ingress controller.

Source: kubernetes.io/docs/concepts/services-networking/ingress (path types, host names with a wildcard).

Simplified: one controller serves the Ingresses of all classes, and ImplementationSpecific means Prefix.
Annotations, such as those that rewrite paths, have no effect. A Service of the type ExternalName cannot be
a backend.
"""

from collections.abc import Iterable

from ..api.document import Document, get


def backend_for(ingresses: Iterable[Document], host: str, path: str) -> tuple[str, Document] | None:
    """Return the namespace and the backend for a request, or None if no rule matches.

    The most specific host takes precedence, then an exact path, then the longest path.
    """
    path = path.partition("?")[0]
    best: tuple[tuple[int, bool, int], str, Document] | None = None
    for ingress in ingresses:
        namespace, spec = ingress["metadata"]["namespace"], ingress["spec"]
        if spec.get("defaultBackend") and best is None:
            best = (0, False, 0), namespace, spec["defaultBackend"]
        for rule in spec.get("rules") or ():
            precision = host_precision(rule.get("host") or "", host)
            for route in get(rule, "http.paths") or () if precision else ():
                wanted, is_exact = route.get("path") or "/", route["pathType"] == "Exact"
                if path == wanted or (not is_exact and f"{path}/".startswith(f"{wanted.rstrip('/')}/")):
                    rank = precision, is_exact, len(wanted)
                    if best is None or rank > best[0]:
                        best = rank, namespace, route["backend"]
    return None if best is None else best[1:]


def host_precision(wanted: str, host: str) -> int:
    """Return how precisely the host of a rule matches: 3 exactly, 2 by a wildcard, 1 without a host in the
    rule, 0 not at all."""
    if not wanted:
        return 1
    if wanted.startswith("*."):
        return 2 if host.partition(".")[2] == wanted[2:] else 0
    return 3 if host == wanted else 0
