#!/bin/sh
# daily.sh HOUR COMMAND...: runs the command every day at that hour (UTC). Compose has no schedules of its own.
hour=$1
shift
while sleep $((86400 - ($(date +%s) - hour * 3600) % 86400)); do
    "$@" || echo "Failed with status $?: $*" >&2
done
