"""The limits of the sandboxes that users or operators meet, with their reasons.

A limit is a size, count, rate or period at which something is refused, cut, expired or deleted. A tuning
value, such as an interval, a speed, or the size of a batch or a cache, belongs beside the code that uses it.

When a learner reaches a limit, the message says what the limit is and what to do. Comments give the units:
real seconds pass on the server's clock, and microseconds on that of a cluster.
"""

from dataclasses import dataclass

from k8sarch.site.limits import CLUSTERS_MAX, FRAMES_A_SECOND, MESSAGE_BYTES_READ_MAX, WEB_BODY_BYTES_MAX

# Computing time

# CPU seconds of one step, without snapshots and garbage collections. Usual steps take 5 ms, and the cost
# meter ends an event after about 0.1 s. So this limit only catches work that the meter has missed.
STEP_SECONDS_MAX = 1.0

# Frames

TIMERS_SHOWN = 24  # rows of timers; those tied to a command come first, the rest is only counted
CROWD_SCENES_MAX = 3  # different scenes that a lecture's pages may open: the instructor's, and the last ones
PRINTED_KEPT = 40  # outputs of kubectl kept for a page that lost its connection; a page shows no more
PRINTED_LENGTH_MAX = 1_000_000  # of one such output, and of all that are kept
ROW_LENGTH_MAX = 600  # of a text in a row of the projection; a name has up to 253

# Sockets

# Unacknowledged messages, after which a page gets a whole projection instead of a backlog.
UNACKED_MESSAGES_MAX = 256
UNACKED_BYTES_MAX = 1024 * 1024
ACK_TIMEOUT = 30.0  # real seconds that a message may stay unacknowledged until its connection is closed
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
MESSAGES_KEPT = 4_000  # of one cluster, while a view shows messages: 20 to 40 s of a quiet one
MESSAGES_SHOWN = 1_500  # of those kept; a view is made from them
MESSAGES_SPEED_MAX = 60  # cluster seconds a second; at a higher speed messages are not recorded
# Real seconds of computing a second for the questions and component views of one sandbox.
QUESTIONS_CPU_SHARE = 0.1
QUESTIONS_CPU_BURST = 1.0  # real seconds of computing that may be used at once
LIFELINES_MAX = 8  # programs in one view of messages
HISTORY_REPLAY_PERIOD = 2.0  # real seconds between two replays of older history in a sandbox
HISTORY_MAX = 20_000  # changes that are replayed at once for a question about older history
REFERENCE_LENGTH_MAX = 600  # a kind, a namespace and a name of 253 letters at most each
GRAPH_BOXES_MAX = 60  # of one ownership graph; the rest is counted in a sentence
GRAPH_MORE_LINES_MAX = 10  # arrows from further owners; Graphviz needs minutes for thousands

# Branches

BRANCHES_MAX = 4  # branches of one sandbox: each keeps a cluster in memory, and four fit below a timeline

# Moving in time

SEEK_MAX = 3_600_000_000  # "run to the next change" gives up after one hour of cluster time (microseconds)
ARRIVAL_MAX = 20.0  # real seconds that a command waits for a seek to end
UNDO_ARRIVAL_MAX = 300.0  # real seconds that an undo waits for its seek
TURN_TIMEOUT = 40_000_000  # microseconds that the clock runs after a move, at most
# Microseconds for which a paused clock runs until kubectl has read something. It takes some milliseconds; the
# connection to a dead API server would take half a minute.
PAUSED_READ_TIMEOUT = 500_000

# Running to the next turning point

# Microseconds that the server looks ahead for the next turning point. It takes about a second of computing.
LOOK_AHEAD_MAX = 600_000_000
# How far the clock of an incident runs by itself until a part is done. The learner may know a faster repair,
# and the time counts for a mark.
INCIDENT_FORECAST_MAX = 60_000_000

# Sandboxes in memory

SANDBOXES_ALIVE_MAX = CLUSTERS_MAX
# Bytes as engine/host/memory.py estimates them. A new cluster has 3 MiB, and one with 880 pods 50 MiB.
CLUSTER_MEMORY_MAX = 128 * 1024 * 1024
NETWORK_MEMORY_MAX = max(200, 2 * CLUSTERS_MAX) * 1024 * 1024  # all sandboxes of its visitors
VISITORS_MEMORY_MAX = 2 * NETWORK_MEMORY_MAX
# real seconds that a full server keeps the place of a page that left, because it may be reloading
PLACE_KEPT = 5.0
QUEUE_MAX = 2_000  # sandboxes of one priority that wait for a place; 500 bytes each
QUEUE_JOIN_TIMEOUT = 10.0  # real seconds that a called page has to join
IDLE_MAX = 1_800  # real seconds without a viewer until a sandbox is unloaded (its tape stays)

# Checkpoints

# all checkpoint files together: about 4,000 sandboxes; the oldest are deleted first
CHECKPOINTS_BYTES_MAX = 2 * 1024 * 1024 * 1024

# What one person can store

SANDBOXES_PER_PERSON = 3  # besides those for the home page and the lessons
COPIES_PER_PERSON = 6  # of each kind: replays of exams, and runs of failure reports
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
# The rule of admission (site/admission.py) divides the following totals.
JOB_SLOTS = 2  # checks that compute at the same time, and as many other jobs; each needs a worker process
JOBS_WAITING_MAX = 40  # not counting checks
JOBS_PER_CLIENT = 5
CHECKS_WAITING_MAX = 400
CHECKS_PER_CLIENT = 40  # a room of visitors may share one address
FINISHED_JOB_TTL = 600.0  # real seconds in which a page may ask for the result of a job
FINISHED_JOBS_MAX = 1000
RUN_FRAMES_MAX = 30  # of the experiment of a slider or a design test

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
