# Finds security updates, and installs them if $operation is Install. step.go sets $operation and $reboot. $MICA_REPORT
# gets the number of installed packages, and then a line "STATE NAME VERSION" for each update. If the package lists
# cannot be fetched, there is no report: old lists would make the guest look compliant.
set -ef
export LC_ALL=C DEBIAN_FRONTEND=noninteractive
pending=${MICA_PENDING_PATCHES:-/run/mica-pending-patches} # a reboot removes it

if command -v apt-get >/dev/null; then
    apt-get -q -o APT::Update::Error-Mode=any update
    count() { dpkg-query -W -f '${db:Status-Status}\n' | grep -c '^installed'; }
    missing() { # Inst NAME [OLD] (NEW ORIGIN, ORIGIN [ARCHITECTURE])
        plan=$(apt-get -s dist-upgrade) || return
        echo "$plan" | sed -n 's/^Inst \([^ ]*\) \[[^]]*\] (\([^ ]*\) [^)]*-[Ss]ecurity.*/\1 \2/p'
    }
    upgrade() {
        apt-get -qy -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \
            --only-upgrade --no-remove install "$@"
    }
elif command -v dnf >/dev/null; then
    dnf -qy --refresh --setopt='*.skip_if_unavailable=False' makecache
    count() { rpm -qa | wc -l; }
    missing() { # NAME.ARCHITECTURE VERSION REPOSITORY, possibly wrapped. The status 100 means that there are updates.
        plan=$(dnf -q check-update --security) || [ $? = 100 ] || return
        echo "$plan" | awk '/^Obsoleting/ { exit } $1 ~ /\./ && NF <= 3 { name = $1; if (NF == 1) { getline; print name, $1 } else print name, $2 }'
    }
    upgrade() { dnf -y upgrade --security; }
else
    echo 'Patching needs apt or dnf.' >&2
    exit 1
fi

status=0 left=MISSING installed=INSTALLED_PENDING_REBOOT
updates=$(missing)
: >>"$pending"
if [ "$operation" = Install ]; then
    if [ -n "$updates" ]; then
        before=$updates left=FAILED
        upgrade $(echo "$before" | cut -d' ' -f1) || status=1
        updates=$(missing)
        echo "$before" | grep -vxF -e "${updates:-none}" >>"$pending" || true
        if [ -n "$updates" ]; then status=1; fi
    fi
    if [ -s "$pending" ] && [ "$reboot" = RebootIfNeeded ]; then
        # With this file, step.sh holds back the result until the guest is up again.
        if shutdown -r +1 2>&1; then installed=INSTALLED && : >"${MICA_REPORT%/*}/reboot"; else status=1; fi
    fi
fi
{
    count
    echo "$updates" | sed -n "s/^./$left &/p"
    sed "s/^/$installed /" "$pending"
} >"$MICA_REPORT"
echo "Security updates that are not installed: $(echo "$updates" | grep -c .)"
sed 1d "$MICA_REPORT"
exit $status
