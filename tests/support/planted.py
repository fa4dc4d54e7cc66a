"""Bugs to plant in the real program, each with the invariant that must find it.

A bug is a function that takes pytest's `monkeypatch`. `found_by` names checks in `invariants/`, one of which
must be the first to fail. "assertion" stands for an assertion of the program itself.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace

from k8sarch.cluster import cluster
from k8sarch.cluster.api import volumes
from k8sarch.cluster.apiserver import deletion, watch_cache, writes
from k8sarch.cluster.apiserver.admission import resource_quota
from k8sarch.cluster.client import informer
from k8sarch.cluster.controllers import (
    daemonset,
    deployment,
    endpointslice,
    garbage_collector,
    horizontal_pod_autoscaler,
    job,
    namespace,
    replicaset,
    rolling_update,
    statefulset,
    taint_eviction,
    volume_binder,
)
from k8sarch.cluster.etcd import member, raft
from k8sarch.cluster.etcd.plan import Apply, Save
from k8sarch.cluster.kernel.clock import minutes
from k8sarch.cluster.kubelet import pod_actions, static_pods
from k8sarch.cluster.proxy import kube_proxy, network_plugin
from k8sarch.cluster.runtime import containers
from k8sarch.cluster.scheduler import scheduler


@dataclass(frozen=True)
class Bug:
    """One planted bug, with storms of which one is known to bring it out."""

    name: str
    plant: Callable
    found_by: tuple[str, ...]
    seeds: tuple[int, ...]  # tried in this order; what the storm hits first may change with the program
    storm: int = minutes(4)
    recovery: int = minutes(3)
    kinds: tuple[str, ...] = ()  # the workloads that it needs, see workloads.py


def with_workload(
    name: str, plant: Callable, found_by: str, kind: str, seeds: tuple[int, ...] = (1, 2, 3)
) -> Bug:
    """A bug that needs one kind of workload."""
    return Bug(name, plant, (found_by,), seeds, minutes(2), minutes(2), (kind,))


def add_flags(monkeypatch, flags: dict[str, str], *programs: str) -> None:
    """Put flags into the manifests of these programs."""
    arguments = tuple((program, *flag) for program in programs for flag in flags.items())
    monkeypatch.setattr(cluster, "extra_args", lambda spec: arguments)


def vote_not_on_disk(monkeypatch):
    """The vote is kept in memory only: after a restart the member has no term and no vote."""
    monkeypatch.setattr(member.EtcdMember, "save", lambda self, step: None)
    monkeypatch.setitem(member.STEP_HANDLERS, Save, member.EtcdMember.save)


def restarted_member_votes_twice(monkeypatch):
    """The term comes back from the disk, and the vote of that term does not."""
    recover = member.EtcdMember.recover

    def forgetful(self):
        recover(self)
        self.state.vote = ""

    monkeypatch.setattr(member.EtcdMember, "recover", forgetful)


def commit_without_majority(monkeypatch):
    """An entry counts as committed as soon as the leader's own disk has it."""

    def committed(state, plan):
        log = state.log
        if state.stable > log.commit and log.term_at(state.stable) == state.term:
            log.commit = state.stable
            plan.append(Apply(state.stable))

    monkeypatch.setattr(raft, "advance_commit", committed)


def append_without_log_match(monkeypatch):
    """A follower takes entries without looking at the entry before them."""
    on_append = raft.on_append

    def careless(state, message, leader, now):
        previous = min(message.previous_index, state.log.last_index)
        if previous >= state.log.commit:
            message = replace(message, previous_index=previous, previous_term=state.log.term_at(previous))
            entries = tuple(
                replace(entry, index=previous + number) for number, entry in enumerate(message.entries, 1)
            )
            message = replace(message, entries=entries)
        return on_append(state, message, leader, now)

    monkeypatch.setitem(raft.RULES, raft.AppendEntries, careless)


def watch_event_lost(monkeypatch):
    """An API server forgets to tell its watchers of every fortieth event."""
    event_for = watch_cache.Watcher.event_for

    def forgetful(self, happening):
        event = event_for(self, happening)
        return None if happening.revision % 40 == 0 else event

    monkeypatch.setattr(watch_cache.Watcher, "event_for", forgetful)


def cache_not_relisted(monkeypatch):
    """A client whose version is too old goes on from the newest, without listing what it missed."""
    refused = informer.Informer.on_refused

    def careless(self, status):
        version = self.version
        refused(self, status)
        if self.must_list and version:
            self.must_list, self.version = False, str(self.client.component.world.milestones["revision"])

    monkeypatch.setattr(informer.Informer, "on_refused", careless)
    monkeypatch.setattr(watch_cache, "HISTORY_MAX", 8)  # so that versions become too old soon


