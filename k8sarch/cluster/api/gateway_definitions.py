"""The CustomResourceDefinitions of the Gateway API. As in a real cluster, somebody has to install them.

Source: gateway-api.sigs.k8s.io, "API Reference" (standard channel).

Simplified: every release of the Gateway API installs the same four kinds: GatewayClass, Gateway, HTTPRoute
and ReferenceGrant. Their fields have no descriptions, and only the most common mistakes are refused.
"""

import re
from typing import Any

from .document import Document

GROUP = "gateway.networking.k8s.io"
CLASSES, GATEWAYS = f"gatewayclasses.{GROUP}", f"gateways.{GROUP}"
ROUTES, GRANTS = f"httproutes.{GROUP}", f"referencegrants.{GROUP}"
RELEASES = "https://github.com/kubernetes-sigs/gateway-api/releases/"
INSTALL_URL = f"{RELEASES}download/v1.4.0/standard-install.yaml"
INSTALL_URLS = re.compile(rf"{re.escape(RELEASES)}(download/v[\d.]+|latest/download)/standard-install\.yaml")


def text(**rules: Any) -> Document:
    return {"type": "string", **rules}


def choice(*values: str) -> Document:
    """One of some texts. The first is the default."""
    return text(enum=list(values), default=values[0])


def struct(*required: str, **properties: Document) -> Document:
    return {"type": "object", "properties": properties} | ({"required": list(required)} if required else {})


def array(items: Document, most: int = 16, **rules: Any) -> Document:
    return {"type": "array", "items": items, "maxItems": most, **rules}


def checked(rule: str, message: str) -> Document:
    return {"x-kubernetes-validations": [{"rule": rule, "message": message}]}


def reference(group: str, kind: str, **more: Document) -> Document:
    return struct(
        "name", group=text(default=group), kind=text(default=kind), name=NAME, namespace=NAME, **more
    )


def pending(*types: str) -> Document:
    """The default of a status."""
    waiting = {"lastTransitionTime": "1970-01-01T00:00:00Z", "message": "Waiting for controller"}
    waiting |= {"reason": "Pending", "status": "Unknown"}
    return {"default": {"conditions": [{**waiting, "type": each} for each in types]}}


