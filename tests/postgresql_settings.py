"""The settings of the tests, with a PostgreSQL that the first process of the run starts and removes.

`python3 manage.py test --postgresql` uses them.
"""

import atexit
import os
from pathlib import Path
from tempfile import TemporaryDirectory

from k8sarch.cli import programs
from tests.support import services

if "TESTS_POSTGRESQL" not in os.environ:
    services.require(programs.POSTGRESQL)
    logs = TemporaryDirectory()
    server = services.PostgreSQL(Path(logs.name) / "log")
    atexit.register(server.remove)
    os.environ["TESTS_POSTGRESQL"] = server.start().url

from tests.settings import *  # noqa: E402, F403
