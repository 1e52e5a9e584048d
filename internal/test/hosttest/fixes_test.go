package hosttest

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// fault is a way to break a host, for which doctor must print commands that repair it.
type fault struct {
	name     string
	remedies string // those of the commands, separated by spaces
	packages string // installed first, in a sandbox
	cause    string // a shell script
	flags    string // of mica doctor
	verify   string // a shell script that checks the repair independently of doctor
	// remains names a check that still reports something else after the repair.
	remains string
}

// reaches defines a shell function that tries a connection. It counts a reset as success, because nothing listens.
const reaches = `
reaches() { ip netns exec $1 timeout 5 python3 -c "from socket import *; exit(socket(AF_INET6 if ':' in '$2' else AF_INET).connect_ex(('$2', $3)) != 111)"; }
`

// neighbours connects three namespaces to a sandbox: the LAN, a private network, and one that stands for a VPC.
const neighbours = reaches + `
sysctl -qw net.ipv4.ip_forward=1
join() {
	ip netns add $1; ip link set $2 netns $1
	printf '%s\n' "addr add $3.2/24 dev $2" "link set $2 up" "route add default via $3.1" | ip -n $1 -batch -
}
behind() { ip link add $2 up type veth peer name $1; ip addr add $3.1/24 dev $2; join $1 $1 $3; }
join lan far 10.77.0; behind private private0 10.78.0; behind vpc mica-test 10.79.0
`

const (
	startFirewalld = `mkdir -p /run/dbus; dbus-daemon --system --fork > /dev/null 2>&1; firewalld
		timeout 120 sh -c 'until firewall-cmd -q --state; do sleep 0.2; done'
		firewall-cmd --permanent --zone=trusted --add-interface=private0
		`
	onlyGuestsOpened = neighbours + "reaches lan 10.79.0.2 80; reaches vpc 10.77.0.2 80; reaches private 10.77.0.2 80; ! reaches lan 10.78.0.2 80"

	cluster         = "--cluster-listen 10.77.0.1:7443"
	onlyPortsOpened = neighbours + "reaches lan 10.77.0.1 7443; reaches lan 10.77.0.1 7446; ! reaches lan 10.77.0.1 7444"

	// These add an IPv6 listener to a fault.
	api6     = " --listen '[2001:db8:77::1]:8443'"
	address6 = "ip addr add 2001:db8:77::1/64 dev eth0 nodad\n"
	opened6  = " || exit 1; ip -n lan addr add 2001:db8:77::2/64 dev far nodad; reaches lan 2001:db8:77::1 8443"

	nftChain = "nft add table inet own; nft add chain inet own "
)