def conflict_ignored(monkeypatch):
    """An update is stored whatever version it was made from."""
    updated = writes.update_outcome

    def without_version(request, kind, current, desk):
        body = request.body
        if (
            request.verb == "update"
            and isinstance(body, dict)
            and "resourceVersion" in body.get("metadata", {})
        ):
            metadata = {key: value for key, value in body["metadata"].items() if key != "resourceVersion"}
            request = replace(request, body={**body, "metadata": metadata})
        return updated(request, kind, current, desk)

    monkeypatch.setattr(writes, "update_outcome", without_version)


def double_binding(monkeypatch):
    """The scheduler sends a second binding, and the API server does not mind."""
    bind = scheduler.Scheduler.bind
    bound = writes.binding_outcome

    def twice(self, decided):
        bind(self, decided)
        others = [name for name in self.snapshot.nodes if name != decided.node]
        if others:
            bind(self, decided._replace(node=others[0]))

    def careless(request, kind, current, desk):
        if current is not None:
            spec = {key: value for key, value in current["spec"].items() if key != "nodeName"}
            current = {**current, "spec": spec}
        return bound(request, kind, current, desk)

    monkeypatch.setattr(scheduler.Scheduler, "bind", twice)
    monkeypatch.setattr(writes, "binding_outcome", careless)


def lease_stolen_early(monkeypatch):
    """A standby takes the lease after five seconds of silence instead of fifteen."""
    flags = {"leader-elect-lease-duration": "5s", "leader-elect-renew-deadline": "4s"}
    add_flags(monkeypatch, flags, "kube-scheduler", "kube-controller-manager")


def pod_counted_twice(monkeypatch):
    """The ReplicaSet controller counts its first pod twice when it looks for what is missing."""
    scaled = replicaset.ReplicaSetController.scale

    def generous(self, replica_set, counts, cache):
        if 0 < counts.active < replica_set["spec"]["replicas"]:
            counts.active += 1
        return scaled(self, replica_set, counts, cache)

    monkeypatch.setattr(replicaset.ReplicaSetController, "scale", generous)


def deletes_one_too_many(monkeypatch):
    """The ReplicaSet controller sees one pod too many, and replaces what it deleted, forever."""
    begin = replicaset.Counts.__init__

    def generous(self, replica_set, cache):
        begin(self, replica_set, cache)
        self.active += self.active == replica_set["spec"]["replicas"]

    monkeypatch.setattr(replicaset.Counts, "__init__", generous)


def only_ready_pods_counted(monkeypatch):
    """The ReplicaSet controller replaces a pod that is merely not ready yet."""
    begin = replicaset.Counts.__init__

    def strict(self, replica_set, cache):
        begin(self, replica_set, cache)
        self.active = self.ready

    monkeypatch.setattr(replicaset.Counts, "__init__", strict)


def stale_endpoint_kept(monkeypatch):
    """A pod that is no longer ready stays a ready endpoint."""
    endpoint_of = endpointslice.endpoint_of

    def careless(pod, service, cache):
        endpoint = endpoint_of(pod, service, cache)
        return {**endpoint, "conditions": {**endpoint["conditions"], "ready": True}}

    monkeypatch.setattr(endpointslice, "endpoint_of", careless)


def evicted_at_once(monkeypatch):
    """Taint eviction does not wait for the toleration to end."""
    original = taint_eviction.toleration_seconds
    monkeypatch.setattr(
        taint_eviction,
        "toleration_seconds",
        lambda tolerations, taints: min(original(tolerations, taints) or 0, 30),
    )


def silent_node_trusted(monkeypatch):
    """Node lifecycle gives a silent node ten minutes."""
    add_flags(monkeypatch, {"node-monitor-grace-period": "10m"}, "kube-controller-manager")


def deleted_pod_kept_running(monkeypatch):
    """The kubelet tells the API that a deleted pod is gone, and stops nothing."""
    monkeypatch.setattr(pod_actions, "plan_termination", lambda worker: [pod_actions.Finish()])


def mirror_pod_deleted(monkeypatch):
    """The kubelet deletes its mirror pods, and creates no new ones."""

    def sync_mirror(self, key, because):
        if key in self.kubelet.pod_informer.cache and key not in self.pending:
            self.pending[key] = True
            namespace, name = key.split("/")
            options = {"gracePeriodSeconds": 0}
            self.kubelet.client.delete("pods", name, namespace, options, then=self.answered, argument=key)

    monkeypatch.setattr(static_pods.StaticPods, "sync_mirror", sync_mirror)


