"""All limits of the sandboxes, with their reasons. Tests check each limit and one beyond it.

When a learner reaches a limit, the message says what the limit is and what to do. Comments give the units:
real seconds pass on the server's clock, and microseconds on that of a cluster.
"""

from dataclasses import dataclass
from string import ascii_uppercase

from k8sarch.site.admission import Priority
from k8sarch.site.limits import CLUSTERS_MAX, FRAMES_A_SECOND, MESSAGE_BYTES_READ_MAX, WEB_BODY_BYTES_MAX

# Ticks, and the computing time of each sandbox

FRAME_PERIOD = 0.05  # real seconds: twenty frames a second look smooth, so no frame is ever sent sooner
IDLE_TICK_PERIOD = 0.5  # real seconds between two ticks while all sandboxes are dormant
SLICE = 0.005  # real seconds that one sandbox may compute without a break while others wait
TICK_BUDGET = 0.035  # real seconds of computing in one frame period, for all sandboxes together
# The budget during a failover. If the running clusters need more, their clocks slow down.
TICK_BUDGET_IN_FAILOVER = 0.008
LONG_SLICE = 0.05  # CPU seconds of a slice after which its sandbox rests: a single event can take that long
REST_FACTOR = 4  # times the length of that slice: so one sandbox never takes more than a fifth of a core
# A sandbox is busy for BUSY_DURATION real seconds after a long slice. The busy sandboxes of members also rest
# together, for BUSY_REST_FACTOR times the length of the slice. So they never take more than a third of a
# core, however many there are.
BUSY_REST_FACTOR = 2
BUSY_DURATION = 60.0
# Real seconds after a long slice in which no cluster computes. A request needs several loop iterations.
PAUSE_AFTER_LONG_SLICE = 0.02
# The part of a core for the requests and long slices of one account (see engine/core/cpu_shares.py), and for
# those of all visitors who are in no class. Each may use CPU_BURST seconds at once.
CPU_SHARE = 0.25
VISITORS_CPU_SHARE = 0.5
CPU_BURST = 0.5
REQUEST_COST = 0.002  # seconds that each request of a page is charged for its queries and its reply
TICK_WEIGHT = 3  # a priority gets this many times as much of TICK_BUDGET as the next, so that no clock stops
# CPU seconds of one step, without snapshots and garbage collections. Usual steps take 5 ms, and the cost
# meter ends an event after about 0.1 s. So this limit only catches work that the meter has missed.
STEP_SECONDS_MAX = 1.0
REPORT_AFTER = 10.0  # real seconds in one step after which the process counts as stuck, should it then die
BEHIND_MAX = 0.5  # real seconds of backlog after which the clock slows down instead of catching up
SPEEDS = (0.1, 0.5, 1, 10, 60, 300, 1000)  # cluster seconds per real second
RESTART_DELAY = 1.0  # real seconds until the clock task restarts after an error

# Many clusters at once

# Clusters that run in every tick; if there are more, the quiet ones take turns. A turn costs as much as a
# third of a second of a quiet cluster, because the processor's caches have none of its data.
CROWD_SIZE = 10
# The most ticks between two turns of a quiet cluster in a crowd or a failover. This is usually one second.
QUIET_TURN_MAX = 20
FAST_FRAME_MAX = 4  # in a crowd, a fast cluster gets a frame at least every fourth tick
QUIET_AFTER = 1.0  # real seconds after its last command until a cluster counts as quiet
QUIET_CHECK_TURNS = 4  # in a crowd, the timers and the task of a quiet cluster are checked every fourth turn

# Frames

