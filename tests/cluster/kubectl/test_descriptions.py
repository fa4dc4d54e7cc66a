"""What `kubectl describe` prints. The expected texts follow kubectl 1.32.4 and the source of later ones."""

from k8sarch.cluster.api.resources import RESOURCES
from k8sarch.cluster.kernel.clock import seconds
from k8sarch.cluster.kubectl.descriptions import description
from k8sarch.cluster.kubectl.descriptions.text import tabbed

RELATED = ("events", "pods", "leases", "replicasets", "endpointslices", "resourcequotas", "limitranges")
NOTHING = {resource: [] for resource in RELATED}
POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {
        "name": "full",
        "namespace": "shop",
        "labels": {"b": "c", "a": "d"},
        "annotations": {"note": "hello", "long": "line one\nline two"},
    },
    "spec": {
        "nodeName": "worker-2",
        "priority": 0,
        "serviceAccountName": "default",
        "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}},
        "tolerations": [
            {
                "key": "node.kubernetes.io/unreachable",
                "operator": "Exists",
                "effect": "NoExecute",
                "tolerationSeconds": 300,
            }
        ],
        "containers": [
            {
                "name": "web",
                "image": "shop/web:1",
                "ports": [{"containerPort": 80}, {"containerPort": 81, "hostPort": 81}],
                "env": [
                    {"name": "A", "value": "1"},
                    {"name": "B", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
                    {"name": "C", "valueFrom": {"fieldRef": {"fieldPath": "metadata.labels['a']"}}},
                    {"name": "D", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}},
                ],
                "livenessProbe": {"httpGet": {"path": "/a", "port": 80}},
                "securityContext": {"seccompProfile": {"type": "Localhost", "localhostProfile": "web.json"}},
                "resources": {"limits": {"cpu": "1", "memory": "64Mi"}},
            }
        ],
    },
    "status": {
        "phase": "Running",
        "hostIP": "192.168.0.2",
        "podIP": "10.244.2.4",
        "podIPs": [{"ip": "10.244.2.4"}],
        "qosClass": "Burstable",
        "conditions": [{"type": "Ready", "status": "True"}],
    },
}
PRINTED = """\
Name:             full
Namespace:        shop
Priority:         0
Service Account:  default
Node:             worker-2/192.168.0.2
Labels:           a=d
                  b=c
Annotations:      long:
                    line one
                    line two
                  note: hello
Status:           Running
SeccompProfile:   RuntimeDefault
IP:               10.244.2.4
IPs:
  IP:  10.244.2.4
Containers:
  web:
    Image:               shop/web:1
    Ports:               80/TCP, 81/TCP
    Host Ports:          0/TCP, 81/TCP
    SeccompProfile:      Localhost
      LocalhostProfile:  web.json
    Limits:
      cpu:     1
      memory:  64Mi
    Liveness:  http-get http://:80/a delay=0s timeout=1s period=10s successThreshold=1 failureThreshold=3
    Environment:
      A:     1
      B:     full (v1:metadata.name)
      C:     d (v1:metadata.labels['a'])
      D:      (v1:status.podIP)
    Mounts:  <none>
Conditions:
  Type           Status
  Ready          True\x20
Volumes:         <none>
QoS Class:       Burstable
Node-Selectors:  <none>
Tolerations:     node.kubernetes.io/unreachable:NoExecute op=Exists for 300s
Events:
  Type    Reason     Age   From               Message
  ----    ------     ----  ----               -------
  Normal  Scheduled  57s   default-scheduler  Assigned"""


def test_a_pod_is_described_as_a_real_kubectl_does():
    event = {"type": "Normal", "reason": "Scheduled", "source": {"component": "default-scheduler"}}
    happened = {**event, "firstTimestamp": "2026-01-01T00:00:01Z", "lastTimestamp": "2026-01-01T00:00:01Z"}

    text = description(POD, {"events": [{**happened, "message": "Assigned"}]}, seconds(58))

    assert text == PRINTED


def test_a_service_account_shows_its_pull_secrets():
    names = [{"name": "one"}, {"name": "two"}]
    document = {
        "apiVersion": "v1",
        "kind": "ServiceAccount",
        "metadata": {"name": "a"},
        "imagePullSecrets": names,
    }

    assert description(document, NOTHING, 0).splitlines()[4:] == [
        "Image pull secrets:  one",
        "                     two",
        "Events:              <none>",
    ]


def test_an_endpoint_slice_shows_each_endpoint():
    document = {
        "apiVersion": "discovery.k8s.io/v1",
        "kind": "EndpointSlice",
        "metadata": {"name": "web-x", "namespace": "shop"},
        "addressType": "IPv4",
        "ports": [{"name": "", "port": 80, "protocol": "TCP"}],
        "endpoints": [
            {
                "addresses": ["10.244.2.4"],
                "conditions": {"ready": False},
                "targetRef": {"kind": "Pod", "name": "web"},
                "nodeName": "worker-2",
            }
        ],
    }

    lines = [line.split() for line in description(document, NOTHING, 0).splitlines()]

    assert lines[4:-1] == [
        ["AddressType:", "IPv4"],
        ["Ports:"],
        ["Name", "Port", "Protocol"],
        ["----", "----", "--------"],
        ["<unset>", "80", "TCP"],
        ["Endpoints:"],
        ["-", "Addresses:", "10.244.2.4"],
        ["Conditions:"],
        ["Ready:", "false"],
        ["Hostname:", "<unset>"],
        ["TargetRef:", "Pod/web"],
        ["NodeName:", "worker-2"],
        ["Zone:", "<unset>"],
    ]


def test_a_network_policy_shows_a_range_of_ports():
    rule = {"ports": [{"port": 8000, "endPort": 8080}]}
    spec = {"podSelector": {}, "policyTypes": ["Ingress"], "ingress": [rule]}
    kind = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy"}
    metadata = {"name": "web", "namespace": "shop", "creationTimestamp": "2026-01-01T00:00:00Z"}
    text = description({**kind, "metadata": metadata, "spec": spec}, NOTHING, 0)

    assert "To Port Range: 8000-8080/TCP" in text


def test_columns_go_on_only_as_long_as_every_line_has_them():
    assert tabbed(["a\tb", "long\tc\td", "plain", "x\ty"]) == "a     b\nlong  c  d\nplain\nx  y"


def test_every_kind_can_be_described():
    for kind in RESOURCES:
        bare = {
            "apiVersion": kind.api_version,
            "kind": kind.kind,
            "metadata": {
                "name": "a",
                "namespace": "b",
                "uid": "c",
                "creationTimestamp": "2026-01-01T00:00:00Z",
            },
            "spec": {
                "containers": [],
                "replicas": 1,
                "template": {},
                "schedule": "@daily",
                "scaleTargetRef": {"kind": "Deployment", "name": "web"},
                "maxReplicas": 3,
            },
        }

        assert description(bare, NOTHING, 0).startswith("Name:")
