"""Writes answers.json: `python -m tests.cluster.apiserver.upstream.record PORT TOKEN`.

It needs a new kube-apiserver of the release that the cluster serves, on 127.0.0.1, with an etcd and without
other components. TOKEN belongs to the group system:masters. Run it for a new release, or after a change of
the manifests.
"""

import json
import ssl
import sys
from functools import partial
from http.client import HTTPSConnection, RemoteDisconnected

from k8sarch.cluster.api.resources import BY_KIND
from tests.cluster.apiserver.upstream.cases import ANSWERS, MANIFESTS, answers, title

METHODS = {"create": "POST", "patch": "PATCH", "delete": "DELETE"}


def send(
    server: HTTPSConnection, token: str, manifest: dict, verb: str, body: dict, is_dry: bool
) -> dict | None:
    kind = BY_KIND[manifest["kind"]]
    path = f"/api{'s' * bool(kind.group())}/{kind.api_version}{'/namespaces/default' * kind.namespaced}"
    path += f"/{kind.plural}" + (f"/{manifest['metadata']['name']}" if verb != "create" else "")
    media_type = "application/merge-patch+json" if verb == "patch" else "application/json"
    headers = {"Authorization": f"Bearer {token}", "Content-Type": media_type}
    server.request(METHODS[verb], path + "?dryRun=All" * is_dry, json.dumps(body), headers)
    try:
        response = server.getresponse()
    except RemoteDisconnected:  # a success policy without completions makes the handler panic
        return None
    answer = json.load(response)
    return answer if response.status < 300 else None


if __name__ == "__main__":
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE  # it has made its own certificate
    ask = partial(send, HTTPSConnection("127.0.0.1", int(sys.argv[1]), context=context), sys.argv[2])
    account = {"kind": "ServiceAccount", "metadata": {"name": "default"}}  # no controller creates it
    ask(account, "create", account, False)
    recorded = {title(manifest): answers(manifest, partial(ask, manifest)) for manifest in MANIFESTS}
    ANSWERS.write_text(json.dumps(recorded, indent=1) + "\n")
