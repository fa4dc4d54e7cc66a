"""How long a test waits for something that must happen. It says nothing about how long that may take."""

import os

# Real seconds. A machine that runs many tests at once is slow. While you work on a test, a lower value
# lets it fail sooner.
TIMEOUT = int(os.environ.get("TEST_TIMEOUT", "120"))
BACKGROUND_TIMEOUT_MS = 4_000 * TIMEOUT  # for work in the background