STILL_PERIOD = 0.5  # real seconds between frames in which only the clock has moved
TIMERS_PERIOD = 0.4  # real seconds between two updates of a sandbox's timers
TIMERS_SHOWN = 24  # rows of timers; those tied to a command come first, the rest is only counted
MINOR_CHANGE_PERIOD = 1.0  # real seconds that minor changes may wait for others on the map
ROUTINE_PERIOD = 2.0  # real seconds that rates and lease renewals may wait; the page runs its own clock
# Real seconds after a frame in which served visitors wait. The shop has two a second, so they come in pairs.
VISITORS_PERIOD = 0.8
CROWD_PERIOD = 0.25  # real seconds between two frames for the hundreds of pages that follow a lecture
CROWD_SCENES_MAX = 3  # different scenes that these pages may open: the instructor's, and the last ones
HIDDEN_PERIOD = 5.0  # real seconds between two frames for a hidden tab
KEPT_ROWS_MAX = 2_000  # changes of rows kept for a page that lost its connection
KEPT_SECONDS = 120.0  # and for how long
PRINTED_KEPT = 40  # outputs of kubectl kept for such a page; a page shows no more
PRINTED_LENGTH_MAX = 1_000_000  # of one such output, and of all that are kept
ROW_LENGTH_MAX = 600  # of a text in a row of the projection; a name has up to 253

# Sockets

# Unacknowledged messages, after which a page gets a whole projection instead of a backlog.
UNACKED_MESSAGES_MAX = 256
UNACKED_BYTES_MAX = 1024 * 1024
ACK_TIMEOUT = 30.0  # real seconds that a message may stay unacknowledged until its connection is closed
# Acknowledgements wait behind a request. If it takes longer than this (real seconds), that time starts again.
SLOW_ANSWER = 1.0
BEAT_PERIOD = 3.0  # real seconds of silence on a socket before a heartbeat; a page gives up after eight
ACCEPT_WAIT_MAX = 30.0  # real seconds in which a socket gets heartbeats while it waits to be served
EARLY_BYTES_MAX = 4_096  # a waiting socket may send this much; a page only says hello
SOCKETS_PER_SANDBOX = 40  # its owner and a team of instructors; a lecture has a limit of its own
SOCKETS_PER_PERSON = 5

# Requests of a page

MESSAGE_BYTES_MAX = 64 * 1024  # one WebSocket message from a page; the longest real one is a kubectl command
LINE_LENGTH_MAX = 2_000  # one typed command
ACTION_LENGTH_MAX = 300  # what a page says that its user did
MANIFEST_LENGTH_MAX = 32_000  # a whole tutorial application; its YAML is read in 40 ms
MANIFEST_LINE_MAX = 2 * MANIFEST_LENGTH_MAX  # the same as a command, in which JSON escapes some characters
COMMANDS_PER_SECOND = 20  # nobody clicks faster; a script should use the API
COMMANDS_BURST = 60
READS_PER_SECOND = 4  # requests of a drawer; an open one sends two a second while the clock runs
READS_BURST = 12
ACKS_PER_SECOND = 20  # acknowledgements; a page sends one every few seconds
ACKS_BURST = 60
START_OVER_PERIOD = 1.0  # real seconds between two restarts of one sandbox: each leaves a cluster to free

# Questions, scenes and views of messages

ANSWER_COST_MAX = 150_000  # units of the cost meter for one question, record or component view
VIEW_PERIOD = 0.25  # real seconds between two updates of a scene or a view of messages
MESSAGES_KEPT = 4_000  # of one cluster, while a view shows messages: 20 to 40 s of a quiet one
MESSAGES_SHOWN = 1_500  # of those kept; a view is made from them
MESSAGES_REPLAY_WINDOW = 10_000_000  # microseconds before a view was opened whose messages are replayed
MESSAGES_SPEED_MAX = 60  # cluster seconds a second; at a higher speed messages are not recorded
# Real seconds of computing a second for the questions and component views of one sandbox.
QUESTIONS_CPU_SHARE = 0.1
QUESTIONS_CPU_BURST = 1.0  # real seconds of computing that may be used at once
LIFELINES_MAX = 8  # programs in one view of messages
VIEWS_BUDGET = 0.008  # real seconds of a tick's computing for all these views together
HISTORY_REPLAY_PERIOD = 2.0  # real seconds between two replays of older history in a sandbox
HISTORY_MAX = 20_000  # changes that are replayed at once for a question about older history
REFERENCE_LENGTH_MAX = 600  # a kind, a namespace and a name of 253 letters at most each
GRAPH_BOXES_MAX = 60  # of one ownership graph; the rest is counted in a sentence
GRAPH_MORE_LINES_MAX = 10  # arrows from further owners; Graphviz needs minutes for thousands

