"""`python -m k8sarch`: the same as the `k8sarch` script."""

import sys

from k8sarch.cli import main

if __name__ == "__main__":
    sys.exit(main())
