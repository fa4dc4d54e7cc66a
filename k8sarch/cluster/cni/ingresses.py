"""Chooses the backend for an HTTP request to an ingress controller.

The path type ImplementationSpecific means Prefix, unless an annotation of ingress-nginx makes the paths of an
Ingress regular expressions.

Source: kubernetes.io/docs/concepts/services-networking/ingress (path types, host names with a wildcard);
the documentation of ingress-nginx (path matching, rewrite).
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from ..api.document import Document, get
from ..api.ingress_controllers import REWRITE_TARGET, USE_REGEX
from ..api.patterns import groups_of

PATH_MAX = 8_192  # characters of a rewritten path; large_client_header_buffers of nginx


class Route(NamedTuple):
    """The backend of a request, its namespace, and the path that it gets."""

    namespace: str
    backend: Document
    path: str


def route_for(ingresses: Iterable[Document], host: str, path: str, rewrites: bool = False) -> Route | None:
    """Return where a request goes, or None if no rule matches. `rewrites`: whether the controller reads the
    annotations of ingress-nginx.

    The most specific host takes precedence, then an exact path, then the longest path.
    """
    best: tuple[tuple[int, bool, int], Route] | None = None
    for ingress in ingresses:
        namespace, spec = ingress["metadata"]["namespace"], ingress["spec"]
        annotations = get(ingress, "metadata.annotations", {}) if rewrites else {}
        if spec.get("defaultBackend") and best is None:
            best = (0, False, 0), Route(namespace, spec["defaultBackend"], path)
        for rule in spec.get("rules") or ():
            precision = host_precision(rule.get("host") or "", host)
            for route in get(rule, "http.paths") or () if precision else ():
                rank = precision, route["pathType"] == "Exact", len(route.get("path") or "/")
                if (best is None or rank > best[0]) and (onward := onward_path(route, annotations, path)):
                    best = rank, Route(namespace, route["backend"], onward)
    return None if best is None else best[1]


def onward_path(route: Document, annotations: dict[str, str], asked: str) -> str | None:
    """Return the path that the backend of a route gets, or None if the route does not match."""
    wanted, target = route.get("path") or "/", annotations.get(REWRITE_TARGET)
    path, mark, query = (asked or "/").partition("?")
    if not target and annotations.get(USE_REGEX) != "true":
        is_below = route["pathType"] != "Exact" and f"{path}/".startswith(f"{wanted.rstrip('/')}/")
        return f"{path}{mark}{query}" if path == wanted or is_below else None
    groups = groups_of(f"(?i)^{wanted}", path[:PATH_MAX])
    if groups is None:
        return None
    if target:
        numbered = dict(enumerate(groups, 1))
        path = re.sub(r"\$(\d)", lambda found: numbered.get(int(found[1]), ""), target, count=9)
    return f"{path[:PATH_MAX] or '/'}{mark}{query}"


def host_precision(wanted: str, host: str) -> int:
    """Return how precisely the host of a rule matches: 3 exactly, 2 by a wildcard, 1 without a host in the
    rule, 0 not at all."""
    if not wanted:
        return 1
    if wanted.startswith("*."):
        return 2 if host.partition(".")[2] == wanted[2:] else 0
    return 3 if host == wanted else 0