def orphans_kept(monkeypatch):
    """The garbage collector finds every owner alive."""
    monkeypatch.setattr(garbage_collector, "owner_state", lambda reference, document, cache: "lives")


def rules_not_removed(monkeypatch):
    """kube-proxy adds endpoints and never takes one away."""
    endpoints_of = kube_proxy.endpoints_of
    seen: dict[str, dict] = {}

    def hoarding(slices):
        slices = list(slices)
        name = slices[0]["metadata"]["name"] if slices else ""
        kept = seen.setdefault(name, {})
        kept.update({endpoint.ip: endpoint for endpoint in endpoints_of(slices)})
        return tuple(kept[ip] for ip in sorted(kept))

    monkeypatch.setattr(kube_proxy, "endpoints_of", hoarding)


def address_given_twice(monkeypatch):
    """The node hands out its first address again and again."""
    address_after = containers.address_after
    monkeypatch.setattr(
        containers, "address_after", lambda machine, last, taken: address_after(machine, 0, ())
    )


def replaced_too_early(monkeypatch):
    """The StatefulSet controller does not wait until a pod has stopped."""

    class ForceDelete(statefulset.Delete):
        def __new__(cls, resource, pod, options=None):
            return super().__new__(cls, resource, pod, {"gracePeriodSeconds": 0})

    monkeypatch.setattr(statefulset, "Delete", ForceDelete)


def one_pod_more_than_parallelism(monkeypatch):
    """A Job runs one pod more than its parallelism."""
    wanted = job.Run.wanted
    monkeypatch.setattr(job.Run, "wanted", lambda self: wanted(self) and wanted(self) + 1)


def budget_ignored(monkeypatch):
    """Evictions ignore the PodDisruptionBudgets."""
    monkeypatch.setattr(deletion, "check_budget", lambda pod, objects: None)


def volume_shared(monkeypatch):
    """A claim gets a volume that belongs to another."""
    monkeypatch.setattr(volumes, "is_reserved_for", lambda volume, claim: True)
    monkeypatch.setattr(volume_binder, "is_reserved_for", lambda volume, claim: True)


def nobody_preempted(monkeypatch):
    """Urgent pods wait like all others."""
    monkeypatch.setattr(scheduler, "find_candidate", lambda *arguments: "no")


def quota_ignored(monkeypatch):
    """Pods are admitted whatever the quota says."""
    monkeypatch.setattr(resource_quota, "check", lambda *arguments: None)


def namespace_not_emptied(monkeypatch):
    """The namespace controller forgets the ConfigMaps."""
    left = tuple(resource for resource in namespace.NAMESPACED if resource != "configmaps")
    monkeypatch.setattr(namespace, "NAMESPACED", left)


def finalizers_ignored(monkeypatch):
    """A DELETE does not wait for finalizers."""
    monkeypatch.setattr(deletion, "finalizers_for", lambda finalizers, policy: [])


def policy_kept(monkeypatch):
    """A node goes on to apply deleted NetworkPolicies."""
    changed = network_plugin.NetworkPlugin.policy_changed

    def forgetful(self, event):
        if event.new is not None:
            changed(self, event)

    monkeypatch.setattr(network_plugin.NetworkPlugin, "policy_changed", forgetful)


def autoscaler_without_deployments(monkeypatch):
    """A HorizontalPodAutoscaler scales no Deployment."""

    def blind(reference, namespace, cache):
        raise horizontal_pod_autoscaler.NoScale("it does not look")

    monkeypatch.setattr(horizontal_pod_autoscaler, "find_scale", blind)


def node_without_daemon(monkeypatch):
    """The DaemonSet controller overlooks a node."""
    fit_of = daemonset.fit_of

    def blind(node, spec):
        return daemonset.Fit(False, True) if node["metadata"]["name"] == "worker-2" else fit_of(node, spec)

    monkeypatch.setattr(daemonset, "fit_of", blind)


def outdated_status_trusted(monkeypatch):
    """A Deployment counts on available pods that a ReplicaSet was just told to delete."""
    monkeypatch.setattr(rolling_update, "is_shrinking", lambda size: False)


def surge_exceeded(monkeypatch):
    """A rolling update creates one pod more than maxSurge allows."""
    new_size = deployment.new_size
    monkeypatch.setattr(
        deployment,
        "new_size",
        lambda kind, replicas, surge, *rest: new_size(kind, replicas, surge + 1, *rest),
    )


