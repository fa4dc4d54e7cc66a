"""The signals of Linux by name.

Source: signal(7), for x86-64.
"""

SIGNALS = {
    "HUP": 1, "INT": 2, "QUIT": 3, "KILL": 9, "USR1": 10, "USR2": 12, "TERM": 15, "CHLD": 17, "CONT": 18,
    "STOP": 19,
}  # fmt: skip
NAMES = {str(number): name for name, number in SIGNALS.items()}


def signal_name(word: str) -> str:
    """Return TERM for TERM, SIGTERM, term or 15."""
    return NAMES.get(word, word.upper().removeprefix("SIG"))
