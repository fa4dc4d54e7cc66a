"""The limits of lessons and classes that users or operators meet, each with its reason.

A limit is a size, count, rate or period at which something is refused, cut, expired or deleted. A tuning
value, such as an interval, a speed, or the size of a batch or a cache, belongs beside the code that uses it.

Durations are in real time, unless their description says cluster time.
"""

from k8sarch.site.limits import CLUSTERS_MAX

# Classes and their members

LEARNERS_MAX = 1_000
"""Learners in one class: a large first-year course. `CLUSTERS_MAX` limits how many work at the same time."""

GROUPS_MAX = 60
"""Groups of one class, so that they fit into a menu."""

INSTRUCTORS_MAX = GROUPS_MAX + 20
"""The team of one class: a tutor for each group, and some more."""

LINK_DAYS = 14
"""How long a one-time link works: it may be sent a week before the term, and read a week late."""

ROSTER_BYTES_MAX = 1024 * 1024
"""Size of a roster file. An export from an LMS also has a column for each grade."""

ROSTER_LINES_MAX = 4 * LEARNERS_MAX
"""Lines of a roster file, and addresses in it. Spreadsheets append empty rows, and exports repeat
addresses."""

ROSTER_COLUMNS_MAX = 1000
"""Columns of a roster file."""

PEOPLE_SELECTED_MAX = 500
"""Learners that can be selected for removal at once. Django accepts a form with up to 1,000 fields."""

MERGE_CHOICES_SHOWN = 20
"""Learners that are offered for a merge. A search finds the others."""

CLASSES_MAX = 50
"""Classes of one instructor."""

# Joining a class

JOIN_TRIES_MAX = 10
"""Wrong join codes that one browser may send in `JOIN_WINDOW_SECONDS`."""

JOIN_WINDOW_SECONDS = 600
"""How long a wrong join code counts."""

JOIN_NETWORK_TRIES_MAX = 1_200
"""Wrong join codes that one network may send in `JOIN_WINDOW_SECONDS`. A class shares one network, and this
allows each learner of a full lecture hall three typing errors."""

JOIN_FAILURES_PER_HOUR = 100_000
"""Wrong join codes from all networks together. At this rate, guessing a code of 40 bits takes years. One
network alone stays far below, so it cannot lock out the others."""

UNLOCKED_HOURS = 2
"""For how long an instructor lifts the limits on wrong codes for one class. A thousand guesses a second find
its join code in that time with a chance of one in 150,000."""

JOINING_HOURS = (2, 8, 24, 7 * 24)
"""For how many hours joining can be opened: a lesson, a day at school, a day and night, a week."""

# Signing in

PASSWORD_MAILS_MAX = 5
"""Password links sent within `PASSWORD_MAIL_WINDOW_SECONDS` for one network, and to one e-mail address. This
keeps others from flooding a mailbox."""

PASSWORD_MAIL_WINDOW_SECONDS = 3600
"""How long a password link counts towards that limit."""

SIGN_IN_SECONDS = 600
"""The time to finish a sign-in at an identity provider, and to connect one after signing in."""

SIGN_IN_URL_CHARACTERS_MAX = 500
"""Length of the URL that follows a sign-in at an identity provider. It is kept in a cookie."""

PROVIDER_PAUSE_SECONDS = 15
"""After a timeout, sign-ins fail at once for this long. Otherwise a class would queue for its timeouts."""

PROVIDER_SESSION_DAYS = 14
"""After this time the provider is asked again, so somebody who has left the school loses access."""

FAILED_SIGN_INS_MAX = 10_000
"""Failed sign-ins that are kept: more than the server can check in the 15 minutes for which they count. Each
takes up to 2 kB."""

# Lessons and what learners do in them

TRIES_KEPT = 10
"""Wrong tries of one learner at one question that are stored, and as many reviews of it."""

TRY_CHARACTERS_MAX = 300
"""The length of a stored wrong answer."""

TRY_SECONDS_MAX = 30 * 60
"""A try that took longer includes a break, so its time is not stored."""

REVIEWS_PER_DAY = 6
"""How many questions a learner reviews in one day, in about two minutes. Further questions wait."""

ACTIONS_KEPT = 40
"""Latest actions kept for each learner. The rules in `learning/needs.py` read them, and a console lists
them."""

