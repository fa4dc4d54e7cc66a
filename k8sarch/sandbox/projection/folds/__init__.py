"""How each fact changes the tables of a projection, with one module for each component that records facts.

A fold is a function `(projection, change, fact)`. Every kind of fact is either in FOLDS or in UNDRAWN.
"""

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

# By the name of the fact's class.
FOLDS: dict[str, Fold] = {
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
# Facts that are not shown, because their consequences are (a stored object, a new rule), or because only
# programs read them.
UNDRAWN = frozenset(
    {
        "ApiAnswered",
        "ApiStreamEnded",
        "ApiStreamed",
        "BackendSilent",
        "CacheFilled",
        "MoveJudged",
        "RoundEnded",
        "TurnCame",
        "CertificatesExpired",
        "CertificatesRenewed",
        "ConnectionFailed",
        "LogWriteFailed",
        "ClusterRacked",
        "ConnectionLost",
        "ContainerThrottled",
        "DiskRanShort",
        "ElectionRepeated",
        "HistoryCompacted",
        "ImagePulled",
        "ImageRemoved",
        "MemoryRanShort",
        "NameLookedUp",
        "NodeReadinessReported",
        "PlanMade",
        "Relisted",
        "RequestTimedOut",
        "RoutineRefused",
        "RulesRemoved",
        "SandboxCreated",
        "SandboxRemoved",
        "TerminalPrinted",
        "TerminalWrote",
        "VoteGranted",
    }
)
