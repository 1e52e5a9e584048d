package hostnet

import (
	"net/netip"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// environment holds facts that are read from the host itself. Together with the control plane's data, they are the
// input of the network plan, which describes the host's wanted devices and firewall rules.
type environment struct {
	readAt        time.Time
	uplinks       []string      // the network devices that lead out of the host
	address       netip.Addr    // the host's own address on an uplink
	poolLink      string        // the network device on the LAN that contains the guests' public addresses
	storage       []netip.Addr  // the file servers that hold the host's images, volumes and data
	noLockedPorts bool          // the kernel's bridges cannot restrict an attached device to one MAC address, so firewall rules must
	noVNIMatch    bool          // the kernel's firewall cannot match the network ID (VNI) in a VXLAN tunnel packet
	outside6      plan.Outside6 // how guests reach outside networks over IPv6

	carriedMTU int             // the largest guest packet that reaches other hosts without fragmentation
	throttled  []netip.Prefix  // public addresses whose new connections are dropped, because they have too many
	upTunnels  map[string]bool // the IDs of the VPN tunnels that are up
}

// addTo adds the environment and the operator's settings to the plan's input.
func (s environment) addTo(input *plan.Host, c *Config) {
	input.Underlay, input.MTU, input.GuestReach, input.TunnelPort = c.Underlay, max(c.MTU, c.LinkMTU), c.GuestReach, c.TunnelPort
	input.Uplinks, input.Address, input.PoolLink = s.uplinks, s.address, s.poolLink
	input.PoolRouted, input.Outside6 = c.PoolRouted, s.outside6
	input.ClusterAddresses = append(input.ClusterAddresses, s.storage...)
	input.NoLockedPorts, input.NoVNIMatch = s.noLockedPorts, s.noVNIMatch
	input.CarriedMTU, input.Throttled = s.carriedMTU, s.throttled
	MarkUpTunnels(input, s.upTunnels)
}

// refreshEnvironment rereads the host's environment, unless it was read recently. Rereading it for every plan would
// slow down instance launches, because it lists the host's routes, and there is one for every public address. A change,
// such as a new uplink, is still noticed within about fullCheckInterval.
func (n *Network) refreshEnvironment() error {
	if time.Since(n.env.readAt) <= fullCheckInterval/2 {
		return nil
	}

	uplinks, address, err := kernel.Uplinks()
	if err != nil {
		return err
	}
	s := environment{readAt: time.Now(), uplinks: uplinks, address: address, poolLink: n.env.poolLink, storage: n.cfg.fileServerAddresses()}

	if n.cfg.PoolOnLAN {
		link, err := kernel.LinkOf(n.cfg.PublicPool)
		if err == nil {
			s.poolLink = link
		} else if s.poolLink == "" && n.env.readAt.IsZero() { // warn only at startup; a device that disappears later is expected to return
			n.cfg.Log.Warn("public addresses are not reachable from the LAN", "err", err)
		}
	}

	s.outside6 = n.refreshOutside6(uplinks)
	locks, _ := kernel.CanLockPorts() // after an error, locks is false, so firewall rules check the MAC addresses
	s.noLockedPorts, s.noVNIMatch = !locks, !kernel.CanMatchVNI()
	s.carriedMTU = n.carriedMTU()
	n.env = s
	return nil
}

// carriedMTU returns the size of the largest guest packet that reaches other hosts without fragmentation.
func (n *Network) carriedMTU() int {
	if !n.cfg.Underlay.IsValid() {
		return plan.JumboMTU
	}
	if encrypted := n.encryptedMTU(); encrypted > 0 {
		return encrypted
	}

	mtu, err := kernel.UnderlayMTU(n.cfg.Underlay)
	if err != nil { // the device may be down for a moment
		return n.env.carriedMTU
	}
	return mtu - plan.TunnelOverhead
}

// These patterns find IP addresses in a mount's source and options.
var (
	ipv4Pattern = regexp.MustCompile(`\b[0-9]{1,3}(\.[0-9]{1,3}){3}\b`)
	// A mount has an IPv6 address in brackets in its source, or as the value of an option such as addr.
	ipv6Pattern = regexp.MustCompile(`[\[=]([0-9a-fA-F]{0,4}(?::[0-9a-fA-F]{0,4}){2,7})`)
)

// storageServers returns the addresses of the file servers behind the mount that contains folder. It returns none for a
// local file system. mounts is the content of /proc/self/mountinfo.
func storageServers(mounts, folder string) (out []netip.Addr) {
	// Find the longest mount point that contains the folder.
	best, on := -1, ""
	for line := range strings.Lines(mounts) {
		place, what, _ := strings.Cut(line, " - ") // what holds the file system's type, source and options
		f := strings.Fields(place)
		if len(f) < 5 {
			continue
		}
		// A later mount hides an earlier mount at the same path.
		if at := strings.TrimSuffix(f[4], "/"); len(at) >= best && strings.HasPrefix(folder+"/", at+"/") {
			best, on = len(at), what
		}
	}

	found := ipv4Pattern.FindAllString(on, -1)
	for _, m := range ipv6Pattern.FindAllStringSubmatch(on, -1) {
		found = append(found, m[1])
	}
	for _, s := range found {
		if a, err := netip.ParseAddr(s); err == nil && a.IsGlobalUnicast() {
			out = append(out, a)
		}
	}
	return out
}

// fileServerAddresses returns the addresses of the file servers that hold this host's images, volumes and data.
func (c *Config) fileServerAddresses() (out []netip.Addr) {
	mounts, err := os.ReadFile("/proc/self/mountinfo")
	if err != nil {
		return nil
	}
	for _, folder := range []string{c.DataDir, c.StorageDir} {
		if folder != "" { // only the mount table is read, because accessing the folder could hang if its server is down
			out = append(out, storageServers(string(mounts), folder)...)
		}
	}
	return out
}
