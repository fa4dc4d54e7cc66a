"""Reading, writing and watching through real API servers on a real etcd."""

import pickle

import pytest

from k8sarch.cluster.api.document import replaced, thawed
from k8sarch.cluster.apiserver.admission import plugin_names
from k8sarch.cluster.apiserver.first_objects import POLICY
from k8sarch.cluster.apiserver.messages import Ping, Pong
from k8sarch.cluster.apiserver.quota import Quota
from k8sarch.cluster.kernel.clock import minutes, ms, seconds
from k8sarch.cluster.kernel.component import ConnectionClosed
from tests.cluster.apiserver.worlds import MOMENT, Context, deployment, pod, service


@pytest.fixture
def context():
    return Context().open_shop()


def test_a_created_pod_has_all_that_the_api_fills_in(context):
    code, body = context.ask("create", "pods", "shop", body=pod())

    assert code == 201
    assert body["spec"]["restartPolicy"] == "Always" and body["spec"]["priority"] == 0
    assert [each["tolerationSeconds"] for each in body["spec"]["tolerations"]] == [300, 300]
    assert body["status"] == {"phase": "Pending", "qosClass": "BestEffort"}
    assert body["metadata"]["creationTimestamp"].startswith("2026-01-01T00:00:0")
    assert body["metadata"]["generation"] == 1
    assert body["metadata"]["uid"][14] == "4"


def test_a_create_answers_under_the_number_of_the_change_that_stored_it(context):
    number = context.send("create", "pods", "shop", body=pod(), because=(3,))
    context.run(ms(50))

    (stored,) = [change for change in context.facts("ObjectStored") if change.fact.resource == "pods"]
    assert context.answer(number)[1] == (stored.number,)
    assert stored.because == (3,)
    assert stored.fact.by == "kubernetes-admin"
    assert (
        stored.fact.describe() == f"The API server stored pod shop/web-1: created, rev {stored.fact.revision}"
    )


def test_a_name_can_be_taken_once(context):
    context.ask("create", "pods", "shop", body=pod())

    code, body = context.ask("create", "pods", "shop", body=pod())

    assert (code, body["reason"], body["message"]) == (409, "AlreadyExists", 'pods "web-1" already exists')


def test_generated_names_differ(context):
    body = {"metadata": {"generateName": "web-"}, "spec": pod()["spec"]}

    names = [context.ask("create", "pods", "shop", body=body)[1]["metadata"]["name"] for _ in range(5)]

    assert len(set(names)) == 5
    assert all(name.startswith("web-") and len(name) == 9 for name in names)


def test_generated_names_do_not_depend_on_other_requests(context):
    body = {"metadata": {"generateName": "web-"}, "spec": pod()["spec"]}
    busy = Context(control_planes=3).open_shop()
    busy.ask("create", "pods", "shop", body=pod())
    busy.ask("create", "pods", "shop", body={**body, "metadata": {"generateName": "api-"}})
    busy.ask("create", "pods", "shop", body={**body, "spec": {}})
    busy.ask("create", "pods", "shop", body=body, dryRun="All")

    quiet_pod, busy_pod = (each.ask("create", "pods", "shop", body=body)[1] for each in (context, busy))

    assert quiet_pod["metadata"]["name"] == busy_pod["metadata"]["name"]
    assert quiet_pod["metadata"]["uid"] == busy_pod["metadata"]["uid"]


def test_a_write_from_an_older_version_is_a_conflict(context):
    _, first = context.ask(
        "create", "configmaps", "shop", body={"metadata": {"name": "a"}, "data": {"k": "1"}}
    )
    context.ask("update", "configmaps", "shop", "a", {**first, "data": {"k": "2"}})

    code, body = context.ask("update", "configmaps", "shop", "a", {**first, "data": {"k": "3"}})

    assert (code, body["reason"]) == (409, "Conflict")
    assert context.ask("get", "configmaps", "shop", "a")[1]["data"] == {"k": "2"}


def test_of_two_writes_at_once_from_the_same_version_one_wins():
    context = Context(control_planes=3).open_shop()
    _, first = context.ask("create", "configmaps", "shop", body={"metadata": {"name": "a"}})
    numbers = [
        context.send("update", "configmaps", "shop", "a", {**first, "data": {"k": server}}, server=server)
        for server in ("cp-1", "cp-2", "cp-3")
    ]
    context.run(ms(100))

    assert sorted(context.answer(number)[0].code for number in numbers) == [200, 409, 409]


