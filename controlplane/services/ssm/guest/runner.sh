# Runs the script in the directory $1, and records how it ended. It needs no host, so the timeout also works while the
# host's agent is down. step.go sets $timeout and $directory.
dir=$1
# The directory must be on disk before the script has any effect. Otherwise a power cut could allow a second start.
sync "$dir/boot" "$dir" "${dir%/*}" 2>/dev/null || sync

# watch stops the script's process group after a cancellation or the timeout.
watch() {
    IFS=. read -r began _ </proc/uptime || began=0
    now=$began
    while sleep 1 && [ -d "$dir" ] && [ ! -e "$dir/result" ]; do
        IFS=. read -r now _ </proc/uptime || now=$((now + 1)) # FreeBSD has no /proc
        if [ -e "$dir/cancel" ]; then
            echo cancelled >"$dir/stopped"
        elif [ $((now - began)) -gt "$timeout" ]; then
            echo timeout >"$dir/stopped"
        else
            continue
        fi
        kill -TERM "-$child"
        for _ in 1 2 3 4 5; do kill -0 "-$child" && sleep 1; done
        kill -KILL "-$child"
        return
    done
}

# The interpreter is called explicitly, because /var may be mounted noexec.
read -r first <"$dir/script"
case $first in
    '#!'*) interpreter=${first#??} ;;
    *) interpreter=sh ;;
esac
export HOME="${HOME:-/root}" MICA_REPORT="$dir/report"
# FreeBSD has no setsid. Its shell can create the process group, which dash and BusyBox cannot do without a terminal.
setsid=$(command -v setsid) || set -m
(umask 022 && cd -- "${directory:-/}" && exec $setsid $interpreter "$dir/script") >"$dir/stdout" &
child=$!
set +m
exec 2>/dev/null
watch &
wait $child
code=$? state=exited
if [ -e "$dir/stopped" ]; then
    wait
    read -r state <"$dir/stopped"
fi
echo "$state $code" >"$dir/result"
rm -f "$dir/script" "$dir/runner"

# Output is kept for longer than a step can run, and directories for longer than a command can wait.
find "${dir%/*}" -mindepth 1 \( -type f -mtime +2 -o -type d -mtime +31 \) -delete
