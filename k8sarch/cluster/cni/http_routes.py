"""The configuration of a Gateway's proxy, and how the proxy chooses the rule for a request.

Source: gateway-api.sigs.k8s.io, "API Reference" (Listener, HTTPRouteRule, HTTPPathModifier).

Simplified: of the filters of an HTTPRoute, only RequestRedirect and the path of URLRewrite have an effect.
Its timeouts have none. An HTTPS listener needs its Secret, but nothing is encrypted.
"""

from typing import NamedTuple
from urllib.parse import parse_qsl

import orjson

from ..api.document import Document, get
from ..api.gateway_definitions import NAME, PORT, RULE, TEXT, array, struct
from ..api.patterns import groups_of
from ..api.structural import problems_in, with_defaults
from ..kernel.cost import charge
from ..kernel.rng import Rng

PROXY_IMAGE = "gateway-proxy"  # its variable SERVICE names its Service
CONFIGURATION = "gateway.example.com/listeners"  # the annotation of that Service
ROUTES_MAX = 1_000
# Routes are in the order of their age. A backend has a namespace only if its reference is valid.
ROUTE = struct("name", "hostnames", "rules", name=TEXT, hostnames=array(TEXT), rules=array(RULE))
FIELDS = {"port": PORT, "protocol": NAME, "hostname": TEXT, "routes": array(ROUTE, ROUTES_MAX)}
LISTENERS = array(struct(*FIELDS, **FIELDS), 64)
PATH_TYPES = ("PathPrefix", "RegularExpression", "Exact")  # by rising precedence
DEFAULT_PORTS = {"http": 80, "https": 443}


class Chosen(NamedTuple):
    """The rule for a request. `route`: the key of its HTTPRoute. `prefix`: the path that matched."""

    listener: Document
    route: str
    rule: Document
    prefix: str

    def filter(self, name: str) -> Document | None:
        return next((each[name] for each in self.rule.get("filters", ()) if name in each), None)

    def new_path(self, settings: Document | None, asked: str) -> str:
        """Return a path with its query after a filter has changed it."""
        change = get(settings or {}, "path", {})
        path, mark, query = asked.partition("?")
        if "replacePrefixMatch" in change:
            path = change["replacePrefixMatch"].rstrip("/") + path.removeprefix(self.prefix.rstrip("/"))
        return f"{change.get('replaceFullPath', path) or '/'}{mark}{query}"

    def location(self, redirect: Document, host: str, path: str) -> str:
        """Return the URL to which a filter redirects."""
        scheme = redirect.get("scheme") or self.listener["protocol"].lower()
        port = redirect.get("port") or DEFAULT_PORTS.get(redirect.get("scheme", ""), self.listener["port"])
        suffix = "" if port == DEFAULT_PORTS.get(scheme) else f":{port}"
        return f"{scheme}://{redirect.get('hostname', host)}{suffix}{self.new_path(redirect, path)}"

    def backend(self, rng: Rng) -> Document | None:
        """Draw a backend by weight. None if there is none, or if the one that was drawn is invalid."""
        backends = self.rule.get("backendRefs", ())
        left = rng.below(sum(each["weight"] for each in backends) or 1)
        for each in backends:
            left -= each["weight"]
            if left < 0:
                return each if "namespace" in each else None
        return None


def listeners_in(service: Document) -> list[Document]:
    """Read the configuration. It is empty if somebody has damaged it. Raises TooExpensive."""
    text = get(service, ("metadata", "annotations", CONFIGURATION), "")
    charge(len(text) // 20)
    try:
        listeners = with_defaults(LISTENERS, orjson.loads(text))
        return [] if any(problems_in(LISTENERS, listeners)) else listeners
    except (ValueError, RecursionError):
        return []


def covers(pattern: str, host: str) -> bool:
    """Whether a hostname, which may be empty or a wildcard, includes `host`. Unlike that of an Ingress, the
    wildcard stands for any number of labels."""
    return pattern in ("", host) or (pattern.startswith("*.") and host.endswith(pattern[1:]))


def precision(pattern: str) -> tuple[bool, int]:
    return pattern[:1] not in ("", "*"), len(pattern)


def choose(
    listeners: list[Document], host: str, asked: str, method: str, headers: dict[str, str]
) -> Chosen | None:
    """Return the rule for a request to the listeners of one port, or None. Raises TooExpensive.

    Only the most specific listener counts. Then the precedence is: host, exact path, longest path, method,
    number of headers, number of query parameters, oldest route, first rule.
    """
    fitting = [each for each in listeners if covers(each["hostname"], host)]
    if not fitting:
        return None
    listener = max(fitting, key=lambda each: precision(each["hostname"]))
    path, _, query = asked.partition("?")
    charge(len(query) // 5)
    parameters = dict(reversed(parse_qsl(query)))
    found = []
    for route in listener["routes"]:
        hosts = [precision(each) for each in route["hostnames"] if covers(each, host)]
        for rule in route["rules"] if hosts else ():
            for match in rule["matches"] or RULE["properties"]["matches"]["default"]:
                wanted, named, queried = match["path"], match.get("headers", ()), match.get("queryParams", ())
                if (
                    matches(wanted, path)
                    and match.get("method", method) == method
                    and all(matches(each, headers.get(each["name"].lower())) for each in named)
                    and all(matches(each, parameters.get(each["name"])) for each in queried)
                ):
                    by_path = PATH_TYPES.index(wanted["type"]), len(wanted["value"])
                    rank = max(hosts), by_path, "method" in match, len(named), len(queried)
                    found.append((rank, Chosen(listener, route["name"], rule, wanted["value"])))
    return max(found, key=lambda each: each[0])[1] if found else None


def matches(wanted: Document, value: str | None) -> bool:
    """Whether a path, a header or a query parameter matches."""
    if value is None:
        return False
    if wanted["type"] == "RegularExpression":
        return groups_of(f"^(?:{wanted['value']})$", value) is not None
    if wanted["type"] == "PathPrefix":
        return f"{value}/".startswith(f"{wanted['value'].rstrip('/')}/")
    return bool(value == wanted["value"])
