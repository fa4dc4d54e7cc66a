"""Sends one request of kubeadm from its machine, and waits for the answer."""

from collections.abc import Callable
from itertools import count
from typing import Any

from ...client.client import CALL_TIMEOUT, Client
from ...kernel.clock import seconds
from ...kernel.component import Component
from ...kernel.machine import Machine
from ...kernel.tls import Endpoint

ANSWER_TIMEOUT = seconds(40)


class Exchange(Component):
    """A process that lasts as long as its request, so that an interrupted command leaves nothing behind.

    `then` gets the Reply of an API server, the message of another process, or None after a time-out.
    """

    def __init__(self, machine: Machine, then: Callable[[Any], None]) -> None:
        names = (f"kubeadm-{number}" if number else "kubeadm" for number in count())
        machine.starts += 1
        super().__init__(machine, next(name for name in names if name not in machine.components))
        machine.components[self.name] = self
        self.then = then
        self.peer = ""
        self.client = Client(self, "")

    def ask(self, peer: Endpoint | str, message: Any) -> None:
        if isinstance(peer, str):
            self.peer = peer
            self.send(peer, message)
            self.after(ANSWER_TIMEOUT, self.end)
        else:
            self.client.endpoint = peer
            self.client.sign_in(peer)
            self.client.send(message, self.answered, None, None, CALL_TIMEOUT)
            self.client.start()

    def receive(self, message: object, sender: str) -> None:
        if sender == self.peer:
            self.answered(message, None)
        elif not self.peer:
            self.client.handle(message, sender)

    def answered(self, answer: object, _: None) -> None:
        self.after(0, self.end, answer)

    def end(self, answer: object) -> None:
        self.client.stop()
        self.then(answer)
        del self.machine.components[self.name]
        self.die()
