"""What somebody in a cluster can know, for clusters that hide the rest (`hidden` of ClusterSpec).

The API server stores what others report. Nobody reports that a machine has no power, that its cable is out,
or that its kubelet has stopped: others only stop hearing from it. So a change is known if it is a write of an
object, a decision of a controller or of the scheduler, or something that people outside notice, such as a
request without an answer. Of the time before their arrival, learners know only what is still in the cluster.
"""

from collections.abc import Mapping

from k8sarch.cluster.apiserver import facts as apiserver
from k8sarch.cluster.client import facts as client
from k8sarch.cluster.controllers import facts as controllers
from k8sarch.cluster.etcd import facts as etcd
from k8sarch.cluster.kernel import facts as kernel
from k8sarch.cluster.kernel.clock import Instant
from k8sarch.cluster.kernel.journal import Change, Fact
from k8sarch.cluster.outside import facts as outside
from k8sarch.cluster.scheduler import facts as scheduler

HIDDEN_MESSAGE = "This is hidden until the task is done. Nobody in the cluster can see it."
KNOWN: frozenset[type[Fact]] = frozenset(
    {
        apiserver.ObjectStored,
        apiserver.RequestRefused,
        apiserver.RoutineRefused,
        apiserver.RoutineStored,
        client.LeadershipAcquired,
        controllers.EvictionCancelled,
        controllers.EvictionScheduled,
        controllers.EvictionsHalted,
        controllers.NodeHeardAgain,
        controllers.NodeSilent,
        controllers.PlanMade,
        controllers.PlanRefused,
        controllers.ZoneStateChanged,
        etcd.AlarmDisarmed,
        etcd.AlarmRaised,
        etcd.DatabaseDefragmented,
        etcd.HistoryCompacted,
        etcd.LeaderElected,
        etcd.LeaderFollowed,
        etcd.MembershipChanged,
        kernel.ClusterRacked,
        kernel.CommandGiven,
        kernel.MachineAdded,
        kernel.MachineRemoved,
        kernel.TerminalPrinted,
        kernel.TerminalWrote,
        outside.ApiAnswered,
        outside.ApiStreamEnded,
        outside.ApiStreamed,
        outside.BackendDown,
        outside.BackendUp,
        outside.EntryJoined,
        outside.EntryLeft,
        outside.RequestAnswered,
        outside.RequestFailed,
        outside.VisitorsSent,
        scheduler.BindingFailed,
        scheduler.PodScheduledTo,
        scheduler.PodUnschedulable,
        scheduler.PodsPreempted,
    }
)


def is_known(change: Change) -> bool:
    """Whether somebody in the cluster can know of the change. What a colleague did is not told, because it
    may be the cause that the learner looks for."""
    fact = change.fact
    return type(fact) in KNOWN and not (isinstance(fact, kernel.CommandGiven) and fact.sender == "colleague")


def find_hidden(changes: Mapping[int, Change], arrival: Instant) -> set[int]:
    """The numbers of the changes that are not known or came before the learner's `arrival`, and of what a
    colleague's commands printed."""
    hidden = {number for number, change in changes.items() if change.at < arrival or not is_known(change)}
    commands = {number for number in hidden if isinstance(changes[number].fact, kernel.CommandGiven)}
    return hidden | {
        change.number
        for change in changes.values()
        if isinstance(change.fact, kernel.TerminalPrinted | kernel.TerminalWrote)
        and not commands.isdisjoint(change.because)
    }
