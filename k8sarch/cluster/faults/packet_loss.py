"""Loses 30 % of the packets from and to a machine.

TCP sends a lost packet again after 200 ms, and doubles that time with each attempt. Later messages wait
behind it. So programs see no errors, only delays that now and then exceed a time-out.

Source: RFC 6298, section 5; Linux `include/net/tcp.h` (TCP_RTO_MIN).

Simplified: a message is one packet, and its seventh attempt always arrives. A lost packet delays all
connections between its two machines. There is no fast retransmit, and DNS queries are not lost.
"""

from dataclasses import dataclass
from typing import ClassVar

from ..kernel.impairments import PACKET_LOSS
from .fault import Impairment


@dataclass(frozen=True, slots=True)
class PacketLoss(Impairment):
    """The machine's network loses packets."""

    name: ClassVar[str] = PACKET_LOSS
    label: ClassVar[str] = "Drop packets"
    preview: ClassVar[str] = "30 % must be sent again."
    actions: ClassVar[tuple[str, str]] = (
        "You made the network of {} lose packets",
        "You ended the packet loss of {}",
    )
