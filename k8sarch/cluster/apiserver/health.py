"""What `/livez`, `/readyz` and `/healthz` say.

Source: apiserver `pkg/server/healthz/healthz.go`.
"""

HEALTH = ("/healthz", "/livez", "/readyz")
CHECKS, READY_CHECKS = ("ping", "log", "etcd"), ("informer-sync", "shutdown")


def health_text(path: str, query: str, failed: str = "") -> str:
    """Return the answer of a server. It lists the checks with `?verbose`, or if the check `failed` fails."""
    if "verbose" not in query and not failed:
        return "ok"
    checks = (*CHECKS, *(READY_CHECKS if path == "/readyz" else ()))
    lines = "".join(
        f"[-]{check} failed: reason withheld\n" if check == failed else f"[+]{check} ok\n" for check in checks
    )
    return f"{lines}{path.removeprefix('/')} check {'failed' if failed else 'passed'}\n"
