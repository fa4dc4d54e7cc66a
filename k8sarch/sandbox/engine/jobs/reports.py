"""Jobs that import an application, and play the failures of its report (see `k8sarch.whatif`)."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from k8sarch import whatif
from k8sarch.cluster import Cluster, Tape, release
from k8sarch.sandbox.engine.jobs.replays import replay
from k8sarch.sandbox.projection.known import create_projection
from k8sarch.sandbox.projection.projection import Projection
from k8sarch.sandbox.timeline.checkpoint import take_checkpoint


class Baseline(NamedTuple):
    """The cluster at the end of a tape, as a packed checkpoint, and what a report tests in it."""

    tape: Tape
    checkpoint: bytes
    plan: whatif.Plan


class Preview(NamedTuple):
    """An imported application, and its cluster once it is ready. Neither has the secrets of the input."""

    application: whatif.Application
    baseline: Baseline


def import_files(
    files: Sequence[whatif.File], size: whatif.Size, namespaces: Sequence[str]
) -> Preview | whatif.InputError:
    """Import and start an application, or return why that is not possible. Never cache this call."""
    try:
        application = whatif.import_application(files, size, whatif.SANDBOX_LIMITS, namespaces)
        cluster = Cluster(application.spec)
        projection = create_projection(cluster)
        whatif.start_application(application, cluster, projection.fold)
    except whatif.InputError as error:
        return error
    except (ArithmeticError, AssertionError, AttributeError, LookupError, TypeError, ValueError) as error:
        # The pool logs a bug, and its message could quote a secret.
        raise RuntimeError(type(error).__name__).with_traceback(error.__traceback__) from None
    tape = Tape(application.spec, release=release(), end=cluster.now)
    return Preview(application, _make_baseline(tape, cluster, projection))


def prepare_baseline(tape: Tape, checkpoint: bytes) -> Baseline:
    """Replay a tape to its end. For `checkpoint`, see `replays.py`. Raises CommandError."""
    return _make_baseline(tape, *replay(tape, tape.end, checkpoint))


def repair_baseline(baseline: Baseline, repair: whatif.Repair) -> Baseline:
    """Return the baseline after a repair. Raises CommandError."""
    cluster = _restore_cluster(baseline)
    lines = whatif.apply_repair(cluster, repair)
    tape = replace(baseline.tape, lines=baseline.tape.lines + lines, end=cluster.now)
    return prepare_baseline(tape, baseline.checkpoint)


def play_row(baseline: Baseline, failure: whatif.Failure) -> whatif.Row:
    """Play one failure in a copy of the cluster. Raises CommandError."""
    return whatif.play_failure(_restore_cluster(baseline), baseline.plan, failure)


def _restore_cluster(baseline: Baseline) -> Cluster:
    return replay(baseline.tape, baseline.tape.end, baseline.checkpoint)[0]


def _make_baseline(tape: Tape, cluster: Cluster, projection: Projection) -> Baseline:
    projection.take_patch()
    return Baseline(tape, take_checkpoint(cluster, projection, tape).pack(), whatif.make_plan(cluster))
