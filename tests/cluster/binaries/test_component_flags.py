"""The flags and files of the components have effects, and mistakes in them give the real errors."""

import pytest

from k8sarch.cluster import Cluster, ClusterSpec, parse_command, seconds
from k8sarch.cluster.binaries.known_flags import ADMISSION_PLUGINS
from k8sarch.cluster.commands import parse_typed_command
from k8sarch.cluster.installation.node_files import CONTAINERD_CONFIG, KUBELET_CONFIG
from k8sarch.cluster.runtime.images import why_refused
from tests.support.clusters import started_cluster

API, MANAGER, SCHEDULER = "kube-apiserver", "kube-controller-manager", "kube-scheduler"


def small_cluster(control_planes: int) -> Cluster:
    spec = ClusterSpec(control_planes=control_planes, workers=1, zones=1, app="none")
    return started_cluster(spec, seconds(10))


class Administrator:
    """Edits the files of a cluster. Each method returns the descriptions of what follows."""

    def __init__(self, control_planes: int = 1) -> None:
        self.cluster = small_cluster(control_planes)
        self.machines = self.cluster.world.machines

    def wait(self, count: int) -> str:
        self.cluster.run(self.cluster.now + seconds(count))
        facts = [change.fact for change in self.cluster.take_changes()]
        return "\n".join(getattr(fact, "text", None) or fact.describe() for fact in facts)

    def run(self, line: str, wait: int = 1) -> str:
        self.cluster.execute(parse_command(line) if line.startswith("fault") else parse_typed_command(line))
        return self.wait(wait)

    def edit(self, program: str, old: str, new: str, wait: int = 8) -> str:
        files, path = self.machines["cp-1"].files, f"/etc/kubernetes/manifests/{program}.yaml"
        assert old in files.read(path)
        files.write(path, files.read(path).replace(old, new))
        return self.wait(wait)

    def add_flags(self, program: str, *flags: str, wait: int = 8) -> str:
        lines = "".join(f"    - {flag}\n" for flag in flags)
        return self.edit(program, "    image:", f"{lines}    image:", wait)

    def restart_kubelet(self, settings: str = "", flags: str = "") -> str:
        files = self.machines["worker-1"].files
        files.append(KUBELET_CONFIG, f"{settings}\n")
        files.write("/etc/default/kubelet", f"KUBELET_EXTRA_ARGS={flags}\n")
        return self.run("ssh worker-1 systemctl restart kubelet", 3)


@pytest.fixture
def admin() -> Administrator:
    return Administrator()


@pytest.mark.parametrize(
    ("program", "flag", "error"),
    [
        (API, "--etcd-server=x", "Error: unknown flag: --etcd-server"),
        (API, "--secure-port=70000", "must be between 1 and 65535"),
        (API, "--authorization-mode=Foo", r"authorization-mode \"Foo\" is not a valid mode"),
        (API, "--enable-admission-plugins=Foo", r"plugin \"Foo\" is unknown"),
        (API, "--tls-cert-file=/no", 'err="open /no: no such file or directory"'),
        (API, "--etcd-cafile=/no", "error creating storage factory: open /no"),
        (API, "--audit-policy-file=/etc/default/kubelet", "loading audit policy file"),  # not mounted
        (MANAGER, "--controllers=-foo", "is not in the list of known controllers"),
        (MANAGER, "--node-monitor-period=5", 'time: missing unit in duration "5"'),
        (SCHEDULER, "--kubeconfig=/no", "stat /no: no such file or directory"),
        (SCHEDULER, "--leader-elect-lease-duration=1s", "leaseDuration must be greater than renewDeadline"),
        (SCHEDULER, "stray", 'does not take any arguments, got ["stray"]'),
    ],
)
def test_a_wrong_flag_ends_the_program(admin, program, flag, error):
    assert error in admin.add_flags(program, flag, wait=3)


