package settings

import (
	"cmp"
	"net/netip"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// Agent holds the settings that `mica agent` has and `mica server` lacks.
type Agent struct {
	// The host.
	HostName        string `flag:"host-name"`
	HostZone        string `flag:"host-zone"`
	MaintenanceHook string `flag:"maintenance-hook"`
	RebootCommand   string `flag:"reboot-command"`

	// The hypervisor.
	Hypervisor    string `flag:"hypervisor"`
	LibvirtURI    string `flag:"libvirt-socket"`
	Accel         string `flag:"accel"`
	GuestArch     string `flag:"guest-arch"`
	GuestCores    string `flag:"guest-cores"`
	Emulator      string `flag:"emulator"`
	Sharing       bool   `flag:"memory-sharing"`
	DedicatedCPUs string `flag:"dedicated-cpus"`

	// The network.
	MTU        int      `flag:"mtu"`
	Rates      bool     `flag:"network-rates"`
	Underlay   string   `flag:"underlay"`
	MovePort   int      `flag:"migration-port"`
	GuestReach []string `flag:"guest-reach"`
	Resolvers  []string `flag:"guest-resolvers"`
	EndRevoked bool     `flag:"end-revoked-connections"`
	TunnelPort int      `flag:"tunnel-port"`
	WGPort     int      `flag:"wireguard-port"`

	// BGP.
	BGPPeers        []string `flag:"bgp-peer"`
	BGPAS           string   `flag:"bgp-as"`
	BGPPasswordFile string   `flag:"bgp-password-file"`
	BGPPort         int      `flag:"bgp-port"`
	BGPMultihop     bool     `flag:"bgp-multihop"`

	// Storage.
	StorageDir    string `flag:"storage-dir"`
	StorageName   string `flag:"storage-name"`
	Snapshots     string `flag:"snapshots"`
	CephPool      string `flag:"ceph-pool"`
	CephUser      string `flag:"ceph-user"`
	CephConfig    string `flag:"ceph-config"`
	VolumesAtOnce bool   `flag:"volumes-at-once"`

	// Simulated hosts.
	SimHosts     int      `flag:"sim-hosts"`
	SimARM       int      `flag:"sim-arm64-hosts"`
	SimCPUModels []string `flag:"sim-cpu-models"`
	SimVCPUs     int      `flag:"sim-vcpus"`
	SimDevices   int      `flag:"sim-devices"`
	SimMemory    string   `flag:"sim-memory"`
	SimLoad      bool     `flag:"sim-load"`

	// Check derives these fields from the settings above.
	BGP           bgp.Settings   `flag:"-"`
	GuestNetworks []netip.Prefix `flag:"-"`
}

// AgentFlags declares the flags of `mica agent`.
func AgentFlags(f *pflag.FlagSet) {
	hostFlags(f)
	joinFlags(f)
	f.String("zone", "", "availability `zone` of this host, as a letter or a full name (default: the first zone)")
	metricsFlag(f)
	f.Lookup("host-zone").Hidden = true
	f.StringSlice("region", []string{"us-east-1"}, "regions to serve")
	_ = f.MarkHidden("region") // the servers send the regions when the host joins
}

// hostFlags declares the flags of a host, which `mica up` and `mica agent` share.
func hostFlags(f *pflag.FlagSet) {
	logFlags(f)
	powerOffFlag(f)
	metricFlags(f)
	poolFlag(f)
	nestedFlag(f)
	f.String("host-name", "", "`name` of this host, which must be unique in the cluster (default: the machine's host name)")
	f.String("host-zone", "", "availability `zone` of this host, as a letter or a full name (default: the first zone)")
	f.String("hypervisor", "libvirt", "hypervisor `driver`: libvirt, or sim to simulate hosts and guests")
	f.String("libvirt-socket", "", "`path` of the libvirt socket (default: the first standard path that exists)")
	f.String("accel", "auto", "acceleration `mode`: kvm, tcg (software emulation), or auto to use KVM if a test boot succeeds")
	archFlags(f)
	f.String("emulator", "", "`path` of the QEMU binary (default: chosen by libvirt)")
	f.String("dedicated-cpus", "", "`list` of CPUs, such as 2-7,10-15, to set aside for instance types with dedicated cores; "+
		"it must name all threads of each core")
	f.Bool("memory-sharing", false, "let the kernel's KSM merge identical memory pages of this host's guests; "+
		"a guest can then detect what other guests have in memory")
	f.Int("mtu", 0, "MTU of guest networks in `bytes`; 0 means 1500, or the underlay's MTU minus 50 if that is smaller")
	f.Int("migration-port", 7446, "TCP `port` on the underlay address for incoming live migrations; 0 disables them")
	f.Bool("network-rates", true, "limit each instance's network bandwidth to that of its instance type")
	f.String("underlay", "", "IPv4 `address` of this host for VXLAN tunnels and live migration between hosts (default: "+
		"the address that it uses to reach the servers)")
	f.Int("tunnel-port", 4789, "UDP `port` on which this host receives VXLAN traffic; it can differ between hosts")
	f.Int("wireguard-port", 7447, "first of two consecutive UDP `port`s on which this host receives encrypted tunnels; it can differ between hosts")
	bgpFlags(f)
	f.StringSlice("guest-reach", nil, "IP addresses and CIDR `networks` that guests may connect to, in addition to the internet, "+
		"such as 192.168.50.0/24")
	f.StringSlice("guest-resolvers", nil, "upstream DNS `servers` for guests, each as ADDRESS or ADDRESS:PORT (default: "+
		"the servers in this host's /etc/resolv.conf)")
	f.Bool("end-revoked-connections", false, "close established connections as soon as no security group rule allows them; "+
		"EC2 keeps tracked connections open")
	f.String("storage-dir", "", "`directory` for images and volumes (default: the data directory)")
	f.String("storage-name", "", "`name` of the shared storage at --storage-dir, which other hosts mount at the same path; "+
		"instances on it are recovered when a host fails; requires mica guardian; empty means local storage")
	f.String("ceph-pool", "", "Ceph `pool` in which to create new volumes as RBD images; requires --storage-name and --storage-dir; "+
		"empty stores volumes as files")
	f.String("ceph-user", "mica", "Ceph `user` for --ceph-pool, without the \"client.\" prefix")
	f.String("ceph-config", "/etc/ceph/ceph.conf", "Ceph configuration `file`, which names the monitors and the user's keyring")
	f.String("snapshots", "", "`location` of snapshots, the same on all hosts: a directory or s3://BUCKET/PREFIX?endpoint=https://HOST (default: "+
		"snapshots in the data directory, which only this host can read)")
	f.Bool("volumes-at-once", true, "make a volume created from a snapshot usable while its data is still loading; "+
		"if false, the host first downloads the whole snapshot")
	f.Int("sim-hosts", 1, "`number` of simulated hosts, spread across the zones (with --hypervisor sim)")
	f.StringSlice("sim-cpu-models", nil, "`processors` that the simulated hosts of a zone have in turn: "+
		"qemu64, Nehalem, Haswell, Skylake-Server or Icelake-Server")
	f.Int("sim-arm64-hosts", 0, "`number` of the simulated hosts that are arm64, counted from the last")
	f.Int("sim-vcpus", 64, "`number` of CPUs of each simulated host")
	f.Int("sim-devices", 0, "`number` of GPUs, of USB sticks and of disks that each simulated host has")
	f.Bool("sim-load", false, "make simulated hosts and guests report an invented load, so that their charts have data")
	f.String("sim-memory", "256G", "memory `size` of each simulated host, with the unit M, G or T")
	f.String("maintenance-hook", "", "executable `file` that mica host maintain runs as root when this host is empty "+
		"(default: /etc/mica/maintenance-hook, if it exists and Mica runs as a systemd service)")
	f.String("reboot-command", "", "shell `command` with which mica host maintain reboots this host (default: systemctl reboot, if Mica runs as a systemd service)")
}

func archFlags(f *pflag.FlagSet) {
	f.String("guest-arch", "", "`architecture` of this host's guests: x86_64 or arm64; guests of another architecture than the machine's "+
		"are emulated (default: the machine's)")
	f.String("guest-cores", cores.Auto, "`kind` of cores that run guests on an arm64 board with several kinds: big, little, "+
		"or auto for the kind whose cores are fastest together")
}

// bgpFlags declares how a host announces addresses to routers.
func bgpFlags(f *pflag.FlagSet) {
	f.StringSlice("bgp-peer", nil, "routers to which this host announces its guests' public and IPv6 addresses, each as `ADDRESS=AS`, "+
		"or as ADDRESS for a router in the host's own AS; requires --bgp-as and the bird2 package")
	f.String("bgp-as", "", "autonomous system `number` of this host, such as 64512; use the same number on all hosts")
	f.String("bgp-password-file", "", "`file` with the TCP MD5 password of all BGP sessions; empty means no password")
	f.Int("bgp-port", bgp.DefaultPort, "TCP `port` on which this host accepts BGP sessions; it opens its own sessions to port 179, "+
		"so set 179 only for a router that must open the session")
	f.Bool("bgp-multihop", false, "allow BGP peers in another AS that are not on one of this host's networks")
	acceptMap(f, "bgp-peer", "")
}

// Arch returns the architecture of this host's guests.
func (c *Agent) Arch() cpuarch.Arch {
	arch, _ := cpuarch.Parse(c.GuestArch)
	return cmp.Or(arch, cpuarch.Native())
}

// AccelMode returns the acceleration to ask for. There is nothing to measure for another architecture.
func (c *Agent) AccelMode() accel.Mode {
	if !c.Arch().IsNative() {
		return accel.TCG
	}
	return accel.Mode(c.Accel)
}
