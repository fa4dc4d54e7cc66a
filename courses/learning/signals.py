"""Signals that tell the packages above `learning` what a learner does."""

from django.dispatch import Signal

lesson_cluster_opened = Signal()
"""Sent with `owner` and `lesson` when a learner's page connects to its cluster, before the first frame."""