# Branches and snapshots

BRANCHES_MAX = 4  # branches of one sandbox: each keeps a cluster in memory, and four fit below a timeline
BRANCH_LETTERS = tuple(ascii_uppercase)
SNAPSHOTS_MAX = 160  # snapshots of one branch: a little more than a busy hour
SNAPSHOT_SPACING = 14_000  # work (estimate_work) between two snapshots: about 0.1 s of computing to replay
# Snapshots up to twice this size have that spacing. It grows with the size, because a snapshot of a cluster
# with 880 pods takes a third of a second.
SNAPSHOT_USUAL_BYTES = 512 * 1024
SNAPSHOT_LARGE_BYTES = 2 * 1024 * 1024  # about 400 pods; copying such a cluster takes 0.2 s
SNAPSHOTS_BYTES_MAX = 256 * 1024 * 1024  # all snapshots in the memory of this process
# snapshots compressed in a second at most; a hundred clusters at x1 take one in that time
SNAPSHOTS_PACKED_PER_SECOND = 2

# Moving in time

# Microseconds of cluster time after which a new sandbox opens, so that it has a running shop. The spec of an
# incident can ask for more.
WARM_UP = 30_000_000
SEEK_MAX = 3_600_000_000  # "run to the next change" gives up after one hour of cluster time (microseconds)
ARRIVAL_MAX = 20.0  # real seconds that a command waits for a seek to end
UNDO_ARRIVAL_MAX = 300.0  # real seconds that undoing a class fault waits for a seek; no user is waiting
TURN_TIMEOUT = 40_000_000  # microseconds that the clock runs after a move, at most
# Microseconds for which a paused clock runs until kubectl has read something. It takes some milliseconds; the
# connection to a dead API server would take half a minute.
PAUSED_READ_TIMEOUT = 500_000
FIRST_COMMAND_STEP = 30_000_000  # the experiment on the home page begins at a multiple of these microseconds

# Running to the next turning point

# Turning points: the cluster runs to the next one in this many real seconds, and shows the last microseconds
# before it at less than normal speed. With 0 it jumps there, for people who want to see little motion.
APPROACH_SECONDS = (4, 2, 0)
SLOW_MOTION_SPAN = 1_000_000  # microseconds before a turning point
SLOW_SPEED = 2 / 3  # cluster seconds per real second
SLOWER_SPEED = 1 / 6
SHOWN_SPEED_MAX = 10  # cluster seconds a second; nobody could follow a message at a higher speed
# Microseconds that the server looks ahead for the next turning point. It takes about a second of computing.
LOOK_AHEAD_MAX = 600_000_000
FIRST_FORECAST_AFTER = 5_000_000  # microseconds after which it first checks whether a part of a task is done
# The look-ahead records its way (timeline/stretch.py), up to this size, and up to this many units of the cost
# meter between two snapshots.
STRETCH_BYTES_MAX = 12 * 1024 * 1024
STRETCH_REPLAY_COST_MAX = 150_000
# Samples are at least SAMPLE_SPACING microseconds apart. In a long stretch, a page gets a new one at least
# SAMPLES_PER_STRETCH times, which is about as often as from a running cluster.
SAMPLE_SPACING = 4_000_000
SAMPLES_PER_STRETCH = 12
SLOW_MOTION_SAMPLES = 6
RESTORE_WORK = SNAPSHOT_SPACING // 5  # work that takes as long as replacing a cluster by a snapshot
# How far the clock of an incident runs by itself until a part is done. The learner may know a faster repair,
# and the time counts for a mark.
INCIDENT_FORECAST_MAX = 60_000_000

# The cache of stretches and of the results of jobs (storage/cache.py)

CACHE_MEMORY_BYTES_MAX = 256 * 1024 * 1024
CACHE_DISK_BYTES_MAX = 1024 * 1024 * 1024
DISK_RESERVE = 1024 * 1024 * 1024  # free bytes that the cache leaves to the database

# Garbage collection

