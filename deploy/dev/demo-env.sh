# Settings and functions of demo.sh and demo-down.sh; sourced by both.
# shellcheck shell=bash
root=$(readlink -f "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../..")
state=${MICA_DEMO_DIR:-/var/lib/mica-demo}
run=${MICA_DEMO_RUN:-/run/mica-demo}
region=${MICA_DEMO_REGION:-eu-central-1}
https=${MICA_DEMO_HTTPS:-127.0.0.1:8443}
http=${MICA_DEMO_HTTP:-127.0.0.1:8080}
pool=${MICA_DEMO_POOL:-} # the pool of public addresses; if empty, Mica chooses it
mica=$root/bin/mica
prefix=${MICA_DEMO_PREFIX:-mica}
dirs=(--data-dir "$state/data" --run-dir "$run" --name-prefix "$prefix")
# The demo has its own AWS configuration, so it does not change the operator's ~/.aws.
export AWS_CONFIG_FILE=$state/aws/config AWS_SHARED_CREDENTIALS_FILE=$state/aws/credentials AWS_PROFILE=mica
export AWS_PAGER= AWS_MAX_ATTEMPTS=2
unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN AWS_DEFAULT_PROFILE AWS_REGION AWS_DEFAULT_REGION AWS_ENDPOINT_URL AWS_CA_BUNDLE

# cloud ARGUMENTS...: runs a mica command directly against the demo's server, without a profile.
cloud() { env -u AWS_PROFILE "$mica" "$@" "${dirs[@]}"; }

# instance_field NAME prints a member of the demo instance's description. It fails if the instance or the member does not exist.
instance_field() { cloud show demo --json 2> /dev/null | sed -n "s/^  \"$1\": \"\(.*\)\",*$/\1/p" | grep .; }

# Debian 12's AWS CLI (2.9) does not support endpoint_url in a profile.
aws() { command aws --endpoint-url "https://$https" "$@"; }

# running PID_FILE: succeeds if the PID still belongs to the process that demo.sh started.
running() {
    local pid
    pid=$(cat "$1" 2>/dev/null) && [ -n "$pid" ] && tr '\0' ' ' < "/proc/$pid/cmdline" 2>/dev/null | grep -qF -- "--run-dir $run"
}

# The packages that the demo installed. The file is in the cache because the packages outlive the demo's state.
cache=${MICA_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/mica}
demo_packages=$cache/demo-packages

installed_packages() { dpkg-query -W -f='${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' | sort -u; }

# record_packages COMMAND...: runs the command, and records the packages that it installed, even if it then failed.
record_packages() {
    local before status=0
    if ! command -v dpkg-query > /dev/null; then "$@"; return; fi
    before=$(installed_packages)
    "$@" || status=$?
    mkdir -p "$cache"
    comm -13 <(echo "$before") <(installed_packages) >> "$demo_packages"
    return "$status"
}

# report_packages lists the recorded packages that are still installed, and the command that removes them.
report_packages() {
    local left
    if ! [ -s "$demo_packages" ]; then return; fi
    left=$(comm -12 <(sort -u "$demo_packages") <(installed_packages))
    if [ -z "$left" ]; then rm "$demo_packages"; return; fi
    echo "$left" > "$demo_packages"
    echo "The demo installed these packages, and they are still installed ($(wc -l < "$demo_packages")):"
    paste -sd ' ' "$demo_packages" | fold -s -w 110 | sed 's/^/  /'
    printf 'To remove them:\n  apt-get remove $(cat %q)\n' "$demo_packages"
}

# build_progress reads the output of go build -v. It prints a line every five seconds, and passes errors through.
build_progress() {
    local line part= status latest= modules=0 packages=0 shown=$SECONDS
    while :; do
        status=0
        IFS= read -r -t 1 line || status=$?
        line=$part$line part=
        if [ "$status" -gt 128 ]; then # no whole line within a second
            part=$line
        elif [ "$status" -ne 0 ] && [ -z "$line" ]; then
            break
        elif [[ $line == 'go: downloading '* ]]; then
            modules=$((modules + 1)) latest=${line#go: }
        elif [[ $line =~ ^[[:alnum:]_./~-]+$ ]]; then
            packages=$((packages + 1)) latest=$line
        else
            echo "$line"
        fi
        if [ $((SECONDS - shown)) -ge 5 ]; then
            echo "    $modules modules downloaded, $packages packages compiled${latest:+; latest: $latest}"
            shown=$SECONDS
        fi
    done
}

# wait_for_cloud_init COMMAND...: waits until the console that the command prints shows the end of cloud-init.
# It fails only if the console does not change for MICA_DEMO_WAIT seconds.
wait_for_cloud_init() {
    local text before= changed=$SECONDS shown=$SECONDS
    while :; do
        text=$("$@" | tr -d '\0\r') || text=$before
        if grep -aqE 'Cloud-init v\. .* finished|cloud-init.* finished at' <<< "$text"; then return 0; fi
        if [ "$text" != "$before" ]; then
            before=$text changed=$SECONDS
            if [ $((SECONDS - shown)) -ge 30 ]; then
                echo "    still booting: $(tail -n 1 <<< "$text" | sed 's/\x1b\[[0-9;?]*[a-zA-Z]//g' | tr -cd '[:print:]' | cut -c1-110)"
                shown=$SECONDS
            fi
        elif [ $((SECONDS - changed)) -gt "${MICA_DEMO_WAIT:-600}" ]; then
            tail -n 30 <<< "$text"
            return 1
        fi
        sleep 2
    done
}
