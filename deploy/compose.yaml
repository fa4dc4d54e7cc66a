# Three servers on one machine, behind Caddy. docs/how-to/compose.md says what belongs into the file .env.
name: k8sarch

x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "5"}

x-k8sarch: &k8sarch
  image: k8sarch:${RELEASE:-dev}
  pull_policy: never
  env_file: .env
  read_only: true
  # /tmp is memory, and counts towards the limit. A server leaves 1 GiB of it free, and keeps snapshots in the rest.
  tmpfs: ["/tmp:size=1536m"]
  mem_limit: 1g
  logging: *logging
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-settings: &settings
  DATABASE_URL: &database postgres://k8sarch:${POSTGRES_PASSWORD:?see docs/how-to/compose.md}@postgres/k8sarch
  K8SARCH_CHANNELS: redis://valkey:6379
  K8SARCH_SECRET_KEY: ${K8SARCH_SECRET_KEY:?see docs/how-to/compose.md}
  K8SARCH_HOSTS: ${SITE:?see docs/how-to/compose.md}
  K8SARCH_TLS: "1"
  K8SARCH_PROXIES: ${SUBNET:-172.29.80.0/24}
  K8SARCH_LEAVES_WITHIN: ${K8SARCH_LEAVES_WITHIN:-7200}
  K8SARCH_LOGS: json
  # Compose restarts a container that exits, but not one that is unhealthy.
  K8SARCH_EXITS_IF_BLOCKED: "60"

x-server: &server
  <<: *k8sarch
  restart: unless-stopped
  mem_limit: ${SERVER_MEMORY:-3g}
  stop_grace_period: 7260s # longer than K8SARCH_LEAVES_WITHIN
  depends_on:
    migrate: {condition: service_completed_successfully}
    valkey: {condition: service_healthy}
  healthcheck:
    test: [CMD, python3, -c, "import urllib.request as r; r.urlopen('http://127.0.0.1:8000/readyz')"]
    interval: 10s
    timeout: 5s
    start_period: 2m

services:
  caddy:
    image: docker.io/library/caddy:2
    restart: unless-stopped
    mem_limit: 512m
    logging: *logging
    environment:
      SITE: ${SITE}
      SERVERS: server-1:8000 server-2:8000 server-3:8000
    ports: ["80:80", "443:443"]
    volumes:
      - ./kubernetes/base/Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy:/data

  # One service each, because every server needs an address of its own and is upgraded on its own.
  server-1:
    <<: *server
    environment: {<<: *settings, K8SARCH_NAME: server-1, K8SARCH_ADDRESS: "server-1:8000"}
  server-2:
    <<: *server
    environment: {<<: *settings, K8SARCH_NAME: server-2, K8SARCH_ADDRESS: "server-2:8000"}
  server-3:
    <<: *server
    environment: {<<: *settings, K8SARCH_NAME: server-3, K8SARCH_ADDRESS: "server-3:8000"}

  migrate:
    <<: *k8sarch
    command: [migrate]
    environment: *settings
    depends_on:
      postgres: {condition: service_healthy}

  # Every night: a dump at 02:00 UTC, and the retention periods at 03:00.
  backup:
    image: docker.io/library/postgres:17
    entrypoint: [sh, /daily.sh, "2", sh, /backup.sh, /backups]
    init: true
    stop_signal: SIGTERM # the image asks for SIGINT
    restart: unless-stopped
    read_only: true
    mem_limit: 512m
    logging: *logging
    environment:
      DATABASE_URL: *database
      BACKUPS_KEPT: ${BACKUPS_KEPT:-14}
    volumes:
      - ./daily.sh:/daily.sh:ro
      - ./kubernetes/base/backup.sh:/backup.sh:ro
      - backups:/backups

  remove-old:
    <<: *k8sarch
    entrypoint: [tini, -g, --, sh, /daily.sh, "3", python3, manage.py, remove_old]
    restart: unless-stopped
    environment: *settings
    volumes:
      - ./daily.sh:/daily.sh:ro

  postgres:
    image: docker.io/library/postgres:17
    command: [-c, max_connections=200] # each server may use 60
    restart: unless-stopped
    mem_limit: 2g
    logging: *logging
    environment:
      POSTGRES_USER: k8sarch
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    volumes:
      - postgres:/var/lib/postgresql/data
    healthcheck:
      # By TCP: while the database is being created, a temporary server answers on the Unix socket.
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, k8sarch]
      interval: 5s
      start_period: 1m

  valkey:
    image: docker.io/valkey/valkey:8
    restart: unless-stopped
    mem_limit: 256m
    logging: *logging
    command: [--save, ""] # nothing in it has to last
    healthcheck:
      test: [CMD, valkey-cli, ping]
      interval: 5s

networks:
  default:
    ipam:
      config:
        - subnet: ${SUBNET:-172.29.80.0/24} # fixed, so that K8SARCH_PROXIES can name it

volumes:
  backups:
  caddy:
  postgres:
