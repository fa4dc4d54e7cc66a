#!/bin/sh
# Dumps the database at DATABASE_URL into the folder $1, and keeps the newest BACKUPS_KEPT dumps there (0: all).
# The CronJob beside this file runs it, and so does deploy/compose.yaml.
set -eu
umask 077
cd "$1"
kept=${BACKUPS_KEPT:-14}
# With the time, so that a dump of damaged data does not replace the good one of the same day.
name=k8sarch-$(date -u +%F-%H%M%S).dump
trap 'rm -f "$name.unfinished"' EXIT
# Without the leases: a restored site would send its classes to the servers of the dump.
pg_dump --format=custom --exclude-table-data=sandbox_checkpointrecord --exclude-table-data='sharding_*' \
    --file="$name.unfinished" "$DATABASE_URL"
mv "$name.unfinished" "$name"
# Only after a success, so that failures never use up the good dumps.
rm -f k8sarch-*.unfinished
if [ "$kept" -gt 0 ]; then
    printf '%s\n' k8sarch-*.dump | sort -r | tail -n "+$((kept + 1))" | xargs rm -f
fi
echo "Saved $1/$name"
