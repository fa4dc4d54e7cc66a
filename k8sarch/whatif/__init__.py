"""What happens to an application when a node dies? No Django, no database.

1. `import_application` turns manifests or an export into the spec of a cluster, without their secrets.
   `start_application` runs that cluster until the application is ready.
2. `make_plan` lists the workloads and failures of any cluster.
3. `play_failure` plays one failure in a copy of it. `monitor.py` measures each workload, and `cells.py`
   says how it ended and why.
4. A `Report` collects these rows. It suggests a `Repair`, and compares the rows after `apply_repair`.

The pages in `k8sarch/sandbox/` run these steps as jobs, and `k8sarch/cli/whatif.py` in a terminal.
"""

from .causes import Cause
from .cells import PLUGIN_CAUSES, Cell, Outcome
from .importing.application import (
    COMMAND_LIMITS,
    SANDBOX_LIMITS,
    Application,
    TooLarge,
    import_application,
    start_application,
)
from .importing.machines import Size
from .importing.reading import File, InputError
from .plan import Failure, Plan, make_plan
from .repairs import Repair, apply_repair
from .report import Difference, Finding, Report
from .rows import Row, play_failure
from .workloads import Workload

EXPORT_COMMAND = (
    "kubectl get nodes,namespaces,deployments,statefulsets,daemonsets,pods,services,ingresses,pdb,hpa,pvc,pv,"
    "storageclasses,priorityclasses,limitranges,resourcequotas -A -o yaml > cluster.yaml"
)

__all__ = [
    "COMMAND_LIMITS",
    "EXPORT_COMMAND",
    "PLUGIN_CAUSES",
    "SANDBOX_LIMITS",
    "Application",
    "Cause",
    "Cell",
    "Difference",
    "Failure",
    "File",
    "Finding",
    "InputError",
    "Outcome",
    "Plan",
    "Repair",
    "Report",
    "Row",
    "Size",
    "TooLarge",
    "Workload",
    "apply_repair",
    "import_application",
    "make_plan",
    "play_failure",
    "start_application",
]
