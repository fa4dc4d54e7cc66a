"""Server-side apply: who owns which field, and what happens when two want the same."""

import pytest

from k8sarch.cluster.api.document import replaced
from k8sarch.cluster.api.resources import Deployment
from k8sarch.cluster.apiserver.managed_fields import decoded, encoded, fields_of, readable
from tests.cluster.apiserver.worlds import Context, deployment


@pytest.fixture
def context():
    return Context().open_shop()


def web(replicas=None, *containers, **labels):
    spec = {"selector": {"matchLabels": {"app": "web"}}}
    if replicas:
        spec["replicas"] = replicas
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": list(containers)}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "web", "labels": labels},
        "spec": {**spec, "template": template},
    }


def box(name="web", **more):
    return {"name": name, "image": "shop/web:1", **more}


def apply(context, manager, body, **options):
    asked = {"patchType": "apply", "fieldManager": manager, "tracksFields": True, **options}
    return context.ask("patch", "deployments", "shop", "web", body, **asked)


def owners(context):
    entries = context.ask("get", "deployments", "shop", "web")[1]["metadata"]["managedFields"]
    return {entry["manager"]: [readable(path) for path in decoded(entry["fieldsV1"])] for entry in entries}


def test_the_first_apply_creates_and_a_conflict_names_the_manager(context):
    assert apply(context, "ann", web(2, box()))[1]["spec"]["replicas"] == 2

    code, body = apply(context, "ben", web(5, box()))

    assert (code, body["reason"]) == (409, "Conflict")
    assert body["message"] == 'Apply failed with 1 conflict: conflict with "ann": .spec.replicas'
    assert body["details"]["causes"] == [
        {"reason": "FieldManagerConflict", "message": 'conflict with "ann"', "field": ".spec.replicas"}
    ]


def test_force_moves_the_field(context):
    apply(context, "ann", web(2, box()))
    assert apply(context, "ben", web(5, box()), force="true")[1]["spec"]["replicas"] == 5

    fields = owners(context)
    assert ".spec.replicas" in fields["ben"] and ".spec.replicas" not in fields["ann"]
    assert '.spec.template.spec.containers[name="web"].image' in fields["ann"]


def test_what_a_manager_no_longer_applies_goes_unless_somebody_else_owns_it(context):
    apply(
        context, "ann", web(2, box(), box("log", env=[{"name": "A", "value": "1"}]), team="a", tier="front")
    )
    apply(context, "ben", web(None, box(), tier="front"))

    _, body = apply(context, "ann", web(2, box()))

    assert [each["name"] for each in body["spec"]["template"]["spec"]["containers"]] == ["web"]
    assert body["metadata"]["labels"] == {"tier": "front"}


def test_a_plain_write_takes_the_field_over(context):
    apply(context, "ann", web(2, box()))
    change = {"spec": {"replicas": 3}}
    context.ask("patch", "deployments", "shop", "web", change, patchType="merge", fieldManager="edit")

    assert ".spec.replicas" in owners(context)["edit"]
    message = apply(context, "ann", web(2, box()))[1]["message"]
    assert message.endswith('conflict with "edit" using apps/v1: .spec.replicas')


def test_an_object_that_nobody_applied_has_no_managed_fields(context):
    _, body = context.ask("create", "deployments", "shop", body=deployment())
    assert "managedFields" not in body["metadata"]

    message = apply(context, "ann", web(7, box()))[1]["message"]

    assert message.endswith('conflict with "before-first-apply" using apps/v1: .spec.replicas')


def test_an_apply_needs_a_manager(context):
    code, body = context.ask("patch", "deployments", "shop", "web", web(2, box()), patchType="apply")

    assert code == 422 and "fieldManager: Required value: is required for apply patch" in body["message"]


def test_fields_survive_their_written_form():
    fields = fields_of(Deployment, web(2, box(ports=[{"containerPort": 80}], args=["a"]), app="web"))

    assert sorted(decoded(encoded(fields))) == sorted(fields)
    paths = [readable(path) for path in fields]
    assert '.spec.template.spec.containers[name="web"].ports[containerPort=80,protocol="TCP"]' in paths


def pod_spec(answer):
    code, body = answer
    assert code == 200, body
    return body["spec"]["template"]["spec"]


def test_a_struct_goes_with_its_last_field_although_it_has_defaults(context):
    def config(volume, **more):
        return replaced(web(1, box(**more)), "spec.template.spec.volumes", [{"name": "data", **volume}])

    apply(context, "ann", config({"configMap": {"name": "a"}}, readinessProbe={"httpGet": {"port": 80}}))
    spec = pod_spec(apply(context, "ann", config({"emptyDir": {}})))

    assert spec["volumes"] == [{"name": "data", "emptyDir": {}}]
    assert "readinessProbe" not in spec["containers"][0]


def test_an_apply_can_set_a_field_to_its_zero_value(context):
    apply(context, "ann", replaced(web(1, box()), "spec.paused", True))

    _, body = apply(context, "ben", replaced(web(1, box()), "spec.paused", False), force="true")

    assert "paused" not in body["spec"]


def test_an_apply_need_not_repeat_the_required_fields_of_others(context):
    apply(context, "ann", web(1, box(readinessProbe={"httpGet": {"port": 80}})))

    spec = pod_spec(apply(context, "ben", web(1, box(readinessProbe={"httpGet": {"path": "/ok"}}))))

    assert spec["containers"][0]["readinessProbe"]["httpGet"] == {"port": 80, "path": "/ok", "scheme": "HTTP"}


def test_an_apply_that_removes_a_required_field_is_refused(context):
    profile = {"type": "Localhost", "localhostProfile": "a"}
    apply(context, "ann", web(1, box(securityContext={"seccompProfile": profile})))
    apply(context, "ben", web(1, box(securityContext={"seccompProfile": {"localhostProfile": "a"}})))

    code, body = apply(context, "ann", web(1, box()))

    assert code == 422 and "seccompProfile.type: Required value" in body["message"]
