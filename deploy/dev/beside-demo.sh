#!/bin/bash
# Runs a command beside a Mica that has the demo's settings and a running guest, and fails if the command has disturbed them.
# CI runs the tests this way, because an owner runs them beside their own cloud.
#
#   deploy/dev/beside-demo.sh COMMAND...
#
# If the demo is running, the script watches it. Otherwise it starts a cloud with the tiny guest, and removes it at the end.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
. "$here/demo-env.sh"
unset AWS_CONFIG_FILE AWS_SHARED_CREDENTIALS_FILE AWS_PROFILE AWS_PAGER AWS_MAX_ATTEMPTS # the command must not use the demo's profile

fail() { echo "beside-demo: $*" >&2; exit 1; }

# await WHAT COMMAND...: waits until the command succeeds.
await() {
    local what=$1
    shift
    for _ in $(seq 600); do
        if "$@" > /dev/null 2>&1; then return; fi
        sleep 0.5
    done
    fail "timed out waiting for $what"
}

answers() { timeout 20 bash -c 'exec 3<> "/dev/tcp/$0/$1"' "$address" "$port"; }

remove_cloud() {
    if running "$state/mica.pid" 2> /dev/null; then
        kill "$(cat "$state/mica.pid")"
        await "mica to stop" eval '! running "$state/mica.pid"'
    fi
    if [ -e "$state/data/agent/host-id" ]; then "$mica" down "${dirs[@]}"; fi
    rm -rf --one-file-system "$state" "$run"
}

start_cloud() {
    install -d -m 711 "$state" "$state/data"
    setsid "$mica" up "${dirs[@]}" --region "$region" --zones a --listen "$https" --listen-http "$http" < /dev/null > "$state/mica.log" 2>&1 &
    local pid=$!
    echo "$pid" > "$state/mica.pid"
    await "mica to start" eval 'grep -q "mica is up" "$state/mica.log" || ! kill -0 "$pid"'
    running "$state/mica.pid" || fail "mica did not start: $(tail -n 15 "$state/mica.log")"

    "$mica" image import "$("$here/../guests/cached-guest.sh" tiny)" --name tiny --root-size 1 --public=false "${dirs[@]}" > /dev/null
    # The launch creates an SSH key in the home directory.
    HOME=$state "$mica" launch tiny demo --type t2.nano --open "$port" "${dirs[@]}" > /dev/null
}

# observe prints everything that must not change.
observe() {
    echo "mica: $(running "$state/mica.pid" && cat "$state/mica.pid")"
    echo "instance: $(instance_field state)"
    echo "QEMU: $(pgrep -f "guest=$prefix-$instance,")"
    echo "boots: $(grep -ac 'MICA-TINY: init\|Linux version' "$state/data/instances/$instance/console.log")"
    echo "namespaces: $(stat -c '%n %i' "/run/netns/$prefix"-*)"
    echo "answers on port $port: $(answers && echo yes)"
}

port=22
if ! running "$state/mica.pid"; then
    port=80
    state=/var/tmp/mica-beside-demo
    run=/run/mica-beside-demo
    dirs=(--data-dir "$state/data" --run-dir "$run" --name-prefix "$prefix")
    remove_cloud # left by a run that was killed
    trap remove_cloud EXIT
    start_cloud
fi

await "the guest's address" instance_field public_ip
instance=$(instance_field id)
address=$(instance_field public_ip)
await "the guest to answer" answers
before=$(observe)

status=0
"$@" || status=$?

diff <(echo "$before") <(observe) >&2 || fail "the command has disturbed the cloud beside it: $*"
echo "beside-demo: the guest $instance of the cloud beside the tests was not touched"
exit "$status"