@pytest.mark.parametrize(
    ("settings", "flags", "error"),
    [
        ("", "--foo", "failed to parse kubelet flag: unknown flag: --foo"),
        ("", "--config=/no", "failed to load kubelet config file, path: /no"),
        ("", "--node-labels=node-role.kubernetes.io/x=", "failed to validate kubelet flags"),
        ("maxPods: many", "", "cannot unmarshal string into Go struct field KubeletConfiguration.maxPods"),
        ("maxPods: -1", "", "must not be a negative number"),
        ("a: [", "", "failed to decode: yaml: line"),
        ("evictionHard: {memory: 1Gi}", "", "unsupported eviction signal memory"),
        ("imageGCHighThresholdPercent: 50", "", "(--image-gc-low-threshold) 80 must be less than"),
        ("", "--eviction-soft=memory.available<1Gi", "grace period must be specified"),
        ("kubeReserved: {cpu: '3'}", "--system-reserved=cpu=2", "reservation of 5 but capacity of 4"),
        ("", "--container-runtime-endpoint=unix:///no", "dial unix /no: connect: no such file"),
    ],
)
def test_a_wrong_setting_ends_the_kubelet(admin, settings, flags, error):
    assert error in admin.restart_kubelet(settings, flags)
    assert "kubelet" not in admin.machines["worker-1"].components


@pytest.mark.parametrize("image", ["kube-schedular:v1.37.0", "kube-apiserver:1.37.0", "etcd:latest"])
def test_a_misspelt_image_is_not_found(image):
    assert why_refused(f"registry.k8s.io/{image}").endswith("not found")


def test_only_added_flags_without_effect_get_a_warning(admin):
    assert "no effect" not in admin.run("ssh cp-1 journalctl")
    admin.add_flags(MANAGER, "--profiling=false", "--node-monitor-period=1ns")
    log = admin.run("kubectl logs -n kube-system -l tier=control-plane --tail=-1")
    assert log.count("no effect") == 1
    assert "--profiling is valid" in log
    assert "Using 1s" in log


def test_grace_period_and_toleration_decide_when_a_pod_is_evicted(admin):
    admin.add_flags(API, "--default-unreachable-toleration-seconds=5")
    admin.add_flags(MANAGER, "--node-monitor-grace-period=15s", "--leader-elect=false")
    admin.run("kubectl run web --image=nginx", 25)
    admin.run("fault power_off machine=worker-1", 35)
    assert "Terminating" in admin.run("kubectl get pod web")


def test_the_longest_toleration_keeps_a_pod(admin):
    admin.add_flags(API, f"--default-unreachable-toleration-seconds={2**63 - 1}")
    admin.run("kubectl run web --image=nginx", 25)
    assert "unreachable:NoExecute" in admin.run("fault power_off machine=worker-1", 70)
    assert "Running" in admin.run("kubectl get pod web")


def test_an_eviction_rate_of_zero_adds_no_taint(admin):
    admin.add_flags(MANAGER, "--node-eviction-rate=0", "--leader-elect=false")
    history = admin.run("fault power_off machine=worker-1", 70)
    assert "unreachable:NoSchedule" in history
    assert "unreachable:NoExecute" not in history


def test_the_next_leader_waits_for_the_duration_in_the_lease(admin):
    admin.add_flags(MANAGER, "--leader-elect-lease-duration=40s", wait=25)
    assert "now leads" not in admin.edit(MANAGER, "=40s", "=15s", wait=39)
    assert "now leads" in admin.wait(10)


def test_the_fault_and_an_edit_change_the_same_flag(admin):
    admin.run("fault switch_off_controller controller=replicaset", 25)
    assert "stored pod" not in admin.run("kubectl create deployment web --image=nginx")
    assert "stored pod default/web" in admin.edit(MANAGER, ",-replicaset-controller", "", wait=25)


def test_pods_run_without_admission_plugins(admin):
    admin.edit(
        API,
        "enable-admission-plugins=NodeRestriction",
        f"disable-admission-plugins={','.join(ADMISSION_PLUGINS)}",
    )
    admin.run("kubectl run web --image=nginx -n missing", 30)
    assert "Running" in admin.run("kubectl get pods -n missing")


