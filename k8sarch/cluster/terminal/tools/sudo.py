"""sudo and su.

Simplified: root is the only user of a machine, and sudo keeps the environment.
"""

import shlex

from ...shell.call import Call, Outcome
from .calls import complain


def sudo(call: Call) -> Outcome:
    """sudo"""
    options, words = call.options("ugp", {"--user": "u"}, until_operand=True)
    if options.get("u", "root") != "root":
        return call.print_error(f"unknown user {options['u']}")
    if words and "=" in words[0]:  # another shell, so that the variables do not last
        return ["bash", "-c", shlex.join(["env", *words])]
    return words or (["bash"] if "i" in options or "s" in options else complain(call, "usage: sudo command"))


def su(call: Call) -> Outcome:
    """su"""
    options, words = call.options("cs", {"--command": "c"})
    if unknown := [word for word in words if word not in ("-", "root")]:
        return call.print_error(f"user {unknown[0]} does not exist")
    return ["bash", "-c", options["c"]] if "c" in options else ["bash"]
