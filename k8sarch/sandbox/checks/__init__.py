"""Judges the task of a lesson by the recorded history of a sandbox.

A check says where one part of the task stands. A measure decides whether a prediction was right. A chain is
the question how an effect came about. An incident is compared with the same one without the learner.
"""

from k8sarch.explain.scenes import SCENES as SCENES
from k8sarch.sandbox.checks.chains import (
    LINKS_MAX,
    LINKS_MIN,
    PLACEHOLDER,
    PLACEHOLDERS,
    WRONG_MAX,
    Explained,
    build_cards,
)
from k8sarch.sandbox.checks.effects import EFFECTS
from k8sarch.sandbox.checks.evidence import Begun, Evidence, Measured, PartState
from k8sarch.sandbox.checks.exercises import Criteria as Criteria
from k8sarch.sandbox.checks.experiments import Experiment as Experiment
from k8sarch.sandbox.checks.incidents import Incident, IncidentMark
from k8sarch.sandbox.checks.links import LINKS, RecordedLink
from k8sarch.sandbox.checks.measures import MEASURES
from k8sarch.sandbox.checks.parts import CHECKS, Judge, Part
from k8sarch.sandbox.checks.pointing import FIELD, Located, locate
from k8sarch.sandbox.checks.status import is_subject
from k8sarch.sandbox.projection.commands import is_read_only as is_read_only
from k8sarch.sandbox.projection.turning_points import EVENTS as EVENTS
from k8sarch.sandbox.projection.turning_points import NEW as NEW
from k8sarch.sandbox.projection.turning_points import OF as OF
from k8sarch.sandbox.projection.turning_points import POD as POD
from k8sarch.sandbox.projection.turning_points import POD_EVENTS as POD_EVENTS
from k8sarch.sandbox.projection.turning_points import TIME as TIME
from k8sarch.sandbox.projection.turning_points import Named as Named

__all__ = [
    "CHECKS",
    "EFFECTS",
    "FIELD",
    "LINKS",
    "LINKS_MAX",
    "LINKS_MIN",
    "MEASURES",
    "PLACEHOLDER",
    "PLACEHOLDERS",
    "WRONG_MAX",
    "Begun",
    "Evidence",
    "Explained",
    "Incident",
    "IncidentMark",
    "Judge",
    "Located",
    "Measured",
    "Part",
    "PartState",
    "RecordedLink",
    "is_subject",
    "locate",
    "build_cards",
]
