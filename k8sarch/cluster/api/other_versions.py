"""Kinds that clients can use in two versions of the API.

The cluster stores and serves only one of them. The gateway converts requests and answers for the other.

Source: `pkg/apis/autoscaling/v1/conversion.go`, `pkg/apis/events/v1/conversion.go`.
Simplified: field names in JSON patches and in errors are those of the stored version. Events that are created
through events.k8s.io/v1 may have the deprecated fields. Webhooks and policies with `matchPolicy: Exact`
see all requests in the stored version.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

from .document import Document
from .resource import Resource
from .resources.event import FIELDS_OF_V1, EventV1, event_from_v1, event_to_v1
from .resources.horizontalpodautoscaler import HorizontalPodAutoscalerV1, autoscaler_from_v1, autoscaler_to_v1

FIELD_SELECTOR = re.compile(r"(?<=\bfieldSelector=)[^&]*")


class OtherVersion(NamedTuple):
    """A second version of a kind."""

    kind: type[Resource]
    path: re.Pattern[str]  # its paths; the group is the part that both versions share
    stored: str  # the same path in the stored version
    converted: Callable[[Document], Document]  # an object, or a merge patch for one, to the stored version
    served: Callable[[Document], Document]  # an object or a list to this version; others stay
    fields: dict[str, str]  # its field selectors → those of the stored version, where they differ

    def to_stored_url(self, path: str, query: str) -> tuple[str, str]:
        """Path and query of a request in the stored version."""

        def rename_fields(selector: re.Match[str]) -> str:
            text = selector[0]
            for name, stored in self.fields.items():
                text = text.replace(name, stored)
            return text

        return self.path.sub(self.stored, path), FIELD_SELECTOR.sub(rename_fields, query)


OTHER_VERSIONS = (
    OtherVersion(
        HorizontalPodAutoscalerV1,
        re.compile(r"^/apis/autoscaling/v1/(.*)"),
        r"/apis/autoscaling/v2/\1",
        autoscaler_from_v1,
        autoscaler_to_v1,
        {},
    ),
    OtherVersion(
        EventV1,
        re.compile(r"^/apis/events\.k8s\.io/v1/((namespaces/[^/]+/)?events(/.*)?)$"),
        r"/api/v1/\1",
        event_from_v1,
        event_to_v1,
        FIELDS_OF_V1,
    ),
)


def find_other_version(path: str) -> OtherVersion | None:
    """The version that a path belongs to, or None if it is the stored one."""
    return next((version for version in OTHER_VERSIONS if version.path.match(path)), None)


def find_kind_version(kind: type[Resource], api_version: str) -> OtherVersion | None:
    """The second version of a built-in kind, if it is `api_version`."""
    wanted = kind.plural, api_version
    return next(
        (version for version in OTHER_VERSIONS if (version.kind.plural, version.kind.api_version) == wanted),
        None,
    )
