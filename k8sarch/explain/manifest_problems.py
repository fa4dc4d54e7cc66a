"""The mistakes that the editor marks in a manifest: its syntax, unknown fields and values of the wrong type.

The messages are those of the API server. Checks beyond the schema run only when the manifest is applied.
"""

import re
from collections.abc import Iterator

from k8sarch.cluster.api.custom_kinds import CustomResource
from k8sarch.cluster.api.errors import BadRequest, shortened
from k8sarch.cluster.api.resources import RESOURCES
from k8sarch.cluster.api.schema import conformed
from k8sarch.cluster.api.yaml_documents import NotYaml, parse_yaml_documents
from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.cost import charge
from k8sarch.explain.replies import ManifestProblem

PROBLEMS_MAX = 20
DOCUMENT_COST = 20
SEPARATOR = re.compile(r"^---.*\n?", re.MULTILINE)


def find_problems(cluster: Cluster, text: str) -> list[ManifestProblem]:
    """Return the problems of a manifest, at most PROBLEMS_MAX."""
    try:
        parse_yaml_documents(text)
    except NotYaml as error:
        return [{"start": 0, "message": shortened(f"yaml: {error}")}]
    problems: list[ManifestProblem] = []
    start = 0
    for part in SEPARATOR.split(text):
        charge(DOCUMENT_COST)
        for message in _messages(cluster, part):
            problems.append({"start": start, "message": shortened(message)})
        start += part.count("\n") + 1
    return problems[:PROBLEMS_MAX]


def _messages(cluster: Cluster, text: str) -> Iterator[str]:
    """Yield what is wrong with one document. An unknown kind is not: another document may define it."""
    try:
        document = next(iter(parse_yaml_documents(text)), None)
    except NotYaml:  # part of it is on the same line as its separator
        return
    if not isinstance(document, dict):
        return
    for kind in (*RESOURCES, *cluster.custom_kinds()):
        if (kind.api_version, kind.kind) != (document.get("apiVersion"), document.get("kind")):
            continue
        try:
            if issubclass(kind, CustomResource):
                _, unknown = kind.decoded(document)
            else:
                _, unknown = conformed(kind.kind, document)
        except BadRequest as error:
            yield str(error)
        else:
            yield from (f'unknown field "{path}"' for path in unknown)
