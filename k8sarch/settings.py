"""Settings of the site, for a laptop, a classroom, a server and the tests.

This file need not be edited. Environment variables contain what differs between installations;
docs/reference/settings.md explains all of them:

- K8SARCH_DATA: folder of the database, the secret key and the static files; by default `var/` in a clone,
  and otherwise the user's data folder
- K8SARCH_DEBUG: 1 for Django's debug pages
- K8SARCH_HOSTS: allowed host names besides the loopback names, separated by commas
- K8SARCH_TLS: 1 if all users come by https
- K8SARCH_PROXIES: addresses of the trusted proxies
- K8SARCH_MAIL_…: how to send mail
- K8SARCH_LMS_NETWORKS, K8SARCH_LMS_TIMEOUT: for requests to a learning management system
- K8SARCH_OIDC…: identity providers
- K8SARCH_LESSONS: a folder with courses instead of `courses/content`
- K8SARCH_TIME_ZONE: the time zone of the pages
- K8SARCH_KEEP_…: for how many days data are kept
- K8SARCH_LOGS, K8SARCH_METRICS_TOKEN, K8SARCH_NAME, K8SARCH_EXITS_IF_BLOCKED: for monitoring
- DATABASE_URL: PostgreSQL, for several processes. These also need K8SARCH_CHANNELS, K8SARCH_SECRET_KEY and
  K8SARCH_ADDRESS, and read K8SARCH_LEAVES_WITHIN

Only the browser tests use K8SARCH_CHROMIUM.
"""

import os
import secrets
import socket
from pathlib import Path
from typing import Any

from csp.constants import NONE, SELF
from platformdirs import user_data_path

from k8sarch import paths
from k8sarch.site import env, identity_providers, limits

BASE_DIR = paths.ROOT
DEFAULT_DATA_DIR = user_data_path("k8sarch", appauthor=False) if paths.IS_INSTALLED else BASE_DIR / "var"
DATA_DIR = env.folder("K8SARCH_DATA", DEFAULT_DATA_DIR)


def load_or_create_secret(path: Path) -> str:
    """Return the secret in the file `path`. The first call creates it, readable only by its owner.

    Two processes that start together must get the same secret. So it is written to a temporary file and then
    linked, which only the first process can do.
    """
    if not path.exists():
        temporary = path.with_name(f"{path.name}.{os.getpid()}")
        descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
        with os.fdopen(descriptor, "w") as file:
            file.write(secrets.token_urlsafe(50))
        try:
            os.link(temporary, path)
        except FileExistsError:
            pass
        finally:
            os.unlink(temporary)
    env.check_access(path, os.R_OK)
    return path.read_text()


# This process

# `up` writes its URL here, for commands that visit the running site.
ADDRESS_FILE = DATA_DIR / "address.txt"

# With PostgreSQL, any number of processes serve the site. Each owns some shards (k8sarch/sharding/).
POSTGRESQL = env.database("DATABASE_URL")
IS_SHARDED = POSTGRESQL is not None
PROCESS_NAME = env.text("K8SARCH_NAME", socket.gethostname())[:253]

if IS_SHARDED:
    SECRET_KEY = env.secret("K8SARCH_SECRET_KEY")
else:
    SECRET_KEY = load_or_create_secret(DATA_DIR / "secret-key")
METRICS_TOKEN = env.text("K8SARCH_METRICS_TOKEN")
# The process exits if its event loop is blocked for this many real seconds; 0 means never.
BLOCKED_TIMEOUT = env.number("K8SARCH_EXITS_IF_BLOCKED", 0)
DEBUG = env.is_on("K8SARCH_DEBUG")
if env.text("K8SARCH_LESSONS"):
    LESSON_CONTENT = env.text("K8SARCH_LESSONS")  # see courses/catalogue
# The file of the lesson that its author edits (courses/preview.py); "" on an ordinary site.
PREVIEWED_LESSON = env.text("K8SARCH_PREVIEW")


# Hosts and proxies

# `up --classroom` sets the names that it prints, besides the loopback names. This list applies to pages,
# forms (Django compares a form's origin with the host) and WebSocket origins (asgi.py).
CLASSROOM_HOSTS = env.hosts("K8SARCH_HOSTS")
ALLOWED_HOSTS = ["127.0.0.1", "localhost", *CLASSROOM_HOSTS]

