#!/bin/sh
# Dumps the database at DATABASE_URL into the folder $1, and keeps the newest BACKUPS_KEPT dumps there.
# The CronJob beside this file runs it, and so does deploy/compose.yaml.
set -eu
umask 077
cd "$1"
name=k8sarch-$(date -u +%F).dump
trap 'rm -f unfinished' EXIT
pg_dump --format=custom --exclude-table-data=sandbox_checkpointrecord --file=unfinished "$DATABASE_URL"
mv unfinished "$name"
# Only after a success, so that failures never use up the good dumps.
printf '%s\n' k8sarch-*.dump | sort -r | tail -n "+$((${BACKUPS_KEPT:-14} + 1))" | xargs rm -f
echo "Saved $1/$name"
