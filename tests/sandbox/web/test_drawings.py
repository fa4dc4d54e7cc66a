"""Server-side drawings: the printable moment and the owner graph."""

import re
from dataclasses import replace
from uuid import uuid4
from xml.etree import ElementTree

import pytest
from django.test import Client

from k8sarch.cluster import ApiCall, Cluster, ClusterSpec, parse_command
from k8sarch.diagrams import as_file, drawing_svg
from k8sarch.diagrams.theme import STYLES, TOKENS, tokens
from k8sarch.explain import ClusterView
from k8sarch.sandbox.limits import GRAPH_BOXES_MAX, GRAPH_MORE_LINES_MAX
from k8sarch.sandbox.models import SandboxRecord
from k8sarch.sandbox.projection.ownership import NothingToDraw, draw_ownership
from k8sarch.sandbox.projection.pod_names import short_name
from k8sarch.sandbox.projection.pod_states import WORDS, style_of
from k8sarch.sandbox.projection.projection import Projection
from tests.support.sandboxes import SANDBOX_FORM
from tests.support.workers import clone_warm_cluster

SVG = "{http://www.w3.org/2000/svg}"


@pytest.fixture(scope="module")
def shop() -> tuple[Cluster, Projection]:
    """A healthy shop at 40 s."""
    return at(40)


def at(seconds: int, *commands: tuple[int, str]) -> tuple[Cluster, Projection]:
    """Return a shop and its projection after the commands, each (second, line)."""
    cluster, projection = clone_warm_cluster(ClusterSpec(seed=7))
    for second, line in commands:
        cluster.run(second * 1_000_000)
        cluster.execute(parse_command(line))
    cluster.run(seconds * 1_000_000)
    for change in cluster.take_changes():
        projection.fold(change)
    return cluster, projection


def text_of(drawing) -> str:
    return " | ".join(f"{box.name} {box.fact}" for box in drawing.boxes)


def test_pod_graph_shows_replicaset_and_deployment(shop):
    cluster, projection = shop
    name, row = next((key, row) for key, row in projection.tables["pods"].items() if row["app"] == "web")
    drawing = draw_ownership(ClusterView(cluster), projection.tables, f"pods/{name}")
    lines = {(line.tail, line.head): line.kind for line in drawing.lines}
    kinds = [box.fact.split(",")[0] for box in drawing.boxes]

    assert kinds.count("Deployment") == 1 and kinds.count("ReplicaSet") == 1 and "Node" in kinds
    assert sum("web: " in box.fact for box in drawing.boxes) == 3, "its siblings stand beside it"
    assert short_name(name) in [box.name for box in drawing.boxes]
    assert set(lines.values()) == {"asks", "watches"}
    assert all(box.lesson or box.kind == "component" for box in drawing.boxes), "each box links to its object"


def test_service_graph_shows_endpoint_slice_and_pods(shop):
    cluster, projection = shop
    drawing = draw_ownership(ClusterView(cluster), projection.tables, "services/shop/api")

    assert [box.fact.split(",")[0] for box in drawing.boxes][:2] == ["Service", "EndpointSlice"]
    assert sum("api: " in box.fact for box in drawing.boxes) == 3
    assert len([line for line in drawing.lines if line.kind == "watches"]) == 3


def test_node_and_machine_graphs_show_their_pods(shop):
    cluster, projection = shop
    view = ClusterView(cluster)
    on_node = [key for key, row in projection.tables["pods"].items() if row["node"] == "worker-2"]

    by_node = draw_ownership(view, projection.tables, "nodes/worker-2")

    assert len(by_node.boxes) == 1 + len(on_node)
    assert by_node == draw_ownership(view, projection.tables, "machines/worker-2")


@pytest.mark.parametrize(
    "reference", ["pods/shop/none", "change/4", "x", "components/cp-1/etcd", "pods/" + "a" * 300]
)
def test_graph_of_an_unknown_object_is_refused(shop, reference):
    cluster, projection = shop
    with pytest.raises(NothingToDraw, match="No object"):
        draw_ownership(ClusterView(cluster), projection.tables, reference)


def pod_graph(cluster, projection, **tables):
    """The ownership graph of a web pod, with some tables replaced."""
    key = next(key for key in projection.tables["pods"] if key.startswith("shop/web-"))
    return draw_ownership(ClusterView(cluster), projection.tables | tables, f"pods/{key}")


@pytest.mark.needs("Graphviz")
def test_svg_file_has_literal_colours_and_escaped_text(shop):
    svg = as_file(drawing_svg(replace(pod_graph(*shop), title="<Shop> & co"), "owners"))

    assert "var(" not in svg and "currentColor" not in svg
    assert "&lt;Shop&gt; &amp; co" in svg and 'fill="#' in svg