// sandboxFaults need neither systemd nor their own kernel.
var sandboxFaults = []fault{
	{
		name: "programs", remedies: "install-qemu install-qemu-img install-libvirt install-firmware install-bird",
		cause: "apt-get remove qemu-system-x86 qemu-utils libvirt-daemon-system libvirt-clients ovmf bird2; virtlogd -d; libvirtd -d",
		flags: "--bgp-peer 10.77.0.2=65000 --bgp-as 65001 --public-pool-routed", remains: "BGP",
	},
	{
		name: "network_programs", remedies: "install-iproute2 install-iptables install-ebtables install-ipset",
		cause: "apt-get remove iproute2 iptables ebtables arptables ipset",
	},
	{
		name: "strongswan_plugins", remedies: "install-strongswan",
		cause: "apt-get install --no-install-recommends charon-systemd; apt-get remove libstrongswan-standard-plugins libcharon-extra-plugins",
	},
	{name: "nft_program", remedies: "install-nft", flags: cluster, cause: nftChain + "in '{ type filter hook input priority 0; }'; apt-get remove nftables"},
	{
		name: "settings", remedies: "enable-forwarding share-kvm start-libvirt allow-search delete-apparmor-rule add-apparmor-rules route-pool",
		flags: "--data-dir '/srv/closed twice/inner/mica'",
		cause: `sysctl -w net.ipv4.ip_forward=0
			ip link add mica-test up type veth; ip route add 10.79.0.2 dev mica-test
			install -m 600 /dev/null /dev/kvm
			install -d -m 700 '/srv/closed twice' '/srv/closed twice/inner'
			mkdir -p /sys/module/apparmor/parameters; echo Y > /sys/module/apparmor/parameters/enabled
			echo '  /{,var/}run/libvirt/**/*.tunnelmigrate.dest.* rw,' >> /etc/apparmor.d/abstractions/libvirt-qemu
			ip link add vpn up type veth; ip route add 198.19.0.0/16 dev vpn table 52; ip rule add pref 5270 lookup 52`,
		verify: "setpriv --reuid libvirt-qemu --regid kvm --clear-groups sh -c \"test -w /dev/kvm && cd '/srv/closed twice/inner'\"",
	},
	{
		name: "router_advertisements", remedies: "accept-router-advertisements", flags: "--ipv6-outside routed",
		cause: `ip addr add 2001:db8:77::1/64 dev eth0 nodad; ip route add default via 2001:db8:77::2
			sysctl -w net.ipv6.conf.all.forwarding=1`,
	},
	{
		name: "own_networks", remedies: "separate-networks", cause: neighbours + "reaches lan 10.78.0.2 80",
		verify: reaches + "reaches lan 10.79.0.2 80; reaches vpc 10.77.0.2 80; ! reaches lan 10.78.0.2 80",
	},
	{name: "iptables", remedies: "iptables-ports", flags: cluster, cause: "iptables -P INPUT DROP", verify: onlyPortsOpened},
	{
		name: "nft_input", remedies: "nft-ports", flags: cluster, verify: onlyPortsOpened,
		cause: nftChain + "in '{ type filter hook input priority 0; policy drop; }'",
	},
	{
		name: "nft_forward", remedies: "nft-forward", verify: onlyGuestsOpened,
		cause: nftChain + "through '{ type filter hook forward priority 0; policy drop; ct state established accept; iifname private0 accept; }'",
	},
	{
		name: "ufw", remedies: "ufw-ports", packages: "ufw", flags: cluster + api6, verify: "ufw reload" + onlyPortsOpened + opened6,
		cause: address6 + "ufw deny 7000:7999/tcp; ufw --force enable",
	},
	{
		name: "firewalld_ports", remedies: "firewalld-ports", packages: "firewalld", flags: cluster + api6, verify: onlyPortsOpened + opened6,
		cause: address6 + startFirewalld + "firewall-cmd --permanent --zone=dmz --add-interface=eth0; firewall-cmd --reload",
	},
	{
		name: "firewalld_forward", remedies: "firewalld-forward", packages: "firewalld", verify: onlyGuestsOpened,
		cause: startFirewalld + "firewall-cmd --reload",
	},
	{
		name: "firewalld_after_older_advice", remedies: "firewalld-close-trusted firewalld-forward", packages: "firewalld", verify: onlyGuestsOpened,
		cause: startFirewalld + `firewall-cmd --permanent --zone=trusted --add-interface=mica-+; firewall-cmd --permanent --new-policy=to-guests
			for change in --add-ingress-zone=ANY --add-egress-zone=trusted --set-target=ACCEPT; do
				firewall-cmd --permanent --policy=to-guests $change
			done
			firewall-cmd --reload`,
	},
}

// machineFault has everything that needs systemd or changes the kernel. One run of doctor is slow there, so it is one fault.
var machineFault = fault{
	remedies: "load-bridge load-vxlan load-tun load-mirroring load-ipset load-ebtables load-ipv6 " +
		"enable-libvirt-socket label-console-logs reserve-huge-pages",
	// A blacklisted module is not loaded on demand, but modprobe loads it by name.
	cause: `systemctl disable --now libvirtd.service libvirtd{,-ro,-admin}.socket
		modules='veth bridge vxlan tun sch_ingress xt_set ip_set_hash_ip ip_set_hash_net nft_compat nf_tables nft_dup_netdev'
		printf 'blacklist %s\n' $modules > /etc/modprobe.d/hardened.conf
		modprobe -r $modules`,
	flags:  "--dedicated-cpus 1",
	verify: "test $(cat /proc/sys/net/bridge/bridge-nf-call-iptables) = 0",
}

// appArmorFault needs a machine with AppArmor. Its profile has the name of Ubuntu's, and allows OpenVPN as little.
var appArmorFault = fault{
	remedies: "allow-openvpn",
	cause: `cat > /etc/apparmor.d/openvpn <<'END'
		include <tunables/global>
		profile openvpn /usr/sbin/openvpn flags=(attach_disconnected) {
			include <abstractions/base>
			include <abstractions/nameservice>
			include <abstractions/openssl>
			capability dac_override net_admin setgid setuid,
			/usr/sbin/openvpn mr,
			/dev/net/tun rw,
			@{PROC}/@{pid}/net/route r,
			include if exists <local/openvpn>
		}
END
		apparmor_parser --replace /etc/apparmor.d/openvpn`,
	// The options that concern AppArmor are those of hostagent/network/clientvpn.
	verify: `mkdir -p /run/mica/vpns/test/jail; cd /run/mica/vpns/test
		openvpn --genkey secret key
		unshare --net openvpn --dev tun --secret key --cipher AES-256-CBC --lport 443 --disable-dco --user nobody --group nogroup \
			--chroot jail --tmp-dir / --daemon --cd . --writepid pid --log-append log --management management.sock unix
		timeout 120 sh -c 'until grep "UID set" log; do sleep 1; done' || { cat log; false; }
		grep 'openvpn (enforce)' /proc/$(cat pid)/attr/apparmor/current
		kill $(cat pid)`,
}

