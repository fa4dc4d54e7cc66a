"""The OpenAPI documents of the API server: an index at /openapi/v3, and one for each group and version.

kubectl reads them to explain fields, to compute the patches of `apply`, and to learn what the server checks.
The schemas are the published ones (schema.py). The operations are those of our kinds.
Source: kube-openapi `pkg/handler3`, `pkg/builder3`; apiserver `pkg/endpoints/installer.go`.
Simplified: the document at /openapi/v2 is empty.
"""

from functools import cache
from typing import Any
from zlib import crc32

import orjson

from ..api.custom_kinds import CustomResource
from ..api.document import Document
from ..api.errors import NoSuchPath
from ..api.resource import Resource
from ..api.resources import SERVED
from ..api.schema import PREFIX, RELEASE, SUBRESOURCE_KINDS, definition_name, definitions, enums, types_of
from .discovery import SUBRESOURCE_GVKS, Kinds, kinds_in, path_name
from .routes import PARTS, PATCH_TYPES

CustomKinds = tuple[type[CustomResource], ...]
SCHEMAS = "#/components/schemas/"
META = "io.k8s.apimachinery.pkg.apis.meta.v1."
METHODS = {
    "list": "get",
    "get": "get",
    "create": "post",
    "update": "put",
    "patch": "patch",
    "delete": "delete",
    "deletecollection": "delete",
}
ACTIONS = {
    "get": "get",
    "list": "list",
    "create": "post",
    "update": "put",
    "patch": "patch",
    "delete": "delete",
}
STRATEGIC = "application/strategic-merge-patch+json"  # kubectl uses it if it is offered
SELECT_PARAMETERS = (
    "labelSelector",
    "fieldSelector",
    "limit",
    "continue",
    "resourceVersion",
    "resourceVersionMatch",
)
WRITE_PARAMETERS = ("dryRun", "fieldManager", "fieldValidation")
DELETE_PARAMETERS = ("dryRun", "gracePeriodSeconds", "propagationPolicy")
PARAMETERS: dict[str, tuple[str, ...]] = {
    "get": ("resourceVersion",),
    "list": (*SELECT_PARAMETERS, "allowWatchBookmarks", "sendInitialEvents", "timeoutSeconds", "watch"),
    "create": WRITE_PARAMETERS,
    "update": WRITE_PARAMETERS,
    "patch": (*WRITE_PARAMETERS, "force"),
    "delete": DELETE_PARAMETERS,
    "deletecollection": (*DELETE_PARAMETERS, *SELECT_PARAMETERS),
}
TYPES = {
    "limit": "integer",
    "timeoutSeconds": "integer",
    "gracePeriodSeconds": "integer",
    "allowWatchBookmarks": "boolean",
    "sendInitialEvents": "boolean",
    "watch": "boolean",
    "force": "boolean",
}


def openapi_document(path: str, custom: CustomKinds = ()) -> bytes:
    """The document at a path below /openapi, as JSON. `custom`: the custom kinds of the cluster. Raises
    NoSuchPath."""
    match path.strip("/").split("/"):
        case ["openapi", "v2"]:
            info = {"title": "Kubernetes", "version": RELEASE}
            return orjson.dumps({"swagger": "2.0", "info": info, "paths": {}})
        case ["openapi", "v3"]:
            return orjson.dumps(index_document(custom))
        case ["openapi", "v3", "api", "v1"]:
            return built_in("v1")
        case ["openapi", "v3", "apis", group, version]:
            name = f"{group}/{version}"
            if any(kind.api_version == name for kind in custom):
                return orjson.dumps(group_version_document(name, custom))
            return built_in(name)
    raise NoSuchPath()


@cache
def built_in(group_version: str) -> bytes:
    """The document of a built-in group and version, as JSON. Raises NoSuchPath."""
    return orjson.dumps(group_version_document(group_version, SERVED))


def group_version_path(group_version: str) -> str:
    """The path of a group and version: "api/v1", "apis/apps/v1"."""
    return f"apis/{group_version}" if "/" in group_version else f"api/{group_version}"


