"""The shell of the terminal, and lines that go on until somebody ends them."""

import random

import orjson
import pytest

from k8sarch.cluster import (
    INTERRUPTED,
    Cluster,
    ClusterSpec,
    Interrupt,
    changes_nothing,
    extract_typed_text,
    parse_command,
    parse_typed_command,
    seconds,
)
from k8sarch.cluster.kernel.clock import ms
from k8sarch.cluster.terminal import script
from k8sarch.cluster.terminal.host import PROGRAMS
from tests.support.clusters import started_cluster
from tests.support.terminal import run

SMALL = ClusterSpec(control_planes=1, workers=1, zones=1, seed=5, app="none")
MANIFEST = """kubectl apply -f - <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata:
  name: it's
  namespace: kube-public
EOF"""


@pytest.fixture
def cluster() -> Cluster:
    return started_cluster(SMALL, seconds(20))


@pytest.mark.parametrize(
    ("typed", "printed", "exit_code"),
    [
        ("get ns | awk '{print $1}' | sort -r | head -2 | xargs echo", "kube-system kube-public", 0),
        ("kubectl get ns --no-headers | grep -vc public; echo $?", "3\n0", 0),
        ("kubectl get ns -o name | head -1 | cut -d/ -f2", "default", 0),
        ("kubectl get pods | wc -l", "No resources found in default namespace.\n0", 0),  # on stderr
        ("kubectl get ns nope 2>/dev/null || echo none", "none", 1),
        ("kubectl get ns | grep nothing", "", 0),  # nobody refused anything
        ("kubectl get 'ns | cat", "bash: syntax error: unterminated quoted string", 2),
        ("kubectl delete -f nope.yaml", 'error: the path "nope.yaml" does not exist', 1),
        ("kubectl get ns default --no-headers -o name # a comment", "namespace/default", 0),
        ("for n in 1 2; do kubectl create ns n$n; done", "namespace/n1 created\nnamespace/n2 created", 0),
        ("frobnicate", 'error: unknown command "frobnicate" for "kubectl"', 1),
        (MANIFEST.replace("it's", "it"), "configmap/it created", 0),
        (MANIFEST.replace("metadata", "\tmetadata"), "error: error parsing STDIN: ", 1),
    ],
)
def test_a_script_prints_what_it_would_print_in_bash(cluster, typed, printed, exit_code):
    text, code = run(cluster, typed)
    assert text.startswith(printed) and (text == printed or exit_code == 1)
    assert code == exit_code


@pytest.mark.parametrize(
    ("typed", "instead"),
    [
        ("docker ps", "kubectl get pods"),
        ("sudo podman container logs web", "kubectl logs POD"),
        ("crictl ps", "ssh worker-1"),
        ("helm install web ./chart", "Connect kubectl"),
        ("systemctl status kubelet", "ssh worker-1 systemctl status kubelet"),
        ("kubectl get ns -o json | jq .items", "-o jsonpath="),
    ],
)
def test_a_well_known_program_that_is_absent_names_what_to_type_instead(cluster, typed, instead):
    text, _ = run(cluster, typed)

    assert "is not available here" in text and instead in text
    assert changes_nothing(parse_typed_command(typed).typed)


@pytest.mark.parametrize("place", ["", "ssh cp-1 "])
def test_every_program_of_a_machine_can_be_run(cluster, place):
    for program in sorted(PROGRAMS):
        line = f"{place}{program} -a x"
        cluster.execute(parse_command(f"shell {orjson.dumps(line).decode()}"))
        cluster.run(cluster.now + ms(10))
        cluster.execute(Interrupt(line))  # some run until they are ended

    assert run(cluster, f"{place}echo fine") == ("fine", 0)


def test_a_config_map_is_made_from_files(cluster):
    run(
        cluster,
        "mkdir conf; echo blue > conf/sky; echo grey > conf/sea; echo '# note' > env; echo A=1 >> env",
    )
    line = (
        "kubectl create cm x --from-file=conf --from-file=k=conf/sky --from-literal=A=1 -o jsonpath={.data}"
    )
    made, _ = run(cluster, line.replace(" -o jsonpath={.data}", ""))
    assert made == "configmap/x created"
    text, _ = run(cluster, "kubectl get cm x -o jsonpath='{.data}'")
    assert text == '{"A":"1","k":"blue\\n","sea":"grey\\n","sky":"blue\\n"}'
    text, code = run(cluster, "kubectl create secret generic y --from-file=nope")
    assert (text, code) == ("error: error reading nope: no such file or directory", 1)


def test_a_file_can_be_the_standard_input(cluster):
    run(cluster, "printf 1 | kubectl create cm piped --from-file=a=/dev/stdin")
    run(cluster, "echo 'data: {b: two}' | kubectl patch cm piped --patch-file=/dev/stdin")

    assert run(cluster, "kubectl get cm piped -o jsonpath='{.data}'") == ('{"a":"1","b":"two"}', 0)