def test_patches_at_once_all_succeed():
    context = Context(control_planes=3).open_shop()
    context.ask("create", "configmaps", "shop", body={"metadata": {"name": "a"}})
    numbers = [
        context.send(
            "patch", "configmaps", "shop", "a", {"data": {server: "1"}}, server=server, patchType="merge"
        )
        for server in ("cp-1", "cp-2", "cp-3")
    ]
    context.run(ms(100))

    assert [context.answer(number)[0].code for number in numbers] == [200, 200, 200]
    assert context.ask("get", "configmaps", "shop", "a")[1]["data"] == {"cp-1": "1", "cp-2": "1", "cp-3": "1"}


def test_a_write_that_changes_nothing_makes_no_revision(context):
    _, made = context.ask(
        "create", "configmaps", "shop", body={"metadata": {"name": "a"}, "data": {"k": "1"}}
    )

    code, body = context.ask("patch", "configmaps", "shop", "a", {"data": {"k": "1"}}, patchType="merge")

    assert code == 200 and body == made


def test_a_pod_is_bound_once(context):
    context.ask("create", "pods", "shop", body=pod())
    binding = {"target": {"name": "worker-1"}}

    assert (
        context.ask("create", "pods", "shop", "web-1", binding, "binding", "system:kube-scheduler")[0] == 201
    )
    code, body = context.ask("create", "pods", "shop", "web-1", binding, "binding")

    assert code == 409
    assert body["message"].endswith('pod web-1 is already assigned to node "worker-1"')
    assert context.facts("ObjectStored")[-1].fact.what == "bound to worker-1"


def test_status_and_spec_are_written_on_their_own_paths(context):
    _, made = context.ask("create", "deployments", "shop", body=deployment())
    both = {**made, "spec": {**made["spec"], "replicas": 7}, "status": {"replicas": 2}}

    _, body = context.ask("update", "deployments", "shop", "web", both, "status")
    assert (body["spec"]["replicas"], body["status"]["replicas"], body["metadata"]["generation"]) == (3, 2, 1)

    again = {**both, "metadata": {**both["metadata"], "resourceVersion": ""}, "status": {"replicas": 9}}
    _, body = context.ask("update", "deployments", "shop", "web", again)
    assert (body["spec"]["replicas"], body["status"]["replicas"], body["metadata"]["generation"]) == (7, 2, 2)


def test_scale_changes_replicas_and_nothing_else(context):
    context.ask("create", "deployments", "shop", body=deployment())

    code, body = context.ask(
        "patch", "deployments", "shop", "web", {"spec": {"replicas": 5}}, "scale", patchType="merge"
    )

    assert (code, body["kind"], body["spec"]) == (200, "Scale", {"replicas": 5})
    assert context.facts("ObjectStored")[-1].fact.what == "scaled from 3 to 5"


def test_a_pod_that_runs_gets_its_grace_and_one_that_does_not_goes_at_once(context):
    context.ask("create", "pods", "shop", body=pod("waits"))
    context.ask("create", "pods", "shop", body=pod("runs", nodeName="worker-1"))

    context.ask("delete", "pods", "shop", "waits")
    _, body = context.ask("delete", "pods", "shop", "runs")

    assert context.ask("get", "pods", "shop", "waits")[0] == 404
    assert body["metadata"]["deletionGracePeriodSeconds"] == 30
    assert context.ask("delete", "pods", "shop", "runs", gracePeriodSeconds=0)[0] == 200
    assert context.ask("get", "pods", "shop", "runs")[0] == 404


def test_a_later_deletion_can_shorten_the_grace_but_not_lengthen_it(context):
    context.ask("create", "pods", "shop", body=pod(nodeName="worker-1"))
    context.ask("delete", "pods", "shop", "web-1")

    _, longer = context.ask("delete", "pods", "shop", "web-1", gracePeriodSeconds=90)
    _, shorter = context.ask("delete", "pods", "shop", "web-1", gracePeriodSeconds=5)

    assert longer["metadata"]["deletionGracePeriodSeconds"] == 30
    assert shorter["metadata"]["deletionGracePeriodSeconds"] == 5


def test_a_grace_period_has_31_bits(context):
    context.ask("create", "pods", "shop", body=pod(nodeName="worker-1"))

    assert context.ask("delete", "pods", "shop", "web-1", gracePeriodSeconds=2**31)[0] == 400
    assert context.ask("delete", "pods", "shop", "web-1", gracePeriodSeconds=2**31 - 1)[0] == 200


