"""The lines of client-go, which all clients of the API server print.

Source: client-go `tools/cache/reflector.go`, `tools/leaderelection/leaderelection.go`.
"""

Lines = tuple[str, ...]  # templates; see entry.py
Variants = dict[object, Lines]  # by the value in VARIANTS; `...` stands for any other
Table = dict[type, Lines | Variants]

REFLECTOR: Variants = {
    "list": (
        'E reflector.go:205 "Failed to watch" err="failed to list {resource:type}: {request_error}" '
        'logger="UnhandledError" type="{resource:type}"',
    ),
    "watch": (
        'E reflector.go:205 "Failed to watch" err="{request_error}" logger="UnhandledError" '
        'type="{resource:type}"',
    ),
}
CANDIDATE: Variants = REFLECTOR | {
    "get leases": (
        "E leaderelection.go:448 error retrieving resource lock {namespace}/{name}: {request_error:raw}",
    ),
    "create leases": (
        "E leaderelection.go:452 error initially creating leader election record: {request_error:raw}",
    ),
    "update leases": (
        "E leaderelection.go:441 Failed to update lock optimistically: {request_error:raw}, falling "
        "back to slow path",
    ),
}
ATTEMPTING = "I leaderelection.go:257 attempting to acquire leader lease kube-system/{lease}..."
ACQUIRED = "I leaderelection.go:271 successfully acquired lease kube-system/{lease}"
NOT_RENEWED = "I leaderelection.go:297 failed to renew lease kube-system/{lease}: context deadline exceeded"
GO_SETTINGS = '"Golang settings" GOGC="" GOMAXPROCS="" GOTRACEBACK=""'
