"""A sample operator. It keeps a Deployment for each Website, and reports how many of its pods are ready.

Source: kubernetes.io, "Operator pattern"; it behaves like kubernetes/sample-controller.
"""

from collections.abc import Iterable, Iterator

from ..api.document import Document, get
from ..client.informer import Event
from .add_ons import AllOnStart, is_running
from .controller import Cache, Controller, Watch, controller_of, controller_uid, own_key
from .plan import Create, Patch, Step, Why, WriteEvent

IMAGE = "ghcr.io/example/website-operator"
WEBSITES = "websites.example.com"


def its_website(event: Event, cache: Cache) -> Iterable[str]:
    return (event.key,) if controller_of(event.document, "Website") else ()


def deployment_for(website: Document, replicas: int) -> Document:
    own = website["metadata"]
    labels = {"app": own["name"]}
    owner = {"apiVersion": website["apiVersion"], "kind": "Website", "name": own["name"], "uid": own["uid"]}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "nginx", "image": "nginx"}]}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {
            "name": own["name"],
            "namespace": own["namespace"],
            "ownerReferences": [{**owner, "controller": True}],
        },
        "spec": {"replicas": replicas, "selector": {"matchLabels": labels}, "template": template},
    }


def number_in(part: object, field: str) -> int | None:
    """Return a field of the spec or the status. The user's schema may allow any form."""
    value = part.get(field) if isinstance(part, dict) else None
    return value if type(value) is int else None


class WebsiteOperator(Controller):
    """The keys are Websites."""

    name = source = "website-operator"
    watches = (Watch("deployments", its_website), Watch("pods", AllOnStart(IMAGE, WEBSITES)))

    def watch_of(self, resource: str) -> Watch | None:
        return Watch(resource, own_key) if resource == WEBSITES else None

    def reconcile(self, key: str, cache: Cache) -> Iterator[Step]:
        website = cache.find(WEBSITES, key)
        if website is None or "deletionTimestamp" in website["metadata"] or not is_running(IMAGE, cache):
            return
        wanted = number_in(website.get("spec"), "replicas")
        if wanted is None or website["kind"] != "Website" or not website["metadata"].get("namespace"):
            return
        deployment = cache.find("deployments", key)
        if deployment is None:
            yield Why(f"Website {key} has no Deployment")
            yield Create("deployments", deployment_for(website, wanted))
        elif website["metadata"]["uid"] not in controller_uid(deployment):
            yield WriteEvent(website, "Warning", "NameTaken", f"Deployment {key} has another owner")
        elif (found := deployment["spec"]["replicas"]) != wanted:
            yield Why(f"Website {key} asks for {wanted} replicas, and its Deployment for {found}")
            yield Patch("deployments", key, {"spec": {"replicas": wanted}})
        else:
            ready = get(deployment, "status.readyReplicas", 0)
            if number_in(website.get("status"), "ready") != ready:
                yield Why(f"Website {key} has {ready} of {wanted} pods ready")
                yield Patch(WEBSITES, key, {"status": {"ready": ready}}, "status")
