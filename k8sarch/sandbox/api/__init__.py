"""The interface of the sandboxes for other apps, which import it as `sandboxes`."""

from k8sarch.sandbox.api.clients import (
    disconnect_clients,
    execute,
    execute_in_background,
    get_watched_sandbox,
    is_in_memory,
    is_open,
    load_owner,
    may_drive,
    read,
    take_turn,
    wait_for_undo,
)
from k8sarch.sandbox.api.copies import copy_tape
from k8sarch.sandbox.api.exercises import (
    assess,
    assess_tape,
    collect_tape,
    find_for_exercise,
    get_or_create_for_exercise,
    prepare_cluster,
)
from k8sarch.sandbox.api.experiments import (
    ExperimentState,
    find_job,
    poll_experiment,
    start_design_test,
)
from k8sarch.sandbox.api.faults import apply_fault, has_instructor_command, undo_fault
from k8sarch.sandbox.api.lectures import (
    copy_for_lesson,
    create_for_lecture,
    has_unchanged_copy,
    stop_for_copies,
)
from k8sarch.sandbox.api.lessons import (
    count_lesson_attempts,
    exists_for_lesson,
    find_watched_for_lesson,
    get_or_create_for_lesson,
    has_acted_in_lesson,
    judge_incident,
    list_lesson_sandboxes,
    locate_shape,
    make_chain_cards,
    open_tour_cluster,
    record_tour,
    warm_up,
    watch_task,
)
from k8sarch.sandbox.api.owners import (
    count_data,
    count_in_memory,
    exclude_in_memory,
    export_data,
    filter_untouched_since,
    hand_over,
    has_used_since,
    list_moments_before,
    list_owners_in_memory,
    list_unused_since,
    recheck_watchers,
    remove,
    remove_all,
    remove_all_unloaded,
    remove_moment,
    remove_unloaded,
)
from k8sarch.sandbox.api.positions import (
    Position,
    add_live_state,
    describe_command,
    is_moment,
    list_instructor_commands,
    load_position,
    load_record,
    load_summaries,
    load_tape,
)
from k8sarch.sandbox.engine.actions.class_faults import AppliedFault
from k8sarch.sandbox.engine.core.collector import GC_THRESHOLDS
from k8sarch.sandbox.engine.core.sandbox import FRAME_PERIOD, Sandbox
from k8sarch.sandbox.engine.core.tasks import TaskSpec
from k8sarch.sandbox.engine.jobs import tours
from k8sarch.sandbox.engine.jobs.incidents import IncidentReport
from k8sarch.sandbox.engine.jobs.pool import Job, JobError, JobFailed, ServerBusy, jobs
from k8sarch.sandbox.engine.jobs.questions import Solution, record_cards, record_moment
from k8sarch.sandbox.engine.jobs.trial import Trial
from k8sarch.sandbox.policy import register_policy
from k8sarch.sandbox.projection.commands import is_read_only
from k8sarch.sandbox.storage.quotas import charge_network
