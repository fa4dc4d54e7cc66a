"""Objects that clients read and write in a second version of the API."""

from k8sarch.cluster import find_other_version

HOME = "/apis/events.k8s.io/v1/namespaces/shop/events"


def test_paths_and_field_selectors_lead_to_the_stored_version():
    events = find_other_version(HOME)

    assert events.to_stored_url(f"{HOME}/a", "limit=1&fieldSelector=regarding.name%3Dweb,reason=Killing") == (
        "/api/v1/namespaces/shop/events/a",
        "limit=1&fieldSelector=involvedObject.name%3Dweb,reason=Killing",
    )
    assert find_other_version("/apis/autoscaling/v1/horizontalpodautoscalers").to_stored_url(
        "/apis/autoscaling/v1/horizontalpodautoscalers", ""
    ) == ("/apis/autoscaling/v2/horizontalpodautoscalers", "")
    assert find_other_version("/apis/events.k8s.io/v1/namespaces/shop/pods") is None
    assert find_other_version("/api/v1/events") is None


def test_an_event_keeps_everything_in_either_version():
    event = {
        "apiVersion": "events.k8s.io/v1",
        "kind": "Event",
        "metadata": {"name": "a"},
        "regarding": {"kind": "Pod", "name": "web"},
        "note": "Started",
        "deprecatedCount": 2,
        "reportingController": "kubelet",
        "type": "Normal",
    }
    events = find_other_version(HOME)
    stored = events.converted(event)

    assert stored["apiVersion"] == "v1" and stored["message"] == "Started"
    assert stored["involvedObject"]["name"] == "web" and stored["reportingComponent"] == "kubelet"
    assert events.served(stored) == event
    assert events.served({"kind": "EventList", "apiVersion": "v1", "items": [stored]})["items"] == [event]
    assert events.served({"kind": "Status"}) == {"kind": "Status"}
    assert events.converted({"note": "Again"}) == {"message": "Again"}  # a patch
