"""Kubeconfig files and openssl in the terminal, also with broken input."""

import pytest

from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kernel.facts import TerminalPrinted
from tests.cluster.apiserver.worlds import Context

GET = "~/.kube/config; kubectl get ns"
REQUEST = "openssl req -x509 -newkey rsa:2048 -keyout key -out crt"


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        (f"rm {GET}", "localhost:8080 was refused"),
        (f"echo 'a: [' > {GET}", 'error loading config file "/root/.kube/config": yaml: line'),
        (f"echo 'users: [{{user: {{token: 1}}}}]' > {GET}", "cannot unmarshal number"),
        (f"sed -i 's/key-data: /key-data: é/' {GET}", "illegal base64 data at input byte 0"),
        (f"sed -i s/load-balancer/nowhere/ {GET}", "lookup nowhere"),
        (f"sed -i s/https/http/ {GET}", "BadRequest"),
        ("kubectl get ns --kubeconfig none", "error: stat none: no such file or directory"),
        ("kubectl get ns --kubeconfig ~/.kube/config", "default"),
        ("kubectl config view --raw > copy; rm -r .kube; KUBECONFIG=copy kubectl get ns", "default"),
        (
            "k config set-cluster a --kubeconfig a; KUBECONFIG=a:.kube/config kubectl config get-clusters",
            "NAME\na\nkubernetes",
        ),
        ("kubectl config unset users.kubernetes-admin; cat .kube/config", "users: null"),
        ("kubectl get ns -w & kubectl get ns -s https://cp-1:1; kill %1", "cp-1:1 was refused"),
        (f"{REQUEST} -subj /CN=a -days 99999999999", "Invalid name, number or extension"),
        (f"{REQUEST} -subj /XY=a", "Invalid name, number or extension"),
        (f"{REQUEST} -subj /CN=a; sed 3d crt | openssl x509", "Could not read certificate from <stdin>"),
        (f"{REQUEST} -subj /CN=a; kubectl create secret tls a --cert crt --key key -n default", "created"),
    ],
)
def test_line_prints(line, expected):
    context = Context()
    context.kubectl.execute(line)
    context.run(seconds(2))
    facts = [change.fact for change in context.world.journal.take_fresh()]
    (text,) = (fact.text for fact in facts if isinstance(fact, TerminalPrinted))
    assert expected in text