// TestEveryRemedyIsRun fails for a kind of command that doctor can print, and that no fault provokes.
func TestEveryRemedyIsRun(t *testing.T) {
	var run []string
	for _, f := range append(sandboxFaults, machineFault, appArmorFault, missingRulesFault) {
		run = append(run, strings.Fields(f.remedies)...)
	}
	for _, r := range doctor.Remedies {
		if !slices.Contains(run, string(r)) {
			t.Errorf("no test runs the remedy %s: add a fault for it", r)
		}
	}
}

//testrun:takes 5m
//testrun:covers netplane/kernel/hostfirewall
func TestFixes(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "apt-get", "nsenter", "nft", "python3")
	mica := filepath.Join(t.TempDir(), "mica")
	check(t, harness.Install(t.Context(), mica))

	for _, f := range sandboxFaults {
		t.Run(f.name, func(t *testing.T) {
			s := newSandbox(t, mica)
			if f.packages != "" {
				s.download(t, f.packages)
				s.run(t, "apt-get install %s", f.packages)
			}
			f.repair(t, s, "mica doctor --json --accel tcg", func(script string) {
				if packages, ok := strings.CutPrefix(script, "apt-get install "); ok {
					s.download(t, packages)
				}
			})
		})
	}
}

//testrun:takes 6m
func TestFixesOnAMachine(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "used-host")
	h.seLinux, h.twoCPUs = true, true // one CPU cannot be dedicated
	h.runSteps(t, []step{
		{"boot", h.boot},
		{"fixes", func(t *testing.T) {
			check(t, harness.Install(t.Context(), h.path(sharedDir, "mica")))
			h.run(t, "%s; cp /mnt/mica /usr/local/bin; echo 1 > /run/enforce", mountShared)

			// An enforced policy would stop a system without labels, so only doctor is told that it is enforced.
			const command = `unshare --mount sh -ec 'mount --bind /run/enforce /sys/fs/selinux/enforce; "$@"' - mica doctor --json --accel tcg`
			machineFault.repair(t, h, command, func(string) {})
		}},
	})
}

// shell is a sandbox or a machine.
type shell interface {
	run(t *testing.T, format string, args ...any) string
}

func diagnose(t *testing.T, on shell, command string) (checks []doctor.Check) {
	t.Helper()
	out := on.run(t, "%s", command)
	if err := json.Unmarshal([]byte(out), &checks); err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	return checks
}

// repair causes the fault, runs doctor's commands for it exactly as they are printed, and checks that the findings are gone.
// prepare is called before each command.
func (f fault) repair(t *testing.T, on shell, command string, prepare func(script string)) {
	t.Helper()
	on.run(t, "%s", f.cause)
	command += " " + f.flags

	remedies := strings.Fields(f.remedies)
	var ran []doctor.Command
	var repaired []string
	for _, c := range diagnose(t, on, command) {
		for _, fix := range c.Commands {
			if !slices.Contains(remedies, string(fix.Remedy)) {
				continue
			}
			if c.Status == doctor.Pass || !strings.Contains(c.Fix, fix.Script) {
				t.Errorf("doctor does not print the command: %+v", c)
			}
			repaired = append(repaired, c.Name)
			if !slices.Contains(ran, fix) {
				t.Logf("%s: %s\n%s", c.Name, c.Detail, fix.Script)
				prepare(fix.Script)
				on.run(t, "%s", fix.Script)
				ran = append(ran, fix)
			}
		}
	}
	for _, r := range remedies {
		if !slices.ContainsFunc(ran, func(c doctor.Command) bool { return string(c.Remedy) == r }) {
			t.Errorf("doctor did not suggest %s", r)
		}
	}

	for _, c := range diagnose(t, on, command) {
		if slices.Contains(repaired, c.Name) && c.Status != doctor.Pass && (c.Name != f.remains || len(c.Commands) > 0) {
			t.Errorf("after its fix, %s is still %s: %s", c.Name, c.Status, c.Detail)
		}
	}
	if f.verify != "" {
		on.run(t, "%s", f.verify)
	}
}
