"""The lines of the API server, the scheduler and the controller manager.

Source: the programs of Kubernetes 1.34; pkg/controller/nodelifecycle and pkg/controller/tainteviction.

Simplified: the controller manager always logs a silent node and a cancelled eviction, for which a real one
needs `--v=3`.
"""

from ..apiserver.facts import CacheFilled, RequestRefused, RoutineRefused
from ..client.facts import CandidacyBegan, LeadershipAcquired, LeadershipLost, RequestFailed
from ..controllers.facts import EvictionCancelled, EvictionsHalted, NodeSilent, PlanMade, ZoneStateChanged
from ..kernel.facts import ProcessStarted, TerminationRequested
from ..scheduler.facts import BindingFailed
from .clients import ACQUIRED, ATTEMPTING, CANDIDATE, GO_SETTINGS, NOT_RENEWED, Table, Variants

SERVING = "I secure_serving.go:211 Serving securely on 127.0.0.1:{port}"
STORAGE_ERROR: Variants = {
    True: (
        'E status.go:71 "Unhandled Error" '
        'err="apiserver received an error that is not an metav1.Status: {message}" '
        'logger="UnhandledError"',
    ),
}

API_SERVER: Table = {
    ProcessStarted: (
        "I options.go:263 external host was not specified, using {host:ip}",
        "I server.go:150 Version: {version}",
        f"I server.go:152 {GO_SETTINGS}",
    ),
    CacheFilled: (
        "I secure_serving.go:211 Serving securely on [::]:{port}",
        'I shared_informer.go:356 "Caches are synced" controller="node_authorizer"',
    ),
    RequestRefused: STORAGE_ERROR,
    RoutineRefused: STORAGE_ERROR,
    TerminationRequested: ("I secure_serving.go:259 Stopped listening on [::]:{port}",),
}

SCHEDULER: Table = {
    ProcessStarted: (
        "I serving.go:386 Generated self-signed cert in-memory",
        'I server.go:175 "Starting Kubernetes Scheduler" version="{version}"',
        f"I server.go:177 {GO_SETTINGS}",
        SERVING,
    ),
    CandidacyBegan: (ATTEMPTING,),
    LeadershipAcquired: {True: (ACQUIRED,)},
    LeadershipLost: (NOT_RENEWED, 'E server.go:319 "Leaderelection lost"'),
    RequestFailed: CANDIDATE,
    BindingFailed: (
        r'E schedule_one.go:1079 "Error scheduling pod; retrying" '
        r'err="running Bind plugin \"DefaultBinder\": {why}" pod="{pod}"',
    ),
    TerminationRequested: (
        "I secure_serving.go:259 Stopped listening on 127.0.0.1:{port}",
        'I server.go:315 "Requested to terminate, exiting"',
    ),
}

CONTROLLER_MANAGER: Table = {
    ProcessStarted: (
        "I serving.go:386 Generated self-signed cert in-memory",
        'I controllermanager.go:191 "Starting" version="{version}"',
        f"I controllermanager.go:193 {GO_SETTINGS}",
        SERVING,
    ),
    CandidacyBegan: (ATTEMPTING,),
    LeadershipAcquired: {True: (ACQUIRED,)},
    LeadershipLost: (NOT_RENEWED, 'E controllermanager.go:343 "leaderelection lost"'),
    RequestFailed: CANDIDATE
    | {
        "create events": (),
        "patch events": (),
        ...: ('E runtime.go:140 "Unhandled Error" err="{request_error}" logger="UnhandledError"',),
    },
    NodeSilent: (
        'I controller_utils.go:173 "Recording status change event message for node" '
        'logger="node-lifecycle-controller" status="NodeNotReady" node="{node}"',
    ),
    ZoneStateChanged: (
        'I node_lifecycle_controller.go:1067 "Controller detected that zone is now in new state" '
        'logger="node-lifecycle-controller" zone="{zone}" newState="{state}"',
    ),
    EvictionsHalted: (
        'I node_lifecycle_controller.go:1025 "Controller detected that all Nodes are not-Ready. '
        'Entering master disruption mode" logger="node-lifecycle-controller"',
    ),
    EvictionCancelled: (
        'I event.go:389 "Event occurred" logger="taint-eviction-controller" object="{pod}" kind="Pod" '
        'type="Normal" reason="TaintManagerEviction" message="Cancelling deletion of Pod {pod}"',
    ),
    PlanMade: {
        "taint-eviction": (
            'I taint_eviction.go:111 "Deleting pod" logger="taint-eviction-controller" '
            'controller="taint-eviction-controller" pod="{key:word}"',
        ),
    },
}
