"""The limits of the protocol between the processes, with their reasons. Times are real seconds.

A limit is a size, count, rate or period at which something is refused, cut, expired or deleted. A tuning
value, such as an interval, a speed, or the size of a batch or a cache, belongs beside the code that uses it.
"""

LEASE = 5.0  # without a heartbeat for this long, a process counts as dead
LEASE_IF_REFUSING = 1.5  # the lease of a process whose address refuses connections
# A command may block the event loop for 5 s (sandbox/limits.py). A process whose loop is blocked for much
# longer stops renewing its lease.
LOOP_BLOCKED_MAX = 20.0

TAKEOVER_WAIT_MAX = 20.0  # how long a request waits for the database, or for the lock of a sandbox
CONNECT_SECONDS_MAX = 2.0  # to Redis

CLOSING_SECONDS_MAX = 30.0  # for the last checkpoints

BROADCASTS_WAITING_MAX = 1_000
