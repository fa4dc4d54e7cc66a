"""The simulation: a whole Kubernetes cluster on virtual time. No Django, no I/O, no wall clock.

Other packages import from here, and not from the modules of this package.

The path of `kubectl apply`:

1. The line reaches `Cluster.execute` as a `Kubectl` command.
2. `kubectl/parser.py` parses it. `kubectl/verbs/apply.py` gets the object, and then creates or patches it.
3. `client/client.py` sends each request to the server in the kubeconfig (`client/dialing.py`): the only API
   server, or `outside/load_balancer.py` in front of several. Both sides check certificates (`kernel/tls.py`).
4. `apiserver/server.py` authenticates, authorizes and routes the request. `apiserver/writes.py` has it
   admitted (`apiserver/admission/`) and validated (`apiserver/creation.py` or `apiserver/update.py`).
5. `apiserver/writes.py` sends a transaction with the key and value from `apiserver/storage.py`.
   `etcd/raft.py` commits it when a majority has it on disk.
6. `apiserver/etcd_reflector.py` sees the new revision and records `ObjectStored`. kubectl gets its response,
   and every watcher its event.
7. `client/informer.py` wakes the controllers. `controllers/deployment.py` creates a ReplicaSet, and
   `controllers/replicaset.py` its pods.
8. `scheduler/scheduler.py` binds each pod to a node. There `kubelet/pod_actions.py` starts its containers.
9. kubectl's output is the fact `TerminalPrinted`. The sandbox sends it to the page as `printed`.
"""

from .api.conditions import condition_status, find_condition
from .api.document import Document
from .api.errors import (
    BadRequest,
    Forbidden,
    InternalError,
    NoSuchPath,
    RequestEntityTooLarge,
    ServiceUnavailable,
    StatusError,
    Timeout,
    Unauthorized,
    UnsupportedMediaType,
)
from .api.json_problems import find_json_error
from .api.jsonpath import Invalid as InvalidPath
from .api.jsonpath import value_at, values_of
from .api.other_versions import OtherVersion, find_other_version
from .api.resources import KINDS_WITHOUT_EFFECT, RESOURCES
from .api.times import EPOCH
from .api.wall_time import entries_field, shift_body_timestamps, shift_timestamp, shift_timestamps
from .api.yaml_documents import NotYaml, parse_yaml_documents
from .apiserver import transitions
from .apiserver.discovery import discovery_document
from .apiserver.facts import (
    ObjectStored,
    OverloadBegan,
    OverloadEnded,
    RequestRefused,
    RequestsRejected,
    RoutineStored,
    StoreLost,
)
from .apiserver.health import HEALTH_PATHS
from .apiserver.limits import is_user_client
from .apiserver.openapi import openapi_document
from .apiserver.proxied import PROXY_PATH
from .client.facts import LeadershipAcquired, LeadershipLost
from .cluster import Cluster
from .cni.facts import RouteChanged
from .commands import (
    AddMachine,
    ApiCall,
    ByInstructor,
    Command,
    CommandError,
    HangUp,
    Interrupt,
    Kubectl,
    Move,
    Say,
    Script,
    Solved,
    extract_typed_text,
    find_typed_line,
    parse_command,
    parse_typed_command,
)
from .controllers.facts import (
    EvictionCancelled,
    EvictionScheduled,
    EvictionsHalted,
    NodeHeardAgain,
    NodeSilent,
    PlanMade,
    PlanRefused,
    ZoneStateChanged,
)
from .controllers.manager import ControllerManager
from .etcd.facts import (
    AlarmDisarmed,
    AlarmRaised,
    DatabaseDefragmented,
    DataReplaced,
    ElectionStarted,
    EntryDropped,
    LeaderElected,
    LeaderFollowed,
    LeaderLost,
    LeaderSteppedDown,
    LeaderTransferStarted,
    MemberCaughtUp,
    MembershipChanged,
    SnapshotInstalled,
    machine_of,
)
from .faults import FAULTS
from .faults.fault import spoken_name
from .fingerprint import load_release, release
from .installation.versions import LATEST_PATCHES
from .kernel import cost
from .kernel.binary import KILLED
from .kernel.clock import format_instant, minutes, ms, parse_duration, seconds
from .kernel.facts import (
    INTERRUPTED,
    CableCut,
    CableJoined,
    CertificatesExpired,
    CommandGiven,
    FileChanged,
    LinkRestored,
    LinkSlowed,
    MachineAdded,
    MachineCameUp,
    MachineImpaired,
    MachineRemoved,
    MachineRepaired,
    MachineWentDown,
    ProcessFailed,
    ProcessFrozen,
    ProcessStarted,
    ProcessStopped,
    ProcessThawed,
    Switched,
    TerminalPrinted,
    TerminalWrote,
)
from .kernel.journal import Change, Fact, has_fact
from .kernel.world import WireRecord
from .kubectl.parser import abbreviate_line
from .kubelet.admission import pod_requests
from .kubelet.facts import (
    ContainerBackedOff,
    DiskRanShort,
    ManifestRejected,
    MemoryRanShort,
    NodeRegistered,
    PodAccepted,
    PodKilled,
    PodRejected,
    ProbeFailed,
    ReadinessChanged,
    RuntimeAnswered,
    RuntimeFellSilent,
)
from .outside.facts import (
    ApiAnswered,
    ApiStreamed,
    ApiStreamEnded,
    BackendDown,
    BackendSilent,
    BackendUp,
    EntryJoined,
    EntryLeft,
    RequestAnswered,
    RequestFailed,
    VisitorsSent,
)
from .proxy.facts import RulesSynced
from .roles.facts import MoveJudged, RoundEnded, TurnCame
from .runtime.facts import (
    ContainerStarted,
    ContainerStopped,
    ImagePullFailed,
    NameLookedUp,
    SandboxCreated,
    SandboxRemoved,
)
from .scheduler.facts import BindingFailed, PodScheduledTo, PodsPreempted, PodUnschedulable
from .sealing import Automation, open_check_shell, seal
from .snapshot import CompressingFile, PackedSnapshot, WorldSnapshot
from .spec import PAST_MAX, WARM_UP_MAX, ClusterSpec, SpecError, parse_spec
from .tape import Tape, TapeError, parse_tape
from .terminal.remote_lines import READ_ONLY_COMMANDS, split_session_line
from .terminal.terminal import changes_nothing
from .terminal.typed import needs_shell

