# Removes the identity of the build instance, which every instance of the image would otherwise share. $key is the key pair's
# public key, or empty.
set -e
if command -v cloud-init >/dev/null; then
    cloud-init clean --logs
    rm -f /etc/ssh/ssh_host_* # only cloud-init is known to create new keys
fi
if [ -e /etc/machine-id ]; then : >/etc/machine-id; fi
rm -f /var/lib/dbus/machine-id /var/lib/dhcp/*.leases /root/.bash_history /home/*/.bash_history

# The journal has the output of the user data. journald would create its directory again, unless it switches to /run first.
journalctl --relinquish-var 2>/dev/null || true
rm -rf /var/log/journal/*

for file in /root/.ssh/authorized_keys /home/*/.ssh/authorized_keys; do
    if [ -n "$key" ] && [ -f "$file" ]; then sed -i "\\|$key|d" "$file"; fi
done

# The output of earlier steps may have secrets.
own=${MICA_REPORT%/*}
find "${own%/*}" -mindepth 1 -maxdepth 1 ! -path "$own" -exec rm -rf {} +
sync
