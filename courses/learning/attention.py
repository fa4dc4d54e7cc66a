"""Measure how long somebody works on a lesson page or its full sandbox, from the messages on its socket.

Time counts while the page is visible and its reader did something recently. Acknowledgements do not count,
because a page sends them by itself. `now` is a monotonic clock in seconds. Two windows with the same lesson
count twice.
"""

from dataclasses import dataclass

from k8sarch.sandbox.protocol.requests import Attend, Hello, Request, Seen

# How long a lesson page counts as read after the reader's last action. Reading an article takes about this
# long.
ATTENTION_IDLE_SECONDS = 600

HIDDEN = "hidden"


@dataclass(slots=True)
class Attention:
    """The time measured on one socket.

    Time is counted up to `since`; `touched` is the reader's last action. `seconds` are counted and not yet
    taken.
    """

    since: float
    touched: float
    is_hidden: bool = False
    seconds: float = 0.0

    @classmethod
    def start(cls, now: float) -> "Attention":
        """Opening the page counts as an action."""
        return cls(now, now)

    def handle(self, request: Request, now: float) -> None:
        """Count up to `now`, then handle `request`, which may be an action or hide the page."""
        self.count_until(now)
        if isinstance(request, Attend):
            self.is_hidden = request.level == HIDDEN
        if not isinstance(request, Seen | Hello):
            self.touched = now

    def count_until(self, now: float) -> None:
        """Count up to `now`, but not longer than one action is valid."""
        if not self.is_hidden:
            self.seconds += max(0.0, min(now, self.touched + ATTENTION_IDLE_SECONDS) - self.since)
        self.since = now

    def take_seconds(self) -> int:
        """Return the whole seconds counted so far and reset them; a fraction stays."""
        whole = int(self.seconds)
        self.seconds -= whole
        return whole
