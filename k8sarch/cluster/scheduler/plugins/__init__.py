"""The scheduler plugins, in the order in which they filter and score.

Source: pkg/scheduler/apis/config/v1/default_plugins.go (v1.34).

Simplified: ImageLocality and the limits of cloud disks (VolumeZone, NodeVolumeLimits) are left out.
DefaultPreemption is in `preemption.py`.
"""

from ..framework import Plugin
from .inter_pod_affinity import InterPodAffinity
from .node_affinity import NodeAffinity
from .node_name import NodeName
from .node_ports import NodePorts
from .node_resources_balanced_allocation import BalancedAllocation
from .node_resources_fit import NodeResourcesFit
from .node_unschedulable import NodeUnschedulable
from .pod_topology_spread import PodTopologySpread
from .taint_toleration import TaintToleration
from .volume_binding import VolumeBinding
from .volume_restrictions import VolumeRestrictions

PLUGINS: tuple[type[Plugin], ...] = (
    NodeName,
    NodeUnschedulable,
    TaintToleration,
    NodeAffinity,
    NodePorts,
    NodeResourcesFit,
    VolumeRestrictions,
    VolumeBinding,
    PodTopologySpread,
    InterPodAffinity,
    BalancedAllocation,
)