def test_finalizers_keep_an_object_until_the_last_is_gone(context):
    context.ask(
        "create", "configmaps", "shop", body={"metadata": {"name": "a", "finalizers": ["k8sarch/kept"]}}
    )

    _, marked = context.ask("delete", "configmaps", "shop", "a")
    assert "deletionTimestamp" in marked["metadata"]
    context.ask("patch", "configmaps", "shop", "a", {"metadata": {"finalizers": None}}, patchType="merge")

    assert context.ask("get", "configmaps", "shop", "a")[0] == 404


def test_foreground_and_orphan_leave_their_finalizer(context):
    for name, policy, finalizer in (("a", "Foreground", "foregroundDeletion"), ("b", "Orphan", "orphan")):
        context.ask("create", "deployments", "shop", body=deployment(name))
        _, body = context.ask("delete", "deployments", "shop", name, propagationPolicy=policy)
        assert body["metadata"]["finalizers"] == [finalizer]


def test_a_deletion_means_the_object_that_its_uid_names(context):
    context.ask("create", "pods", "shop", body=pod())

    code, body = context.ask("delete", "pods", "shop", "web-1", preconditions={"uid": "another"})

    assert code == 409 and "Precondition failed: UID in precondition: another" in body["message"]


def test_a_namespace_takes_nothing_new_while_it_goes(context):
    context.ask("delete", "namespaces", None, "shop")

    code, body = context.ask("create", "pods", "shop", body=pod())

    assert code == 403 and body["details"]["causes"][0]["reason"] == "NamespaceTerminating"
    empty = {"metadata": {"name": "shop"}, "spec": {"finalizers": []}}
    assert context.ask("update", "namespaces", None, "shop", empty, "finalize")[0] == 200
    assert context.ask("get", "namespaces", None, "shop")[0] == 404
    assert context.ask("delete", "namespaces", None, "default")[0] == 403


def test_services_get_addresses_that_differ_even_from_different_servers_at_once():
    context = Context(control_planes=3).open_shop()
    numbers = [
        context.send("create", "services", "shop", body=service(f"s-{server}"), server=server)
        for server in ("cp-1", "cp-2", "cp-3")
    ]
    context.run(ms(200))

    addresses = [context.answer(number)[0].body["spec"]["clusterIP"] for number in numbers]
    assert sorted(addresses) == ["10.96.1.1", "10.96.1.2", "10.96.1.3"]


def test_a_deleted_service_gives_its_address_back(context):
    context.ask("create", "services", "shop", body=service())
    context.ask("delete", "services", "shop", "web")

    assert (
        context.ask("create", "services", "shop", body=service("api"))[1]["spec"]["clusterIP"] == "10.96.1.1"
    )
    code, body = context.ask("create", "services", "shop", body=service("db", clusterIP="10.96.1.1"))
    assert code == 422 and "provided IP is already allocated" in body["message"]


def test_deletecollection_deletes_what_is_selected(context):
    for name in ("a", "b"):
        context.ask("create", "configmaps", "shop", body={"metadata": {"name": name, "labels": {"x": name}}})

    assert context.ask("deletecollection", "configmaps", "shop", labelSelector="x=a")[0] == 200

    assert [item["metadata"]["name"] for item in context.ask("list", "configmaps", "shop")[1]["items"]] == [
        "b"
    ]


@pytest.mark.parametrize(
    "request_, code, message",
    [
        (("create", "pods", "nowhere", None, pod()), 404, 'namespaces "nowhere" not found'),
        (("create", "unicorns", "shop", None, {}), 404, "the server could not find the requested resource"),
        (
            ("create", "pods", "shop", None, [1]),
            400,
            "the object provided is unrecognized (must be of type Pod)",
        ),
        (("create", "pods", "shop", None, {"kind": "Node"}), 400, "cannot be handled as a Pod"),
        (
            ("create", "pods", "shop", None, {"metadata": {"name": "a", "namespace": "b"}}),
            400,
            "the namespace of the provided object does not match the namespace sent on the request",
        ),
        (
            ("create", "deployments", "shop", None, deployment(replicas=-1)),
            422,
            'Deployment.apps "web" is invalid: spec.replicas: Invalid value: -1: must be greater than or '
            "equal to 0",
        ),
        (
            ("create", "deployments", "shop", None, deployment(selector={"matchLabels": {"app": "x"}})),
            422,
            "`selector` does not match template `labels`",
        ),
        (
            ("create", "deployments", "shop", None, deployment(replicas="3")),
            400,
            "json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32",
        ),
        (("update", "pods", "shop", "web-9", pod("web-9")), 404, 'pods "web-9" not found'),
        (("patch", "pods", "shop", "web-9", {}), 404, 'pods "web-9" not found'),
        (
            ("create", "pods", "shop", None, pod("Web_1")),
            422,
            "a lowercase RFC 1123 subdomain must consist of",
        ),
        (
            ("create", "pods", "shop", None, pod(terminationGracePeriodSeconds=2**31)),
            400,
            "cannot unmarshal number 2147483648 into Go struct field "
            "PodSpec.spec.terminationGracePeriodSeconds of type int32",
        ),
    ],
)
def test_bad_requests_are_refused_in_kubernetes_words(context, request_, code, message):
    found, body = context.ask(*request_)

    assert (found, body["kind"], body["status"], body["code"]) == (code, "Status", "Failure", code)
    assert message in body["message"]
    assert context.facts("RequestRefused")[-1].fact.code == code


