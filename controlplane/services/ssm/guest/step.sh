# Starts, checks or cancels one step of a command. It is safe to repeat: only the call that creates the step's directory
# starts the step. step.go sets $id, $mode, $limit and $report_limit, and for a start $script and $runner.
#
# It prints "running", or a final state and an exit code. A final state is followed by standard output, standard error
# and the report, each as a dot and base64.
base=${MICA_COMMAND_DIR:-/var/lib/mica/commands}
dir=$base/$id
umask 077
{ read -r boot </proc/sys/kernel/random/boot_id; } 2>/dev/null || boot=$(sysctl -nx kern.boot_id) # Linux, or FreeBSD

start() {
    echo "$boot" >"$dir/boot" && printf %s "$script" >"$dir/script" && printf %s "$runner" >"$dir/runner" || return
    # In its own scope, the step survives a restart of qemu-guest-agent, which a package upgrade can cause.
    scope='systemd-run --scope --quiet'
    $scope true 2>/dev/null || scope=
    $scope $(command -v setsid) sh "$dir/runner" "$dir" >/dev/null 2>>"$dir/stderr" &
    echo $! >"$dir/pid"
}

alive() {
    read -r started_in <"$dir/boot" || return 0 # another call is still in start
    [ "$started_in" = "$boot" ] || return
    read -r pid <"$dir/pid" || return 0
    kill -0 "$pid"
} 2>/dev/null

rebooted() {
    read -r started_in <"$dir/boot" && [ "$started_in" != "$boot" ] || return
    case $(systemctl is-system-running) in initializing | starting | stopping) return 1 ;; esac
} 2>/dev/null

[ -d "$base" ] || (umask 022 && mkdir -p "$base") || exit
if [ ! -d "$dir" ]; then
    mkdir "$dir" || exit
    if [ "$mode" != start ]; then
        echo 'absent -1' >"$dir/result" # the directory also keeps a delayed start from running
    elif ! start; then
        echo 'lost -1' >"$dir/result" || exit
    fi
fi
if [ "$mode" = cancel ]; then : >"$dir/cancel"; fi

if alive && [ ! -s "$dir/result" ]; then
    echo running
    exit
fi
{ read -r result <"$dir/result"; } 2>/dev/null || result='lost -1'
if [ -e "$dir/reboot" ] && ! rebooted; then
    if [ -z "$(find "$dir/reboot" -mmin +30)" ]; then
        echo running
        exit
    fi
    result='timeout -1'
    echo 'The guest did not finish its reboot within 30 minutes.' >"$dir/stderr"
fi
echo "$result"
for file in stdout stderr report; do
    echo .
    if [ $file = report ]; then limit=$report_limit; fi
    if [ -s "$dir/$file" ]; then head -c "$limit" "$dir/$file" | base64 || exit; fi
done
