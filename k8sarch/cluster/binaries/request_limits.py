"""The flags of kube-apiserver that limit its concurrent requests.

Source: apiserver `pkg/server/options/server_run_options.go`, `feature.go`.
"""

from typing import Any

from ..kernel.binary import StartError
from .flags import Flags

LIMITS = {"max-requests-inflight": 400, "max-mutating-requests-inflight": 200}


def request_limits(flags: Flags) -> dict[str, Any]:
    """Return settings of APIServer. Raises StartError."""
    settings = {}
    for name, default in LIMITS.items():
        limit = settings[name.replace("-", "_")] = flags.get(name, default)
        if limit < 0:
            raise StartError(f"--{name} can not be negative value")
    is_fair = flags.get("enable-priority-and-fairness", True)
    if is_fair and not any(settings.values()):
        raise StartError(
            "invalid configuration: MaxRequestsInFlight=0 and MaxMutatingRequestsInFlight=0; they must add "
            "up to something positive"
        )
    return {**settings, "priority_and_fairness": is_fair}