def test_unknown_fields_are_refused_named_or_dropped(context):
    wrong = pod(bogus=1)

    code, body = context.ask("create", "pods", "shop", body=wrong, fieldValidation="Strict")
    assert code == 400 and 'strict decoding error: unknown field "spec.bogus"' in body["message"]

    number = context.send("create", "pods", "shop", body=wrong)
    context.run(ms(50))
    message, _ = context.answer(number)
    assert message.code == 201 and "bogus" not in message.body["spec"]
    assert message.warnings == ('unknown field "spec.bogus"',)


def test_dry_run_stores_nothing(context):
    code, body = context.ask("create", "pods", "shop", body=pod(), dryRun="All")

    assert code == 201 and "resourceVersion" not in body["metadata"]
    assert context.ask("get", "pods", "shop", "web-1")[0] == 404


def test_a_node_may_write_what_is_its_own(context):
    me, other = "system:node:worker-1", "system:node:worker-2"
    assert context.ask("create", "nodes", body={"metadata": {"name": "worker-1"}}, user=me)[0] == 201
    context.ask("create", "pods", "shop", body=pod(nodeName="worker-1"))

    code, body = context.ask("patch", "nodes", None, "worker-1", {"status": {"phase": "x"}}, "status", other)
    assert (code, body["message"]) == (
        403,
        'nodes "worker-1" is forbidden: node "worker-2" is not allowed to modify node "worker-1"',
    )
    running = {"status": {"phase": "Running"}}
    assert context.ask("patch", "pods", "shop", "web-1", running, "status", me)[0] == 200
    assert context.ask("patch", "pods", "shop", "web-1", running, "status", other)[0] == 403
    code, body = context.ask("create", "deployments", "shop", body=deployment(), user=me)
    assert (
        code == 403
        and 'User "system:node:worker-1" cannot create resource "deployments" in API group "apps"'
        in body["message"]
    )


def test_who_may_not_is_told_so_even_of_what_is_not_there(context):
    """Authorization comes before routing."""
    assert context.ask("create", "gadgets", "shop", body={}, user="system:node:worker-1")[0] == 403
    assert context.ask("create", "gadgets", "shop", body={})[0] == 404


def test_admission_plugins_bear_their_upstream_names():
    assert plugin_names("validate", "create", "pods", None)[-1] == "ResourceQuota"
    assert "TaintNodesByCondition" in plugin_names("admit", "create", "nodes", None)


def test_a_new_node_takes_no_pods_before_it_was_ready(context):
    _, body = context.ask("create", "nodes", body={"metadata": {"name": "worker-1"}})

    assert body["spec"]["taints"] == [{"key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"}]


def test_a_watch_tells_each_change_once_in_order(context):
    _, listed = context.ask("list", "pods", "shop")
    watch = context.send("watch", "pods", "shop", resourceVersion=listed["metadata"]["resourceVersion"])
    context.ask("create", "pods", "shop", body=pod())
    context.ask("patch", "pods", "shop", "web-1", {"metadata": {"labels": {"a": "b"}}})
    context.ask("delete", "pods", "shop", "web-1")

    events = context.events(watch)

    assert [type_ for type_, _, _ in events] == ["ADDED", "MODIFIED", "DELETED"]
    revisions = [int(document["metadata"]["resourceVersion"]) for _, document, _ in events]
    assert revisions == sorted(dict.fromkeys(revisions, 0))
    changes = [change.number for change in context.facts("ObjectStored") if change.fact.resource == "pods"]
    assert [because for _, _, because in events] == [(number,) for number in changes]


def test_a_watch_resumes_where_it_stood(context):
    _, made = context.ask("create", "pods", "shop", body=pod("a"))
    context.ask("create", "pods", "shop", body=pod("b"))

    watch = context.send("watch", "pods", resourceVersion=made["metadata"]["resourceVersion"])
    context.run(ms(50))

    assert [(type_, document["metadata"]["name"]) for type_, document, _ in context.events(watch)] == [
        ("ADDED", "b")
    ]


