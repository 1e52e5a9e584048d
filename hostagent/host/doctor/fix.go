package doctor

import (
	"context"
	"fmt"
	"net/netip"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/netplane/kernel/hostfirewall"
	"github.com/micacloud/mica/netplane/plan"
)

// This file has every shell command that doctor suggests. All other fixes are advice: they need a decision, a reboot or a
// change outside the host. TestAdviceHasNoCommands keeps commands out of advice, and internal/test/hosttest runs each Remedy.

// Command is a shell script that removes a finding when root runs it exactly as printed.
type Command struct {
	Remedy Remedy `json:"remedy"`
	Script string `json:"script"`
}

// Remedy names a kind of Command.
type Remedy string

// Remedies lists all kinds of Command.
var Remedies []Remedy

func remedy(name string) Remedy {
	Remedies = append(Remedies, Remedy(name))
	return Remedy(name)
}

func (r Remedy) command(format string, args ...any) Command {
	return Command{r, fmt.Sprintf(format, args...)}
}

// suggest adds a command to a check's fix. Notes say what else the operator should know, and are printed in brackets.
func (c *Check) suggest(command Command, notes ...string) {
	c.Commands = appendNew(c.Commands, command)
	c.notes = appendNew(c.notes, notes...)

	var scripts []string
	for _, command := range c.Commands {
		scripts = append(scripts, command.Script)
	}
	c.Fix = strings.Join(scripts, "; ")
	if len(c.notes) > 0 {
		c.Fix += "   (" + strings.Join(c.notes, "; ") + ")"
	}
}

