"""The forms in which the API server answers: Tables for `kubectl get`, and metadata only."""

import pytest

from tests.cluster.apiserver.worlds import MOMENT, Context, pod

TABLE = {"as": "Table"}


@pytest.fixture
def context():
    context = Context().open_shop()
    context.ask("create", "pods", "shop", body=pod())
    return context


def test_a_list_as_a_table_has_the_columns_of_its_kind_and_a_row_for_each_object(context):
    code, body = context.ask("list", "pods", "shop", **TABLE)

    columns = {column["name"]: column["priority"] for column in body["columnDefinitions"]}
    (row,) = body["rows"]
    assert code == 200 and body["kind"] == "Table"
    assert (columns["Status"], columns["Node"]) == (0, 1)
    assert row["cells"][:3] == ["web-1", "0/1", "Pending"]
    assert row["object"]["kind"] == "PartialObjectMetadata" and "spec" not in row["object"]
    assert int(body["metadata"]["resourceVersion"]) > 0


def test_a_row_carries_what_the_client_asked_for(context):
    (whole,) = context.ask("list", "pods", "shop", **TABLE, includeObject="Object")[1]["rows"]
    (bare,) = context.ask("list", "pods", "shop", **TABLE, includeObject="None", limit=5)[1]["rows"]
    code, status = context.ask("get", "pods", "shop", "web-1", **TABLE, includeObject="All")

    assert whole["object"]["spec"] and set(bare) == {"cells"}
    assert (code, status["message"]) == (400, 'unrecognized includeObject value: "All"')


def test_a_client_can_ask_for_the_metadata_only(context):
    _, listed = context.ask("list", "pods", "shop", **{"as": "PartialObjectMetadata"})
    _, one = context.ask("get", "pods", "shop", "web-1", **{"as": "PartialObjectMetadata"})

    assert listed["kind"] == "PartialObjectMetadataList" and listed["items"] == [one]
    assert set(one) == {"apiVersion", "kind", "metadata"}


def test_what_is_not_there_is_a_status_in_every_form(context):
    code, body = context.ask("get", "pods", "shop", "nope", **TABLE)

    assert (code, body["kind"]) == (404, "Status")


def test_a_watch_sends_its_events_as_tables_of_one_row(context):
    watch = context.send("watch", "pods", "shop", **TABLE)
    context.run(MOMENT)
    context.ask("delete", "pods", "shop", "web-1")

    types, documents, _ = zip(*context.events(watch), strict=True)
    assert types == ("ADDED", "DELETED")
    assert [document["rows"][0]["cells"][0] for document in documents] == ["web-1", "web-1"]
