package lab

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Spec is the configuration of a lab.
type Spec struct {
	Name    string       // the suffix of the lab's link on the machine
	Binary  string       // the mica that nodes run
	Hosts   int          // h1, h2, ...: hypervisor hosts with an agent
	Servers int          // s1, s2, ...: control plane
	Range   netip.Prefix // the lower half is the underlay's, the upper half guests' public addresses
	DiskMiB int          // size of each server's disk; 0 for a folder on the machine's
	Region  string
	Shared  bool          // hosts share storage, so a failed host's instances restart elsewhere
	Lease   time.Duration // of hosts; 0 is Mica's default
	Accel   string        // of guests; empty: measured
	Flags   []string      // further flags of every server
	// Witness makes every host a server too, with `mica up`. The node s1 is then the cluster's witness.
	Witness bool `json:",omitempty"`
	// NodeFlags are further flags of one node's server or agent, from when it is powered on.
	NodeFlags map[string][]string `json:",omitempty"`
	// HostDiskMiB is like DiskMiB, for each host.
	HostDiskMiB int `json:",omitempty"`
	// Addresses replace the usual addresses of nodes, from when they are powered on.
	Addresses map[string]netip.Addr `json:",omitempty"`
	// Roots are root file systems whose programs some hosts run in place of the machine's, from when they are powered on.
	Roots map[string]string `json:",omitempty"`
	// Site is the lab that this one is linked to, or nil. LinkTo sets it.
	Site *Site `json:",omitempty"`
}

// Node is one machine of a lab.
type Node struct {
	Name    string
	Server  bool
	Host    bool
	Address netip.Addr
	DiskMiB int
}

// Unit is a command that a node's init keeps running.
type Unit struct {
	Name string
	Argv []string
	Wait string // a file that must exist before the unit starts
}

// Offsets of addresses in the underlay.
const (
	machineIndex = 1
	serverIndex  = 10 // s1 is 11
	hostIndex    = 20 // h1 is 21
)

// The maximum numbers of servers and hosts, so that their addresses do not overlap.
const mostServers, mostHosts = 9, 64

var labName = regexp.MustCompile(`^[a-z][a-z0-9]{0,6}$`)

func (s Spec) check(dir string) error {
	switch {
	case !labName.MatchString(s.Name):
		return fmt.Errorf("name %q: must be 1 to 7 lower-case letters and digits", s.Name)
	case s.Hosts < 0 || s.Hosts > mostHosts:
		return fmt.Errorf("%d hosts: must be from 0 to %d", s.Hosts, mostHosts)
	case s.Servers < 1 || s.Servers > mostServers:
		return fmt.Errorf("%d servers: must be from 1 to %d; 1, 3 or 5 is recommended", s.Servers, mostServers)
	case s.Witness && (s.Servers != 1 || s.Hosts < 1):
		return errors.New("a lab with a witness has one server, which is the witness, and at least one host")
	case !s.Range.IsValid() || !s.Range.Addr().Is4() || s.Range != s.Range.Masked() || s.Range.Bits() > 24:
		return fmt.Errorf("range %s: must be an IPv4 network of /24 or larger", s.Range)
	case !filepath.IsAbs(dir):
		return errors.New("the lab directory must be an absolute path")
	}
	for _, hidden := range []string{"/run", "/proc", "/sys", "/var/lib/libvirt", "/etc/libvirt", "/var/log/libvirt", "/var/cache/libvirt"} {
		if dir == hidden || strings.HasPrefix(dir, hidden+"/") {
			return fmt.Errorf("the lab directory cannot be under %s, because each node mounts its own directory there", hidden)
		}
	}
	return s.checkRoots(dir)
}

// Underlay is the network that joins the nodes.
func (s Spec) Underlay() netip.Prefix {
	return netip.PrefixFrom(s.Range.Addr(), s.Range.Bits()+1)
}

// Pool is the network of guests' public addresses. Each host answers for its guests' addresses by proxy ARP.
func (s Spec) Pool() netip.Prefix {
	b := s.Range.Addr().As4()
	bit := s.Range.Bits()
	b[bit/8] |= 0x80 >> (bit % 8)
	return netip.PrefixFrom(netip.AddrFrom4(b), bit+1)
}

func (s Spec) addr(index int) netip.Addr {
	b := s.Range.Addr().As4()
	b[3] += byte(index)
	return netip.AddrFrom4(b)
}

// names returns the nodes' /etc/hosts. libvirt resolves its host's name whenever a guest starts, and would wait a long
// time for a name server that the nodes cannot reach.
func (s Spec) names() string {
	out := "127.0.0.1 localhost\n" + s.addr(machineIndex).String() + " " + Machine + "\n"
	for _, n := range s.Nodes() {
		out += n.Address.String() + " " + n.Name + "\n"
	}
	return out
}

// Link is the name of the machine's link to the lab. It has no dash, because a Mica on the same machine applies its
// firewall rules to every link whose name begins with its prefix and a dash.
func (s Spec) Link() string { return "micalab_" + s.Name }

// links are the names that the link can have. A lab that an older release powered on has the second name.
func (s Spec) links() []string { return []string{s.Link(), "mica-" + s.Name} }

// Nodes returns all nodes except the switch, servers first. The first node creates the cluster.
func (s Spec) Nodes() []Node {
	var out []Node
	for i := 1; i <= s.Servers; i++ {
		out = append(out, Node{Name: "s" + strconv.Itoa(i), Server: true, Address: s.addr(serverIndex + i), DiskMiB: s.DiskMiB})
	}
	for i := 1; i <= s.Hosts; i++ {
		out = append(out, Node{Name: "h" + strconv.Itoa(i), Server: s.Witness, Host: true, Address: s.addr(hostIndex + i), DiskMiB: s.HostDiskMiB})
	}
	if s.Witness {
		out = append(out[1:], out[0])
	}
	for i, n := range out {
		out[i].Address = cmp.Or(s.Addresses[n.Name], n.Address)
	}
	return out
}