__all__ = [
    "EPOCH",
    "FAULTS",
    "INTERRUPTED",
    "KINDS_WITHOUT_EFFECT",
    "LATEST_PATCHES",
    "PROXY_PATH",
    "PAST_MAX",
    "READ_ONLY_COMMANDS",
    "WARM_UP_MAX",
    "RESOURCES",
    "AddMachine",
    "AlarmDisarmed",
    "AlarmRaised",
    "ApiAnswered",
    "ApiCall",
    "ApiStreamEnded",
    "ApiStreamed",
    "BackendDown",
    "BackendSilent",
    "BackendUp",
    "BadRequest",
    "BindingFailed",
    "ByInstructor",
    "CableCut",
    "CableJoined",
    "CertificatesExpired",
    "Change",
    "Cluster",
    "ClusterSpec",
    "Command",
    "CommandError",
    "CommandGiven",
    "ContainerBackedOff",
    "ContainerStarted",
    "ContainerStopped",
    "ControllerManager",
    "DataReplaced",
    "DatabaseDefragmented",
    "DiskRanShort",
    "Document",
    "ElectionStarted",
    "EntryDropped",
    "EntryJoined",
    "EntryLeft",
    "EvictionCancelled",
    "EvictionScheduled",
    "EvictionsHalted",
    "Fact",
    "FileChanged",
    "Forbidden",
    "HangUp",
    "ImagePullFailed",
    "InternalError",
    "Interrupt",
    "Kubectl",
    "LeaderElected",
    "LeaderFollowed",
    "LeaderLost",
    "LeaderSteppedDown",
    "LeaderTransferStarted",
    "LeadershipAcquired",
    "LeadershipLost",
    "LinkRestored",
    "LinkSlowed",
    "MachineAdded",
    "MachineCameUp",
    "MachineImpaired",
    "MachineRemoved",
    "MachineRepaired",
    "MachineWentDown",
    "ManifestRejected",
    "MemberCaughtUp",
    "MembershipChanged",
    "MemoryRanShort",
    "Move",
    "MoveJudged",
    "NameLookedUp",
    "NoSuchPath",
    "NodeHeardAgain",
    "NodeRegistered",
    "NodeSilent",
    "NotYaml",
    "ObjectStored",
    "OverloadBegan",
    "OverloadEnded",
    "OtherVersion",
    "PackedSnapshot",
    "PlanMade",
    "PlanRefused",
    "PodAccepted",
    "PodKilled",
    "PodRejected",
    "PodScheduledTo",
    "PodUnschedulable",
    "HEALTH_PATHS",
    "KILLED",
    "PodsPreempted",
    "ProbeFailed",
    "ProcessFailed",
    "ProcessFrozen",
    "ProcessStarted",
    "ProcessStopped",
    "ProcessThawed",
    "ReadinessChanged",
    "RequestAnswered",
    "RequestEntityTooLarge",
    "RequestFailed",
    "VisitorsSent",
    "RequestRefused",
    "RequestsRejected",
    "RoundEnded",
    "RouteChanged",
    "RoutineStored",
    "RulesSynced",
    "RuntimeAnswered",
    "RuntimeFellSilent",
    "SandboxCreated",
    "SandboxRemoved",
    "Say",
    "Script",
    "ServiceUnavailable",
    "SnapshotInstalled",
    "Solved",
    "SpecError",
    "StatusError",
    "StoreLost",
    "Switched",
    "Tape",
    "TapeError",
    "TerminalPrinted",
    "TerminalWrote",
    "Timeout",
    "TurnCame",
    "Unauthorized",
    "UnsupportedMediaType",
    "WorldSnapshot",
    "WireRecord",
    "CompressingFile",
    "ZoneStateChanged",
    "changes_nothing",
    "parse_command",
    "parse_typed_command",
    "condition_status",
    "cost",
    "discovery_document",
    "parse_yaml_documents",
    "find_condition",
    "format_instant",
    "has_fact",
    "abbreviate_line",
    "find_json_error",
    "entries_field",
    "machine_of",
    "minutes",
    "shift_timestamps",
    "shift_body_timestamps",
    "shift_timestamp",
    "ms",
    "needs_shell",
    "openapi_document",
    "find_other_version",
    "load_release",
    "parse_duration",
    "release",
    "pod_requests",
    "seconds",
    "spoken_name",
    "parse_spec",
    "parse_tape",
    "transitions",
    "extract_typed_text",
    "find_typed_line",
    "split_session_line",
    "value_at",
    "values_of",
    "InvalidPath",
    "Automation",
    "open_check_shell",
    "seal",
    "is_user_client",
]
