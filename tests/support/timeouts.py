"""How long a test waits for something that must happen. It says nothing about how long that may take."""

TIMEOUT = 120  # real seconds; a machine that runs many tests at once is slow
BACKGROUND_TIMEOUT_MS = 4_000 * TIMEOUT  # for work in the background
