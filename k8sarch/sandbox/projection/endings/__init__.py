"""The story of a fault, and its ending: the last turning point of a sandbox, which its page shows as a card.

`stories.py` decides when a `Story` ends, and `card.py` writes its ending. `waits.py` follows the recorded
causes, `harm.py` counts and explains the failed requests, `obstacles.py` says why a cluster does not recover,
and `faults.py` what is still broken.
"""