ACTIONS_WAITING_MAX = 2_000
"""Actions that wait to be written. If the disk stalls, the oldest are dropped, so memory stays bounded."""

ACTION_CHARACTERS_MAX = 160
"""Length of an action's target or kubectl line. Longer text, such as a manifest, is cut."""

TOUR_STEP_SECONDS_MAX = 90
"""The most that one step of a tour adds to the time in a lesson."""

HINT_WAIT_SECONDS = 60
"""After this time the next hint opens even if the learner did not look at what the last one asked for."""

LESSON_CHARACTERS_MAX = 200_000
"""Length of the file of a lesson or an exercise."""

SLIDER_POSITIONS_MAX = 25
"""Positions of one slider. Each is a run of the simulation that any visitor can ask for."""

YAML_DEPTH_MAX = 16
"""Nesting in a fence or in front matter. Ours needs four levels, and PyYAML composes recursively."""

# Instructors' exercises

EXERCISE_BYTES_MAX = 50_000
"""Size of an instructor's exercise. It fits into a form, and is several times our longest."""

EXERCISE_COMMAND_MAX = 8_000
"""Characters of one command in an exercise."""

EXERCISE_ENTRIES_MAX = 100
"""Entries of one list or mapping in an exercise."""

EXERCISE_VALUES_MAX = 20_000
"""Characters that the placeholders of a variant stand for, together."""

EXERCISE_CELLS_MAX = 5_000
"""Cells that the tables in one text of an exercise could have."""

EXERCISE_SECONDS_MAX = 900
"""Cluster time for which a solution or the checks may wait."""

EXERCISE_READING_MAX = 3.0
"""CPU seconds for reading all variants. Ours need less than a tenth of a second."""

EXERCISE_VERSIONS_MAX = 100
"""Versions of one exercise."""

EXERCISES_PER_AUTHOR = 200
"""Exercises of one instructor."""

# Exams

EXTRA_MINUTES_MAX = 600
"""Extra time for one learner in an exam."""

EXAM_TASKS_MAX = 16
"""Tasks for one learner, as in a mock exam."""

EXAM_POOL_MAX = 40
"""Exercises in the pool of an exam. Each variant of each takes some seconds to prove."""

EXAM_QUESTIONS_MAX = 50
"""Questions for one learner, and also the instructor's own questions in one exam."""

EXAM_TASK_WEIGHT_MAX = 100
"""How many questions one task of an exam can be worth."""

