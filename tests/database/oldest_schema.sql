-- The tables of a new SQLite database of the oldest supported commit (k8sarch/database/schema.py).
CREATE TABLE "account_emailaddress" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "verified" bool NOT NULL, "primary" bool NOT NULL, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "email" varchar(254) NOT NULL);
CREATE TABLE "account_emailconfirmation" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "created" datetime NOT NULL, "sent" datetime NULL, "key" varchar(64) NOT NULL UNIQUE, "email_address_id" integer NOT NULL REFERENCES "account_emailaddress" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "auth_group" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "name" varchar(150) NOT NULL UNIQUE);
CREATE TABLE "auth_group_permissions" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "group_id" integer NOT NULL REFERENCES "auth_group" ("id") DEFERRABLE INITIALLY DEFERRED, "permission_id" integer NOT NULL REFERENCES "auth_permission" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "auth_permission" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "content_type_id" integer NOT NULL REFERENCES "django_content_type" ("id") DEFERRABLE INITIALLY DEFERRED, "codename" varchar(100) NOT NULL, "name" varchar(255) NOT NULL);
CREATE TABLE "auth_user" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "password" varchar(128) NOT NULL, "last_login" datetime NULL, "is_superuser" bool NOT NULL, "username" varchar(150) NOT NULL UNIQUE, "last_name" varchar(150) NOT NULL, "email" varchar(254) NOT NULL, "is_staff" bool NOT NULL, "is_active" bool NOT NULL, "date_joined" datetime NOT NULL, "first_name" varchar(150) NOT NULL);
CREATE TABLE "auth_user_groups" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "group_id" integer NOT NULL REFERENCES "auth_group" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "auth_user_user_permissions" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "permission_id" integer NOT NULL REFERENCES "auth_permission" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "axes_accessattempt" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "user_agent" varchar(255) NOT NULL, "ip_address" char(39) NULL, "username" varchar(255) NULL, "http_accept" varchar(1025) NOT NULL, "path_info" varchar(255) NOT NULL, "attempt_time" datetime NOT NULL, "get_data" text NOT NULL, "post_data" text NOT NULL, "failures_since_start" integer unsigned NOT NULL CHECK ("failures_since_start" >= 0));
CREATE TABLE "axes_accessattemptexpiration" ("access_attempt_id" integer NOT NULL PRIMARY KEY REFERENCES "axes_accessattempt" ("id") DEFERRABLE INITIALLY DEFERRED, "expires_at" datetime NOT NULL);
CREATE TABLE "axes_accessfailurelog" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "user_agent" varchar(255) NOT NULL, "ip_address" char(39) NULL, "username" varchar(255) NULL, "http_accept" varchar(1025) NOT NULL, "path_info" varchar(255) NOT NULL, "attempt_time" datetime NOT NULL, "locked_out" bool NOT NULL);
CREATE TABLE "axes_accesslog" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "user_agent" varchar(255) NOT NULL, "ip_address" char(39) NULL, "username" varchar(255) NULL, "http_accept" varchar(1025) NOT NULL, "path_info" varchar(255) NOT NULL, "attempt_time" datetime NOT NULL, "logout_time" datetime NULL, "session_hash" varchar(64) NOT NULL);
CREATE TABLE "courses_assignment" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "starts_at" datetime NULL, "due_at" datetime NULL, "points" smallint unsigned DEFAULT 10 NOT NULL CHECK ("points" >= 0), "participation_percent" smallint unsigned DEFAULT 30 NOT NULL CHECK ("participation_percent" >= 0), "late_penalty" smallint unsigned DEFAULT 0 NOT NULL CHECK ("late_penalty" >= 0), "late_days" smallint unsigned NULL CHECK ("late_days" >= 0), "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "week_id" bigint NULL REFERENCES "courses_week" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "exercise" varchar(80) DEFAULT '' NOT NULL, "title" varchar(120) DEFAULT '' NOT NULL, "is_in_class" bool DEFAULT 0 NOT NULL, "by_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "created_at" datetime NOT NULL);
CREATE TABLE "courses_attendance" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "is_credit_due" bool NOT NULL, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "lecture_id" bigint NOT NULL REFERENCES "courses_lecture" ("id") DEFERRABLE INITIALLY DEFERRED, CONSTRAINT "attended_once" UNIQUE ("lecture_id", "membership_id"));
CREATE TABLE "courses_authoredexercise" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "slug" varchar(50) NOT NULL UNIQUE, "author_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "title" varchar(80) NOT NULL, "sharing" varchar(10) NOT NULL, "is_public" bool NOT NULL, "recording" text NOT NULL CHECK ((JSON_VALID("recording") OR "recording" IS NULL)), "draft" text NOT NULL, "proofs" text NOT NULL CHECK ((JSON_VALID("proofs") OR "proofs" IS NULL)), "changed_at" datetime NOT NULL);
CREATE TABLE "courses_certificate" ("id" char(32) NOT NULL PRIMARY KEY, "learner_id" varchar(32) NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "classroom_id" bigint NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "holder" varchar(60) NOT NULL, "content" text NOT NULL CHECK ((JSON_VALID("content") OR "content" IS NULL)), "issued_at" datetime NOT NULL, "revoked_at" datetime NULL);
CREATE TABLE "courses_chainattempt" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "cards" text NOT NULL CHECK ((JSON_VALID("cards") OR "cards" IS NULL)), "order" text NOT NULL CHECK ((JSON_VALID("order") OR "order" IS NULL)), "is_right" bool NOT NULL, "is_shown" bool NOT NULL, "finished_at" datetime NULL, "tries" smallint unsigned NOT NULL CHECK ("tries" >= 0), "sandbox" varchar(36) NOT NULL, "created_at" datetime NOT NULL, CONSTRAINT "one_chain_a_lesson" UNIQUE ("learner_id", "lesson"));
CREATE TABLE "courses_classexam" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "assignment_id" bigint NOT NULL UNIQUE REFERENCES "courses_assignment" ("id") DEFERRABLE INITIALLY DEFERRED, "pool" text NOT NULL CHECK ((JSON_VALID("pool") OR "pool" IS NULL)), "tasks" smallint unsigned NOT NULL CHECK ("tasks" >= 0), "minutes" smallint unsigned NOT NULL CHECK ("minutes" >= 0), "attempts" smallint unsigned NOT NULL CHECK ("attempts" >= 0), "secret" varchar(64) NOT NULL, "proofs" text NOT NULL CHECK ((JSON_VALID("proofs") OR "proofs" IS NULL)), "proved_under" varchar(32) NOT NULL, "released_at" datetime NULL, "has_partial_credit" bool DEFAULT 0 NOT NULL, "questions" smallint unsigned DEFAULT 0 NOT NULL CHECK ("questions" >= 0), "task_weight" smallint unsigned DEFAULT 5 NOT NULL CHECK ("task_weight" >= 0), "start_code" varchar(8) DEFAULT '' NOT NULL);
CREATE TABLE "courses_classfault" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "lines" text NOT NULL CHECK ((JSON_VALID("lines") OR "lines" IS NULL)), "label" varchar(120) NOT NULL, "by_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "created_at" datetime NOT NULL, "closed_at" datetime NULL);
CREATE TABLE "courses_classroom" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "name" varchar(60) NOT NULL, "join_code" varchar(8) NOT NULL UNIQUE, "lead_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "is_open" bool NOT NULL, "grades_predictions" bool DEFAULT 1 NOT NULL, "requires_sign_in" bool DEFAULT 0 NOT NULL, "closes_at" datetime NULL, "unlock_expires_at" datetime NULL, "lesson" varchar(8) NOT NULL, "held_before" smallint unsigned NULL CHECK ("held_before" >= 0), "time_zone" varchar(60) DEFAULT '' NOT NULL, "called_at" datetime NULL, "created_at" datetime NOT NULL, "drops" text DEFAULT '{}' NOT NULL CHECK ((JSON_VALID("drops") OR "drops" IS NULL)), "weights" text DEFAULT '{}' NOT NULL CHECK ((JSON_VALID("weights") OR "weights" IS NULL)), "demo" varchar(8) DEFAULT '' NOT NULL, "live_group" varchar(60) DEFAULT '' NOT NULL, "projector" varchar(8) DEFAULT 'join' NOT NULL);
CREATE TABLE "courses_classroom_assistants" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_classroom_instructors" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_classsession" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "name" varchar(60) NOT NULL, "started_at" datetime NOT NULL, "ended_at" datetime NULL, "seen_at" datetime DEFAULT (STRFTIME('%Y-%m-%d %H:%M:%f', 'NOW')) NOT NULL);
CREATE TABLE "courses_deviceuse" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "device" varchar(64) NOT NULL, "browser" varchar(40) NOT NULL, "address" varchar(45) NOT NULL, "started_at" datetime NOT NULL, "seen_at" datetime NOT NULL, "sitting_id" bigint NOT NULL REFERENCES "courses_sitting" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_examanswer" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "number" smallint unsigned NOT NULL CHECK ("number" >= 0), "order" text NOT NULL CHECK ((JSON_VALID("order") OR "order" IS NULL)), "value" text NULL CHECK ((JSON_VALID("value") OR "value" IS NULL)), "answered_at" datetime NULL, "credit" real NULL, "sitting_id" bigint NOT NULL REFERENCES "courses_sitting" ("id") DEFERRABLE INITIALLY DEFERRED, "question_id" bigint NOT NULL REFERENCES "courses_examquestion" ("id") DEFERRABLE INITIALLY DEFERRED, CONSTRAINT "numbered_once_a_sitting" UNIQUE ("sitting_id", "number"));
CREATE TABLE "courses_examguest" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "exam_id" bigint NOT NULL REFERENCES "courses_classexam" ("id") DEFERRABLE INITIALLY DEFERRED, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, CONSTRAINT "admitted_once" UNIQUE ("exam_id", "membership_id"));
CREATE TABLE "courses_examquestion" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "lesson" varchar(8) NOT NULL, "name" varchar(80) NOT NULL, "kind" varchar(8) NOT NULL, "ask" text NOT NULL, "because" text NOT NULL, "content" text NOT NULL CHECK ((JSON_VALID("content") OR "content" IS NULL)), "picture" text NOT NULL, "exam_id" bigint NOT NULL REFERENCES "courses_classexam" ("id") DEFERRABLE INITIALLY DEFERRED, CONSTRAINT "pooled_once" UNIQUE ("exam_id", "lesson", "name"));
CREATE TABLE "courses_exerciseattempt" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "exercise" varchar(80) NOT NULL, "variant" integer unsigned NOT NULL CHECK ("variant" >= 0), "version" integer unsigned DEFAULT 0 NOT NULL CHECK ("version" >= 0), "hints" smallint unsigned NOT NULL CHECK ("hints" >= 0), "is_solution_shown" bool NOT NULL, "result" text NOT NULL CHECK ((JSON_VALID("result") OR "result" IS NULL)), "reopenings" text NULL CHECK ((JSON_VALID("reopenings") OR "reopenings" IS NULL)), "solved_at" datetime NULL, "passed_at" datetime NULL, "solution_seen_at" datetime NULL, "exam_id" bigint NULL REFERENCES "courses_sitting" ("id") DEFERRABLE INITIALLY DEFERRED, "started_at" datetime NOT NULL);
CREATE TABLE "courses_exerciseversion" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "exercise_id" bigint NOT NULL REFERENCES "courses_authoredexercise" ("id") DEFERRABLE INITIALLY DEFERRED, "number" integer unsigned NOT NULL CHECK ("number" >= 0), "text" text NOT NULL, "created_at" datetime NOT NULL, CONSTRAINT "one_text_a_version" UNIQUE ("exercise_id", "number"));
CREATE TABLE "courses_extension" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "assignment_id" bigint NOT NULL REFERENCES "courses_assignment" ("id") DEFERRABLE INITIALLY DEFERRED, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "due_at" datetime NULL, "extra_minutes" smallint unsigned NOT NULL CHECK ("extra_minutes" >= 0), "reason" varchar(200) NOT NULL, "by_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "granted_at" datetime NOT NULL, CONSTRAINT "extended_once" UNIQUE ("assignment_id", "membership_id"));
CREATE TABLE "courses_faultoutcome" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "fault_id" bigint NOT NULL REFERENCES "courses_classfault" ("id") DEFERRABLE INITIALLY DEFERRED, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "sandbox" char(32) NOT NULL, "attempt" integer unsigned NOT NULL CHECK ("attempt" >= 0), "branch" varchar(1) NOT NULL, "state" varchar(8) NOT NULL, "message" varchar(200) NOT NULL, "prepared" text NOT NULL CHECK ((JSON_VALID("prepared") OR "prepared" IS NULL)), "curve" text NOT NULL CHECK ((JSON_VALID("curve") OR "curve" IS NULL)), "reached" bigint NOT NULL, "marks" text NOT NULL CHECK ((JSON_VALID("marks") OR "marks" IS NULL)), "at" bigint DEFAULT 0 NOT NULL, CONSTRAINT "one_outcome_a_class_fault" UNIQUE ("fault_id", "membership_id"));
CREATE TABLE "courses_groupdates" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "group" varchar(60) NOT NULL, "starts_at" datetime NULL, "due_at" datetime NULL, "assignment_id" bigint NOT NULL REFERENCES "courses_assignment" ("id") DEFERRABLE INITIALLY DEFERRED, "days" smallint NULL, CONSTRAINT "dated_once_a_group" UNIQUE ("assignment_id", "group"));
CREATE TABLE "courses_hand" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "attempt" integer unsigned NOT NULL CHECK ("attempt" >= 0), "branch" varchar(1) NOT NULL, "at" bigint NOT NULL, "of" varchar(300) NOT NULL, "message" varchar(200) NOT NULL, "raised_at" datetime NOT NULL, "lowered_at" datetime NULL, "sandbox" char(32) NULL);
CREATE TABLE "courses_help" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "by_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "source" char(32) NOT NULL, "attempt" integer unsigned NOT NULL CHECK ("attempt" >= 0), "branch" varchar(1) NOT NULL, "at" bigint NOT NULL, "sandbox" char(32) NULL, "is_fork" bool NOT NULL, "created_at" datetime NOT NULL, "sent_at" datetime NULL);
CREATE TABLE "courses_knownmodule" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "module" varchar(60) NOT NULL, "tested_at" datetime NOT NULL, CONSTRAINT "each_module_known_once" UNIQUE ("learner_id", "module"));
CREATE TABLE "courses_learner" ("id" varchar(32) NOT NULL PRIMARY KEY, "nickname" varchar(24) NOT NULL, "user_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "removed_from" varchar(60) NOT NULL, "created_at" datetime NOT NULL, "code_number" integer unsigned NOT NULL CHECK ("code_number" >= 0), "own_access" varchar(32) DEFAULT '' NOT NULL);
CREATE TABLE "courses_learneraction" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "kind" varchar(8) NOT NULL, "of" varchar(160) NOT NULL, "done_at" datetime NOT NULL);
CREATE TABLE "courses_lecture" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "lesson" varchar(8) NOT NULL, "sandbox" char(32) NULL, "view" text NOT NULL CHECK ((JSON_VALID("view") OR "view" IS NULL)), "slide_html" text NOT NULL, "slide_number" integer unsigned NOT NULL CHECK ("slide_number" >= 0), "revealed" text NOT NULL CHECK ((JSON_VALID("revealed") OR "revealed" IS NULL)), "has_acted" bool NOT NULL, "measured" text NOT NULL CHECK ((JSON_VALID("measured") OR "measured" IS NULL)), "is_passed" bool NOT NULL, "cards" text NULL CHECK ((JSON_VALID("cards") OR "cards" IS NULL)), "end" text NULL CHECK ((JSON_VALID("end") OR "end" IS NULL)), "started_at" datetime NOT NULL, "ended_at" datetime NULL, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "session_id" bigint NOT NULL REFERENCES "courses_classsession" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_lessonprogress" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "step" smallint unsigned NOT NULL CHECK ("step" >= 0), "acted" bool NOT NULL, "closed" bool NOT NULL, "prediction_excused" bool DEFAULT 0 NOT NULL, "hints" smallint unsigned NOT NULL CHECK ("hints" >= 0), "hint_opened_at" datetime NULL, "looked" text NOT NULL CHECK ((JSON_VALID("looked") OR "looked" IS NULL)), "active_seconds" integer unsigned NOT NULL CHECK ("active_seconds" >= 0), "need" text NOT NULL CHECK ((JSON_VALID("need") OR "need" IS NULL)), "blocks" text DEFAULT '{}' NOT NULL CHECK ((JSON_VALID("blocks") OR "blocks" IS NULL)), "opened_at" datetime NOT NULL, "progressed_at" datetime NOT NULL, "finished_at" datetime NULL, "scored_steps" text NULL CHECK ((JSON_VALID("scored_steps") OR "scored_steps" IS NULL)), "is_skip_graded" bool DEFAULT 0 NOT NULL, CONSTRAINT "one_progress_a_lesson" UNIQUE ("learner_id", "lesson"));
CREATE TABLE "courses_lineitem" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "deployment_id" integer NOT NULL REFERENCES "lti_tool_ltideployment" ("id") DEFERRABLE INITIALLY DEFERRED, "url" text NOT NULL, "checked_for" text DEFAULT '' NOT NULL, "classroom_id" bigint NULL UNIQUE REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "label" text DEFAULT '' NOT NULL, "warning" text DEFAULT '' NOT NULL, "week_id" bigint NULL UNIQUE REFERENCES "courses_week" ("id") DEFERRABLE INITIALLY DEFERRED, "assignment_id" bigint NULL UNIQUE REFERENCES "courses_assignment" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_lmscourse" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL UNIQUE REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "deployment_id" integer NOT NULL REFERENCES "lti_tool_ltideployment" ("id") DEFERRABLE INITIALLY DEFERRED, "context_id" varchar(255) NOT NULL, "roster_url" text NOT NULL, "line_items_url" text NOT NULL, "roster_tried_at" datetime NULL, "roster_error" text NOT NULL, CONSTRAINT "one_class_an_lms_course" UNIQUE ("deployment_id", "context_id"));
CREATE TABLE "courses_lmscourse_appointed" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "lmscourse_id" bigint NOT NULL REFERENCES "courses_lmscourse" ("id") DEFERRABLE INITIALLY DEFERRED, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_lmsidentity" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "user_id" integer NOT NULL UNIQUE REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "issuer" varchar(255) NOT NULL, "subject" varchar(255) NOT NULL, CONSTRAINT "one_account_an_lms_user" UNIQUE ("issuer", "subject"));
CREATE TABLE "courses_lmsmember" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "membership_id" bigint NOT NULL UNIQUE REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "subject" varchar(255) NOT NULL, "is_enrolled" bool NOT NULL, "group" varchar(60) DEFAULT '' NOT NULL);
CREATE TABLE "courses_mark" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "kind" varchar(12) NOT NULL, "earned_at" datetime NOT NULL, CONSTRAINT "each_mark_once_a_lesson" UNIQUE ("learner_id", "lesson", "kind"));
CREATE TABLE "courses_mastery" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "seed" integer unsigned NOT NULL CHECK ("seed" >= 0), "sandbox" char(32) NULL, "attempts" smallint unsigned NOT NULL CHECK ("attempts" >= 0), "started_at" datetime NOT NULL, "passed_at" datetime NULL, "attempt" integer unsigned NULL CHECK ("attempt" >= 0), "branch" varchar(1) NOT NULL, "at" bigint NULL, "judged" text NOT NULL CHECK ((JSON_VALID("judged") OR "judged" IS NULL)), CONSTRAINT "one_mastery_a_lesson" UNIQUE ("learner_id", "lesson"));
CREATE TABLE "courses_membership" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "nickname" varchar(24) NOT NULL, "name" varchar(120) DEFAULT '' NOT NULL, "email" varchar(254) DEFAULT '' NOT NULL, "student_number" varchar(40) DEFAULT '' NOT NULL, "group" varchar(60) DEFAULT '' NOT NULL, "last_visited_at" datetime DEFAULT (STRFTIME('%Y-%m-%d %H:%M:%f', 'NOW')) NULL, "is_rehearsal" bool NOT NULL, "joined_at" datetime NOT NULL, CONSTRAINT "one_membership_a_class" UNIQUE ("classroom_id", "learner_id"));
CREATE TABLE "courses_mergedlearner" ("id" varchar(32) NOT NULL PRIMARY KEY, "into_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "merged_at" datetime NOT NULL, "code_number" integer unsigned NULL CHECK ("code_number" >= 0), "own_access" varchar(32) DEFAULT '' NOT NULL);
CREATE TABLE "courses_note" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "membership_id" bigint NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "by_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "text" varchar(1000) NOT NULL, "written_at" datetime NOT NULL);
CREATE TABLE "courses_offer" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "membership_id" bigint NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "by_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "kind" varchar(10) NOT NULL, "lesson" varchar(8) NOT NULL, "message" varchar(500) NOT NULL, "content" text NOT NULL CHECK ((JSON_VALID("content") OR "content" IS NULL)), "created_at" datetime NOT NULL, "revealed_at" datetime NULL, "withdrawn_at" datetime NULL, "exam_id" bigint NULL REFERENCES "courses_classexam" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_offeranswer" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "offer_id" bigint NOT NULL REFERENCES "courses_offer" ("id") DEFERRABLE INITIALLY DEFERRED, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "answer" varchar(8) NOT NULL, "choice" smallint unsigned NULL CHECK ("choice" >= 0), "answered_at" datetime DEFAULT (STRFTIME('%Y-%m-%d %H:%M:%f', 'NOW')) NOT NULL, CONSTRAINT "one_answer_an_offer" UNIQUE ("offer_id", "membership_id"));
CREATE TABLE "courses_onetimelink" ("id" char(32) NOT NULL PRIMARY KEY, "kind" varchar(12) NOT NULL, "classroom_id" bigint NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "membership_id" bigint NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "note" varchar(254) NOT NULL, "made_by_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "expires_at" datetime NOT NULL);
CREATE TABLE "courses_prediction" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "choice" varchar(300) NOT NULL, "number" integer NULL, "shape" varchar(80) NOT NULL, "is_right" bool NULL, "misconception" varchar(60) NOT NULL, "changed" text NOT NULL CHECK ((JSON_VALID("changed") OR "changed" IS NULL)), "measured" text NOT NULL CHECK ((JSON_VALID("measured") OR "measured" IS NULL)), "created_at" datetime NOT NULL, "is_graded" bool DEFAULT 0 NOT NULL, CONSTRAINT "one_prediction_a_lesson" UNIQUE ("learner_id", "lesson"), CONSTRAINT "a_prediction_says_something" CHECK (("number" IS NOT NULL OR NOT ("choice" = '') OR NOT ("shape" = ''))));
CREATE TABLE "courses_preparedquestion" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "week_id" bigint NOT NULL REFERENCES "courses_week" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "text" varchar(500) NOT NULL, "right" varchar(200) NOT NULL, "wrong" text NOT NULL);
CREATE TABLE "courses_quizanswer" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "quiz" varchar(60) NOT NULL, "choice" varchar(300) NOT NULL, "is_right" bool NOT NULL, "misconception" varchar(60) NOT NULL, "tries" smallint unsigned NOT NULL CHECK ("tries" >= 0), "answered_at" datetime NOT NULL, CONSTRAINT "one_answer_a_quiz" UNIQUE ("learner_id", "lesson", "quiz"));
CREATE TABLE "courses_review" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "question" varchar(80) NOT NULL, "stability" real NOT NULL, "difficulty" real NOT NULL, "reviewed_at" datetime NOT NULL, "due_at" datetime NOT NULL, CONSTRAINT "one_review_a_question" UNIQUE ("learner_id", "lesson", "question"));
CREATE TABLE "courses_scorechange" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "assignment_id" bigint NOT NULL REFERENCES "courses_assignment" ("id") DEFERRABLE INITIALLY DEFERRED, "by_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "author" varchar(150) NOT NULL, "created_at" datetime NOT NULL, "points" decimal NULL, "possible" smallint unsigned NULL CHECK ("possible" >= 0), "before" decimal NULL, "reason" varchar(500) NOT NULL, "is_excused" bool DEFAULT 0 NOT NULL);
CREATE TABLE "courses_scorecomment" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "assignment_id" bigint NOT NULL REFERENCES "courses_assignment" ("id") DEFERRABLE INITIALLY DEFERRED, "by_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "author" varchar(150) NOT NULL, "created_at" datetime NOT NULL, "text" varchar(500) NOT NULL, "moment" text NOT NULL CHECK ((JSON_VALID("moment") OR "moment" IS NULL)));
CREATE TABLE "courses_scoredelivery" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "assignment_id" bigint NULL REFERENCES "courses_assignment" ("id") DEFERRABLE INITIALLY DEFERRED, "content" text NOT NULL CHECK ((JSON_VALID("content") OR "content" IS NULL)), "target" varchar(16) NOT NULL, "state" varchar(8) NOT NULL, "attempted_at" datetime NOT NULL, "failures" integer unsigned NOT NULL CHECK ("failures" >= 0), "retry_at" datetime NULL, "error" varchar(300) NOT NULL, "week_id" bigint NULL REFERENCES "courses_week" ("id") DEFERRABLE INITIALLY DEFERRED, CONSTRAINT "one_delivery_a_score" UNIQUE ("membership_id", "assignment_id"), CONSTRAINT "one_delivery_a_week" UNIQUE ("membership_id", "week_id"));
CREATE TABLE "courses_scoresync" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "course_id" bigint NOT NULL UNIQUE REFERENCES "courses_lmscourse" ("id") DEFERRABLE INITIALLY DEFERRED, "due_at" datetime NOT NULL, "lease_expires_at" datetime NOT NULL, "digests" text NOT NULL CHECK ((JSON_VALID("digests") OR "digests" IS NULL)), "active_at" datetime NOT NULL, "failures" integer unsigned NOT NULL CHECK ("failures" >= 0), "error" varchar(300) NOT NULL);
CREATE TABLE "courses_sessionevent" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "session_id" bigint NOT NULL REFERENCES "courses_classsession" ("id") DEFERRABLE INITIALLY DEFERRED, "occurred_at" datetime NOT NULL, "kind" varchar(16) NOT NULL, "message" varchar(200) NOT NULL, "membership_id" bigint NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "is_mark" bool NOT NULL);
CREATE TABLE "courses_sitting" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "name" varchar(40) NOT NULL, "class_exam_id" bigint NULL REFERENCES "courses_classexam" ("id") DEFERRABLE INITIALLY DEFERRED, "started_at" datetime NULL, "ends_at" datetime NOT NULL, "is_collected" bool DEFAULT 0 NOT NULL, "share" real NULL, "device" varchar(64) DEFAULT '' NOT NULL, "clock_checked_at" datetime NULL, "time_added" bigint DEFAULT 0 NOT NULL);
CREATE TABLE "courses_spotlight" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "membership_id" bigint NOT NULL REFERENCES "courses_membership" ("id") DEFERRABLE INITIALLY DEFERRED, "sandbox" char(32) NOT NULL, "is_named" bool NOT NULL, "asked_at" datetime NOT NULL, "agreed_at" datetime NULL, "declined_at" datetime NULL, "ended_at" datetime NULL);
CREATE TABLE "courses_submission" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "attempt_id" bigint NOT NULL UNIQUE REFERENCES "courses_exerciseattempt" ("id") DEFERRABLE INITIALLY DEFERRED, "sandbox" char(32) NOT NULL, "tape" text NOT NULL CHECK ((JSON_VALID("tape") OR "tape" IS NULL)), "restarts" integer unsigned NOT NULL CHECK ("restarts" >= 0));
CREATE TABLE "courses_taskpass" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "lesson" varchar(8) NOT NULL, "task" varchar(60) NOT NULL, "sandbox" varchar(36) NOT NULL, "attempt" integer unsigned NULL CHECK ("attempt" >= 0), "branch" varchar(1) NOT NULL, "at" bigint NULL, "judged" text NOT NULL CHECK ((JSON_VALID("judged") OR "judged" IS NULL)), "with_class" bool DEFAULT 0 NOT NULL, "passed_at" datetime NOT NULL, CONSTRAINT "one_pass_a_task" UNIQUE ("learner_id", "lesson", "task"));
CREATE TABLE "courses_try" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "subject" varchar(80) NOT NULL, "question" varchar(80) NOT NULL, "is_right" bool NOT NULL, "is_review" bool NOT NULL, "answer" varchar(300) NOT NULL, "misconception" varchar(60) NOT NULL, "seconds" integer unsigned NULL CHECK ("seconds" >= 0), "created_at" datetime NOT NULL, "is_held" bool DEFAULT 0 NOT NULL);
CREATE TABLE "courses_tutor" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "group" varchar(60) NOT NULL, "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, CONSTRAINT "tutors_once" UNIQUE ("classroom_id", "user_id", "group"));
CREATE TABLE "courses_usednonce" ("value" varchar(64) NOT NULL PRIMARY KEY, "used_at" datetime NOT NULL);
CREATE TABLE "courses_week" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "starts_at" datetime NULL, "due_at" datetime NULL, "points" smallint unsigned DEFAULT 10 NOT NULL CHECK ("points" >= 0), "participation_percent" smallint unsigned DEFAULT 30 NOT NULL CHECK ("participation_percent" >= 0), "late_penalty" smallint unsigned DEFAULT 0 NOT NULL CHECK ("late_penalty" >= 0), "late_days" smallint unsigned NULL CHECK ("late_days" >= 0), "classroom_id" bigint NOT NULL REFERENCES "courses_classroom" ("id") DEFERRABLE INITIALLY DEFERRED, "number" smallint unsigned NOT NULL CHECK ("number" >= 0), "title" varchar(80) NOT NULL, "about" varchar(500) NOT NULL, "notes" varchar(1000) NOT NULL);
CREATE TABLE "courses_workchange" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "subject" varchar(80) NOT NULL, "learner_id" varchar(32) NOT NULL REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "courses_worksummary" ("learner_id" varchar(32) NOT NULL PRIMARY KEY REFERENCES "courses_learner" ("id") DEFERRABLE INITIALLY DEFERRED, "basis" varchar(16) NOT NULL, "revision" integer unsigned NOT NULL CHECK ("revision" >= 0), "subjects" text NOT NULL CHECK ((JSON_VALID("subjects") OR "subjects" IS NULL)));
CREATE TABLE "django_admin_log" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "object_id" text NULL, "object_repr" varchar(200) NOT NULL, "action_flag" smallint unsigned NOT NULL CHECK ("action_flag" >= 0), "change_message" text NOT NULL, "content_type_id" integer NULL REFERENCES "django_content_type" ("id") DEFERRABLE INITIALLY DEFERRED, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "action_time" datetime NOT NULL);
CREATE TABLE "django_content_type" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "app_label" varchar(100) NOT NULL, "model" varchar(100) NOT NULL);
CREATE TABLE "django_migrations" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "app" varchar(255) NOT NULL, "name" varchar(255) NOT NULL, "applied" datetime NOT NULL);
CREATE TABLE "django_session" ("session_key" varchar(40) NOT NULL PRIMARY KEY, "session_data" text NOT NULL, "expire_date" datetime NOT NULL);
CREATE TABLE "gateway_clientkey" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "sandbox_id" char(32) NOT NULL REFERENCES "sandbox_sandboxrecord" ("id") DEFERRABLE INITIALLY DEFERRED, "digest" varchar(64) NOT NULL UNIQUE, "expires_at" datetime NOT NULL);
CREATE TABLE "lti_tool_key" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "public_key" text NOT NULL, "private_key" text NOT NULL, "is_active" bool NOT NULL, "datetime_created" datetime NOT NULL, "datetime_modified" datetime NOT NULL);
CREATE TABLE "lti_tool_lticontext" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "id_on_platform" varchar(255) NOT NULL, "label" varchar(255) NOT NULL, "title" varchar(500) NOT NULL, "is_course_template" bool NOT NULL, "is_course_offering" bool NOT NULL, "is_course_section" bool NOT NULL, "is_group" bool NOT NULL, "datetime_created" datetime NOT NULL, "datetime_modified" datetime NOT NULL, "deployment_id" integer NOT NULL REFERENCES "lti_tool_ltideployment" ("id") DEFERRABLE INITIALLY DEFERRED, "memberships_url" varchar(200) NOT NULL, "can_access_results" bool NOT NULL, "can_manage_lineitems" bool NOT NULL, "can_publish_scores" bool NOT NULL, "can_query_lineitems" bool NOT NULL, "lineitems_url" varchar(200) NOT NULL, "lti1p1_id_on_platform" varchar(255) NOT NULL, CONSTRAINT "unique_context_id_per_deployment" UNIQUE ("deployment_id", "id_on_platform"));
CREATE TABLE "lti_tool_ltideployment" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "deployment_id" varchar(255) NOT NULL, "is_active" bool NOT NULL, "datetime_created" datetime NOT NULL, "datetime_modified" datetime NOT NULL, "registration_id" integer NOT NULL REFERENCES "lti_tool_ltiregistration" ("id") DEFERRABLE INITIALLY DEFERRED, "platform_instance_id" integer NULL REFERENCES "lti_tool_ltiplatforminstance" ("id") DEFERRABLE INITIALLY DEFERRED, "pns_url" varchar(200) NOT NULL, "supports_asset_processor_submission_notice" bool NOT NULL, "supports_context_copy_notice" bool NOT NULL, CONSTRAINT "unique_deployment_id_per_registration" UNIQUE ("registration_id", "deployment_id"));
CREATE TABLE "lti_tool_ltilineitem" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "url" varchar(200) NOT NULL UNIQUE, "maximum_score" real NOT NULL, "label" varchar(255) NOT NULL, "tag" varchar(255) NOT NULL, "resource_id" varchar(255) NOT NULL, "start_datetime" datetime NULL, "end_datetime" datetime NULL, "context_id" integer NOT NULL REFERENCES "lti_tool_lticontext" ("id") DEFERRABLE INITIALLY DEFERRED, "resource_link_id" integer NULL REFERENCES "lti_tool_ltiresourcelink" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE "lti_tool_ltimembership" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "is_administrator" bool NOT NULL, "is_content_developer" bool NOT NULL, "is_instructor" bool NOT NULL, "is_learner" bool NOT NULL, "is_mentor" bool NOT NULL, "datetime_created" datetime NOT NULL, "datetime_modified" datetime NOT NULL, "context_id" integer NOT NULL REFERENCES "lti_tool_lticontext" ("id") DEFERRABLE INITIALLY DEFERRED, "user_id" integer NOT NULL REFERENCES "lti_tool_ltiuser" ("id") DEFERRABLE INITIALLY DEFERRED, "is_active" bool NOT NULL, CONSTRAINT "no_duplicate_memberships" UNIQUE ("user_id", "context_id"));
CREATE TABLE "lti_tool_ltiplatforminstance" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "issuer" varchar(255) NOT NULL, "guid" varchar(255) NOT NULL, "contact_email" varchar(254) NOT NULL, "description" text NOT NULL, "name" varchar(500) NOT NULL, "url" varchar(200) NOT NULL, "product_family_code" varchar(500) NOT NULL, "version" varchar(500) NOT NULL, "lti1p1_id_on_platform" varchar(255) NOT NULL, CONSTRAINT "unique_guid_per_issuer" UNIQUE ("issuer", "guid"));
CREATE TABLE "lti_tool_ltiregistration" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "name" varchar(255) NOT NULL, "uuid" char(32) NOT NULL, "issuer" varchar(255) NOT NULL, "client_id" varchar(255) NOT NULL, "auth_url" varchar(200) NOT NULL, "token_url" varchar(200) NOT NULL, "keyset_url" varchar(200) NOT NULL, "is_active" bool NOT NULL, "public_key" text NOT NULL, "private_key" text NOT NULL, "datetime_created" datetime NOT NULL, "datetime_modified" datetime NOT NULL, "audience" varchar(255) NOT NULL, CONSTRAINT "unique_client_id_per_issuer" UNIQUE ("issuer", "client_id"));
CREATE TABLE "lti_tool_ltiresourcelink" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "id_on_platform" varchar(255) NOT NULL, "title" varchar(500) NOT NULL, "description" text NOT NULL, "datetime_created" datetime NOT NULL, "datetime_modified" datetime NOT NULL, "context_id" integer NOT NULL REFERENCES "lti_tool_lticontext" ("id") DEFERRABLE INITIALLY DEFERRED, "lti1p1_id_on_platform" varchar(255) NOT NULL, CONSTRAINT "unique_resource_link_id_per_context" UNIQUE ("context_id", "id_on_platform"));
CREATE TABLE "lti_tool_ltiuser" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "sub" varchar(255) NOT NULL, "given_name" varchar(500) NOT NULL, "family_name" varchar(500) NOT NULL, "name" varchar(500) NOT NULL, "email" varchar(254) NOT NULL, "picture_url" varchar(200) NOT NULL, "datetime_created" datetime NOT NULL, "datetime_modified" datetime NOT NULL, "auth_user_id" integer NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "registration_id" integer NOT NULL REFERENCES "lti_tool_ltiregistration" ("id") DEFERRABLE INITIALLY DEFERRED, "lti1p1_id_on_platform" varchar(255) NOT NULL, CONSTRAINT "unique_sub_per_registration" UNIQUE ("registration_id", "sub"));
CREATE TABLE "sandbox_branchrecord" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "sandbox_id" char(32) NOT NULL REFERENCES "sandbox_sandboxrecord" ("id") DEFERRABLE INITIALLY DEFERRED, "attempt" integer unsigned NOT NULL CHECK ("attempt" >= 0), "letter" varchar(1) NOT NULL, "parent_id" bigint NULL REFERENCES "sandbox_branchrecord" ("id") DEFERRABLE INITIALLY DEFERRED, "forked_at" bigint NOT NULL, "shared" integer unsigned NOT NULL CHECK ("shared" >= 0), "end" bigint NOT NULL, "digest" varchar(32) NOT NULL, "digests" BLOB DEFAULT X'' NOT NULL, "bands" text NOT NULL CHECK ((JSON_VALID("bands") OR "bands" IS NULL)), "dropped" bool NOT NULL, "is_sent" bool NOT NULL);
CREATE TABLE "sandbox_checkpointrecord" ("sandbox_id" char(32) NOT NULL PRIMARY KEY REFERENCES "sandbox_sandboxrecord" ("id") DEFERRABLE INITIALLY DEFERRED, "content" BLOB NOT NULL, "size" integer unsigned NOT NULL CHECK ("size" >= 0), "written_at" datetime NOT NULL);
CREATE TABLE "sandbox_moment" ("id" char(32) NOT NULL PRIMARY KEY, "owner" varchar(64) NOT NULL, "sandbox" char(32) NOT NULL, "name" varchar(80) NOT NULL, "branch" varchar(1) NOT NULL, "spec" text NOT NULL CHECK ((JSON_VALID("spec") OR "spec" IS NULL)), "lines" text NOT NULL CHECK ((JSON_VALID("lines") OR "lines" IS NULL)), "at" bigint NOT NULL, "release" varchar(32) NOT NULL, "digest" varchar(32) NOT NULL, "changes" integer unsigned NOT NULL CHECK ("changes" >= 0), "shown" BLOB NOT NULL, "prints" BLOB NOT NULL, "recording" BLOB DEFAULT X'' NOT NULL, "size" integer unsigned NOT NULL CHECK ("size" >= 0), "played_under" varchar(32) NOT NULL, "outcome" text NULL CHECK ((JSON_VALID("outcome") OR "outcome" IS NULL)), "created_at" datetime NOT NULL);
CREATE TABLE "sandbox_sandboxrecord" ("id" char(32) NOT NULL PRIMARY KEY, "owner" varchar(64) NOT NULL, "kind" varchar(8) NOT NULL, "lesson" varchar(80) NOT NULL, "name" varchar(80) NOT NULL, "spec" text NOT NULL CHECK ((JSON_VALID("spec") OR "spec" IS NULL)), "release" varchar(32) NOT NULL, "position" bigint NOT NULL, "speed" real NOT NULL, "paused" bool NOT NULL, "attempt" integer unsigned NOT NULL CHECK ("attempt" >= 0), "branch" varchar(1) NOT NULL, "undone" text NOT NULL, "differs" text NULL CHECK ((JSON_VALID("differs") OR "differs" IS NULL)), "is_revealed" bool DEFAULT 0 NOT NULL, "created_at" datetime NOT NULL, "used_at" datetime NOT NULL);
CREATE TABLE "sandbox_stuckstep" ("sandbox_id" char(32) NOT NULL PRIMARY KEY REFERENCES "sandbox_sandboxrecord" ("id") DEFERRABLE INITIALLY DEFERRED, "branch" varchar(1) NOT NULL, "commands" integer unsigned NOT NULL CHECK ("commands" >= 0), "at" bigint NOT NULL, "seen_at" datetime NOT NULL);
CREATE TABLE "sandbox_tapeline" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "branch_id" bigint NOT NULL REFERENCES "sandbox_branchrecord" ("id") DEFERRABLE INITIALLY DEFERRED, "index" integer unsigned NOT NULL CHECK ("index" >= 0), "at" bigint NOT NULL, "line" text NOT NULL, CONSTRAINT "one_line_a_place_of_a_branch" UNIQUE ("branch_id", "index"));
CREATE TABLE "sharding_process" ("id" char(32) NOT NULL PRIMARY KEY, "name" varchar(253) NOT NULL, "address" varchar(260) NOT NULL UNIQUE, "release" varchar(32) NOT NULL, "started_at" datetime DEFAULT (STRFTIME('%Y-%m-%d %H:%M:%f', 'NOW')) NOT NULL, "expires_at" datetime NOT NULL, "is_leaving" bool NOT NULL, "sockets" integer unsigned NOT NULL CHECK ("sockets" >= 0), "cpu" real NOT NULL);
CREATE TABLE "sharding_sandboxlock" ("sandbox" char(32) NOT NULL PRIMARY KEY, "process_id" char(32) NOT NULL REFERENCES "sharding_process" ("id") DEFERRABLE INITIALLY DEFERRED, "is_wanted" bool NOT NULL);
CREATE TABLE "sharding_shard" ("key" varchar(80) NOT NULL PRIMARY KEY, "process_id" char(32) NOT NULL REFERENCES "sharding_process" ("id") DEFERRABLE INITIALLY DEFERRED, "claimed_at" datetime DEFAULT (STRFTIME('%Y-%m-%d %H:%M:%f', 'NOW')) NOT NULL);
CREATE TABLE "socialaccount_socialaccount" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "provider" varchar(200) NOT NULL, "uid" varchar(191) NOT NULL, "last_login" datetime NOT NULL, "date_joined" datetime NOT NULL, "user_id" integer NOT NULL REFERENCES "auth_user" ("id") DEFERRABLE INITIALLY DEFERRED, "extra_data" text NOT NULL CHECK ((JSON_VALID("extra_data") OR "extra_data" IS NULL)));
CREATE TABLE "socialaccount_socialapp" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "provider" varchar(30) NOT NULL, "name" varchar(40) NOT NULL, "client_id" varchar(191) NOT NULL, "secret" varchar(191) NOT NULL, "key" varchar(191) NOT NULL, "provider_id" varchar(200) NOT NULL, "settings" text NOT NULL CHECK ((JSON_VALID("settings") OR "settings" IS NULL)));
CREATE TABLE "socialaccount_socialtoken" ("id" integer NOT NULL PRIMARY KEY AUTOINCREMENT, "token" text NOT NULL, "token_secret" text NOT NULL, "expires_at" datetime NULL, "account_id" integer NOT NULL REFERENCES "socialaccount_socialaccount" ("id") DEFERRABLE INITIALLY DEFERRED, "app_id" integer NULL REFERENCES "socialaccount_socialapp" ("id") DEFERRABLE INITIALLY DEFERRED);
CREATE INDEX "account_emailaddress_email_03be32b2" ON "account_emailaddress" ("email");
CREATE INDEX "account_emailaddress_user_id_2c513194" ON "account_emailaddress" ("user_id");
CREATE UNIQUE INDEX "account_emailaddress_user_id_email_987c8728_uniq" ON "account_emailaddress" ("user_id", "email");
CREATE INDEX "account_emailconfirmation_email_address_id_5b7f8c58" ON "account_emailconfirmation" ("email_address_id");
CREATE UNIQUE INDEX "assigned_once" ON "courses_assignment" ("classroom_id", "lesson", "exercise") WHERE NOT ("exercise" = '' AND "lesson" = '');
CREATE INDEX "auth_group_permissions_group_id_b120cbf9" ON "auth_group_permissions" ("group_id");
CREATE UNIQUE INDEX "auth_group_permissions_group_id_permission_id_0cd325b0_uniq" ON "auth_group_permissions" ("group_id", "permission_id");
CREATE INDEX "auth_group_permissions_permission_id_84c5c92e" ON "auth_group_permissions" ("permission_id");
CREATE INDEX "auth_permission_content_type_id_2f476e4b" ON "auth_permission" ("content_type_id");
CREATE UNIQUE INDEX "auth_permission_content_type_id_codename_01ab375a_uniq" ON "auth_permission" ("content_type_id", "codename");
CREATE INDEX "auth_user_groups_group_id_97559544" ON "auth_user_groups" ("group_id");
CREATE INDEX "auth_user_groups_user_id_6a12ed8b" ON "auth_user_groups" ("user_id");
CREATE UNIQUE INDEX "auth_user_groups_user_id_group_id_94350c0c_uniq" ON "auth_user_groups" ("user_id", "group_id");
CREATE INDEX "auth_user_user_permissions_permission_id_1fbb5f2c" ON "auth_user_user_permissions" ("permission_id");
CREATE INDEX "auth_user_user_permissions_user_id_a95ead1b" ON "auth_user_user_permissions" ("user_id");
CREATE UNIQUE INDEX "auth_user_user_permissions_user_id_permission_id_14a6b632_uniq" ON "auth_user_user_permissions" ("user_id", "permission_id");
CREATE INDEX "axes_accessattempt_ip_address_10922d9c" ON "axes_accessattempt" ("ip_address");
CREATE INDEX "axes_accessattempt_user_agent_ad89678b" ON "axes_accessattempt" ("user_agent");
CREATE INDEX "axes_accessattempt_username_3f2d4ca0" ON "axes_accessattempt" ("username");
CREATE UNIQUE INDEX "axes_accessattempt_username_ip_address_user_agent_8ea22282_uniq" ON "axes_accessattempt" ("username", "ip_address", "user_agent");
CREATE INDEX "axes_accessfailurelog_ip_address_2e9f5a7f" ON "axes_accessfailurelog" ("ip_address");
CREATE INDEX "axes_accessfailurelog_user_agent_ea145dda" ON "axes_accessfailurelog" ("user_agent");
CREATE INDEX "axes_accessfailurelog_username_a8b7e8a4" ON "axes_accessfailurelog" ("username");
CREATE INDEX "axes_accesslog_ip_address_86b417e5" ON "axes_accesslog" ("ip_address");
CREATE INDEX "axes_accesslog_user_agent_0e659004" ON "axes_accesslog" ("user_agent");
CREATE INDEX "axes_accesslog_username_df93064b" ON "axes_accesslog" ("username");
CREATE INDEX "courses_assignment_by_id_47b0da97" ON "courses_assignment" ("by_id");
CREATE INDEX "courses_assignment_classroom_id_2b53ab2a" ON "courses_assignment" ("classroom_id");
CREATE INDEX "courses_assignment_week_id_5fd643bf" ON "courses_assignment" ("week_id");
CREATE INDEX "courses_attendance_lecture_id_c90a9f40" ON "courses_attendance" ("lecture_id");
CREATE INDEX "courses_attendance_membership_id_993c47bf" ON "courses_attendance" ("membership_id");
CREATE INDEX "courses_authoredexercise_author_id_090dd985" ON "courses_authoredexercise" ("author_id");
CREATE INDEX "courses_certificate_classroom_id_cd43cdd4" ON "courses_certificate" ("classroom_id");
CREATE INDEX "courses_certificate_learner_id_b07791d2" ON "courses_certificate" ("learner_id");
CREATE INDEX "courses_chainattempt_learner_id_bfcb0fc5" ON "courses_chainattempt" ("learner_id");
CREATE INDEX "courses_classfault_by_id_8abbc182" ON "courses_classfault" ("by_id");
CREATE INDEX "courses_classfault_classroom_id_f551bf47" ON "courses_classfault" ("classroom_id");
CREATE INDEX "courses_classroom_assistants_classroom_id_4d6096ed" ON "courses_classroom_assistants" ("classroom_id");
CREATE UNIQUE INDEX "courses_classroom_assistants_classroom_id_user_id_0d00fca8_uniq" ON "courses_classroom_assistants" ("classroom_id", "user_id");
CREATE INDEX "courses_classroom_assistants_user_id_fbfce5dc" ON "courses_classroom_assistants" ("user_id");
CREATE INDEX "courses_classroom_instructors_classroom_id_0c7df58e" ON "courses_classroom_instructors" ("classroom_id");
CREATE UNIQUE INDEX "courses_classroom_instructors_classroom_id_user_id_2792ffc5_uniq" ON "courses_classroom_instructors" ("classroom_id", "user_id");
CREATE INDEX "courses_classroom_instructors_user_id_69dd480c" ON "courses_classroom_instructors" ("user_id");
CREATE INDEX "courses_classroom_lead_id_9bbea742" ON "courses_classroom" ("lead_id");
CREATE INDEX "courses_classsession_classroom_id_432b4136" ON "courses_classsession" ("classroom_id");
CREATE INDEX "courses_deviceuse_sitting_id_45c83eb9" ON "courses_deviceuse" ("sitting_id");
CREATE INDEX "courses_examanswer_question_id_445aca65" ON "courses_examanswer" ("question_id");
CREATE INDEX "courses_examguest_membership_id_fcd04763" ON "courses_examguest" ("membership_id");
CREATE INDEX "courses_examquestion_exam_id_df428870" ON "courses_examquestion" ("exam_id");
CREATE INDEX "courses_exerciseattempt_exam_id_540d1590" ON "courses_exerciseattempt" ("exam_id");
CREATE INDEX "courses_exerciseattempt_learner_id_de9faea2" ON "courses_exerciseattempt" ("learner_id");
CREATE INDEX "courses_exerciseversion_exercise_id_9611a410" ON "courses_exerciseversion" ("exercise_id");
CREATE INDEX "courses_extension_assignment_id_9b4d72a4" ON "courses_extension" ("assignment_id");
CREATE INDEX "courses_extension_by_id_76e8e66c" ON "courses_extension" ("by_id");
CREATE INDEX "courses_extension_membership_id_77b58059" ON "courses_extension" ("membership_id");
CREATE INDEX "courses_faultoutcome_fault_id_3edcd97f" ON "courses_faultoutcome" ("fault_id");
CREATE INDEX "courses_faultoutcome_membership_id_b0fa21e5" ON "courses_faultoutcome" ("membership_id");
CREATE INDEX "courses_groupdates_assignment_id_0ffe4366" ON "courses_groupdates" ("assignment_id");
CREATE INDEX "courses_hand_membership_id_07ed3188" ON "courses_hand" ("membership_id");
CREATE INDEX "courses_help_by_id_8e4c3979" ON "courses_help" ("by_id");
CREATE INDEX "courses_help_membership_id_1be31f94" ON "courses_help" ("membership_id");
CREATE INDEX "courses_knownmodule_learner_id_add40182" ON "courses_knownmodule" ("learner_id");
CREATE INDEX "courses_learner_user_id_5cd1acc5" ON "courses_learner" ("user_id");
CREATE INDEX "courses_learneraction_learner_id_0e0b84f8" ON "courses_learneraction" ("learner_id");
CREATE INDEX "courses_lecture_classroom_id_4001cf7b" ON "courses_lecture" ("classroom_id");
CREATE INDEX "courses_lecture_session_id_614b14c7" ON "courses_lecture" ("session_id");
CREATE INDEX "courses_lessonprogress_learner_id_c8475ab2" ON "courses_lessonprogress" ("learner_id");
CREATE INDEX "courses_lineitem_deployment_id_1ec74f84" ON "courses_lineitem" ("deployment_id");
CREATE INDEX "courses_lmscourse_appointed_lmscourse_id_94c98418" ON "courses_lmscourse_appointed" ("lmscourse_id");
CREATE UNIQUE INDEX "courses_lmscourse_appointed_lmscourse_id_user_id_3b753cd3_uniq" ON "courses_lmscourse_appointed" ("lmscourse_id", "user_id");
CREATE INDEX "courses_lmscourse_appointed_user_id_2602ce19" ON "courses_lmscourse_appointed" ("user_id");
CREATE INDEX "courses_lmscourse_deployment_id_2a7f40d3" ON "courses_lmscourse" ("deployment_id");
CREATE INDEX "courses_mark_learner_id_385dd7a8" ON "courses_mark" ("learner_id");
CREATE INDEX "courses_mastery_learner_id_9a9d8508" ON "courses_mastery" ("learner_id");
CREATE INDEX "courses_membership_classroom_id_be630fd4" ON "courses_membership" ("classroom_id");
CREATE INDEX "courses_membership_learner_id_1d3f7ca8" ON "courses_membership" ("learner_id");
CREATE INDEX "courses_mergedlearner_into_id_8d12b321" ON "courses_mergedlearner" ("into_id");
CREATE INDEX "courses_note_by_id_3f1e320d" ON "courses_note" ("by_id");
CREATE INDEX "courses_note_classroom_id_249c5e94" ON "courses_note" ("classroom_id");
CREATE INDEX "courses_note_membership_id_84271b8d" ON "courses_note" ("membership_id");
CREATE INDEX "courses_offer_by_id_0d35530f" ON "courses_offer" ("by_id");
CREATE INDEX "courses_offer_classroom_id_a774ba10" ON "courses_offer" ("classroom_id");
CREATE INDEX "courses_offer_exam_id_8914b934" ON "courses_offer" ("exam_id");
CREATE INDEX "courses_offer_membership_id_afe89692" ON "courses_offer" ("membership_id");
CREATE INDEX "courses_offeranswer_membership_id_8ba4f2c3" ON "courses_offeranswer" ("membership_id");
CREATE INDEX "courses_offeranswer_offer_id_0f9aa43d" ON "courses_offeranswer" ("offer_id");
CREATE INDEX "courses_onetimelink_classroom_id_8b3d4ff6" ON "courses_onetimelink" ("classroom_id");
CREATE INDEX "courses_onetimelink_made_by_id_0d4e178a" ON "courses_onetimelink" ("made_by_id");
CREATE INDEX "courses_onetimelink_membership_id_3eecc2e2" ON "courses_onetimelink" ("membership_id");
CREATE INDEX "courses_prediction_learner_id_f7e6d762" ON "courses_prediction" ("learner_id");
CREATE INDEX "courses_preparedquestion_week_id_b5773f6c" ON "courses_preparedquestion" ("week_id");
CREATE INDEX "courses_quizanswer_learner_id_d944e1fb" ON "courses_quizanswer" ("learner_id");
CREATE INDEX "courses_review_learner_id_4e6a1c19" ON "courses_review" ("learner_id");
CREATE INDEX "courses_scorechange_assignment_id_ca1b8418" ON "courses_scorechange" ("assignment_id");
CREATE INDEX "courses_scorechange_by_id_0a3f134c" ON "courses_scorechange" ("by_id");
CREATE INDEX "courses_scorechange_membership_id_15c566f3" ON "courses_scorechange" ("membership_id");
CREATE INDEX "courses_scorecomment_assignment_id_134a45d7" ON "courses_scorecomment" ("assignment_id");
CREATE INDEX "courses_scorecomment_by_id_85252774" ON "courses_scorecomment" ("by_id");
CREATE INDEX "courses_scorecomment_membership_id_d3f02177" ON "courses_scorecomment" ("membership_id");
CREATE INDEX "courses_scoredelivery_assignment_id_4d850291" ON "courses_scoredelivery" ("assignment_id");
CREATE INDEX "courses_scoredelivery_membership_id_8b077dc4" ON "courses_scoredelivery" ("membership_id");
CREATE INDEX "courses_scoredelivery_week_id_5e336c15" ON "courses_scoredelivery" ("week_id");
CREATE INDEX "courses_sessionevent_membership_id_0b008b33" ON "courses_sessionevent" ("membership_id");
CREATE INDEX "courses_sessionevent_session_id_b6d490b2" ON "courses_sessionevent" ("session_id");
CREATE INDEX "courses_sitting_class_exam_id_cbfd202c" ON "courses_sitting" ("class_exam_id");
CREATE INDEX "courses_sitting_clock_checked_at_7acbd142" ON "courses_sitting" ("clock_checked_at");
CREATE INDEX "courses_sitting_learner_id_98656bb7" ON "courses_sitting" ("learner_id");
CREATE INDEX "courses_spotlight_membership_id_46b3081c" ON "courses_spotlight" ("membership_id");
CREATE INDEX "courses_taskpass_learner_id_0d64832f" ON "courses_taskpass" ("learner_id");
CREATE INDEX "courses_tutor_classroom_id_62996798" ON "courses_tutor" ("classroom_id");
CREATE INDEX "courses_tutor_user_id_52d5fbec" ON "courses_tutor" ("user_id");
CREATE INDEX "courses_usednonce_used_at_30450bd7" ON "courses_usednonce" ("used_at");
CREATE INDEX "courses_week_classroom_id_dcd36b8b" ON "courses_week" ("classroom_id");
CREATE INDEX "courses_workchange_learner_id_039ddfa7" ON "courses_workchange" ("learner_id");
CREATE INDEX "credit_is_due" ON "courses_attendance" ("id") WHERE "is_credit_due";
CREATE INDEX "django_admin_log_content_type_id_c4bce8eb" ON "django_admin_log" ("content_type_id");
CREATE INDEX "django_admin_log_user_id_c564eba6" ON "django_admin_log" ("user_id");
CREATE UNIQUE INDEX "django_content_type_app_label_model_76bd3d3b_uniq" ON "django_content_type" ("app_label", "model");
CREATE INDEX "django_session_expire_date_a5c62663" ON "django_session" ("expire_date");
CREATE INDEX "events_in_order" ON "courses_sessionevent" ("session_id", "occurred_at");
CREATE INDEX "first_tries" ON "courses_quizanswer" ("learner_id", "lesson", "is_right", "tries");
CREATE INDEX "gateway_clientkey_expires_at_099e64a6" ON "gateway_clientkey" ("expires_at");
CREATE INDEX "gateway_clientkey_sandbox_id_e46cb471" ON "gateway_clientkey" ("sandbox_id");
CREATE INDEX "held_misconceptions" ON "courses_try" ("learner_id", "misconception", "subject", "question", "is_held") WHERE "is_held";
CREATE INDEX "latest_actions" ON "courses_learneraction" ("learner_id", "id");
CREATE INDEX "lti_tool_lticontext_deployment_id_2a02049c" ON "lti_tool_lticontext" ("deployment_id");
CREATE INDEX "lti_tool_ltideployment_platform_instance_id_3af9e722" ON "lti_tool_ltideployment" ("platform_instance_id");
CREATE INDEX "lti_tool_ltideployment_registration_id_cb081313" ON "lti_tool_ltideployment" ("registration_id");
CREATE INDEX "lti_tool_ltilineitem_context_id_812de9e7" ON "lti_tool_ltilineitem" ("context_id");
CREATE INDEX "lti_tool_ltilineitem_resource_link_id_28f7637a" ON "lti_tool_ltilineitem" ("resource_link_id");
CREATE INDEX "lti_tool_ltimembership_context_id_8eeef5a6" ON "lti_tool_ltimembership" ("context_id");
CREATE INDEX "lti_tool_ltimembership_user_id_f52055e9" ON "lti_tool_ltimembership" ("user_id");
CREATE INDEX "lti_tool_ltiresourcelink_context_id_a17e2ea2" ON "lti_tool_ltiresourcelink" ("context_id");
CREATE INDEX "lti_tool_ltiuser_auth_user_id_c6b9c91c" ON "lti_tool_ltiuser" ("auth_user_id");
CREATE INDEX "lti_tool_ltiuser_registration_id_9eb044b9" ON "lti_tool_ltiuser" ("registration_id");
CREATE INDEX "offers_of_a_class" ON "courses_offer" ("classroom_id", "kind", "id");
CREATE UNIQUE INDEX "one_branch_a_letter" ON "sandbox_branchrecord" ("sandbox_id", "attempt", "letter") WHERE NOT "dropped";
CREATE UNIQUE INDEX "one_delivery_of_the_final_grade" ON "courses_scoredelivery" ("membership_id") WHERE ("assignment_id" IS NULL AND "week_id" IS NULL);
CREATE UNIQUE INDEX "one_home_and_one_a_lesson" ON "sandbox_sandboxrecord" ("owner", "kind", "lesson") WHERE NOT ("kind" IN ('own', 'help', 'run'));
CREATE UNIQUE INDEX "one_learner_an_account" ON "courses_learner" ("user_id") WHERE "user_id" IS NOT NULL;
CREATE UNIQUE INDEX "one_nickname_a_class" ON "courses_membership" ("classroom_id", (LOWER("nickname")));
CREATE UNIQUE INDEX "one_raised_hand_a_member" ON "courses_hand" ("membership_id") WHERE "lowered_at" IS NULL;
CREATE UNIQUE INDEX "one_running_lecture_a_class" ON "courses_lecture" ("classroom_id") WHERE "ended_at" IS NULL;
CREATE UNIQUE INDEX "one_running_session_a_class" ON "courses_classsession" ("classroom_id") WHERE "ended_at" IS NULL;
CREATE INDEX "right_predictions" ON "courses_prediction" ("learner_id", "lesson", "is_right");
CREATE INDEX "sandbox_branchrecord_parent_id_4d3832e2" ON "sandbox_branchrecord" ("parent_id");
CREATE INDEX "sandbox_branchrecord_sandbox_id_72d03983" ON "sandbox_branchrecord" ("sandbox_id");
CREATE INDEX "sandbox_moment_created_at_97643aae" ON "sandbox_moment" ("created_at");
CREATE INDEX "sandbox_moment_owner_7a2bfc86" ON "sandbox_moment" ("owner");
CREATE INDEX "sandbox_sandboxrecord_owner_2a496a9b" ON "sandbox_sandboxrecord" ("owner");
CREATE INDEX "sandbox_tapeline_branch_id_64d11ad6" ON "sandbox_tapeline" ("branch_id");
CREATE INDEX "sharding_sandboxlock_process_id_a89c5a40" ON "sharding_sandboxlock" ("process_id");
CREATE INDEX "sharding_shard_process_id_9069ad2e" ON "sharding_shard" ("process_id");
CREATE UNIQUE INDEX "socialaccount_socialaccount_provider_uid_fc810c6e_uniq" ON "socialaccount_socialaccount" ("provider", "uid");
CREATE INDEX "socialaccount_socialaccount_user_id_8146e70c" ON "socialaccount_socialaccount" ("user_id");
CREATE INDEX "socialaccount_socialtoken_account_id_951f210e" ON "socialaccount_socialtoken" ("account_id");
CREATE INDEX "socialaccount_socialtoken_app_id_636a42d7" ON "socialaccount_socialtoken" ("app_id");
CREATE UNIQUE INDEX "socialaccount_socialtoken_app_id_account_id_fca4e0ac_uniq" ON "socialaccount_socialtoken" ("app_id", "account_id");
CREATE INDEX "tries_of_a_subject" ON "courses_try" ("learner_id", "subject");
CREATE UNIQUE INDEX "unique_primary_email" ON "account_emailaddress" ("user_id", "primary") WHERE "primary";
CREATE UNIQUE INDEX "unique_verified_email" ON "account_emailaddress" ("email") WHERE "verified";
INSERT INTO django_migrations (app, name, applied) SELECT column1, column2, '2027-01-01 12:00:00' FROM (VALUES
('contenttypes', '0001_initial'),
('auth', '0001_initial'),
('account', '0001_initial'),
('account', '0002_email_max_length'),
('account', '0003_alter_emailaddress_create_unique_verified_email'),
('account', '0004_alter_emailaddress_drop_unique_email'),
('account', '0005_emailaddress_idx_upper_email'),
('account', '0006_emailaddress_lower'),
('account', '0007_emailaddress_idx_email'),
('account', '0008_emailaddress_unique_primary_email_fixup'),
('account', '0009_emailaddress_unique_primary_email'),
('admin', '0001_initial'),
('admin', '0002_logentry_remove_auto_add'),
('admin', '0003_logentry_add_action_flag_choices'),
('contenttypes', '0002_remove_content_type_name'),
('auth', '0002_alter_permission_name_max_length'),
('auth', '0003_alter_user_email_max_length'),
('auth', '0004_alter_user_username_opts'),
('auth', '0005_alter_user_last_login_null'),
('auth', '0006_require_contenttypes_0002'),
('auth', '0007_alter_validators_add_error_messages'),
('auth', '0008_alter_user_username_max_length'),
('auth', '0009_alter_user_last_name_max_length'),
('auth', '0010_alter_group_name_max_length'),
('auth', '0011_update_proxy_permissions'),
('auth', '0012_alter_user_first_name_max_length'),
('axes', '0001_initial'),
('axes', '0002_auto_20151217_2044'),
('axes', '0003_auto_20160322_0929'),
('axes', '0004_auto_20181024_1538'),
('axes', '0005_remove_accessattempt_trusted'),
('axes', '0006_remove_accesslog_trusted'),
('axes', '0007_alter_accessattempt_unique_together'),
('axes', '0008_accessfailurelog'),
('axes', '0009_add_session_hash'),
('axes', '0010_accessattemptexpiration'),
('socialaccount', '0001_initial'),
('socialaccount', '0002_token_max_lengths'),
('socialaccount', '0003_extra_data_default_dict'),
('socialaccount', '0004_app_provider_id_settings'),
('socialaccount', '0005_socialtoken_nullable_app'),
('socialaccount', '0006_alter_socialaccount_extra_data'),
('lti_tool', '0001_initial'),
('lti_tool', '0002_create_lti_domain_models'),
('lti_tool', '0003_lticontext_memberships_url_ltimembership_is_active'),
('lti_tool', '0004_lticontext_can_access_results_and_more'),
('lti_tool', '0005_ltilineitem'),
('lti_tool', '0006_ltiregistration_audience'),
('lti_tool', '0007_lticontext_lti1p1_id_on_platform_and_more'),
('lti_tool', '0008_ltideployment_pns_url_and_more'),
('courses', '0001_initial'),
('courses', '0002_marks_chains_and_scores'),
('courses', '0003_the_classroom'),
('courses', '0004_the_call'),
('courses', '0005_the_projector'),
('courses', '0006_bookmarks_have_their_instant'),
('courses', '0007_when_a_task_was_passed'),
('courses', '0008_what_deeds_show'),
('courses', '0009_the_people_of_a_class'),
('courses', '0010_the_take_of_a_pass'),
('courses', '0011_simulated_learners'),
('courses', '0012_merged_learners'),
('courses', '0013_votes_of_a_board'),
('courses', '0014_replaced_codes'),
('courses', '0015_removed_learners'),
('courses', '0016_branches_attempts_and_class_faults'),
('courses', '0017_events_of_class_faults'),
('courses', '0018_no_speed_of_a_class'),
('courses', '0019_cards_of_causes'),
('courses', '0020_changed_predictions'),
('courses', '0021_names_of_steps'),
('courses', '0022_reviews'),
('courses', '0023_known_modules'),
('courses', '0024_judged_incidents'),
('courses', '0025_rename_to_learner_action'),
('courses', '0026_rename_to_message'),
('courses', '0027_access_and_unlocking'),
('courses', '0028_holds_and_plans'),
('courses', '0029_name_the_last_step_complete'),
('courses', '0030_states_of_blocks'),
('courses', '0031_exercises'),
('courses', '0032_term'),
('courses', '0033_authored_exercises'),
('courses', '0034_tries'),
('courses', '0035_roster_and_links'),
('courses', '0036_last_visits'),
('courses', '0037_scores'),
('courses', '0038_sittings'),
('courses', '0039_class_exams'),
('courses', '0040_score_sync'),
('courses', '0041_graded_predictions'),
('courses', '0042_possible_points'),
('courses', '0043_excused_predictions'),
('courses', '0044_reopenings'),
('courses', '0002_convert_old_tables'),
('courses', '0003_scored_steps'),
('courses', '0004_groups'),
('courses', '0005_final_grades'),
('courses', '0006_exam_questions'),
('courses', '0007_lms_columns'),
('courses', '0008_overview'),
('courses', '0009_live_classes'),
('courses', '0010_exam_entry_and_predictions'),
('courses', '0011_exam_clocks'),
('sandbox', '0001_initial'),
('sandbox', '0002_moment'),
('sandbox', '0003_lanes'),
('sandbox', '0004_kinds'),
('sandbox', '0005_held_clocks'),
('sandbox', '0006_appointments'),
('sandbox', '0007_undone'),
('sandbox', '0008_sent_lanes'),
('sandbox', '0009_moment_size'),
('sandbox', '0010_branches_and_attempts'),
('sandbox', '0011_events_after_a_fault'),
('sandbox', '0012_checkpoints'),
('sandbox', '0013_stuck_steps'),
('sandbox', '0014_logged_checkpoints'),
('sandbox', '0015_rename_to_message'),
('sandbox', '0016_revealed_and_digests'),
('sandbox', '0017_read_only'),
('sandbox', '0018_exercises'),
('sandbox', '0019_recordings_of_moments'),
('gateway', '0001_client_keys'),
('gateway', '0002_convert_old_tables'),
('sandbox', '0002_convert_old_tables'),
('sandbox', '0003_live_classes'),
('sandbox', '0004_run_copies'),
('sessions', '0001_initial'),
('homes', '0001_initial'),
('homes', '0002_awaited_clusters'),
('homes', '0003_rename_to_shard'),
('homes', '0004_forget_awaited'),
('sharding', '0002_convert_old_tables'),
('sharding', '0003_remove_process_proxied'),
('sharding', '0001_squashed'),
('sandbox', '0001_squashed'),
('gateway', '0001_squashed'),
('courses', '0001_squashed'));