def test_a_selector_turns_changes_into_arrivals_and_departures(context):
    context.ask("create", "pods", "shop", body=pod())
    watch = context.send("watch", "pods", "shop", fieldSelector="spec.nodeName=worker-1", resourceVersion="0")
    context.run(ms(50))
    assert context.events(watch) == []

    context.ask("create", "pods", "shop", "web-1", {"target": {"name": "worker-1"}}, "binding")
    context.ask("delete", "pods", "shop", "web-1", gracePeriodSeconds=0)

    assert [type_ for type_, _, _ in context.events(watch)] == ["ADDED", "DELETED"]


def test_a_watch_from_a_forgotten_version_is_told_to_begin_anew(context):
    context.ask("create", "configmaps", "shop", body={"metadata": {"name": "a"}})
    for number in range(300):
        context.send("patch", "configmaps", "shop", "a", {"data": {"k": str(number)}}, patchType="merge")
        context.run(ms(20))

    code, body = context.ask("watch", "configmaps", "shop", resourceVersion="7")

    assert (code, body["reason"]) == (410, "Expired")
    assert body["message"].startswith("too old resource version: 7 (")


def test_the_watch_cache_keeps_a_hundred_events_and_those_of_the_last_75_seconds(context):
    _, first = context.ask("create", "configmaps", "shop", body={"metadata": {"name": "a"}})
    version = int(first["metadata"]["resourceVersion"])

    def is_expired(since: int) -> bool:
        watch = context.send("watch", "configmaps", "shop", resourceVersion=str(since))
        context.run(ms(20))
        return not context.events(watch)

    for number in range(150):
        context.send("patch", "configmaps", "shop", "a", {"data": {"k": str(number)}}, patchType="merge")
        context.run(ms(20))
    assert not is_expired(version)

    context.run(seconds(75))
    context.ask("patch", "configmaps", "shop", "a", {"data": {"k": "last"}}, patchType="merge")
    assert is_expired(version + 50) and not is_expired(version + 51)


def test_bookmarks_come_each_minute_to_those_who_asked(context):
    watch = context.send("watch", "pods", resourceVersion="0", allowWatchBookmarks=True)
    context.run(minutes(2))

    events = context.events(watch)

    assert [type_ for type_, _, _ in events] == ["BOOKMARK", "BOOKMARK"]
    assert list(events[0][1]) == ["kind", "apiVersion", "metadata"]


def test_lists_come_in_pages_of_one_revision(context):
    for name in "abc":
        context.ask("create", "configmaps", "shop", body={"metadata": {"name": name}})
    _, first = context.ask("list", "configmaps", "shop", limit="2")
    context.ask("delete", "configmaps", "shop", "c")

    _, rest = context.ask(
        "list", "configmaps", "shop", limit="2", **{"continue": first["metadata"]["continue"]}
    )

    assert [item["metadata"]["name"] for item in first["items"] + rest["items"]] == ["a", "b", "c"]
    assert first["metadata"]["remainingItemCount"] == 1 and "continue" not in rest["metadata"]
    assert rest["metadata"]["resourceVersion"] == first["metadata"]["resourceVersion"]


def test_a_list_of_a_version_that_is_not_there_yet_times_out(context):
    code, body = context.ask("list", "pods", resourceVersion="9999", wait=seconds(4))

    assert (code, body["reason"]) == (504, "Timeout")
    assert "Too large resource version: 9999" in body["message"]


def test_a_lease_is_renewed_without_ceremony(context):
    spec = {
        "holderIdentity": "worker-1",
        "leaseDurationSeconds": 40,
        "renewTime": "2026-01-01T00:00:05.000000Z",
    }
    context.ask("create", "namespaces", body={"metadata": {"name": "kube-node-lease"}})
    _, lease = context.ask(
        "create", "leases", "kube-node-lease", body={"metadata": {"name": "worker-1"}, "spec": spec}
    )

    later = {**lease, "spec": {**lease["spec"], "renewTime": "2026-01-01T00:00:15.000000Z"}}
    code, body = context.ask("update", "leases", "kube-node-lease", "worker-1", later)

    assert code == 200 and body["spec"]["renewTime"] == "2026-01-01T00:00:15.000000Z"
    assert context.facts("RoutineStored")[-1].fact.what == "renewed by worker-1"