def index_document(custom: CustomKinds) -> Document:
    """/openapi/v3. Clients cache each document until its hash changes, with the release or a definition."""
    versions = dict.fromkeys((kind.api_version for kind in SERVED), RELEASE)
    for kind in custom:
        content = orjson.dumps(
            [versions.get(kind.api_version), kind.definition["spec"]["names"], kind.version]
        )
        versions[kind.api_version] = str(crc32(content))
    return {
        "paths": {
            group_version_path(version): {
                "serverRelativeURL": f"/openapi/v3/{group_version_path(version)}?hash={digest}"
            }
            for version, digest in versions.items()
        }
    }


def group_version_document(group_version: str, kinds: Kinds) -> Document:
    """All operations and schemas of a group and version."""
    paths: Document = {}
    custom: Document = {}
    for kind in kinds_in(group_version, kinds):
        paths |= paths_of(kind)
        if issubclass(kind, CustomResource):
            custom |= custom_schemas(kind)
    return {
        "openapi": "3.0.0",
        "info": {"title": "Kubernetes", "version": RELEASE},
        "paths": paths,
        "components": {"schemas": schemas_for(paths, custom)},
    }


def paths_of(kind: type[Resource]) -> Document:
    """The paths of a kind with their operations."""
    root = f"/{group_version_path(kind.api_version)}"
    collection = f"{root}/namespaces/{{namespace}}" if kind.namespaced else root
    collection, root = f"{collection}/{path_name(kind)}", f"{root}/{path_name(kind)}"
    scope_params = ("namespace",) if kind.namespaced else ()
    definition = definition_name(kind)
    group, _, version = kind.api_version.rpartition("/")
    gvk = {"group": group, "version": version, "kind": kind.kind}
    routes = [
        (collection, scope_params, ("list", "create", "deletecollection")),
        (f"{collection}/{{name}}", (*scope_params, "name"), ("get", "update", "patch", "delete")),
        *([(root, (), ("list",))] if kind.namespaced else []),
    ]
    paths = {}
    for path, path_params, verbs in routes:
        served = tuple(verb for verb in verbs if verb in kind.verbs)
        if served:
            paths[path] = path_item(path_params, served, definition, gvk)
    for part in kind.subresources:
        name, part_group, part_version = SUBRESOURCE_GVKS.get(part, (kind.kind, group, version))
        body = SUBRESOURCE_KINDS.get(name, definition)
        part_gvk = {"group": part_group, "version": part_version, "kind": name}
        paths[f"{collection}/{{name}}/{part}"] = path_item(
            (*scope_params, "name"), PARTS[part], body, part_gvk
        )
    if issubclass(kind, CustomResource):
        for item in paths.values():
            if "patch" in item:
                item["patch"]["requestBody"]["content"].pop(STRATEGIC)
    return paths


def path_item(path_params: tuple[str, ...], verbs: tuple[str, ...], body: str, known: Document) -> Document:
    """The operations of a path. `body` is the name of the definition that they read and write."""
    item: Document = {METHODS[verb]: operation(verb, body, known) for verb in verbs}
    if path_params:
        item["parameters"] = [
            {"name": name, "in": "path", "required": True, "schema": {"type": "string"}}
            for name in path_params
        ]
    return item


def operation(verb: str, body: str, known: Document) -> Document:
    """One operation, as kubectl and code generators read it."""
    answer = {"list": f"{body}List", "delete": f"{META}Status", "deletecollection": f"{META}Status"}.get(
        verb, body
    )
    spec: Document = {
        "x-kubernetes-action": ACTIONS.get(verb, verb),
        "x-kubernetes-group-version-kind": known,
        "parameters": [
            {"name": name, "in": "query", "schema": {"type": TYPES.get(name, "string")}}
            for name in PARAMETERS[verb]
        ],
        "responses": {
            "201" if verb == "create" else "200": {
                "description": "OK",
                "content": {"application/json": reference(answer)},
            }
        },
    }
    if verb in ("create", "update"):
        spec["requestBody"] = {"required": True, "content": {"application/json": reference(body)}}
    elif verb == "patch":
        spec["requestBody"] = {
            "required": True,
            "content": {media_type: reference(f"{META}Patch") for media_type in PATCH_TYPES},
        }
    elif verb in ("delete", "deletecollection"):
        spec["requestBody"] = {"content": {"application/json": reference(f"{META}DeleteOptions")}}
    return spec


