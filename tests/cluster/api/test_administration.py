"""Kinds that are only stored: what `kubectl get` prints of them, and that the site says which they are."""

from k8sarch.cluster.api.resources import BY_KIND, KINDS_WITHOUT_EFFECT
from k8sarch.cluster.api.wall_time import shift_timestamps
from k8sarch.cluster.apiserver.discovery import discovery_document


def cells(kind, **parts):
    view = BY_KIND[kind]({"metadata": {"name": "a"}, **parts})
    return [column.cell(view, 0) for column in BY_KIND[kind].columns]


def test_a_request_for_a_certificate_shows_its_decision():
    spec = {"signerName": "kubernetes.io/kube-apiserver-client", "username": "ann"}
    row = cells("CertificateSigningRequest", spec=spec, status={"conditions": [{"type": "Approved"}]})

    assert row[0] == "a" and row[2:] == [spec["signerName"], "ann", "<none>", "Approved"]
    assert cells("CertificateSigningRequest", spec=spec)[-1] == "Pending"


def test_a_driver_shows_its_defaults():
    assert cells("CSIDriver", spec={})[1:-1] == ["true", "false", "false", "<unset>", "false", "Persistent"]


def test_a_role_shows_when_it_was_created_by_the_clock_of_the_reader():
    table = {
        "kind": "Table",
        "columnDefinitions": [{"type": "string"}, {"type": "date"}],
        "rows": [{"cells": ["reader", "2026-01-01T00:00:00Z"]}],
    }

    assert shift_timestamps(table, 60)["rows"] == [{"cells": ["reader", "2026-01-01T00:01:00Z"]}]


def test_the_kinds_of_a_stock_cluster_are_discovered():
    names = {each["name"] for each in discovery_document("/apis")["groups"]}

    assert {"admissionregistration.k8s.io", "apiregistration.k8s.io", "flowcontrol.apiserver.k8s.io"} <= names
    assert "ServiceCIDR" in KINDS_WITHOUT_EFFECT