def test_without_a_majority_writes_fail_and_old_lists_are_served():
    context = Context(control_planes=3).open_shop()
    context.ask("create", "pods", "shop", body=pod())
    for name in ("cp-2", "cp-3"):
        context.world.machine(name).power_off()
    context.run(seconds(3))

    code, body = context.ask("create", "pods", "shop", body=pod("late"), wait=seconds(10))

    assert code == 500 and body["message"].endswith("context deadline exceeded")
    code, body = context.ask("list", "pods", "shop", resourceVersion="0")
    assert [item["metadata"]["name"] for item in body["items"]] == ["web-1"]
    assert context.ask("list", "pods", "shop", wait=seconds(61))[0] == 504


def test_a_server_that_starts_again_knows_everything_again():
    context = Context(control_planes=3).open_shop()
    context.ask("create", "pods", "shop", body=pod())
    context.world.machine("cp-1").stop("api-server")
    context.run(seconds(1))
    context.world.machine("cp-1").start("api-server")
    context.run(seconds(1))

    context.asker.connections.clear()
    code, body = context.ask("list", "pods", "shop", resourceVersion="0")

    assert code == 200 and [item["metadata"]["name"] for item in body["items"]] == ["web-1"]


def test_each_revision_is_recorded_once_whatever_server_sees_it():
    context = Context(control_planes=3).open_shop()
    for number, server in enumerate(["cp-1", "cp-2", "cp-3"] * 4):
        context.send(
            "create", "configmaps", "shop", body={"metadata": {"name": f"c-{number}"}}, server=server
        )
        if number == 5:
            for name in ("cp-1", "cp-2", "cp-3"):
                context.run(ms(3))
                context.world.machine(name).stop("api-server")
            context.run(seconds(1))
            for name in ("cp-1", "cp-2", "cp-3"):
                context.world.machine(name).start("api-server")
            context.run(seconds(1))
            context.asker.connections.clear()
    context.run(seconds(1))

    stored = [change.fact.revision for change in context.facts("ObjectStored")]

    assert stored == list(range(2, context.world.process("cp-1/etcd").store.revision + 1))


def test_a_world_in_the_middle_of_its_work_pickles_and_goes_on_alike():
    context = Context(control_planes=3).open_shop()
    for number in range(5):
        context.send("create", "pods", "shop", body=pod(f"web-{number}"))
    context.run(ms(2))

    copy = pickle.loads(pickle.dumps(context.world))
    for world in (context.world, copy):
        world.run(seconds(10))

    assert copy.journal.digest == context.world.journal.digest


def test_a_server_that_lost_its_power_knows_nothing_of_earlier_connections():
    context = Context(control_planes=3)
    context.ask("list", "pods")
    machine = context.world.machine("cp-1")
    machine.power_off()
    machine.power_on()
    context.run(seconds(5))
    context.asker.got.clear()

    context.asker.send("cp-1/api-server", Ping(9), ())
    context.run(ms(10))
    context.asker.open_connection("cp-1/api-server")
    context.asker.send("cp-1/api-server", Ping(10), ())
    context.run(ms(10))

    assert [message for message, _ in context.asker.got] == [ConnectionClosed("cp-1/api-server"), Pong(10)]


def test_a_client_that_vanished_is_forgotten_within_a_minute():
    context = Context()
    context.ask("watch", "pods", resourceVersion="0")
    server = context.world.process("cp-1/api-server")
    assert len(server.cache.all_watchers()) == 1

    context.world.machine("workstation").power_off()
    context.run(minutes(1))

    assert server.cache.all_watchers() == []
    assert list(server.connections) == ["cp-1/etcd"]


def test_a_server_follows_on_after_its_etcd_came_back():
    context = Context(control_planes=3).open_shop()
    watch = context.send("watch", "configmaps", "shop", resourceVersion="0")
    context.run(ms(50))
    context.world.machine("cp-1").stop("etcd")
    context.run(seconds(2))
    code, body = context.ask(
        "create", "configmaps", "shop", body={"metadata": {"name": "a"}}, wait=seconds(35)
    )
    assert code == 504 and "did not complete within requested timeout" in body["message"]
    waiting = context.send("get", "namespaces", None, "shop")

    context.ask("create", "configmaps", "shop", body={"metadata": {"name": "b"}}, server="cp-2")
    context.world.machine("cp-1").start("etcd")
    context.run(seconds(5))
    context.ask("create", "configmaps", "shop", body={"metadata": {"name": "c"}}, wait=seconds(1))

    assert [document["metadata"]["name"] for _, document, _ in context.events(watch)] == ["b", "c"]
    assert [change.fact.server for change in context.facts("StoreLost")] == ["cp-1/api-server"]
    assert context.answer(waiting)[0].code == 200


