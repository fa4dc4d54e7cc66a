"""Records the files in answers/: `python -m tests.cluster.apiserver.upstream.record PORT TOKEN`.

Run it for a new Kubernetes release, and after you change manifests.yaml or mistakes.yaml. It needs a
kube-apiserver of that release on 127.0.0.1, with an empty etcd and no other components. TOKEN must belong to
the group system:masters.
"""

import json
import ssl
import sys
from functools import partial
from http.client import HTTPSConnection, RemoteDisconnected

from k8sarch.cluster.api.resources import BY_KIND, RESOURCES
from tests.cluster.apiserver.upstream.cases import FOLDER, MANIFESTS, accepted, defaults, errors

METHODS = {"create": "POST", "patch": "PATCH", "delete": "DELETE"}
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"


class Server:
    """A connection to the real API server."""

    def __init__(self, port: int, token: str) -> None:
        context = ssl.create_default_context()
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE  # its certificate is self-signed
        self.connection, self.token = HTTPSConnection("127.0.0.1", port, context=context), token

    def ask(self, method: str, path: str, body: dict | None = None, accept: str = "application/json") -> dict:
        media_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": media_type, "Accept": accept}
        self.connection.request(method, path, None if body is None else json.dumps(body), headers)
        try:
            return json.load(self.connection.getresponse())
        except RemoteDisconnected:  # the handler panics on a Job with a success policy and no completions
            return {"status": "Failure"}

    def send(self, manifest: dict, verb: str, body: dict, is_dry: bool) -> dict:
        kind = BY_KIND[manifest["kind"]]
        path = f"{root_of(kind)}{'/namespaces/default' if kind.namespaced else ''}/{kind.plural}"
        if verb != "create":
            path += f"/{manifest['metadata']['name']}"
        return self.ask(METHODS[verb], f"{path}?dryRun=All" if is_dry else path, body)

    def discovery(self, kind) -> str:
        """Return the verbs, short names and categories of a kind."""
        [entry] = [
            each for each in self.ask("GET", root_of(kind))["resources"] if each["name"] == kind.plural
        ]
        return " | ".join(
            " ".join(sorted(entry.get(key, ()))) for key in ("verbs", "shortNames", "categories")
        )

    def columns(self, kind) -> str:
        """Return the columns of `kubectl get`. Those of `-o wide` are in parentheses."""
        columns = self.ask("GET", f"{root_of(kind)}/{kind.plural}", accept=TABLE)["columnDefinitions"]
        return ", ".join(
            f"({each['name']})" if each["priority"] else each["name"] for each in columns
        ).upper()


def root_of(kind) -> str:
    return f"/apis/{kind.api_version}" if kind.group() else "/api/v1"


def write(name: str, answers: dict) -> None:
    (FOLDER / "answers" / f"{name}.json").write_text(json.dumps(answers, indent=1) + "\n")


if __name__ == "__main__":
    server = Server(int(sys.argv[1]), sys.argv[2])
    account = {"kind": "ServiceAccount", "metadata": {"name": "default"}}  # no controller creates it
    server.send(account, "create", account, False)
    for question in (defaults, errors, accepted):  # `accepted` is last because it can leave objects behind
        answers = {title: question(title, partial(server.send, each)) for title, each in MANIFESTS.items()}
        write(question.__name__, {title: answer for title, answer in answers.items() if answer})
    write("discovery", {kind.kind: server.discovery(kind) for kind in RESOURCES})
    write("columns", {each["kind"]: server.columns(BY_KIND[each["kind"]]) for each in MANIFESTS.values()})
