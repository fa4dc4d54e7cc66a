"""sudo."""

from ...runtime.shell.call import Call, Outcome


def sudo(call: Call) -> Outcome:
    """sudo: the shell already runs as root"""
    return call.arguments or 0