// appendNew appends the items that are neither in the list nor zero.
func appendNew[T comparable](list []T, items ...T) []T {
	var none T
	for _, item := range items {
		if item != none && !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// automate suggests a command, and lets Apply run it.
func (h *host) automate(c *Check, command Command, notes ...string) {
	c.suggest(command, notes...)
	c.apply = func(ctx context.Context) error {
		if out, err := h.run(ctx, "sh", "-ec", command.Script); err != nil {
			return fmt.Errorf("%s: %w: %s", command.Script, err, out)
		}
		return nil
	}
}

// software is a set of packages, by their names in Debian's family and in Red Hat's.
type software struct {
	remedy   Remedy
	apt, dnf string
}

var (
	installQEMU     = remedy("install-qemu")
	installFirmware = remedy("install-firmware")

	qemuImgPackages  = software{remedy("install-qemu-img"), "qemu-utils", "qemu-img"}
	iproutePackages  = software{remedy("install-iproute2"), "iproute2", "iproute iproute-tc"}
	iptablesPackages = software{remedy("install-iptables"), "iptables", "iptables-nft"}
	layer2Packages   = software{remedy("install-ebtables"), "ebtables arptables iptables", "iptables-nft"}
	ipsetPackages    = software{remedy("install-ipset"), "ipset iptables", "ipset iptables-nft"}
	nftPackages      = software{remedy("install-nft"), "nftables", "nftables"}
	birdPackages     = software{remedy("install-bird"), "bird2", "bird"}
	libvirtPackages  = software{
		remedy("install-libvirt"), "libvirt-daemon-system libvirt-daemon-driver-qemu libvirt-clients", "libvirt-daemon-kvm libvirt-client",
	}
)

func qemuPackages(arch cpuarch.Arch) software {
	return software{installQEMU, arch.EmulatorPackage(), "qemu-kvm"}
}

func firmwarePackages(arch cpuarch.Arch) software {
	debian, fedora := arch.FirmwarePackages()
	return software{installFirmware, debian, fedora}
}

// usesDNF reports whether the host is of Red Hat's family. Debian has a package of dnf, so apt-get decides.
func (h *host) usesDNF() bool { return h.exists("/usr/bin/dnf") && !h.exists("/usr/bin/apt-get") }

func (h *host) install(s software) Command {
	if h.usesDNF() {
		return s.remedy.command("dnf install %s", s.dnf)
	}
	return s.remedy.command("apt-get install %s", s.apt)
}

// modules is a set of kernel modules. None may include br_netfilter: see kernel.LoadBridgeNetfilter.
type modules struct {
	remedy Remedy
	names  string
}

var (
	bridgeModules = modules{remedy("load-bridge"), "bridge veth"}
	vxlanModules  = modules{remedy("load-vxlan"), "vxlan"}
	tapModules    = modules{remedy("load-tun"), "tun"}
	mirrorModules = modules{remedy("load-mirroring"), "sch_ingress cls_bpf act_mirred"}
	ipsetModules  = modules{remedy("load-ipset"), "ip_set ip_set_hash_ip ip_set_hash_net ip_set_hash_ipportip ip_set_bitmap_ipmac xt_set nf_conntrack xt_connlabel"}
	layer2Modules = modules{remedy("load-ebtables"), "nf_tables nft_compat"}
	ipv6Modules   = modules{remedy("load-ipv6"), "nf_tables nft_compat nft_dup_netdev ip_set_hash_net xt_mark"}
)

func (m modules) load() Command { return m.remedy.command("modprobe -a %s", m.names) }

// extraModules is advice for Red Hat's family, whose default installation lacks br_netfilter, ip_set and nft_compat.
const extraModules = "install the package kernel-modules-extra in the version of the running kernel"

var (
	enableForwarding = remedy("enable-forwarding").command("sysctl -w net.ipv4.ip_forward=1")
	shareKVM         = remedy("share-kvm").command("chgrp kvm /dev/kvm; chmod 660 /dev/kvm")
	startLibvirt     = remedy("start-libvirt").command("virtlogd -d; libvirtd -d")

	libvirtSocket    = remedy("enable-libvirt-socket")
	searchPermission = remedy("allow-search")
	sharedRule       = remedy("delete-apparmor-rule")
	missingRules     = remedy("add-apparmor-rules")
	openVPNProfile   = remedy("allow-openvpn")
	consoleLabel     = remedy("label-console-logs")
	hugePages        = remedy("reserve-huge-pages")
	mainTable        = remedy("route-pool")
	advertisements   = remedy("accept-router-advertisements")
)

func enableSocket(daemon string) Command {
	return libvirtSocket.command("systemctl enable --now %s.socket", daemon)
}

func allowSearch(dir string) Command { return searchPermission.command("chmod o+x %s", quote(dir)) }

func deleteSharedRule(file string) Command {
	return sharedRule.command(`sed -i '/tunnelmigrate\.dest\.\*/d' %s`, quote(file))
}

// addGuestRules appends rules to a file of libvirt's policy. libvirt compiles that policy at each start of a guest, so nothing
// has to be reloaded. The first line ends a last line that has no line break.
func addGuestRules(file string, rules []string) Command {
	lines := []string{"''", quote("# Added by mica doctor")}
	for _, rule := range rules {
		lines = append(lines, quote(rule))
	}
	return missingRules.command(`mkdir -p %s; printf '%%s\n' %s >> %s`, quote(filepath.Dir(file)), strings.Join(lines, " "), quote(file))
}

// allowOpenVPN adds what a Client VPN server needs beyond Ubuntu's profile: its files, its socket, its jail and port 443.
func allowOpenVPN(dir string) Command {
	rules := fmt.Sprintf(`"%s/**" rw, network unix stream, capability sys_chroot, capability net_bind_service,`, dir)
	return openVPNProfile.command("echo %s >> %s; apparmor_parser --replace /etc/apparmor.d/openvpn", quote(rules), openVPNRules)
}

func labelConsoleLogs(dir string) Command {
	return consoleLabel.command("mkdir -p %s; semanage fcontext -a -t virt_log_t %s; restorecon -R %[1]s", quote(dir), quote(dir+"(/.*)?"))
}

func reserveHugePages(node, mib int) Command {
	return hugePages.command("echo %d > /sys/devices/system/node/node%d/hugepages/hugepages-2048kB/nr_hugepages", mib/2, node)
}

func routePool(pool netip.Prefix) Command {
	return mainTable.command("ip rule add pref 100 to %v lookup main", pool)
}

func acceptAdvertisements(device string) Command {
	return advertisements.command("sysctl -w %s", quote("net/ipv6/conf/"+device+"/accept_ra=2"))
}

var (
	nftForward       = remedy("nft-forward")
	firewalldForward = remedy("firewalld-forward")
	firewalldTrusted = remedy("firewalld-close-trusted")
	iptablesSeparate = remedy("separate-networks")

	ufwPorts       = remedy("ufw-ports")
	firewalldPorts = remedy("firewalld-ports")
	nftPorts       = remedy("nft-ports")
	iptablesPorts  = remedy("iptables-ports")
)

// What the operator should know about a change to a firewall.
const (
	reloadNote   = "the reload discards firewalld's rules that are not permanent"
	nftNote      = "also add the rules to the file that defines the table, such as /etc/nftables.conf"
	iptablesNote = "also add the rules to the file that restores them at boot"
)

// forwardInChain lets guests' packets through a chain of nftables.
func forwardInChain(chain, prefix string) Command {
	return nftForward.command("nft insert rule %[1]s iifname '%[2]s*' accept; nft insert rule %[1]s oifname '%[2]s*' accept",
		chain, plan.GatewayNamePrefix(prefix))
}

// separateNetworks drops what is forwarded from the first device of each pair to the second. The rules name both devices, so
// they affect neither bridged traffic nor a network that Docker, libvirt or a VPN adds later.
func separateNetworks(v ipVersion, pairs [][2]string) Command {
	var script []string
	for _, p := range pairs {
		script = append(script, v.iptables+" "+fmt.Sprintf(dropRule, quote(p[0]), quote(p[1])))
	}
	return Command{iptablesSeparate, strings.Join(script, "; ")}
}

// forwardInFirewalld lets guests out, and others reach them. Mica's links get their own zone, because a policy that admits
// traffic to a zone admits it to every network in that zone.
func forwardInFirewalld(prefix string) Command {
	return firewalldForward.command("%[1]s --new-zone=%[2]s; %[1]s --zone=%[2]s --set-target=ACCEPT; %[1]s --zone=%[2]s --add-interface=%[3]s+; "+
		"%[1]s --new-policy=to-%[2]s; %[4]s --add-ingress-zone=ANY; %[4]s --add-egress-zone=%[2]s; %[4]s --set-target=ACCEPT; firewall-cmd --reload",
		permanent, prefix, plan.GatewayNamePrefix(prefix), permanent+" --policy=to-"+prefix)
}

const permanent = "firewall-cmd --permanent"

// closeTrusted undoes what older releases advised for firewalld. forwardInFirewalld must follow it.
func closeTrusted(prefix string) Command {
	return firewalldTrusted.command("%[1]s --delete-policy=to-guests; %[1]s --zone=trusted --remove-interface=%[2]s+",
		permanent, plan.GatewayNamePrefix(prefix))
}

// openPorts admits the neighbours of an interface to some ports. It also returns a note, which may be empty.
func openPorts(f hostfirewall.Firewall, at hostfirewall.Interface, ports []hostfirewall.Port) (Command, string) {
	var script []string
	each := func(format string) { // the format's arguments are the network, the protocol and the port
		for _, p := range ports {
			script = append(script, fmt.Sprintf(format, at.Network(), p.Protocol, p.Number))
		}
	}

	v := ipv4
	if at.Address.Addr().Is6() {
		v = ipv6
	}

	switch f.Manager {
	case hostfirewall.UFW: // the first matching rule decides
		each("ufw prepend allow from %v proto %s to any port %d")
		return Command{ufwPorts, strings.Join(script, "; ")}, ""
	case hostfirewall.Firewalld:
		each("--add-rich-rule='rule family=ipv" + strconv.Itoa(v.number) + " source address=%v port protocol=%s port=%d accept'")
		return firewalldPorts.command(`%s --zone="$(firewall-cmd --get-zone-of-interface=%s 2>/dev/null || firewall-cmd --get-default-zone)" %s; `+
			"firewall-cmd --reload", permanent, quote(at.Device), strings.Join(script, " ")), reloadNote
	case hostfirewall.NFT:
		for _, chain := range f.Chains {
			each("nft insert rule " + chain + " " + v.family + " saddr %v %s dport %d accept")
		}
		return Command{nftPorts, strings.Join(script, "; ")}, nftNote
	}
	each(f.Manager.Program(v == ipv6) + " -I INPUT -s %v -p %s --dport %d -j ACCEPT")
	return Command{iptablesPorts, strings.Join(script, "; ")}, iptablesNote
}

var plainWord = regexp.MustCompile(`^[\w./=:-]+$`)

// quote quotes a word for the shell.
func quote(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return guestexec.Quote(word)
}