# All users come by https, through a proxy in front of this server (docs/how-to/tls-proxy.md).
IS_TLS = env.is_on("K8SARCH_TLS")
# The networks of the proxies whose X-Forwarded-For and X-Forwarded-Proto are trusted.
TRUSTED_PROXIES = env.networks("K8SARCH_PROXIES")
if IS_TLS and not TRUSTED_PROXIES:  # every https request would be redirected to https forever
    env.refuse("K8SARCH_PROXIES", "", "the address of the proxy that speaks https: K8SARCH_TLS is on")
# The public URL behind that proxy; "" without one.
PUBLIC_ADDRESS = f"https://{CLASSROOM_HOSTS[0]}" if IS_TLS and CLASSROOM_HOSTS else ""

# The private networks in which an LMS may be, and the seconds that we wait for it (courses/lti/http.py).
LMS_NETWORKS = env.networks("K8SARCH_LMS_NETWORKS")
LMS_TIMEOUT = max(1, env.number("K8SARCH_LMS_TIMEOUT", 15))


# Applications

INSTALLED_APPS = [
    "django.contrib.admin",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.messages",
    "django.contrib.staticfiles",
    "allauth.account",
    "allauth.socialaccount",
    "allauth.socialaccount.providers.openid_connect",
    "axes",
    "csp",
    "django_htmx",
    "lti_tool",
    "k8sarch.sharding",
    "k8sarch.sandbox",
    "k8sarch.gateway",
    "courses",
]

MIDDLEWARE = [
    "k8sarch.site.proxies.TrustedProxies",
    "django.middleware.security.SecurityMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "csp.middleware.CSPMiddleware",
    "k8sarch.sandbox.web.full_disk.Sessions",
    "django.middleware.locale.LocaleMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "django_htmx.middleware.HtmxMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    "axes.middleware.AxesMiddleware",
]

ROOT_URLCONF = "k8sarch.urls"
ASGI_APPLICATION = "k8sarch.asgi.application"

TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [paths.TEMPLATES],
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.template.context_processors.i18n",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
                "courses.classroom.class_bar.state.class_bar",
                "courses.classroom.access.role",
                "k8sarch.sharding.context_processors.served_by",
            ],
            "libraries": {"lucide": "k8sarch.site.icons"},
        },
    },
]


# Database, caches and channel layers

DATABASES: dict[str, Any] = {
    "default": {
        "ENGINE": "k8sarch.database.sqlite",
        "CONN_MAX_AGE": None,  # only a few threads use it, and they are permanent
        "NAME": DATA_DIR / "k8sarch.sqlite3",
        "OPTIONS": {
            # Writers wait for up to 20 s instead of failing. IMMEDIATE takes the lock before the first read,
            # so that a transaction cannot fail halfway because another one wrote.
            "timeout": 20,
            "transaction_mode": "IMMEDIATE",
            # FULL: an acknowledged command survives a power failure of the server.
            "init_command": "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA foreign_keys=ON;",
        },
        # A file instead of memory, because async consumers and threads of one test share it.
        "TEST": {"NAME": DATA_DIR / "test.sqlite3"},
    },
}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"

# Contains the counters of failed attempts (courses/identity/rate_limits.py). An attacker creates some entries
# with each guess; the cache is large enough for an hour of them, so that they do not push out older counters.
CACHES: dict[str, Any] = {
    "default": {
        "BACKEND": "django.core.cache.backends.locmem.LocMemCache",
        "OPTIONS": {"MAX_ENTRIES": 50_000},
    },
    # Parts of lesson pages that are the same for everybody ({% cache %}).
    "template_fragments": {
        "BACKEND": "django.core.cache.backends.locmem.LocMemCache",
        "LOCATION": "template_fragments",
        "OPTIONS": {"MAX_ENTRIES": 5_000},
    },
}
if DEBUG:  # so that changes to templates appear at once
    CACHES["template_fragments"]["BACKEND"] = "django.core.cache.backends.dummy.DummyCache"

# One process serves all sockets of a class, so they need no broker.
CHANNEL_LAYERS: dict[str, Any] = {"default": {"BACKEND": "channels.layers.InMemoryChannelLayer"}}

