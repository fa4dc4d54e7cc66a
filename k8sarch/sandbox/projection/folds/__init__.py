"""How each fact changes the tables of a projection, with one module for each component that records facts.

A fold is a function `(projection, change, fact)`. `tests/project/test_conventions.py` lists the facts that
have none.
"""

from k8sarch.cluster import Fact
from k8sarch.sandbox.projection.folds import (
    api_server,
    commands,
    controllers,
    etcd,
    events,
    kube_proxy,
    leader_election,
    load_balancer,
    machines,
    processes,
    runtime,
    users,
)
from k8sarch.sandbox.projection.rows import Fold

FOLDS: dict[type[Fact], Fold] = {
    **api_server.FOLDS,
    **commands.FOLDS,
    **controllers.FOLDS,
    **etcd.FOLDS,
    **events.FOLDS,
    **kube_proxy.FOLDS,
    **leader_election.FOLDS,
    **load_balancer.FOLDS,
    **machines.FOLDS,
    **processes.FOLDS,
    **runtime.FOLDS,
    **users.FOLDS,
}
