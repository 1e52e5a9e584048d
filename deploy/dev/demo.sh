#!/bin/bash
# Starts a Debian guest on a fresh Debian or Ubuntu machine that has Go, git and make. User data configures the guest. The
# script then connects with SSH, and uses the AWS CLI if it is installed.
# If you run it again, it shows what exists and performs only the missing steps. demo-down.sh undoes it.
set -euo pipefail
. "$(dirname "$(readlink -f "$0")")/demo-env.sh"
if [ "$(id -u)" -ne 0 ]; then echo "demo: must be run as root, because it creates virtual machines and networks" >&2; exit 1; fi
cd "$root"

began=$EPOCHREALTIME
last=$began
current=
# step NAME: ends the previous step and begins the step NAME.
step() {
    finished
    current=$1
    printf '==> %s\n' "$current" >&2
}
finished() {
    local now=$EPOCHREALTIME
    if [ -n "$current" ]; then printf '    %.1f s, %.1f s total\n' "$(sub "$now" "$last")" "$(sub "$now" "$began")" >&2; fi
    last=$now current=
}
sub() { awk -v a="$1" -v b="$2" 'BEGIN { print a - b }'; }
fail() { echo "demo: $*" >&2; exit 1; }
trap 'if [ $? -ne 0 ] && [ -e "$state/mica.log" ]; then echo "demo: failed while ${current:-finishing}. Last lines of $state/mica.log:" >&2; tail -n 15 "$state/mica.log" >&2; fi' EXIT

# Installing mostly waits for the network and the disk, so the compiler runs meanwhile.
step "installing missing packages and building mica (several minutes the first time)"
(trap - INT; make -s build BUILD_FLAGS=-v 2>&1 | build_progress >&2) &
build=$!
record_packages deploy/dev/install-packages.sh run demo || { wait; fail "cannot install the packages; see apt's messages above"; }
wait "$build"
step "preparing the host"
deploy/dev/host-up.sh

listen=(--region "$region" --zones a --listen "$https" --listen-http "$http" ${pool:+--public-pool "$pool"})
install -d -m 711 "$state" "$state/data"
step "running mica doctor"
"$mica" doctor --fix "${dirs[@]}" "${listen[@]}" > "$state/doctor.out" || { grep -A1 ^FAIL "$state/doctor.out" >&2; fail "this host cannot run guests"; }
grep -A1 ^WARN "$state/doctor.out" >&2 || true
install -d -m 700 "$state/aws"
if ! running "$state/mica.pid"; then
    step "starting mica up"
    setsid "$mica" up "${dirs[@]}" "${listen[@]}" \
        < /dev/null >> "$state/mica.log" 2>&1 9>&- &
    echo $! > "$state/mica.pid"
    for i in $(seq 300); do
        if curl -sf -m 2 -o /dev/null "http://$http/readyz"; then break; fi
        if ! running "$state/mica.pid"; then fail "mica up exited"; fi
        if [ "$i" -eq 300 ]; then fail "mica up is not ready after a minute"; fi
        sleep 0.2
    done
fi
said=$("$mica" aws-config "${dirs[@]}" --profile mica --dir "$state/aws" 2>&1) || fail "cannot write the AWS profile: $said"

images=$(cloud image list --json)
if ! grep -q '"debian-12"' <<< "$images"; then
    step "downloading the official Debian image"
    if ! cloud image get debian/12 --name debian-12 >&2; then
        grep -qsx 'ID=debian' /etc/os-release ||
            fail "cannot download the image, and only a Debian machine can build one; check the connection, and run make demo again"

        step "building an image from this machine's package sources instead (cached for the next run)"
        image=$(deploy/guests/cached-guest.sh debian)
        step "importing the image"
        cloud image import "$image" --name debian-12 >&2
    fi
fi

key=$state/demo.pem
if ! [ -s "$key" ]; then ssh-keygen -q -t ed25519 -N '' -C mica-demo -f "$key"; fi
ssh-keygen -y -f "$key" > "$key.pub" # the demo of an older release kept only the private key

if ! now=$(instance_field state) || [ "$now" = terminated ]; then
    step "launching an instance"
    cat > "$state/user-data" <<'USERDATA'
#!/bin/sh
echo "Hello from $(hostname): this file was written by user data." > /etc/motd
echo "MICA-DEMO: user data ran on $(hostname)" > /dev/console
USERDATA
    type=t2.micro # one vCPU, because an emulated guest with several can hang
    if [ "$(uname -m)" = aarch64 ]; then type=t4g.micro; fi
    cloud launch debian-12 demo --type "$type" --ssh-key "$key.pub" --user-data "$state/user-data" > /dev/null
elif [ "$now" = stopped ]; then
    step "starting the instance"
    cloud start demo > /dev/null
fi
id=$(instance_field id)

console() { tail -c 65536 "$state/data/instances/$id/console.log" 2> /dev/null; }
step "waiting for cloud-init to finish (a minute or two without KVM)"
wait_for_cloud_init console >&2 ||
    fail "cloud-init has not finished, and the console has stopped changing; see: bin/mica explain instance $id ${dirs[*]}"
step "connecting with SSH"
address=$(instance_field public_ip)
ssh_options=(-i "$key" -o StrictHostKeyChecking=no -o "UserKnownHostsFile=$state/known_hosts" -o LogLevel=ERROR -o ConnectTimeout=10)
# After a restart, the console still shows the end of the earlier boot, so sshd may not listen yet.
ssh "${ssh_options[@]}" -o ConnectionAttempts=180 "debian@$address" 'echo "$(hostname) says: $(cat /etc/motd)"' < /dev/null >&2
if type -P aws > /dev/null; then
    step "describing the instance with the AWS CLI"
    aws ec2 describe-instances --instance-ids "$id" --output text \
        --query 'Reservations[].Instances[].[InstanceId,State.Name,PublicIpAddress]' >&2
else
    echo "The AWS CLI is not installed. On Ubuntu, get it with: snap install aws-cli --classic" >&2
fi
finished

link=$("$mica" console-login "${dirs[@]}")
echo "--- the last lines of the console of $id"
console | tail -n 12 | cut -c1-150
cat <<TEXT
--- $id is running at $address. Next steps:

  ssh -i $key -o UserKnownHostsFile=$state/known_hosts debian@$address
  $mica console $id ${dirs[*]}
  $mica explain instance $id ${dirs[*]}

  export AWS_CONFIG_FILE=$AWS_CONFIG_FILE AWS_SHARED_CREDENTIALS_FILE=$AWS_SHARED_CREDENTIALS_FILE AWS_PROFILE=mica
  aws --endpoint-url https://$https ec2 describe-instances --output table     # AWS CLI 2.13 and later do not need --endpoint-url

  make demo-down        # removes the guest, its network and its data, and lists the packages that stay installed

--- The web console. The link works once, within five minutes, and your browser will warn about Mica's own certificate.
    For another link: $mica console-login ${dirs[*]}

  $link
TEXT
