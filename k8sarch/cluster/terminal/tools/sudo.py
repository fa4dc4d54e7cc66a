"""sudo and su.

Simplified: root is the only user of a machine, and sudo keeps the environment.
"""

import shlex

from ...shell.call import Call, Outcome
from ...shell.dialects import GETOPT
from ...shell.options import Programs
from .calls import complain

ON_MACHINES = Programs()
PROGRAMS = Programs()


@PROGRAMS.register(
    "sudo",
    "-E|--preserve-env[=] -H|--set-home -i|--login -n|--non-interactive -s|--shell -u|--user=",
    lacks="-ABbCDeghKklPpRrSTtUVv askpass background bell chdir chroot close-from command-timeout edit group "
    "host list other-user preserve-groups prompt remove-timestamp reset-timestamp role stdin type validate",
    dialect=GETOPT,
    until_operand=True,
)
def sudo(call: Call) -> Outcome:
    """sudo"""
    options, words = call.options, call.operands
    if options.get("u", "root") != "root":
        return call.print_error(f"unknown user {options['u']}")
    if words and "=" in words[0]:  # another shell, so that the variables do not last
        return ["bash", "-c", shlex.join(["env", *words])]
    return words or (["bash"] if "i" in options or "s" in options else complain(call, "usage: sudo command"))


@ON_MACHINES.register(
    "su",
    "-c|--command= -l|--login -m|-p|--preserve-environment -s|--shell=",
    lacks="-fGghPVw fast group pty session-command supp-group whitelist-environment",
)
def su(call: Call) -> Outcome:
    """su"""
    options, words = call.options, call.operands
    if unknown := [word for word in words if word not in ("-", "root")]:
        return call.print_error(f"user {unknown[0]} does not exist")
    return ["bash", "-c", options["c"]] if "c" in options else ["bash"]