def test_files_and_variables_last_until_the_next_line(cluster):
    run(
        cluster, "NAME=web; kubectl create deployment $NAME --image=nginx --dry-run=client -o yaml > web.yaml"
    )
    assert run(cluster, "kubectl apply -f web.yaml") == ("deployment.apps/web created", 0)
    assert run(cluster, "kubectl delete deployment $NAME") == (
        'deployment.apps "web" deleted from default namespace',
        0,
    )


def test_a_follower_goes_on_in_a_restored_cluster_until_it_is_ended(cluster):
    lines = ("kubectl get pods -w", "kubectl get pods -w | grep one", "sleep 1000")
    for line in lines:
        cluster.execute(parse_typed_command(line))
    cluster.run(cluster.now + seconds(1))
    restored = Cluster.from_checkpoint(cluster.checkpoint())
    restored.take_changes()
    for each in (cluster, restored):
        each.execute(parse_command("kubectl run one --image=nginx"))
        each.run(each.now + seconds(10))
        for line in lines:
            assert changes_nothing(line) and extract_typed_text(parse_typed_command(line).line()) == line
            each.execute(parse_command(Interrupt(line).line()))
    assert restored.digest == cluster.digest
    ended = [each.fact for each in restored.take_changes() if type(each.fact).__name__ == "TerminalPrinted"][
        1:
    ]
    assert [fact.exit_code for fact in ended] == [INTERRUPTED] * 3
    assert [fact.text.count("\none ") for fact in ended] == [4, 3, 0]  # grep has no header before the first
    assert restored.workstation_process("kubectl").client.is_stopped


def test_a_job_in_the_background_lasts_until_it_is_killed(cluster):
    for line in ("sleep 1000 &", "kubectl proxy &", "X=1"):
        cluster.execute(parse_typed_command(line))
        cluster.run(cluster.now + seconds(1))
    restored = Cluster.from_checkpoint(cluster.checkpoint())

    assert run(restored, "echo $X; curl -s localhost:8001/livez") == ("1\nok", 0)
    assert run(restored, "curl -s localhost:8001/api/v1/namespaces?watch=1 | grep code") == (
        '  "code": 400',
        0,
    )
    assert run(restored, "jobs | wc -l") == ("2", 0)
    restored.execute(parse_typed_command("kill %1 $!"))
    restored.run(restored.now + seconds(1))
    assert not restored.workstation_process("kubectl").scripts
    assert run(restored, "kill %2")[0] == "kill: can't kill pid %2: No such process"


@pytest.mark.parametrize("line", ["yes", "while true; do :; done", "while true; do kubectl get ns; done"])
def test_no_line_runs_for_ever(cluster, line, monkeypatch):
    monkeypatch.setattr(script, "LASTS_MAX", seconds(60))
    run(cluster, line, 61)


@pytest.mark.parametrize(
    ("line", "reads"),
    [
        ("kubectl get pods | grep x > y", True),
        ("kubectl get pods -o name | xargs kubectl delete", False),
        ("echo $(kubectl delete pod x)", False),
        ("ls; cat x", True),
        ("curl -s localhost:8001/api", True),
        ("curl -s -X DELETE localhost:8001/api/v1/namespaces/a", False),
        ("kubectl create -f x.yaml", False),
        ("etcdctl snapshot save backup.db", False),
        ("ssh cp-1 kubeadm certs check-expiration", True),
        ("ssh cp-1 kubeadm certs renew all", False),
    ],
)
def test_a_script_reads_if_all_its_commands_do(line, reads):
    assert changes_nothing(line) == reads


WORDS = """kubectl get pods -w -o yaml | || && ; & > < <<EOF $( ) ` ' " $x x=1 grep -i wc -l xargs -I{} {}
head cat a apply delete cm c --from-file=. logs -f rollout status exec -- sh -c for in do done
while true if fi ( ! # echo wait replace events sleep 5 exit cd ls tee set -e trap kill 1 eval
read test - /dev/null printf é
port-forward proxy attach cp diff svc/a web:80 web:/x curl localhost:8001/api"""


def test_no_line_breaks_the_cluster(cluster):
    rng, words = random.Random(7), [*WORDS.split(), "\n"]
    for _ in range(150):
        line = " ".join(rng.choices(words, k=rng.randint(1, 12)))
        command = parse_typed_command(f"echo {line}" if rng.random() < 0.3 else f"kubectl {line}")
        assert parse_command(command.line()) == command
        cluster.execute(command)
        cluster.run(cluster.now + seconds(1))
        if rng.random() < 0.3:
            cluster.execute(Interrupt(command.typed))
