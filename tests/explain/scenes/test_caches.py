"""The caches that the map compares with the stored pods."""

from k8sarch.explain.scenes import SCENES
from k8sarch.sandbox.engine.jobs.trial import Trial


def test_cache_of_a_disconnected_kubelet_is_stale_until_it_reconnects():
    lines = ["kubectl run a --image=pause", "kubectl run b --image=pause", "run 5s"]
    lines += ["fault isolate machine=worker-1", "kubectl label pod a x=y", "kubectl delete pod b --force"]
    lines += ["kubectl run c --image=pause", "run 2s"]
    trial = Trial({"control_planes": 1, "workers": 1, "zones": 1, "app": "none"}, None, lines, {})

    def caches(*, hides: bool = False) -> dict:
        rows = SCENES["cluster"](trial.sandbox.cluster, "caches", hides=hides)["caches"]
        return {key: (row["is_connected"], [pod[2] for pod in row["pods"]]) for key, row in rows.items()}

    assert caches()["worker-1/kubelet"] == (False, ["outdated", "deleted", "missing"])
    assert caches()["cp-1/scheduler"] == (True, ["", ""])
    assert caches(hides=True) == {}
    trial.play(["heal isolate machine=worker-1", "run 10s"])
    assert caches()["worker-1/kubelet"] == (True, ["", ""])