def daemons_replaced_at_once(monkeypatch):
    """A DaemonSet goes on with its update while the last new pod is not ready."""
    monkeypatch.setattr(daemonset.Daemons, "is_available", lambda self, pod: True)


def order_ignored(monkeypatch):
    """A StatefulSet goes on while its last pod is not ready."""
    monkeypatch.setattr(statefulset.Members, "is_healthy", lambda self, pod: True)


BUGS = (
    Bug(
        "vote_not_on_disk",
        vote_not_on_disk,
        ("commit_and_term_never_go_back", "one_vote_a_term", "assertion"),
        (2, 3),
    ),
    Bug(
        "restarted_member_votes_twice",
        restarted_member_votes_twice,
        ("votes_are_remembered", "one_vote_a_term"),
        (2, 3),
    ),
    Bug("commit_without_majority", commit_without_majority, ("committed_is_on_a_majority_of_disks",), (2, 1)),
    Bug("append_without_log_match", append_without_log_match, ("logs_match", "committed_alike"), (4, 2, 16)),
    Bug("watch_event_lost", watch_event_lost, ("copies_are_true",), (1, 2)),
    Bug("cache_not_relisted", cache_not_relisted, ("copies_are_true",), (1, 4)),
    Bug("conflict_ignored", conflict_ignored, ("wire_is_true",), (2, 1, 4)),
    Bug("double_binding", double_binding, ("bound_once",), (2,)),
    Bug("lease_stolen_early", lease_stolen_early, ("leases_are_not_stolen",), (2, 3)),
    Bug("pod_counted_twice", pod_counted_twice, ("what_is_asked_for_is_there",), (1, 2)),
    Bug("deletes_one_too_many", deletes_one_too_many, ("no_creation_storm",), (2,)),
    Bug("only_ready_pods_counted", only_ready_pods_counted, ("no_creation_storm",), (2,)),
    Bug("stale_endpoint_kept", stale_endpoint_kept, ("endpoints_follow",), (1, 2)),
    Bug("evicted_at_once", evicted_at_once, ("evictions_wait",), (1, 5)),
    Bug("silent_node_trusted", silent_node_trusted, ("dark_nodes_lose_their_traffic",), (1, 5)),
    Bug("deleted_pod_kept_running", deleted_pod_kept_running, ("removed_pods_have_stopped",), (1, 2)),
    Bug("mirror_pod_deleted", mirror_pod_deleted, ("manifests_run_and_are_mirrored",), (1,)),
    Bug("orphans_kept", orphans_kept, ("owners_are_there", "what_is_asked_for_is_there"), (1, 3)),
    Bug("rules_not_removed", rules_not_removed, ("rules_follow_slices",), (1, 2)),
    Bug("address_given_twice", address_given_twice, ("addresses_are_unique",), (2,)),
    with_workload("replaced_too_early", replaced_too_early, "removed_pods_have_stopped", "sts"),
    with_workload(
        "one_pod_more_than_parallelism", one_pod_more_than_parallelism, "jobs_count_once", "job", (2, 1, 3)
    ),
    with_workload("budget_ignored", budget_ignored, "budgets_hold", "budget"),
    with_workload("volume_shared", volume_shared, "claims_have_one_volume", "disk"),
    with_workload("nobody_preempted", nobody_preempted, "waiting_pods_have_no_room", "urgent", (5, 1)),
    with_workload("quota_ignored", quota_ignored, "quotas_hold", "lab"),
    with_workload(
        "namespace_not_emptied", namespace_not_emptied, "namespaces_contain_everything", "lab", (2, 1)
    ),
    with_workload("finalizers_ignored", finalizers_ignored, "finalizers_hold", "custom", (6, 2, 1)),
    with_workload("policy_kept", policy_kept, "policies_are_known", "net", (3, 2, 1)),
    with_workload(
        "autoscaler_is_blind", autoscaler_without_deployments, "autoscalers_rule", "scaled", (2, 1, 3)
    ),
    with_workload("node_without_daemon", node_without_daemon, "workloads_are_complete", "daemon"),
    with_workload(
        "outdated_status_trusted", outdated_status_trusted, "deployments_keep_their_limits", "rollout"
    ),
    with_workload("surge_exceeded", surge_exceeded, "deployments_keep_their_limits", "rollout"),
    with_workload(
        "daemons_replaced_at_once", daemons_replaced_at_once, "daemon_sets_keep_their_limits", "daemon"
    ),
    with_workload("order_ignored", order_ignored, "stateful_sets_keep_their_order", "sts"),
)
