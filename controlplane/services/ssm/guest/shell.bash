# Connects descriptor 3 to a login shell with a terminal. session.go sets $user and $login. The first line is "ok" and
# the terminal's path, or an error.
fail() { echo "$*" >&3; exit; }
command -v script || fail 'sessions need the program script; install bsdutils or util-linux-script'
if [ -z "$user" ]; then
    user=ssm-user
    # As at AWS, the rule for sudo is written only together with the user, so that an administrator can remove it.
    if ! id $user && useradd -m -s "$BASH" $user; then
        (umask 227 && echo "$user ALL=(ALL) NOPASSWD:ALL" >/etc/sudoers.d/ssm-agent-users)
    fi
fi
id "$user" || fail "the user $user does not exist in the guest"
export TERM=xterm-256color SHELL=/bin/sh
# When either side ends, it kills this process group. That closes the terminal, which hangs up the shell.
{ cat <&3; kill -KILL 0; } | { script -qfc "$login" /dev/null >&3 2>&3 3>&-; kill -KILL 0; }
