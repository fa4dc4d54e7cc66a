"""The limits of the web server, with their reasons, and the codes that close a refused WebSocket.

A limit is a size, count, rate or period at which something is refused, cut, expired or deleted. A tuning
value, such as an interval, a speed, or the size of a batch or a cache, belongs beside the code that uses it.
"""

from dataclasses import dataclass

from k8sarch.site import env

# The code that closes a WebSocket whose page should connect again. It means 1013, but the server's WebSocket
# library accepts only 1000 and 3000 to 4999.
TRY_AGAIN = 4013
FULL = 4429  # a limit is reached; the page shows the reason, and does not connect again
MOVED = 4012  # means 1012: another process serves the page from now on, with the same rights
# Longer messages end their connection before they have arrived, because each socket can use that much memory.
MESSAGE_BYTES_READ_MAX = 128 * 1024
# Frames that the server reads from one WebSocket. A client can send 10,000 empty ones in one packet, which
# would block the event loop.
FRAMES_A_SECOND = 40
FRAMES_BURST = 300
# Messages of one WebSocket that wait for the application, which handles them one by one. One can take many
# seconds, in which a client would fill the memory.
MESSAGES_WAITING_MAX = 64
WAITING_BYTES_MAX = MESSAGE_BYTES_READ_MAX  # total size of those messages after decompression
WEB_BODY_BYTES_MAX = 1088 * 1024  # a form that uploads a tape file
FORM_PARTS_MAX = 20  # in a multipart form; parsing the headers of one part can take 1 ms
# Only the form that imports an application may be larger. It can have secrets, so it stays in memory.
IMPORT_PATH = "/sandboxes/import/"
IMPORT_BODY_BYTES_MAX = (5 * 1024 + 128) * 1024
IMPORT_PARTS_MAX = 120  # Django takes 100 files
IMPORTS_AT_ONCE_MAX = 20  # that are still arriving: about 100 MiB at most
# Twisted needs as long for a chunk of one byte as for one of 10 kB. Clients send chunks of some kilobytes,
# and proxies may split them into packets.
CHUNK_BYTES_MIN = 256  # on average
CHUNKS_UNCHECKED = 200  # at the beginning of a body
# How much of a refused body is read and dropped. A client that cannot finish sending would not read the
# answer.
REFUSED_BYTES_MAX = 64 * 1024 * 1024
REFUSED_SECONDS_MAX = 10
# Clusters in one process. Each takes a megabyte or more, and a slice of one core. `manage.py bench class`
# measures it.
CLUSTERS_MAX = env.number("K8SARCH_CLUSTERS", 300)
IDLE_CONNECTIONS_MAX = 2_000  # without a complete request; a class of 120 has about 700 open
BODIES_AT_ONCE_MAX = 100  # request bodies that are still arriving: about 100 MiB at most
# Answers that clients have not read yet, all together. One answer of runcluster can have 130 MB.
UNSENT_BYTES_MAX = 256 * 1024 * 1024
OPEN_FILES = 16_384  # connections and files; many systems allow 1,024 unless a process asks for more

# Admission. `admission.py` says how each total is divided among clients.

VISITOR_TIMEOUT = 15.0  # seconds in a queue, after which a visitor is refused
SIGN_IN_TIMEOUT = 60.0  # the same while signing in; the passwords of 120 learners take 40 s of a core
WAITING_MAX = 500  # requests of one priority in one queue; each keeps a connection open
WAITING_PER_MEMBER = 12  # requests of one person that may wait even beyond that
ARRIVALS_WAITING_MAX = 3_000  # the browsers of a lecture hall have six connections each
SOCKETS_MAX = 4_000
SOCKETS_PER_CLIENT = 1_000
HELD_BYTES_MAX = 96 * 1024 * 1024  # the bodies of pending requests
SMALL_BODY_BYTES = 8 * 1024  # bodies up to this size, such as most forms, do not count

# Logging

LOG_LINES_BURST = 20  # lines from one logging call, each up to some kilobytes with a traceback
LOG_LINES_A_SECOND = 0.1  # and after these


@dataclass(slots=True)
class Bucket:
    """A token bucket: `rate` tokens a second, `burst` at most."""

    rate: float
    burst: float
    level: float = -1.0
    seen: float = 0.0

    def takes(self, now: float) -> bool:
        """Take a token at the real time `now` (seconds). Returns False if there is none."""
        if self.level < 0:
            self.level, self.seen = self.burst, now
        self.level = min(self.burst, self.level + (now - self.seen) * self.rate)
        self.seen = now
        if self.level < 1:
            return False
        self.level -= 1
        return True
