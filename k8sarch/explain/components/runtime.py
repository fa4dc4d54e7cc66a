"""The inside of a node's container runtime: sandboxes and containers with their states, images, pulls, and
what the kubelet believes about them.

Containers are processes of the machine, not of the runtime, so they are also shown while the runtime is
stopped.
"""

from typing import Any

from k8sarch.cluster.cluster import Cluster
from k8sarch.cluster.kernel.machine import Machine
from k8sarch.cluster.kubelet.kubelet import Kubelet
from k8sarch.cluster.runtime.container_states import MOVES
from k8sarch.cluster.runtime.containers import Containers, Sandbox
from k8sarch.cluster.runtime.image import MEBIBYTE
from k8sarch.cluster.runtime.runtime import Runtime

IMAGES_SHOWN = 20


def view(cluster: Cluster, address: str) -> dict[str, Any]:
    """`sandboxes` rows, `images` [reference, bytes], `pulls` rows, `moves`: the table of state transitions,
    [[state, [[move, next], …]], …]."""
    machine_name = address.partition("/")[0]
    machine = cluster.world.machines[machine_name]
    title = f"container runtime of {machine_name}"
    if not machine.power:
        return {
            "title": title,
            "facts": [],
            "believes": [],
            "absent": f"{machine_name} has no power; no container runs.",
        }
    component = cluster.world.process_as(address, Runtime)
    containers = machine.component("containers", Containers)
    kubelet = cluster.world.process_as(f"{machine_name}/kubelet", Kubelet)
    rows = [sandbox_row(containers, kubelet, sandbox) for sandbox in containers.sandboxes.values()]
    running = sum(each["state"] == "running" for row in rows for each in row["containers"])
    return {
        "title": title,
        "facts": [
            ["Runs", "yes" if component is not None else "no, the containers run on without it"],
            ["Sandboxes", str(len(rows))],
            ["Running containers", str(running)],
            ["Free memory", f"{max(containers.available_memory(), 0) // MEBIBYTE} MiB"],
            ["Free disk space", f"{max(containers.free_disk(), 0) // MEBIBYTE // 1024} GiB"],
            ["Reports to", component.listener if component is not None and component.listener else "nobody"],
        ],
        "sandboxes": rows,
        "images": images_of(machine, component),
        "pulls": [] if component is None else pulls_of(component),
        "moves": [
            [state, [[move, after] for move, after in moves.items()]] for state, moves in MOVES.items()
        ],
        "believes": beliefs(machine_name, kubelet, containers),
    }


def sandbox_row(containers: Containers, kubelet: Kubelet | None, sandbox: Sandbox) -> dict[str, Any]:
    """Return one pod's sandbox with its containers."""
    return {
        "pod": sandbox.pod,
        "ip": sandbox.ip,
        "change": sandbox.change,
        "containers": [
            {
                "name": each.container,
                "id": each.id[:12],
                "image": each.image.name,
                "state": each.state,
                "attempt": each.attempt,
                "started": each.started_at,
                "finished": each.finished_at if each.state == "exited" else None,
                "exit": each.exit_code if each.state == "exited" else None,
                "serving": each.is_serving,
                "memory": [each.used_memory // MEBIBYTE, each.config.memory_limit // MEBIBYTE],
                "throttled": [each.cpu.throttled_periods, each.cpu.periods],
                "stopping": each.is_stopping,
                "killed": containers.due(f"{each.id}: grace"),
                "change": each.change,
                "restarts": restart_of(kubelet, sandbox, each.container),
            }
            for each in sandbox.processes.values()
        ],
    }


def restart_of(kubelet: Kubelet | None, sandbox: Sandbox, container: str) -> list[int] | None:
    """Return since when and until when the kubelet waits to restart a container, or None."""
    timer = None if kubelet is None else kubelet.armed.get(f"{sandbox.uid} {container}: back-off")
    return None if timer is None else [timer.since, timer.due]


def images_of(machine: Machine, component: Runtime | None) -> list[list[Any]]:
    """Return the images on the disk: reference and bytes."""
    sizes = component.images.sizes if component is not None else dict(machine.disk.file("images").records())
    return [[reference, size] for reference, size in sorted(sizes.items())][:IMAGES_SHOWN]


def pulls_of(runtime: Runtime) -> list[dict[str, Any]]:
    """Return the downloads, which run one after the other."""
    images = runtime.images
    return [
        {
            "image": message.image,
            "container": message.container,
            "asked": asked,
            "under_way": index == 0 and images.is_pulling,
            "gives_up": runtime.due("image pull") if index == 0 else None,
        }
        for index, (message, _, asked, _) in enumerate(images.waiting)
    ]


def beliefs(machine: str, kubelet: Kubelet | None, containers: Containers) -> list[dict[str, Any]]:
    """Compare what the kubelet believes about each container with its process."""
    if kubelet is None:
        return [
            {
                "what": "its kubelet",
                "believed": "nothing",
                "so": f"the kubelet of {machine} does not run",
                "differs": False,
            }
        ]
    rows, even = [], 0
    for worker in kubelet.pods.workers.values():
        sandbox = containers.sandboxes.get(worker.uid)
        for name, container in worker.containers.items():
            process = None if sandbox is None else sandbox.processes.get(name)
            so = "absent" if process is None else process.state
            believed = container.stage
            if (so == "running") == container.has_process:
                even += 1
            else:
                rows.append(
                    {
                        "what": f"container {name} of {worker.key}",
                        "believed": believed,
                        "so": so,
                        "differs": True,
                    }
                )
    if even:
        what = "1 container" if even == 1 else f"{even} containers"
        rows.append({"what": what, "believed": "as it is", "so": "as the kubelet believes", "differs": False})
    return rows