def test_always_allow_permits_everything_except_anonymous_probes(admin):
    admin.edit(API, "Node,RBAC", "AlwaysAllow", wait=30)
    assert "yes" in admin.run("kubectl auth can-i delete nodes --as=nobody")
    assert "statuscode: 401" in admin.run("kubectl events -n kube-system")


def test_nobody_finds_an_api_server_on_another_port(admin):
    admin.add_flags(API, "--secure-port=6444")
    assert "api-server" in admin.machines["cp-1"].components
    assert "kube-public" not in admin.run("kubectl get namespaces")


def test_an_api_server_without_etcd_exits_and_can_be_repaired(admin):
    assert "Error creating leases" in admin.edit(API, ":2379", ":2397", wait=25)
    admin.edit(API, ":2397", ":2379", wait=20)
    assert "kube-public" in admin.run("kubectl get namespaces")


def test_an_api_server_fails_over_to_the_next_member():
    admin = Administrator(control_planes=3)
    admin.edit(API, "127.0.0.1:2379", "192.168.1.2:2379,https://192.168.1.3:2379")
    server = admin.machines["cp-1"].components["api-server"]
    assert (server.etcd, server.is_ready) == ("cp-2/etcd", True)
    admin.run("fault power_off machine=cp-2", 35)
    assert (server.etcd, server.is_ready) == ("cp-3/etcd", True)


def test_max_pods_limits_the_scheduler_and_the_kubelet(admin):
    admin.restart_kubelet("maxPods: 2")
    assert "Too many pods" in admin.run("kubectl run a --image=nginx")
    admin.run("""kubectl run b --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'""")
    assert "OutOfpods" in admin.run("kubectl get pod b")


def test_dns_and_eviction_settings_reach_the_pods(admin):
    admin.restart_kubelet("clusterDomain: example.org", "--cluster-dns=10.96.0.53")
    admin.run("kubectl run web --image=nginx", 8)
    resolver = admin.run("kubectl exec web -- cat /etc/resolv.conf")
    assert "nameserver 10.96.0.53" in resolver
    assert "default.svc.example.org" in resolver
    admin.restart_kubelet("evictionHard: {memory.available: 8Gi}")
    admin.wait(12)
    assert "Threshold quantity: 8Gi" in admin.run("kubectl describe pod web")


def test_a_node_registers_with_labels_and_taints(admin):
    admin.run("kubectl delete node worker-1")
    admin.restart_kubelet("registerNode: false")
    assert "NotFound" in admin.run("kubectl get node worker-1")
    admin.restart_kubelet(
        flags="--register-node --node-labels=disk=ssd --register-with-taints=a=b:NoSchedule"
    )
    assert "a=b:NoSchedule" in admin.run("kubectl describe node -l disk=ssd")


def test_a_standalone_kubelet_runs_only_static_pods(admin):
    machine = admin.machines["worker-1"]
    pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx}]}}"
    machine.files.write("/srv/a.yaml", pod)
    admin.restart_kubelet("staticPodPath: /srv", "--kubeconfig=")
    admin.wait(10)
    assert [each.pod for each in machine.components["containers"].sandboxes.values()] == [
        "default/a-worker-1"
    ]
    assert "No resources found" in admin.run("kubectl get pods")


def test_a_kubelet_cannot_use_containerd_without_cri(admin):
    admin.machines["worker-1"].files.write(CONTAINERD_CONFIG, 'disabled_plugins = ["cri"]')
    assert "container runtime is down" in admin.run("ssh worker-1 systemctl restart containerd", 45)
    assert "unknown service runtime.v1.RuntimeService" in admin.restart_kubelet()


def test_kube_proxy_reads_its_config_map(admin):
    admin.run("""kubectl patch -n kube-system cm kube-proxy -p '{"data":{"config.conf":null}}'""")
    history = admin.run("kubectl delete pods -n kube-system -l k8s-app=kube-proxy", 8)
    assert "failed complete: open /var/lib/kube-proxy/config.conf" in history