# New objects between two collections. Python's collector finds next to nothing in a cluster. Checking 20,000
# objects takes 25 ms and 2,500 take 3 ms, with the same total. Older objects are left to collector.py.
GC_THRESHOLDS = (2_500, 40, 100)  # so no automatic collection checks much more than 100,000 objects
# Real seconds between two full collections, by the highest priority that is being served.
FULL_COLLECTION_PERIODS = {
    Priority.EXAM: 12 * 3600,
    Priority.INSTRUCTOR: 4 * 3600,
    Priority.MEMBER: 4 * 3600,
    Priority.VISITOR: 3600,
}
# Real seconds after which a closed sandbox is freed without a collection. Requests that wait for the database
# may still use it until then.
DISPOSED_AFTER = 5.0
DISPOSE_INTERVAL = 0.01  # real seconds between freeing two clusters; a large one takes a tenth of a second

# Sandboxes in memory

SANDBOXES_ALIVE_MAX = CLUSTERS_MAX
# Bytes as engine/host/memory.py estimates them. A new cluster has 3 MiB, and one with 880 pods 50 MiB.
CLUSTER_MEMORY_MAX = 128 * 1024 * 1024
SANDBOX_MEMORY_KEPT = 100 * 1024 * 1024  # with more, the ends of other branches are replayed when needed
NETWORK_MEMORY_MAX = max(200, 2 * CLUSTERS_MAX) * 1024 * 1024  # all sandboxes of its visitors
VISITORS_MEMORY_MAX = 2 * NETWORK_MEMORY_MAX
# real seconds that a full server keeps the place of a page that left, because it may be reloading
PLACE_KEPT = 5.0
QUEUE_MAX = 2_000  # sandboxes of one priority that wait for a place; 500 bytes each
QUEUE_JOIN_TIMEOUT = 10.0  # real seconds that a called page has to join
IDLE_MAX = 1_800  # real seconds without a viewer until a sandbox is unloaded (its tape stays)
UNUSED_MAX = 40  # sandboxes without a viewer that stay in memory; a busy one takes about 25 MiB
# real seconds without a viewer in which that limit does not apply: a class may be reloading
UNUSED_GRACE_PERIOD = 60.0
TEMPLATES_KEPT = 24  # warmed-up clusters kept for cloning, one for each spec
# Recorded changes in all of them together: about 100 MB. Most have a few hundred, but the cluster of an
# uploaded tape can have thousands.
TEMPLATES_CHANGES = 30_000

# Saving clocks and checkpoints

CLOCK_PERIOD = 1.0  # real seconds between two saves of the clocks
DORMANT_SAVE_PERIOD = 10.0  # real seconds between two saves of a dormant sandbox
CHECKPOINT_PERIOD = 30.0  # real seconds between two checkpoints of a sandbox, at least
# Work (estimate_work) between them, which is done again after a crash: a minute of a quiet cluster. A
# checkpoint is also a snapshot, so with this spacing a crowd needs no others.
CHECKPOINT_WORK = SNAPSHOT_SPACING * 3 // 4
# With more sandboxes than this, each gets its checkpoints sooner, because a failover replays all of them.
CHECKPOINTS_SOONER_FROM = 50
CHECKPOINTS_PER_SECOND = 4  # each takes 30 ms of computing
# The newest changes, which a checkpoint has even if they are routine: a minute of a quiet cluster.
CHECKPOINT_ROUTINE_KEPT = 250
# all checkpoint files together: about 4,000 sandboxes; the oldest are deleted first
CHECKPOINTS_BYTES_MAX = 2 * 1024 * 1024 * 1024
# after a restart: microseconds to run at most, up to the last change that a page has shown
CATCH_UP_MAX = 600_000_000
# CPU seconds that catching up may take; not real seconds, as the machine may be busy.
CATCH_UP_CPU_SECONDS_MAX = 0.25

# What one person can store

