# Writes a line "NAME VERSION ARCHITECTURE" for each installed package to $MICA_REPORT.
set -e
if command -v dpkg-query >/dev/null; then
    all=$(dpkg-query -W -f '${db:Status-Status} ${Package} ${Version} ${Architecture}\n')
    echo "$all" | sed -n 's/^installed //p'
elif command -v rpm >/dev/null; then
    rpm -qa --qf '%{NAME} %{VERSION}-%{RELEASE} %{ARCH}\n'
else
    echo 'The inventory needs dpkg or rpm.' >&2
    exit 1
fi >"$MICA_REPORT"
echo "Found $(wc -l <"$MICA_REPORT") packages."
