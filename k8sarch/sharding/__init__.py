"""Lets several server processes share one PostgreSQL database. Nothing here runs with SQLite.

A shard is a class, or a person who is in none. One process owns a shard and serves everything that concerns
it. The path of a request:

1. It arrives at any process. `router.py` asks `courses/shards.py` for its shard: the class or sandbox in its
   address, or else that of its session.
2. `leases.py` looks up the owner of the shard, or chooses one. If that is another process, `proxy.py` passes
   the request on.
3. The owner checks the rights as usual. Before it opens a sandbox, it takes its `SandboxLock`. If another
   process has that, `k8sarch/sandbox/engine/host/failover.py` closes the sandbox there first.
4. Each transaction first locks the row of its process (`fence`). `process.py` renews that row every second.
5. If its lease ends, another process aborts its transactions, gives the classes to their successors, and
   deletes the row, and with it the locks. The old owner can no longer commit, and exits.
6. The pages reconnect, and the successors open their sandboxes from checkpoint and tape.
7. A process with more than 100 learners passes classes on to an idle one (`local_shards.py`). A process that
   is leaving hands over all its classes at once.

Valkey or Redis carries only what may be lost (`broadcast.py`), and the counts of wrong codes.
"""