EXAM_WRITERS_MAX = max(1, CLUSTERS_MAX * 9 // 10)
"""Learners who can work on the tasks of an exam at the same time. Only the task that is open keeps its
cluster running, so each needs one place. The other places are for changing tasks, and for the instructors."""

EXAM_ATTEMPTS_MAX = 5
"""Sittings that an exam can allow one learner."""

EXAM_MINUTES_MAX = 24 * 60
"""The longest time limit of an exam."""

EXAM_COMMANDS_SHOWN = 200
"""Latest commands of a task on the page with a learner's work. The tape has all."""

EXAM_ENTRY_TRIES_MAX = 10
"""Wrong start codes and changes of device of one learner in `EXAM_ENTRY_WINDOW_SECONDS`."""

EXAM_ENTRY_WINDOW_SECONDS = 300
"""How long such a try counts."""

DEVICE_USES_MAX = 50
"""Records of a sitting after which further addresses and browsers of the same device are left out."""

# Terms and grades

TERM_GRACE_DAYS = 30
"""For retention, a term runs this long after its last date, while it is being graded."""

ASSIGNMENTS_MAX = 250
"""Assignments of one class: more than the course has lessons and exercises."""

WEEKS_MAX = 60
"""Weeks of one class: more than a year."""

WEEK_QUESTIONS_MAX = 30
"""Prepared questions of one week: one for every three minutes of a class."""

POINTS_MAX = 1_000
"""Points of one assignment."""

DUE_DAYS_MAX = 730
"""How far ahead a due date may be. A later one is probably a typing error."""

SCORE_FEEDBACK_MAX = 50
"""Changes of one score, and also comments on it."""

GRADED_CLASSES_SHOWN = 10
"""Classes on the page with a learner's points."""

# The console and its wall

WALL_MESSAGE_CHARACTERS_MAX = 100
"""Size of a message from a console. It only acknowledges an update or selects a learner."""

WALL_ACKNOWLEDGE_SECONDS = 60
"""A console that acknowledges nothing for this long is disconnected. Its page reconnects by itself."""

NOTES_MAX = 100
"""Notes about one learner. Nobody would read more."""

NOTE_CHARACTERS_MAX = 1_000
"""Length of a note; the database column is as long."""

HANDS_SHOWN = 3
"""Raised hands beside the picture or the wall, the oldest first. The console counts the others."""

# Lectures

FOLLOWERS_MAX = LEARNERS_MAX + 200
"""Pages that show the cluster of one lecture. Some learners have a phone and a laptop."""

SLIDE_OUTPUT_MAX = 4_000
"""Characters of terminal output on a slide: more than fits on a projector."""

# The class bar, hands and offers

CLASS_BARS_PER_BROWSER = 20
"""Open pages of one browser that show the class bar. Each is rendered again for every message to the
class."""

OFFERS_READ_MAX = 20
"""Offers that can wait for one learner."""

CLASS_OFFERS_READ_MAX = 500
"""Latest offers of a class that are searched for open ones: a few for each learner."""

OFFER_LIFETIME_SECONDS = 12 * 3600
"""Older offers are no longer shown to learners: they belong to yesterday's class."""

OFFER_CHARACTERS_MAX = 500
"""Text that goes with an offer: a few sentences."""

HANDS_PER_HOUR = 60
"""Raised hands of one member. One a minute is a held key, not a question."""

OFFERS_PER_HOUR = 120
"""Offers to one member, or to a whole class. Nobody reads more than two a minute."""

CHOICES_MAX = 5
"""Choices in a question to the class."""

CHOICE_CHARACTERS_MAX = 200
"""Length of one choice."""

# Faults for a whole class

CLASS_FAULTS_MAX = 200
"""Class faults of one class: one every ten minutes of a whole term. A new one deletes the oldest."""

# Sessions

SESSION_IDLE_SECONDS = 1800
"""A session ends after this long without a console and a projector. A break is shorter."""

SESSIONS_MAX = 60
"""Sessions of one class: a year of weekly lessons. A new one deletes the oldest."""

SESSION_EVENTS_MAX = 500
"""Events of one kind that a session saves or lists, so that a held button does not fill the disk."""

# Rehearsals

REHEARSAL_LEARNERS_MAX = max(1, min(100, CLUSTERS_MAX // 2))
"""Simulated learners in all rehearsals of a server. Each has a cluster like a real one, so they leave half of
the places to people."""

REHEARSALS_AT_ONCE = 3
"""Rehearsals on one server, so that they do not disturb a real lesson."""

REHEARSAL_SECONDS_MAX = 1800.0
"""Simulated learners leave after half an hour, in case somebody forgot them."""

# Visitors without a class

VISITOR_IDLE_SECONDS = 3600
"""How long a visitor's cluster without commands is kept after its last use."""

VISITORS_MAX = 50_000
"""Visitors without a class whose data is kept. Beyond this, those who did least are deleted."""

VISITORS_BYTES_MAX = 1024 * 1024 * 1024
"""Bytes of commands and permalinks that all visitors together may keep. Most keep a few kilobytes. Beyond
this, the largest sandboxes and links are deleted."""

VISITORS_LINKS_MAX = 8_000
"""Links to moments that all visitors together may keep. They can create up to 10,000, so there is always room
for new ones."""

# Learning management systems

LMS_RESPONSE_BYTES_MAX = 2 * 1024 * 1024
"""Size of one response from an LMS."""

LMS_PAGES_MAX = 30
"""Pages of a roster, or of a list of line items. Canvas lists 50 people a page, so a full class takes 21."""

LMS_LOGIN_SECONDS = 600
"""The longest time from the start of a launch until the LMS has sent its token."""

LMS_TICKET_SECONDS = 3600
"""How long the picker works, and the button that opens a launch in a new window."""

LMS_CLOCK_SKEW_SECONDS = 60
"""How far the clock of an LMS may differ from ours when its token is checked."""

LMS_OWN_KEYS_MAX = 5
"""Keys that this site publishes. Each one makes the key set slower to serve."""

LMS_IDLE_DAYS = 30
"""After this long without a visit, the roster of a class is read only on request."""

# The operators' page

PROCESSES_LISTED_MAX = 48
"""Processes on the operators' page. It counts the others."""

CLASSES_LISTED_MAX = 10
"""Classes of one process on the operators' page. It counts the others."""
