"""The start of kube-scheduler.

Source: cmd/kube-scheduler/app/options.

Simplified: the scheduler does not read a KubeSchedulerConfiguration. It always has the default profile.
"""

from typing import Any

from ..installation import manifests
from ..installation.configuration import ClusterConfiguration
from ..kernel.binary import Invocation
from ..kernel.machine import Machine
from .known_flags import SCHEDULER
from .startup import Startup, configure_candidate


def configure(machine: Machine, invocation: Invocation) -> dict[str, Any]:
    with Startup(machine, invocation) as start:
        start.parse(SCHEDULER, manifests.scheduler(ClusterConfiguration()))
        start.require_files({"config": "{error}"})
        return {"election": configure_candidate(start, 10259)}
