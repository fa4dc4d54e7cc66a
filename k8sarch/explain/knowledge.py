"""What somebody in a cluster can know, for clusters that hide the rest (`hidden` of ClusterSpec).

The API server stores what others report. Nobody reports that a machine has no power, that its cable is out,
or that its kubelet has stopped: others only stop hearing from it. So a change is known if it is a write of an
object, a decision of a controller or of the scheduler, or something that people outside notice, such as a
request without an answer.
"""

from collections.abc import Mapping

from k8sarch.cluster.kernel.journal import Change

UNTIL = "This is hidden until the task is done. Nobody in the cluster can see it."
KNOWN = frozenset(
    {
        "AlarmDisarmed",
        "AlarmRaised",
        "ApiAnswered",
        "ApiStreamEnded",
        "ApiStreamed",
        "BackendDown",
        "BackendUp",
        "BindingFailed",
        "ClusterRacked",
        "CommandGiven",
        "DatabaseDefragmented",
        "MembershipChanged",
        "EntryJoined",
        "EntryLeft",
        "EvictionCancelled",
        "EvictionScheduled",
        "EvictionsHalted",
        "HistoryCompacted",
        "LeaderElected",
        "LeaderFollowed",
        "LeadershipAcquired",
        "MachineAdded",
        "MachineRemoved",
        "NodeHeardAgain",
        "NodeSilent",
        "ObjectStored",
        "PlanMade",
        "PlanRefused",
        "PodScheduledTo",
        "PodUnschedulable",
        "PodsPreempted",
        "RequestAnswered",
        "RequestFailed",
        "RequestRefused",
        "RoutineRefused",
        "RoutineStored",
        "TerminalPrinted",
        "TerminalWrote",
        "ZoneStateChanged",
    }
)


def is_known(change: Change) -> bool:
    """Whether somebody in the cluster can know of the change. What a colleague did is not told, because it
    may be the cause that the learner looks for."""
    name = type(change.fact).__name__
    return name in KNOWN and not (name == "CommandGiven" and change.fact.sender == "colleague")


def hidden_among(changes: Mapping[int, Change]) -> set[int]:
    """The numbers of the changes that are not known, and of what a colleague's commands printed."""
    hidden = {number for number, change in changes.items() if not is_known(change)}
    commands = {number for number in hidden if type(changes[number].fact).__name__ == "CommandGiven"}
    outputs = (each for each in changes.values() if type(each.fact).__name__.startswith("Terminal"))
    return hidden | {each.number for each in outputs if not commands.isdisjoint(each.because)}
