"""What `/livez`, `/readyz` and `/healthz` say.

Source: apiserver `pkg/server/healthz/healthz.go`.

Simplified: an API server lists six of its health checks. A real one also has one for each task of its start,
and a leading controller manager has one for each controller.
"""

HEALTH = ("/healthz", "/livez", "/readyz")
CHECKS, READY_CHECKS = ("ping", "log", "etcd"), ("etcd-readiness", "informer-sync", "shutdown")
ETCD_CHECKS = ("etcd", "etcd-readiness")
CANDIDATE_CHECKS = {  # of the scheduler and the controller manager
    "/healthz": ("leaderElection",),
    "/livez": ("ping",),
    "/readyz": ("leaderElection", "shutdown", "sched-handler-sync"),
}


def checks_at(path: str) -> tuple[str, ...]:
    """Return the checks of an API server."""
    return (*CHECKS, *READY_CHECKS) if path == "/readyz" else CHECKS


def health_answer(
    path: str, is_verbose: bool, failed: tuple[str, ...], checks: tuple[str, ...] = ()
) -> tuple[int, str]:
    """Return the status and the text of an answer. It lists the checks with `?verbose`, or if one fails.

    `checks`: those of the component, if it is not an API server.
    """
    if not is_verbose and not failed:
        return 200, "ok"
    lines = "".join(
        f"[-]{check} failed: reason withheld\n" if check in failed else f"[+]{check} ok\n"
        for check in checks or checks_at(path)
    )
    verdict = "failed" if failed else "passed"
    return 500 if failed else 200, f"{lines}{path.removeprefix('/')} check {verdict}\n"
