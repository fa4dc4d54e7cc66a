"""The scheduler plugins, in the order in which they filter and score.

DefaultPreemption is in `preemption.py`.

Source: pkg/scheduler/apis/config/v1/default_plugins.go (v1.34).

Simplified: the scheduler does not prefer nodes that already have the images of a pod (ImageLocality).
"""

from ..framework import Plugin
from .dynamic_resources import DynamicResources
from .inter_pod_affinity import InterPodAffinity
from .node_affinity import NodeAffinity
from .node_name import NodeName
from .node_ports import NodePorts
from .node_resources_balanced_allocation import BalancedAllocation
from .node_resources_fit import NodeResourcesFit
from .node_unschedulable import NodeUnschedulable
from .node_volume_limits import NodeVolumeLimits
from .pod_topology_spread import PodTopologySpread
from .taint_toleration import TaintToleration
from .volume_binding import VolumeBinding
from .volume_restrictions import VolumeRestrictions
from .volume_zone import VolumeZone

PLUGINS: tuple[type[Plugin], ...] = (
    NodeName,
    NodeUnschedulable,
    TaintToleration,
    NodeAffinity,
    NodePorts,
    NodeResourcesFit,
    VolumeRestrictions,
    NodeVolumeLimits,
    VolumeBinding,
    VolumeZone,
    PodTopologySpread,
    InterPodAffinity,
    DynamicResources,
    BalancedAllocation,
)
