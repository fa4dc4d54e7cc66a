"""Times and sizes of the protocol between the processes, with their reasons. Times are real seconds."""

from k8sarch.site.limits import CLUSTERS_MAX

LEASE = 5.0  # without a heartbeat for this long, a process counts as dead
HEARTBEAT_PERIOD = 1.0
LEASE_IF_REFUSING = 1.5  # the lease of a process whose address refuses connections
# A command may block the event loop for 5 s (sandbox/limits.py). A process whose loop is blocked for much
# longer stops renewing its lease.
LOOP_BLOCKED_MAX = 20.0
POLL_PERIOD = 0.5  # between two polls of the live processes and of what this one owns
RETRY_PERIOD = 0.25
# A failover lasts long enough for the pages to reconnect, and then while sandboxes are being opened.
FAILOVER_SECONDS_MIN = 3.0
FAILOVER_SECONDS_MAX = 15.0
LOCK_RETRY_MAX = 1.0  # between two attempts to lock a sandbox; a whole class may be waiting

TAKEOVER_WAIT_MAX = 20.0  # how long a request waits for the database, or for the lock of a sandbox
CONNECT_SECONDS_MAX = 2.0  # to Redis
DATABASE_THREADS = 2  # for looking up shards and locks

CLASS_LOAD = 30  # a class counts as this many people when a new shard is placed
NEW_CLASS_WEIGHT = 3  # a new class counts as three, which spreads a takeover over several processes
CLASS_OPENS_WITHIN = 5.0  # how long a new class keeps its process busy; no other class moves there meanwhile
# A process with more sockets moves classes away, so that a failure affects fewer people. Each learner has two
# sockets, so the default is 100 learners.
SOCKETS_PER_PROCESS = CLUSTERS_MAX * 2 // 3
# Idle time after which a shard is released.
SHARD_IDLE_MAX = 1_000.0
SHARD_IDLE_MAX_LEAVING = 5.0  # idle time in a process that is leaving; enough to go from one page to the next
CLOSING_SECONDS_MAX = 30.0  # for the last checkpoints

RECHECK_PERIOD = 30.0  # an open socket is identified again, because Redis may lose a sign-out
BROADCASTS_WAITING_MAX = 1_000
