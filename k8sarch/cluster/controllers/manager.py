"""The kube-controller-manager process. While it is the leader, it runs all controllers on shared informers.

The state of the controllers (such as the last heartbeats of the nodes and planned evictions) is not stored: a
new leader starts without it.

Source: cmd/kube-controller-manager.
"""

from typing import Any

from ..api.resources import BY_PLURAL
from ..apiserver.authentication import CONTROLLER_MANAGER
from ..client.client import Client
from ..client.event_recorder import EventRecorder
from ..client.informer import Event, Informer
from ..client.leader_election import ElectionSettings, LeaderElection
from ..kernel.component import Component
from ..kernel.machine import Machine
from . import COMPANIONS, CONTROLLERS, INDICES, ON_DEMAND, RARE, RARE_INDICES, WATCHED
from .accounts import records_events, user_of
from .controller import DEFINITIONS, Cache
from .node_lifecycle import LifecycleSettings, NodeLifecycleController
from .pod_tally import PodTally
from .runner import Runner

LEASE = "kube-controller-manager"
USERS = {controller.name: user_of(controller.name) for controller in CONTROLLERS}


class ControllerManager(Component):
    """One controller manager process. Only the holder of the Lease acts."""

    parts = tuple(controller.name for controller in CONTROLLERS)
    health_checks = {"/healthz": ("leaderElection",)}

    def __init__(
        self,
        machine: Machine,
        name: str,
        controllers_off: tuple[str, ...] = (),
        election: ElectionSettings | None = None,
        node_lifecycle: LifecycleSettings | None = None,
    ) -> None:
        super().__init__(machine, name)
        self.controllers_off = controllers_off  # as in --controllers=*,-NAME
        self.client = Client(self, CONTROLLER_MANAGER)
        self.client.users = USERS
        self.election = LeaderElection(self.client, LEASE, self.begin, election)
        self.node_lifecycle = node_lifecycle or LifecycleSettings()
        self.informers: dict[str, Informer] = {}
        self.runners: dict[str, Runner] = {}
        self.began: tuple[int, ...] = ()  # the change that made this process the leader

    def start(self) -> None:
        self.client.start()
        self.election.start()

    def receive(self, message: object, sender: str) -> None:
        is_handled = self.client.handle(message, sender)
        assert is_handled, f"{self.address} cannot be sent {message!r}"

    def begin(self) -> None:
        """Start to lead: create the informers and a runner for each controller."""
        self.began = self.world.because
        for name in self.parts:
            self.world.record_switch(self.name, name, is_on=name not in self.controllers_off)
            self.world.because = self.began
        for resource, selector in WATCHED.items():
            informer = self.informers[resource] = Informer(
                self.client, resource, field_selector=selector, then_synced=self.synced
            )
            for name, values_of in INDICES.get(resource, {}).items():
                informer.index(name, values_of)
        for resource in RARE:
            self.add_rare_informer(resource, woken_by=self.informers["namespaces"])
        for resource, other in COMPANIONS.items():
            self.add_rare_informer(resource, begins_with=self.informers[other])
        self.informers["pods"].indices["tally"] = PodTally()
        self.informers[DEFINITIONS].add_handler(self.on_definition_event)
        self.informers["namespaces"].report_linked(ON_DEMAND, self.watch_kind)
        cache = Cache(self, self.informers)
        for controller in CONTROLLERS:
            if controller.name in self.controllers_off:
                continue
            agent = controller.name if records_events(controller.name) else ""
            events = EventRecorder(self.client, controller.source, agent)
            has_settings = controller is NodeLifecycleController
            instance = NodeLifecycleController(self.node_lifecycle) if has_settings else controller()
            runner = self.runners[controller.name] = Runner(self, self.client, events, cache, instance)
            for resource in self.informers:
                runner.follow(runner.controller.watch_of(resource))

    def add_rare_informer(self, resource: str, **options: Any) -> None:
        """Add the informer of a rarely used kind. `options` say when it starts; see Informer."""
        informer = Informer(self.client, resource, then_synced=self.synced, **options)
        self.informers[resource] = informer
        for name, values_of in RARE_INDICES.items():
            informer.index(name, values_of)

    def on_definition_event(self, event: Event) -> None:
        """Start or stop watching custom resources when their definition is created or deleted."""
        if event.new is None:
            self.informers.pop(event.key).stop()
        else:
            self.watch_kind(event.key)

    def watch_kind(self, resource: str) -> None:
        """Start the informer of a custom resource, or of one in ON_DEMAND. The others start by themselves."""
        if resource in COMPANIONS:
            self.informers[resource].wake()
        elif resource not in self.informers:
            self.add_rare_informer(resource)
            for runner in self.runners.values():
                runner.follow(runner.controller.watch_of(resource))

    def synced(self, informer: Informer) -> None:
        """Called when an informer has its first complete list. The controllers run while all informers have
        one. Those of custom resources do not count, because their kind may never be served."""
        if all(other.synced for resource, other in self.informers.items() if resource in BY_PLURAL):
            for runner in self.runners.values():
                runner.open(self.began)
