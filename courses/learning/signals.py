"""Signals about a learner's cluster of a lesson. Both are sent with `owner` and `lesson`."""

from django.dispatch import Signal

lesson_cluster_wanted = Signal()
"""A page is about to open the cluster, which may not exist yet."""

lesson_cluster_joined = Signal()
"""A page has connected to the cluster, and its task is being judged. Sent in the event loop."""
