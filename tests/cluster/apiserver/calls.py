"""HTTP requests to a whole cluster, with the cost of its most expensive event."""

import pickle
from functools import cache

from k8sarch.cluster import ApiAnswered, ApiCall, Cluster, cost, parse_spec
from k8sarch.cluster.api.resources import BY_KIND
from k8sarch.cluster.kernel.clock import ms, seconds

JSON, APPLY = "application/json", "application/apply-patch+yaml"
JSON_PATCH, MERGE = "application/json-patch+json", "application/merge-patch+json"
STRATEGIC = "application/strategic-merge-patch+json"


@cache
def saved_cluster():
    cluster = Cluster(parse_spec({"control_planes": 1, "workers": 2, "app": "none"}))
    cluster.run(seconds(25))
    cluster.take_changes()
    return pickle.dumps(cluster)


def path_of(kind, name=""):
    """The path of the objects of a built-in kind in the namespace `default`, or of one of them."""
    known = BY_KIND[kind]
    root = f"/apis/{known.api_version}" if known.group() else "/api/v1"
    return f"{root}{'/namespaces/default' * known.namespaced}/{known.plural}/{name}".rstrip("/")


class Caller:
    """A new cluster, and a client of its API."""

    def __init__(self):
        self.cluster = pickle.loads(saved_cluster())
        self.calls = 0
        self.highest_cost = 0
        self.answer = None

    def step(self, until):
        """Process one event. Returns whether there was one."""
        before = cost.meter.spent
        happened = self.cluster.run(until, events_max=1)
        self.highest_cost = max(self.highest_cost, cost.meter.spent - before)
        return happened

    def run(self, duration):
        until = self.cluster.now + duration
        while self.step(until):
            pass

    def call(self, method, path, body=None, media_type=JSON):
        """Send a request, and return the status code. `answer` is then its ApiAnswered."""
        self.calls += 1
        self.cluster.execute(ApiCall(self.calls, method, path, body, media_type))
        for _ in range(10_000):
            for change in self.cluster.take_changes():
                if isinstance(change.fact, ApiAnswered) and change.fact.call == self.calls:
                    self.answer = change.fact
                    return change.fact.code
            self.run(ms(10))
        raise AssertionError("there was no answer")

    def post(self, kind, name="a", metadata=None, **fields):
        return self.call("POST", path_of(kind), {"metadata": {"name": name, **(metadata or {})}, **fields})

    def create(self, kind, name="a", metadata=None, **fields):
        assert self.post(kind, name, metadata, **fields) == 201, self.answer.body["message"][:500]
