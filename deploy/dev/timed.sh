#!/bin/bash
# Runs a command. If MICA_TIMES names a file, it appends "NAME WALL USER SYSTEM" in seconds, for the report that ends a CI run.
#
#   deploy/dev/timed.sh NAME COMMAND...
set -euo pipefail
TIMEFORMAT="${1:?usage: timed.sh NAME COMMAND...} %R %U %S"
LC_NUMERIC=C
shift
{ time "$@" 2>&3; } 3>&2 2>> "${MICA_TIMES:-/dev/null}"