def test_drawings_and_stylesheets_use_only_colour_tokens():
    """One palette: tokens.css. The stage's sheets name its colours and write none of their own."""
    names = {
        name for style in STYLES.values() for name in (style.fill, style.stroke, style.name, style.fact)
    } - {"none"}

    assert names <= set(tokens())
    for pattern in ("sandbox/*.css", "frame/*.css", "components/*.css", "graph.css", "drawer.css"):
        for sheet in TOKENS.parent.glob(pattern):
            assert not re.findall(r"#[0-9a-fA-F]{3,8}\b", sheet.read_text()), sheet


@pytest.mark.parametrize("state", WORDS)
def test_each_pod_state_has_a_style_for_each_app(state):
    assert {f"pod-{state}-{app}" for app in range(1, 9)} <= set(STYLES)


def test_pod_has_the_colour_of_its_version_as_on_the_map(shop):
    _cluster, projection = shop
    pods = {row["app"]: row for row in projection.tables["pods"].values()}

    assert [style_of(pods[app]) for app in ("web", "api", "db")] == [
        "pod-ready-1",
        "pod-ready-2",
        "pod-ready-3",
    ]
    assert style_of({**pods["web"], "hue": 5}) == "pod-ready-5"


@pytest.fixture
def opened():
    client = Client()
    client.post(
        "/sandboxes/", SANDBOX_FORM | {"control_planes": "1", "workers": "2", "zones": "1", "seed": "1"}
    )
    return client, SandboxRecord.objects.get()


@pytest.mark.django_db(transaction=True)
def test_drawing_pages_require_the_right_to_watch(opened):
    client, record = opened
    url = f"/sandboxes/{record.id}/graph/"

    assert b"Name an object" in client.get(url).content
    assert Client().get(url).status_code == 404
    assert Client().get(url, {"of": "nodes/worker-1"}).status_code == 404
    assert client.post(url).status_code == 405
    assert client.get(f"/sandboxes/{uuid4()}/graph/").status_code == 404


@pytest.mark.django_db(transaction=True)
@pytest.mark.needs("Graphviz")
def test_graph_page_links_to_the_stage_and_refuses_bad_references(opened):
    client, record = opened
    url = f"/sandboxes/{record.id}/graph/"
    graph = client.get(f"{url}?of=services/shop/web").content.decode()

    assert f'href="/sandboxes/{record.id}/#see=services/shop/web"' in graph
    for of in ("", "x" * 5000):
        assert client.get(url, {"of": of}).status_code == 400
    for of in ("pods/shop/<script>", "../../etc", "\x00", "object/unicorns/default/x", "nodes/worker-9"):
        response = client.get(url, {"of": of})
        assert response.status_code == 404 and response["Content-Type"].startswith("text/plain")


@pytest.mark.needs("Graphviz")
def test_graphviz_syntax_in_names_is_escaped():
    from k8sarch.diagrams import Box, Drawing

    name = 'a"]; b [label="x'
    svg = drawing_svg(Drawing(name, name, (Box("a", name, "<b>&"),)), "x")

    assert len(ElementTree.fromstring(svg).findall(f".//{SVG}rect")) == 1


@pytest.mark.needs("Graphviz")
def test_terminating_pods_are_hatched(shop):
    cluster, projection = shop
    pods = {key: {**row, "deleting": cluster.now} for key, row in projection.tables["pods"].items()}
    svg = ElementTree.fromstring(drawing_svg(pod_graph(cluster, projection, pods=pods), "owners"))

    assert len(svg.findall(f".//{SVG}pattern[@id='owners-hatch']")) == 1
    assert len([each for each in svg.iter() if each.get("fill") == "url(#owners-hatch)"]) == 3


def test_graph_of_objects_that_all_own_each_other_is_small():
    cluster, projection = at(31)
    names = [f"s{number}" for number in range(12)]
    services = "/api/v1/namespaces/default/services"
    for name in names:
        body = {"metadata": {"name": name}, "spec": {"type": "ExternalName", "externalName": "a.example"}}
        cluster.execute(ApiCall(1, "POST", services, {"apiVersion": "v1", "kind": "Service", **body}))
    cluster.run(32_000_000)
    owners = [
        {
            "apiVersion": "v1",
            "kind": "Service",
            "name": each["metadata"]["name"],
            "uid": each["metadata"]["uid"],
        }
        for each in ClusterView(cluster).objects("services", "default")
        if each["metadata"]["name"] in names
    ]
    for name in names:
        patch = {"metadata": {"ownerReferences": owners}}
        cluster.execute(ApiCall(2, "PATCH", f"{services}/{name}", patch, "application/merge-patch+json"))
    cluster.run(33_000_000)

    drawing = draw_ownership(ClusterView(cluster), projection.tables, "services/default/s0")

    assert len(drawing.boxes) == len(names) <= GRAPH_BOXES_MAX
    assert len(drawing.lines) == len(names) + GRAPH_MORE_LINES_MAX
