"""RuntimeClass: a configuration of the container runtime, what it costs, and which nodes have it.

Source: `pkg/apis/node/validation/validation.go`.

Simplified: every node accepts every handler of a RuntimeClass, and runs all pods alike.
"""

from collections.abc import Iterator

from ..errors import Problem
from ..resource import AGE, NAME, Column, Field, Resource
from ..validation import immutable


class RuntimeClass(Resource):
    """A configuration of the container runtime that pods can ask for."""

    __slots__ = ()
    api_version, kind, plural, singular = "node.k8s.io/v1", "RuntimeClass", "runtimeclasses", "runtimeclass"
    namespaced = False

    handler = Field("handler", str, default="")

    columns = (NAME, Column("Handler", lambda runtime, now: runtime.handler), AGE)

    def problems_of_update(self, old: "RuntimeClass") -> Iterator[Problem]:
        yield from immutable("handler", self.handler, old.handler)