SANDBOXES_PER_PERSON = 3  # besides those for the home page and the lessons
COPIES_PER_PERSON = 6  # of each kind; a helper has one for each learner helped in a quarter of an hour
EXERCISES_KEPT = 32  # sandboxes of exercises that one person has; twice those of an exam
TAPE_LINES_MAX = 2_000  # so that replaying a tape stays quick; after that the learner has to start over
VISITOR_COMMANDS_MAX = 5_000  # in all clusters of a visitor who is in no class: 10 MB at most
VISITOR_ATTEMPTS_MAX = 10  # earlier attempts that are kept for each cluster of such a visitor
# Limits for members of a class and people with an account: a hundred times what the whole course takes. A
# script would fill the disk otherwise.
MEMBER_COMMANDS_MAX = 20_000
MEMBER_ATTEMPTS_MAX = 200
# Characters of commands longer than LINE_LENGTH_MAX, in all clusters of one person. The definitions of
# Argo CD have 0.6 million.
MANIFESTS_TOTAL_LENGTH_MAX = 12_000_000
BRANCHES_PER_ATTEMPT = 100  # branches between two restarts, including dropped ones, whose commands stay
# Characters of whole tapes in the export of a person's data. Each branch repeats the commands before its
# fork, so further branches list only their own.
EXPORTED_TAPES_LENGTH_MAX = 4_000_000

# What the visitors of one network can store in a day, whatever their cookies. Members of a class and people
# with an account do not count. One network needs over a month to reach a limit for all visitors.

# Bytes of tapes and links. Short commands have as much again, so that uploads do not keep others from typing.
NETWORK_BYTES_PER_DAY = 10 * 1024 * 1024
COMMAND_ROW_BYTES = 50  # what a command takes besides its text
NETWORK_MOMENTS_PER_DAY = 200
NETWORK_LEARNERS_PER_DAY = 1_000  # new visitors who begin a lesson: two lecture halls

# Moments

MOMENTS_PER_PERSON = 100  # a moment takes 10 to 100 kB of the database
MOMENTS_PER_DAY = 40  # for one person, in 24 hours
MOMENTS_MAX = 20_000  # for all people, so that many new browsers cannot fill the disk
MOMENTS_BYTES_MAX = 2 * 1024 * 1024 * 1024  # for all people: 20,000 ordinary moments
VISITORS_MOMENTS_SHARE = 0.5  # visitors who are in no class can use this part of the two limits above
MOMENT_BYTES_MAX = 512 * 1024  # the content of one moment, compressed; and its tape
MOMENT_JSON_BYTES_MAX = 8 * 1024 * 1024  # the same content as JSON, which each visit of its link parses
MOMENT_ANSWERS_MAX = 1_500  # questions whose answers are saved with a moment
MOMENT_ANSWERS_SECONDS = 3.0  # CPU seconds for these answers; an ordinary cluster takes less than one
MOMENT_QUEUE_TIMEOUT = 20.0  # real seconds that a visitor's moment waits for others
RECORDED_POINTS = 16  # turning points before a moment that its embed plays; twice as many in all
MOMENT_COMMANDS_MAX = 20  # commands whose consequences are saved with a moment, the latest ones

# Uploaded tapes

TAPE_FILE_BYTES_MAX = 1024 * 1024  # an uploaded tape file
TAPE_FILE_LINE_BYTES_MAX = 256 * 1024  # one line of it
TAPE_FILE_INSTANT_MAX = 24 * 3_600_000_000  # a day of cluster time (microseconds)

# Jobs (engine/jobs/pool.py)

JOB_CPU_SECONDS_MAX = 60.0  # an hour of a cluster with 3+4 machines takes three or four, and most checks one
# Real seconds, for a job that hangs without computing. It is long, because the server may be busy.
JOB_TIMEOUT = 600.0
JOB_MEMORY_MAX = 768 * 1024 * 1024  # bytes of a worker process, on Linux; a new one takes a tenth
JOB_NICENESS = 5  # of a worker process, so that live clusters go first
# The rule of admission (site/admission.py) divides the following totals.
JOB_SLOTS = 2  # checks that compute at the same time, and as many other jobs; each needs a worker process
JOBS_WAITING_MAX = 40  # not counting checks
JOBS_PER_CLIENT = 5
CHECKS_WAITING_MAX = 400
CHECKS_PER_CLIENT = 40  # a room of visitors may share one address
FINISHED_JOB_TTL = 600.0  # real seconds in which a page may ask for the result of a job
FINISHED_JOBS_MAX = 1000
RUN_FRAMES_MAX = 30  # of the experiment of a slider or a design test
SLIDER_TIMEOUT = 0.4  # real seconds that a request waits for an experiment before it shows the progress
JOB_REQUEST_TIMEOUT = 5.0  # real seconds that a request waits for another job before it shows the progress
# Microseconds of cluster time between the last command and the start of a failure report. This gives the
# command time to take effect, even if the clock is paused.
REPORT_SETTLING_TIME = 30_000_000

