"""The learner is the kubelet of the machine `of`: makes its calls to the runtime. Probes, volumes, status and
the Lease are still done for them. CreateContainer and StartContainer are one move, and so are StopPodSandbox
and RemovePodSandbox."""

from ..api.document import split_key
from ..kernel.clock import seconds
from ..kernel.component import RUNNING
from ..kernel.journal import merge
from ..kubelet import pod_actions as actions
from ..kubelet.kubelet import Kubelet
from ..kubelet.pod_actions import ContainerWorker, PodWorker, Step
from ..runtime.containers import SIGKILL_CODE
from ..runtime.messages import PullImage, RemovePodSandbox, RunPodSandbox, StartContainer, StopContainer
from .role import ALLOWED, SAME, WRONG, Item, Judgement, Option, Role, Turn

CALLS = {  # move → its label, and its calls in the Container Runtime Interface
    "pull": ("Pull the image", "PullImage"),
    "run": ("Start the container", "CreateContainer, StartContainer"),
    "stop": ("Stop the container", "StopContainer"),
    "sandbox": ("Create the sandbox", "RunPodSandbox"),
    "remove": ("Remove the sandbox", "StopPodSandbox, RemovePodSandbox"),
    "wait": ("Wait", ""),
}
STEPS: dict[type, tuple[str, str]] = {  # step of the kubelet → the move, and why
    actions.RunSandbox: ("sandbox", "The sandbox comes first. It holds the container's network."),
    actions.Pull: ("pull", "The runtime can start only an image that is on the node."),
    actions.Start: ("run", "The container needs nothing but its sandbox and its image."),
    actions.Restart: ("run", "A new container in the old sandbox keeps the pod's address."),
    actions.Wait: (
        "wait",
        "You back off for 10 s, then twice as long each time. The status says CrashLoopBackOff.",
    ),
    actions.Stop: ("stop", "The stop signal, SIGTERM, gives the program time to finish its work."),
    actions.RemoveSandbox: (
        "remove",
        "The pod is deleted and its container has stopped, so the sandbox can go.",
    ),
}


class KubeletRole(Role):
    name = program = "kubelet"
    title = "the kubelet"
    sentences = {
        "sandbox": "You asked the runtime for a sandbox",
        "pull": "You asked the runtime to pull the image",
        "run": "You asked the runtime to start the container",
        "stop": "You asked the runtime to stop the container",
        "remove": "You asked the runtime to remove the sandbox",
    }
    settles = seconds(2)

    kubelet: Kubelet
    moved: tuple[PodWorker, ContainerWorker]  # by the last move

    def process(self) -> Kubelet | None:
        kubelet = self.world.process_as(f"{self.of}/kubelet", Kubelet)
        return kubelet if kubelet and kubelet.alive == RUNNING and kubelet.runtime_answers else None

    def is_available(self) -> bool:
        return self.process() is not None

    def take_over(self) -> dict[str, str]:
        self.kubelet = self.process() or self.kubelet
        self.kubelet.pods.is_manual = True
        return {}

    def is_held(self) -> bool:
        return self.process() is self.kubelet

    def hand_back(self) -> None:
        pods = self.kubelet.pods
        pods.is_manual = False
        for worker in list(pods.workers.values()):
            pods.sync(worker)

    def due(self) -> list[tuple[PodWorker, ContainerWorker, Step]]:
        """Return the steps that the kubelet would take now."""
        return [
            (
                worker,
                worker.containers.get(getattr(step, "container", ""))
                or worker.containers_with_role(actions.MAIN)[0],
                step,
            )
            for worker in self.kubelet.pods.workers.values()
            for step in actions.plan(worker, self.world.now)
            if type(step) in STEPS
        ]

    def turn(self) -> Turn | None:
        due = self.due()
        if not due or self.last_verb == "wait" == self.expected():
            return None
        worker, container, _ = due[0]
        name = split_key(worker.key)[1]
        desired = (
            "it is marked for deletion" if worker.is_ending else f"it is bound to {self.of}",
            f"`restartPolicy: {worker.restart_policy}`",
        )
        sandbox, image, process = self.found(worker, container)
        items = (
            Item("The API server says", desired, f"pods/{worker.key}"),
            Item("The runtime has", (f"{sandbox}, {image}", process), f"components/{self.kubelet.runtime}"),
        )
        options = tuple(Option(move, label) for move, (label, _) in CALLS.items())
        return Turn(f"What should the runtime do for `{name}`?", options, items)

    def found(self, worker: PodWorker, container: ContainerWorker) -> tuple[str, str, str]:
        process = "a running container" if container.has_process else "no container"
        if container.stage == actions.EXITED:
            process = "an exited container"
        return (
            "a sandbox" if worker.ip else "no sandbox",
            "the image" if self.kubelet.has_image(container.spec["image"]) else "no image",
            process,
        )

    def expected(self) -> str:
        return STEPS[type(self.due()[0][2])][0]

    def make(self, verb: str, name: str) -> Judgement:
        worker, container, step = self.due()[0]
        expected_verb, reason = STEPS[type(step)]
        if verb != expected_verb:
            reason += f" {CALLS[expected_verb][0]}."
        elif verb == "wait":
            reason += " This delay is now over."
        self.moved = worker, container
        worker.because = merge(self.world.because, worker.because)
        container.because = merge(self.world.because, container.because)
        self.call(verb, worker, container)
        grade = (
            SAME
            if verb == expected_verb
            else ALLOWED
            if verb == "pull" and not container.has_image
            else WRONG
        )
        subject = container.spec["image"] if verb == "pull" else worker.key
        return Judgement(grade, CALLS[verb][1] and f"{CALLS[verb][1]}\n{subject}", reason)

    def call(self, verb: str, worker: PodWorker, container: ContainerWorker) -> None:
        """Take a step of the kubelet. If the state of the pod has no such step, only send the call."""
        pods, uid, name, image = self.kubelet.pods, worker.uid, container.name, container.spec["image"]
        has_sandbox = worker.sandbox == actions.READY
        if verb == "run" and has_sandbox and container.stage == actions.EXITED:
            pods.execute(worker, actions.Restart(name))
        is_waiting = container.stage == actions.WAITING
        calls_by_verb: dict[str, tuple[bool, Step, object]] = {
            "sandbox": (not has_sandbox, actions.RunSandbox(), RunPodSandbox(uid, worker.key)),
            "pull": (is_waiting, actions.Pull(name), PullImage(uid, name, image, False)),
            "run": (
                is_waiting and has_sandbox and self.kubelet.has_image(image),
                actions.Start(name),
                StartContainer(uid, name, image, container.attempt + 1),
            ),
            "stop": (
                container.allows("stop"),
                actions.Stop(name),
                StopContainer(uid, name, worker.grace, ""),
            ),
            "remove": (has_sandbox, actions.RemoveSandbox(), RemovePodSandbox(uid)),
        }
        if verb in calls_by_verb:
            is_possible, step, message = calls_by_verb[verb]
            if is_possible:
                pods.execute(worker, step)
            else:
                pods.send_request(message, worker.because)

    def effect(self) -> str:
        worker, container = self.moved
        if worker.uid not in self.kubelet.pods.workers:
            how = "was killed" if container.exit_code == SIGKILL_CODE else "ended"
            return f"The container {how} with code {container.exit_code}, and the Pod object is gone."
        return "The runtime has {}, {} and {}.".format(*self.found(worker, container))

    def is_done(self) -> bool:
        worker, container = self.moved
        is_gone = worker.is_done or worker.uid not in self.kubelet.pods.workers
        return not self.due() and (is_gone or container.stage == actions.RUNNING)
