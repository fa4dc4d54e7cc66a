"""The terminal of the workstation: its shell, ssh, the tools of the machines, and kubeadm.

`terminal.py` executes each line. A plain kubectl command goes straight to its verb in the package `kubectl`.

A line with pipes or files is a `Script` (`script.py`). It runs in the shell of the package `shell`, where
kubectl is one more program. `shell/credit.py` says how much of a script runs in one event. ssh starts another
shell with the files of a machine (`session.py`). The page sends each line of a session as
`ssh cp-1 -S 1 LINE`, so the tape has only ordinary commands.
"""