def reference(name: str) -> Document:
    """A media type whose schema is a definition."""
    return {"schema": {"$ref": SCHEMAS + name}}


def custom_schemas(kind: type[CustomResource]) -> Document:
    """The schemas of a custom kind and its list."""
    name, schema, text = definition_name(kind), kind.schema(), {"type": "string"}
    fields = {
        **(schema.get("properties") or {}),
        "apiVersion": text,
        "kind": text,
        "metadata": {"$ref": f"{SCHEMAS}{META}ObjectMeta"},
    }
    group, _, version = kind.api_version.rpartition("/")
    gvk = {"group": group, "version": version, "kind": kind.kind}
    items = {"type": "array", "items": {"$ref": SCHEMAS + name}}
    fields_of_list = {"metadata": {"$ref": f"{SCHEMAS}{META}ListMeta"}, "items": items}
    return {
        name: {**schema, "properties": fields, "x-kubernetes-group-version-kind": [gvk]},
        f"{name}List": {"type": "object", "properties": fields_of_list},
    }


def schemas_for(paths: Document, custom: Document) -> Document:
    """The `custom` schemas as their authors wrote them, and the published definitions that the paths refer
    to, directly or through other definitions."""
    schemas, raw, all_enums = dict(custom), definitions(), enums()
    pending = sorted(references_in(paths)) + [f"{META}ObjectMeta", f"{META}ListMeta"] * bool(custom)
    while pending:
        name = pending.pop()
        if name not in schemas:
            schema = schemas[name] = to_openapi_schema(raw[name])
            for field in ("apiVersion", "kind"):  # the API server does not publish these
                schema.get("properties", {}).get(field, {}).pop("enum", None)
            add_enums(schema.get("properties", {}), all_enums.get(name, {}))
            pending += references_in(schemas[name])
    return dict(sorted(schemas.items()))


def add_enums(properties: Document, known: Document) -> None:
    """Add the allowed values to the fields of a definition, or to the items of those that are lists."""
    for field, schema in properties.items():
        if field in known:
            schema.get("items", schema)["enum"] = known[field]["values"]
            schema["description"] = schema.get("description", "") + known[field]["text"]


def references_in(value: Any) -> set[str]:
    """The names of the definitions that a part of the document refers to."""
    if isinstance(value, list):
        return set().union(*map(references_in, value))
    if not isinstance(value, dict):
        return set()
    target = value.get("$ref")
    names = {target.removeprefix(SCHEMAS)} if isinstance(target, str) else set()
    return names.union(*map(references_in, value.values()))


def to_openapi_schema(schema: Any) -> Any:
    """A JSON schema of the definitions as OpenAPI 3.0 writes it: no null, and no text beside a reference."""
    if isinstance(schema, list):
        return [to_openapi_schema(item) for item in schema]
    if not isinstance(schema, dict):
        return schema
    if isinstance(schema.get("$ref"), str):  # and not a field with the name "$ref"
        target = {"$ref": SCHEMAS + schema["$ref"].removeprefix(PREFIX)}
        siblings = {key: value for key, value in schema.items() if key != "$ref"}
        return {**siblings, "allOf": [target]} if siblings else target
    result = {key: to_openapi_schema(value) for key, value in schema.items() if key != "type"}
    if isinstance(schema.get("type"), str | list):
        result["type"] = types_of(schema)[0]
    elif "type" in schema:  # a field with the name "type"
        result["type"] = to_openapi_schema(schema["type"])
    return result