def test_an_eviction_marks_the_pod_and_says_why(context):
    context.ask("create", "pods", "shop", body=pod(nodeName="worker-1"))

    code, body = context.ask(
        "create", "pods", "shop", "web-1", {"deleteOptions": {"gracePeriodSeconds": 7}}, "eviction"
    )

    _, evicted = context.ask("get", "pods", "shop", "web-1")
    assert (code, body["status"]) == (201, "Success")
    assert evicted["metadata"]["deletionGracePeriodSeconds"] == 7
    assert evicted["status"]["conditions"][-1]["reason"] == "EvictionByEvictionAPI"


def test_an_object_larger_than_etcd_takes_is_refused_in_its_words():
    context = Context().open_shop()
    context.ask("create", "configmaps", "shop", body={"metadata": {"name": "large"}})

    escaped = "\n" * 786_000  # twice as long in JSON
    code, _ = context.ask("patch", "configmaps", "shop", "large", body={"data": {"a": escaped}})
    assert code == 200

    code, status = context.ask("patch", "configmaps", "shop", "large", body={"data": {"b": "x" * 1_000}})
    assert (code, status["message"]) == (500, "etcdserver: request is too large")


def test_a_pod_has_twenty_containers_and_32_kib_at_most():
    context = Context().open_shop()
    containers = [{"name": f"c{each}", "image": "shop/web:1"} for each in range(21)]

    assert context.ask("create", "pods", "shop", body=pod("a", containers=containers[:20]))[0] == 201
    _, many = context.ask("create", "pods", "shop", body=pod("b", containers=containers))
    assert "spec.containers: Too many: 21: must have at most 20 items" in many["message"]
    web = deployment()
    web["spec"]["template"]["spec"]["tolerations"] = [{"operator": "Exists", "key": "x" * 60}] * 400
    _, long = context.ask("create", "deployments", "shop", body=web)
    assert "spec.template.spec: Too long: may not be more than 32768 bytes" in long["message"]


def test_a_full_cluster_refuses_pods_and_objects_as_a_quota_does():
    """All are sent at once: what is not stored yet counts."""
    context = Context(quota=Quota(pods=3, containers=6, objects=12)).open_shop()
    there = context.world.process("cp-1/api-server").cache.count() - len(POLICY) - 1  # those do not count

    numbers = [context.send("create", "pods", "shop", body=pod(f"web-{each}")) for each in range(5)]
    context.run(MOMENT)
    answers = [context.answer(number)[0] for number in numbers]
    assert [answer.code for answer in answers] == [201, 201, 201, 403, 403]
    assert answers[3].body["message"] == (
        'pods "web-3" is forbidden: exceeded quota: cluster, requested: pods=1, used: pods=3, limited: pods=3'
    )

    bodies = [{"metadata": {"name": f"map-{each}"}} for each in range(12)]
    codes = [context.ask("create", "configmaps", "shop", body=body)[0] for body in bodies]
    assert codes.count(201) == 12 - there - 3 and codes[-1] == 403


def test_people_cannot_fill_a_cluster_with_events():
    context = Context(quota=Quota(pods=3, containers=6, objects=12)).open_shop()
    about = {"kind": "Pod", "name": "web", "namespace": "shop"}
    event = {"involvedObject": about, "reason": "Typed", "message": "x"}

    answers = [
        context.ask("create", "events", "shop", body={"metadata": {"name": f"event-{each}"}, **event})
        for each in range(13)
    ]
    assert [code for code, _ in answers] == [201] * 12 + [403]


def test_an_event_may_name_no_object(context):
    code, event = context.ask("create", "events", "default", body={"metadata": {"name": "a"}})
    assert (code, event["involvedObject"]) == (201, {})

    body = {"metadata": {"name": "a"}, "reason": "Changed"}
    assert context.ask("update", "events", "default", "a", body=body)[1]["involvedObject"] == {}


def test_an_event_that_nobody_writes_for_an_hour_is_deleted(context):
    def note(name):
        about = {"kind": "Pod", "namespace": "shop", "name": "web-1"}
        return context.ask(
            "create", "events", "shop", body={"metadata": {"name": name}, "involvedObject": about}
        )

    def names():
        return {item["metadata"]["name"] for item in context.ask("list", "events", "shop")[1]["items"]}

    assert note("first")[0] == 201
    context.run(minutes(30))
    note("second")
    context.run(minutes(31))
    note("third")

    assert names() == {"second", "third"}


