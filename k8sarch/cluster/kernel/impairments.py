"""What can be wrong with a machine that still runs. Each is the name of the fault that causes it."""

from .clock import days, minutes

DISK_FULL = "full_disk"
MEMORY_PRESSURE = "memory_pressure"
PACKET_LOSS = "packet_loss"
CLOCK_AHEAD, CLOCK_BEHIND = "clock_ahead", "clock_behind"

SKEWS = {CLOCK_AHEAD: minutes(10), CLOCK_BEHIND: -days(1)}
SILENCING = (PACKET_LOSS, CLOCK_BEHIND)  # these can be the reason why nobody hears from the machine
SENTENCES = {  # when it begins, and when it ends
    DISK_FULL: ("The disk of {} is full", "The disk of {} has free space again"),
    MEMORY_PRESSURE: (
        "A process outside of Kubernetes uses up the memory of {}",
        "{} has free memory again",
    ),
    PACKET_LOSS: ("The network of {} loses packets", "The network of {} no longer loses packets"),
    CLOCK_AHEAD: ("The clock of {} jumped ten minutes ahead", "The clock of {} is no longer ahead"),
    CLOCK_BEHIND: ("The clock of {} jumped back by a day", "The clock of {} is no longer behind"),
}
