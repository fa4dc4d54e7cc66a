"""Lets several server processes share one PostgreSQL database. Nothing here runs with SQLite.

A shard is a class, or a person who is in none. One process owns a shard and serves everything that concerns
it. The path of a request:

1. Caddy asks any process where the request belongs. `lookup.py` asks `courses/shards.py` for its shard: the
   class or sandbox in its address, or else that of its session. `leases.py` finds the owner, or chooses one.
2. Caddy sends the request there. `router.py` checks that the shard has not moved since.
3. The owner checks the rights as usual. Before it opens a sandbox, it takes its `SandboxLock`. If another
   process has that, `k8sarch/sandbox/engine/host/failover.py` closes the sandbox there first.
4. Each transaction first locks the row of its process (`fence`). `process.py` renews that row every second.
5. If its lease ends, another process aborts its transactions, and deletes the row, and with it the shards
   and locks. The old owner can no longer commit, and exits.
6. The pages reconnect. Their lookups choose new owners, which open the sandboxes from checkpoint and tape.
7. A process with more than 100 learners passes classes on to an idle one (`local_shards.py`). A process that
   is leaving releases all its classes at once.

Valkey or Redis carries only what may be lost (`broadcast.py`), and the counts of wrong codes.
"""