if POSTGRESQL is not None:
    PROCESS_ADDRESS = env.address("K8SARCH_ADDRESS")  # host and port for Caddy and the other processes
    LEAVE_TIMEOUT = env.number("K8SARCH_LEAVES_WITHIN", 60)  # real seconds from SIGTERM to the handover
    CHANNELS_URL = env.text("K8SARCH_CHANNELS")
    DATABASES["default"] = {
        **POSTGRESQL,
        "ENGINE": "k8sarch.database.postgresql",
        "CONN_MAX_AGE": None,
        "DISABLE_SERVER_SIDE_CURSORS": True,  # they do not work through PgBouncer
        # Without these limits, a broken network would block a thread for many minutes.
        "OPTIONS": {
            "connect_timeout": 3,
            "tcp_user_timeout": 10_000,
            "keepalives_idle": 5,
            "keepalives_interval": 2,
            **POSTGRESQL.get("OPTIONS", {}),
        },
    }
    if CHANNELS_URL:
        REDIS_TIMEOUTS = {"socket_connect_timeout": 1, "socket_timeout": 1}
        CACHES["default"] = {
            "BACKEND": "k8sarch.sharding.cache.CountsCache",
            "LOCATION": CHANNELS_URL,
            "OPTIONS": REDIS_TIMEOUTS,
        }
        # The other layer of channels_redis forgets its groups when Redis restarts.
        CHANNEL_LAYERS["processes"] = {
            "BACKEND": "channels_redis.pubsub.RedisPubSubChannelLayer",
            "CONFIG": {"hosts": [{"address": CHANNELS_URL, **REDIS_TIMEOUTS}], "prefix": "k8sarch"},
        }


# Signing in

AUTHENTICATION_BACKENDS = [
    "axes.backends.AxesStandaloneBackend",
    "django.contrib.auth.backends.ModelBackend",
]
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": f"django.contrib.auth.password_validation.{name}"}
    for name in ("UserAttributeSimilarityValidator", "MinimumLengthValidator", "CommonPasswordValidator")
]
LOGIN_URL = "courses:sign_in"
LOGIN_REDIRECT_URL = "courses:teach"

# allauth only speaks OpenID Connect for us (courses/accounts/oidc/). None of its pages is served.
SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"APPS": identity_providers.read("K8SARCH_OIDC")}}
SOCIALACCOUNT_REQUESTS_TIMEOUT = max(1, env.number("K8SARCH_OIDC_TIMEOUT", 5))

# Count by user name and address together: a class behind one router must not lock out its instructor.
AXES_LOCKOUT_PARAMETERS = [["username", "ip_address"]]
AXES_FAILURE_LIMIT = 8
AXES_COOLOFF_TIME = 0.25  # hours
AXES_RESET_ON_SUCCESS = True
AXES_VERBOSE = False
AXES_LOCKOUT_CALLABLE = "courses.accounts.views.sign_in.locked_out"


# Cookies and HTTPS

# Browsers restrict a cookie with this prefix to this host, this path and https.
COOKIE_PREFIX = "__Host-" if IS_TLS else ""
SESSION_ENGINE = "courses.identity.browser_sessions"
SESSION_COOKIE_NAME = f"{COOKIE_PREFIX}k8sarch_session"
# This cookie is all that identifies a learner without an account, so it must last for more than a term.
SESSION_COOKIE_AGE = 200 * 24 * 3600
SESSION_COOKIE_SECURE = IS_TLS
# A message that does not fit into its cookie would create a session, and so a row for a visitor without one.
MESSAGE_STORAGE = "django.contrib.messages.storage.cookie.CookieStorage"
CSRF_COOKIE_NAME = f"{COOKIE_PREFIX}k8sarch_csrf"
CSRF_COOKIE_SECURE = IS_TLS
CSRF_COOKIE_HTTPONLY = True
# Tells the devices of one learner apart in an exam. It is not in the session, which a sign-in replaces.
DEVICE_COOKIE_NAME = f"{COOKIE_PREFIX}k8sarch_device"
DEVICE_COOKIE_AGE = 30 * 24 * 3600

SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https") if IS_TLS else None
SECURE_SSL_REDIRECT = IS_TLS
SECURE_HSTS_SECONDS = 365 * 24 * 3600 if IS_TLS else 0
# HSTS for other hosts of the domain, and the preload list of browsers, are the decision of the domain's
# owner.
SILENCED_SYSTEM_CHECKS = ["security.W005", "security.W021"]
if not IS_TLS:  # these checks ask for HTTPS, which a classroom without certificates cannot have
    SILENCED_SYSTEM_CHECKS += ["security.W004", "security.W008", "security.W010", "security.W016"]


# Mail

# People who forget their password get a link. Without a mail server it is printed in the terminal of the
# server.
EMAIL_HOST = env.text("K8SARCH_MAIL_HOST")
if EMAIL_HOST:
    EMAIL_BACKEND = "django.core.mail.backends.smtp.EmailBackend"
else:
    EMAIL_BACKEND = "django.core.mail.backends.console.EmailBackend"