# The Kubernetes API of the gateway

API_BODY_BYTES_MAX = 3 * 1024 * 1024  # upstream's own limit for a request
API_ANSWER_BYTES_MAX = 32 * 1024 * 1024  # one list; twice what etcd takes of large objects
API_DEPTH_MAX = 64  # deeper than any Kubernetes object; deeply nested values can crash parsers
API_NODES_MAX = 100_000  # values in one body
API_CALLS_MAX = 200  # calls that wait for their responses
API_WATCHES_MAX = 200  # counted apart, so that open watches do not keep out other calls
API_SOCKETS_MAX = 50  # WebSockets of `kubectl exec`

# Programs outside the site that use one sandbox, such as kubectl

CLIENT_KEYS_MAX = 3  # keys of one sandbox
CLIENT_KEY_HOURS = 8  # a working day; after that, people connect again
CLIENT_BODY_BYTES_MAX = 1024 * 1024  # one request; the largest definition of Argo CD has a third of it
CLIENT_LINE_MAX = 2 * CLIENT_BODY_BYTES_MAX  # the same as a command, in which JSON escapes some characters
CLIENT_NODES_MAX = 30_000  # values in one request: a definition with so many takes 0.1 s of computing
CLIENT_CALLS_MAX = 20  # calls that wait for their responses
CLIENT_WATCHES_MAX = 20  # a dashboard in a terminal opens ten
CLIENT_SOCKETS_MAX = 5
# Frames in the WebSocket of one `kubectl port-forward`. A connection takes about six. One message can have
# 10,000 frames, which would block the server.
TUNNEL_FRAMES_PER_SECOND = 200
TUNNEL_FRAMES_BURST = 1_000
CLIENT_WATCH_MAX = 3_600.0  # real seconds until a watch ends; clients then open another
# Microseconds of cluster time in which an API server has to answer a read: as long as kubectl waits for a
# connection
CLIENT_READ_TIMEOUT = 30_000_000

# The web server must let through what a page may send.
assert FRAMES_A_SECOND >= COMMANDS_PER_SECOND + ACKS_PER_SECOND
assert MESSAGE_BYTES_READ_MAX >= 2 * MESSAGE_BYTES_MAX
assert max(TAPE_FILE_BYTES_MAX, CLIENT_BODY_BYTES_MAX) < WEB_BODY_BYTES_MAX


@dataclass(slots=True)
class Budget:
    """A budget of computing time: `rate` real seconds each second, `burst` at most."""

    rate: float
    burst: float
    spent: float = 0.0
    updated_at: float = 0.0  # real clock

    def has_room(self, now: float) -> bool:
        """Whether some of the budget is left at the real time `now` (seconds)."""
        self.spent = max(0.0, self.spent - (now - self.updated_at) * self.rate)
        self.updated_at = now
        return self.spent < self.burst

    def delay(self, now: float) -> float:
        """Return the seconds from the real time `now` until some of the budget is left."""
        return 0.0 if self.has_room(now) else (self.spent - self.burst) / self.rate

    def spend(self, seconds: float) -> None:
        self.spent += seconds


def create_questions_budget() -> Budget:
    return Budget(QUESTIONS_CPU_SHARE, QUESTIONS_CPU_BURST)


def find_size_problem(value: object, nodes_max: int = API_NODES_MAX) -> str:
    """Return how a JSON value exceeds the limits of size and depth, as the end of a sentence, or ""."""
    count, level = 0, [value]
    for _ in range(API_DEPTH_MAX + 1):
        count += len(level)
        if count > nodes_max:
            return f"has more than {nodes_max} values"
        level = [
            inner
            for outer in level
            if isinstance(outer, dict | list)
            for inner in (outer.values() if isinstance(outer, dict) else outer)
        ]
        if not level:
            return ""
    return f"is nested more than {API_DEPTH_MAX} deep"