TEXT, NAME, PATH = text(), text(minLength=1, maxLength=253), text(maxLength=1024)
NUMBER: Document = {"type": "integer"}
PORT = NUMBER | {"minimum": 1, "maximum": 65535}
HOSTNAME = NAME | {"pattern": r"^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"}
ANY = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
BY_NAME = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}
CONDITIONS = array(
    struct(
        "type",
        "status",
        type=TEXT,
        status=TEXT,
        reason=TEXT,
        message=TEXT,
        observedGeneration=NUMBER,
        lastTransitionTime=TEXT,
    ),
    8,
)
ADDRESSES = array(struct(type=text(default="IPAddress"), value=NAME))
KINDS = array(struct("kind", group=text(default=GROUP), kind=NAME), 8)
OPERATOR = text(enum=["In", "NotIn", "Exists", "DoesNotExist"])
SELECTOR = struct(
    matchLabels={"type": "object", "additionalProperties": TEXT},
    matchExpressions=array(struct("key", "operator", key=TEXT, operator=OPERATOR, values=array(TEXT, 64))),
)
NAMESPACES = struct(selector=SELECTOR, **{"from": choice("Same", "All", "Selector")}) | {"default": {}}
LISTENER = struct(
    "name",
    "port",
    "protocol",
    name=NAME,
    hostname=HOSTNAME,
    port=PORT,
    protocol=NAME,
    tls=struct(
        mode=choice("Terminate", "Passthrough"), certificateRefs=array(reference("", "Secret")), options=ANY
    ),
    allowedRoutes=struct(namespaces=NAMESPACES, kinds=KINDS) | {"default": {}},
)
PARENT = reference(GROUP, "Gateway", sectionName=NAME, port=PORT)
VALUES = array(struct("name", "value", type=choice("Exact", "RegularExpression"), name=NAME, value=PATH))
ABSOLUTE = checked(
    "self.type == 'RegularExpression' || self.value.startsWith('/')",
    "value must be an absolute path and start with '/' when type one of ['Exact', 'PathPrefix']",
)
PATH_MATCH = struct(type=choice("PathPrefix", "Exact", "RegularExpression"), value=PATH | {"default": "/"})
EVERY_PATH = {"type": "PathPrefix", "value": "/"}
MATCH = struct(
    path=PATH_MATCH | ABSOLUTE | {"default": EVERY_PATH},
    headers=VALUES | BY_NAME,
    queryParams=VALUES | BY_NAME,
    method=text(enum=["GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH"]),
)
NEW_PATH = struct(
    "type",
    type=text(enum=["ReplaceFullPath", "ReplacePrefixMatch"]),
    replaceFullPath=PATH,
    replacePrefixMatch=PATH,
)
HEADERS = array(struct("name", "value", name=NAME, value=TEXT))
MODIFIER = struct(set=HEADERS, add=HEADERS, remove=array(TEXT))
FILTER = struct(
    "type",
    type=text(
        enum=[
            "RequestHeaderModifier",
            "ResponseHeaderModifier",
            "RequestMirror",
            "RequestRedirect",
            "URLRewrite",
            "ExtensionRef",
        ]
    ),
    requestRedirect=struct(
        scheme=text(enum=["http", "https"]),
        hostname=HOSTNAME,
        path=NEW_PATH,
        port=PORT,
        statusCode=NUMBER | {"enum": [301, 302], "default": 302},
    ),
    urlRewrite=struct(hostname=HOSTNAME, path=NEW_PATH),
    requestHeaderModifier=MODIFIER,
    responseHeaderModifier=MODIFIER,
    requestMirror=ANY,
    extensionRef=ANY,
)
WEIGHT = NUMBER | {"minimum": 0, "maximum": 1_000_000, "default": 1}
BACKEND = reference("", "Service", port=PORT, weight=WEIGHT, filters=array(ANY)) | checked(
    "has(self.port) || self.group != '' || self.kind != 'Service'", "Must have port for Service reference"
)
RULE = struct(
    name=NAME,
    matches=array(MATCH, 64, default=[{"path": EVERY_PATH}]),
    filters=array(FILTER),
    backendRefs=array(BACKEND),
    timeouts=struct(request=TEXT, backendRequest=TEXT),
)
GRANTED = {
    "from": array(struct("group", "kind", "namespace", group=TEXT, kind=NAME, namespace=NAME)),
    "to": array(struct("group", "kind", group=TEXT, kind=NAME, name=NAME)),
}
SPECS = {
    CLASSES: struct(
        "controllerName",
        controllerName=NAME | checked("self == oldSelf", "field is immutable"),
        description=text(maxLength=64),
        parametersRef=ANY,
    ),
    GATEWAYS: struct(
        "gatewayClassName",
        "listeners",
        gatewayClassName=NAME,
        listeners=array(LISTENER, 64, minItems=1) | BY_NAME,
        addresses=ADDRESSES,
        infrastructure=ANY,
    ),
    ROUTES: struct(parentRefs=array(PARENT, 32), hostnames=array(HOSTNAME), rules=array(RULE, default=[{}])),
    GRANTS: struct("from", "to", **GRANTED),
}
LISTENER_STATUS = struct(
    "name", name=NAME, attachedRoutes=NUMBER, supportedKinds=KINDS, conditions=CONDITIONS
)
PARENT_STATUS = struct(
    "parentRef", "controllerName", parentRef=PARENT, controllerName=NAME, conditions=CONDITIONS
)
STATUSES = {
    CLASSES: struct(conditions=CONDITIONS) | pending("Accepted"),
    GATEWAYS: struct(addresses=ADDRESSES, conditions=CONDITIONS, listeners=array(LISTENER_STATUS, 64))
    | pending("Accepted", "Programmed"),
    ROUTES: struct("parents", parents=array(PARENT_STATUS, 32)),
}


def schema_of(resource: str) -> Document:
    status = {"status": STATUSES[resource]} if resource in STATUSES else {}
    return struct(
        "spec", apiVersion=TEXT, kind=TEXT, metadata={"type": "object"}, spec=SPECS[resource], **status
    )


def definition(resource: str, kind: str, *short: str, **columns: str) -> Document:
    """`columns`: title → JSONPath."""
    version = {
        "served": True,
        "schema": {"openAPIV3Schema": schema_of(resource)},
        "subresources": {"status": {}} if resource in STATUSES else {},
        "additionalPrinterColumns": [
            *({"name": name, "type": "string", "jsonPath": path} for name, path in columns.items()),
            {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"},
        ],
    }
    names = {"kind": kind, "plural": resource.partition(".")[0], "categories": ["gateway-api"]}
    approval = {"api-approved.kubernetes.io": "https://github.com/kubernetes-sigs/gateway-api/pull/4530"}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": resource, "annotations": approval},
        "spec": {
            "group": GROUP,
            "names": names | ({"shortNames": list(short)} if short else {}),
            "scope": "Cluster" if resource == CLASSES else "Namespaced",
            "versions": [{"name": name, "storage": name == "v1", **version} for name in ("v1", "v1beta1")],
        },
    }


def definitions() -> list[Document]:
    """The content of standard-install.yaml."""
    condition = '.status.conditions[?(@.type=="{}")].status'.format
    return [
        definition(
            CLASSES, "GatewayClass", "gc", Controller=".spec.controllerName", Accepted=condition("Accepted")
        ),
        definition(
            GATEWAYS,
            "Gateway",
            "gtw",
            Class=".spec.gatewayClassName",
            Address=".status.addresses[*].value",
            Programmed=condition("Programmed"),
        ),
        definition(ROUTES, "HTTPRoute", Hostnames=".spec.hostnames"),
        definition(GRANTS, "ReferenceGrant", "refgrant"),
    ]