EMAIL_PORT = env.number("K8SARCH_MAIL_PORT", 587)
EMAIL_HOST_USER = env.text("K8SARCH_MAIL_USER")
EMAIL_HOST_PASSWORD = env.text("K8SARCH_MAIL_PASSWORD")
EMAIL_USE_SSL = EMAIL_PORT == 465
EMAIL_USE_TLS = not EMAIL_USE_SSL and not env.is_on("K8SARCH_MAIL_PLAIN")
EMAIL_TIMEOUT = 10
DEFAULT_FROM_EMAIL = env.text("K8SARCH_MAIL_FROM", "k8sarch@localhost")


# Retention

# For how many days data are kept (courses/accounts/retention.py); 0 means forever. `manage.py remove_old`
# applies this.
KEPT_DAYS = {
    name: env.number(f"K8SARCH_KEEP_{name.upper()}", days)
    for name, days in (
        ("sandboxes", 90),  # a cluster that was not used for a term
        ("moments", 400),  # links in lecture notes should last for more than a year
        ("actions", 120),  # useful only while a course is running
        ("sessions", 400),
        ("notes", 400),
        ("memberships", 400),
        ("classes", 800),  # some classes take place every other year
        ("learners", 400),
        ("sign_ins", 90),
        ("accounts", 0),
    )
}


# Pages and static files

CONTENT_SECURITY_POLICY = {
    "DIRECTIVES": {
        "default-src": [NONE],
        "script-src": [SELF],
        "style-src": [SELF],
        "img-src": [SELF, "data:"],
        "font-src": [SELF],
        "connect-src": [SELF],
        "manifest-src": [SELF],
        "form-action": [SELF],
        "frame-ancestors": [NONE],
        "base-uri": [NONE],
    },
}
# Limit for the fields of a form, without its file. A megabyte took a quarter of a second and 3 MB of memory.
# The largest form is a pasted roster of 1,000 learners.
DATA_UPLOAD_MAX_MEMORY_SIZE = 192 * 1024
FILE_UPLOAD_MAX_MEMORY_SIZE = limits.IMPORT_BODY_BYTES_MAX  # so that no upload is written to the disk

LANGUAGE_CODE = "en"
LANGUAGES = [("en", "English")]
LOCALE_PATHS = [paths.RESOURCES / "locale"]
TIME_ZONE = env.zone("K8SARCH_TIME_ZONE")  # for the due dates of assignments; pages name it

STATIC_URL = "/static/"
STATIC_ROOT = paths.COLLECTED_STATIC if paths.COLLECTED_STATIC.is_dir() else DATA_DIR / "static"
STATICFILES_DIRS = [paths.STATIC]
STATICFILES_FINDERS = [
    "k8sarch.site.static_files.BuildFinder",
    "django.contrib.staticfiles.finders.AppDirectoriesFinder",
]
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "k8sarch.site.static_files.Storage"},
}
if DEBUG:
    STORAGES["staticfiles"]["BACKEND"] = "django.contrib.staticfiles.storage.StaticFilesStorage"
# Files with a hash in their name are cached forever. Django adds it to the files that templates name, and
# esbuild to the chunks that these import.
WHITENOISE_IMMUTABLE_FILE_TEST = r"\.[0-9a-f]{12}\.\w+$|/js/chunks/"
WHITENOISE_MAX_AGE = 0
WHITENOISE_USE_FINDERS = DEBUG
WHITENOISE_AUTOREFRESH = DEBUG


# Logging

LOG_FORMAT = env.one_of("K8SARCH_LOGS", "text", "json")
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "filters": {"limit_repeats": {"()": "k8sarch.site.log_filter.LimitRepeats"}},
    "formatters": {
        "text": {"format": "{asctime} {levelname} {name}: {message}", "style": "{"},
        "json": {
            "()": "pythonjsonlogger.json.JsonFormatter",
            "fmt": ["levelname", "name", "message"],
            "rename_fields": {"levelname": "level", "name": "logger"},
            "static_fields": {"server": PROCESS_NAME},
            "timestamp": True,
        },
    },
    "handlers": {
        "console": {"class": "logging.StreamHandler", "formatter": LOG_FORMAT, "filters": ["limit_repeats"]},
        "nowhere": {"class": "logging.NullHandler"},
    },
    "root": {"handlers": ["console"], "level": "WARNING"},
    "loggers": {
        "django": {"handlers": ["console"], "level": "WARNING", "propagate": False},
        # Errors of clients are answered but not logged. Otherwise every scanner would leave tracebacks, and a
        # loop of such requests could fill the disk.
        "django.security": {"handlers": ["nowhere"], "propagate": False},
        "django.request": {"level": "ERROR"},
        "k8sarch.sharding": {"level": "INFO"},
    },
}

env.warn_of_others()
