"""Writes api/enums.json: `python -m tests.cluster.apiserver.upstream.record_enums PORT TOKEN`.

The published definitions lack the values of enumerations, which a running API server adds to its OpenAPI
documents. Run this for a new Kubernetes release; see record.py for the server that it needs.
"""

import json
import sys
from pathlib import Path

from k8sarch.cluster.api import schema
from k8sarch.cluster.api.resources import SERVED
from k8sarch.cluster.apiserver.openapi import group_version_path
from tests.cluster.apiserver.upstream.record import Server

HEADING = "\n\nPossible enum values:"


def enums_of(server: Server) -> dict:
    """Definition → field → its `values`, and the `text` that follows its description."""
    found: dict = {}
    for version in dict.fromkeys(kind.api_version for kind in SERVED):
        path = group_version_path(version)
        if path not in server.ask("GET", "/openapi/v3")["paths"]:
            continue
        for name, definition in server.ask("GET", f"/openapi/v3/{path}")["components"]["schemas"].items():
            for field, about in definition.get("properties", {}).items():
                if values := about.get("items", about).get("enum"):
                    text = "".join(about.get("description", "").partition(HEADING)[1:])
                    found.setdefault(name, {})[field] = {"values": values, "text": text}
    return found


if __name__ == "__main__":
    text = json.dumps(enums_of(Server(int(sys.argv[1]), sys.argv[2])), indent=1, sort_keys=True)
    Path(schema.__file__).with_name("enums.json").write_text(f"{text}\n", encoding="utf-8")
