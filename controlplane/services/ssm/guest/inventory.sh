# Prints the line "@ SYSTEM KERNEL [KERNEL-VERSION]", and a line "NAME VERSION ARCHITECTURE [SOURCE [SOURCE-VERSION]]" for each package.
set -e
if [ -r /etc/os-release ]; then . /etc/os-release; fi
echo "@ ${ID:-unknown}:${VERSION_ID%% *} $(uname -r)$(uname -v | sed -n 's/.* Debian\( [^ ]*\).*/\1/p')"
if command -v dpkg-query >/dev/null; then
    all=$(dpkg-query -W -f '${db:Status-Status} ${Package} ${Version} ${Architecture} ${Source}\n')
    echo "$all" | sed '/^not-installed /d; /^config-files /d; s/^[^ ]* //; s/[()]//g; s/ $//'
elif command -v rpm >/dev/null; then
    rpm -qa --qf '%{NAME} %{VERSION}-%{RELEASE} %{ARCH}\n'
else
    echo 'The inventory needs dpkg or rpm.' >&2
    exit 1
fi