def test_a_full_cluster_refuses_pods_of_many_containers():
    context = Context(quota=Quota(pods=110, containers=50, objects=250)).open_shop()
    containers = [{"name": f"c{each}", "image": "shop/web:1"} for each in range(20)]

    answers = [
        context.ask("create", "pods", "shop", body=pod(f"web-{each}", containers=containers))
        for each in range(3)
    ]
    assert [code for code, _ in answers] == [201, 201, 403]
    why = "requested: containers=20, used: containers=40, limited: containers=50"
    assert why in answers[2][1]["message"]


def test_a_store_without_space_refuses_large_writes_only():
    """Every revision counts, not only the last: one large object that changes again and again fills it."""
    context = Context().open_shop()
    context.ask("create", "configmaps", "shop", body={"metadata": {"name": "large"}})

    def write(number, length):
        body = {"data": {"text": str(number) * length}}
        return context.ask("patch", "configmaps", "shop", "large", body=body)

    answers = [write(number % 9, 1_000_000) for number in range(17)]
    assert [code for code, _ in answers] == [200] * 16 + [500]
    assert "at most 16 MiB" in answers[-1][1]["message"]
    assert write(1, 1_000)[0] == 200


def test_versions_of_an_object_share_what_they_have_in_common(context):
    """A thousand versions are kept: copies of a large one would fill the memory."""
    _, first = context.ask("create", "deployments", "shop", body=deployment())
    change = [{"op": "replace", "path": "/spec/replicas", "value": 5}]
    _, second = context.ask("patch", "deployments", "shop", "web", body=change, patchType="json")
    body = thawed(replaced(second, "spec.replicas", 6))
    _, third = context.ask("update", "deployments", "shop", "web", body)

    assert [each["spec"]["replicas"] for each in (second, third)] == [5, 6]
    assert first["spec"]["template"] is second["spec"]["template"] is third["spec"]["template"]


def test_a_node_offers_quantities():
    context = Context()
    context.ask("create", "nodes", body={"metadata": {"name": "worker-1"}})

    code, status = context.ask(
        "patch", "nodes", None, "worker-1", {"status": {"allocatable": {"cpu": "1e99999"}}}, "status"
    )
    assert code == 400 and "quantities must match the regular expression" in status["message"]


def test_lists_that_the_cluster_compares_have_a_maximum(context):
    def ask(count, **parts):
        taints = [{"key": f"{number}", "effect": "NoSchedule"} for number in range(count)]
        return context.ask(
            "create", "nodes", body={"metadata": {"name": "a", **parts}, "spec": {"taints": taints}}
        )

    many, labels = ask(1001), ask(0, labels=dict.fromkeys(map(str, range(1001)), ""))
    assert many[0] == labels[0] == 400
    assert "spec.taints has 1001 items; it can have at most 1000" in many[1]["message"]
    assert "metadata.labels has 1001 items" in labels[1]["message"]
    assert "spec.taints: Too many: 101: must have at most 100 items" in ask(100)[1]["message"]
    assert ask(99)[0] == 201  # and the taint of a new node

    tolerations = [{"operator": "Exists"}] * 101
    refused = context.ask("create", "pods", "shop", body=pod(tolerations=tolerations))[1]
    assert "spec.tolerations: Too many: 101: must have at most 100 items" in refused["message"]


def test_node_ports_come_to_an_end():
    context = Context().open_shop()
    ports = [{"name": f"p{number}", "port": number} for number in range(1, 301)]
    spec = {"type": "NodePort", "selector": {"app": "web"}, "ports": ports}

    services = [{"metadata": {"name": name}, "spec": spec} for name in "abcdefghi"]
    answers = [context.ask("create", "services", "shop", body=service) for service in services]
    assert [code for code, _ in answers] == [201] * 8 + [500]
    assert answers[-1][1]["message"].endswith("failed to allocate a nodePort: range is full")


def test_the_pods_of_a_deleted_job_stay_unless_the_client_asks_otherwise(context):
    template = {"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "x"}]}}

    def finalizers(name, **options):
        context.ask(
            "create", "jobs", "shop", body={"metadata": {"name": name}, "spec": {"template": template}}
        )
        context.ask("delete", "jobs", "shop", name, **options)
        return context.ask("get", "jobs", "shop", name)[1].get("metadata", {}).get("finalizers")

    assert finalizers("usual") == ["orphan"]
    assert finalizers("all", propagationPolicy="Background") is None


def test_a_server_that_is_behind_a_watch_sends_it_no_bookmark(context):
    watch = context.send("watch", "pods", resourceVersion="9999", allowWatchBookmarks=True)
    context.run(minutes(2))

    assert context.events(watch) == []
