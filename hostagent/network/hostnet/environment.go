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

// surroundings are what the network plan needs to know of the host beside Mica.
type surroundings struct {
	looked   time.Time
	uplinks  []string
	address  netip.Addr
	poolLink string       // the device to the network that the public pool is a range of
	storage  []netip.Addr // who has the host's images and volumes
	unlocked bool         // bridges hold no port to its MAC: rules do
	mixed    bool         // filters cannot tell tunnels apart
	outside6 plan.Outside6

	carriedMTU int
	throttled  []netip.Prefix
}

// describe completes the plan's input with what is not assigned.
func (s surroundings) describe(input *plan.Host, c *Config) {
	input.Underlay, input.MTU, input.GuestReach, input.TunnelPort = c.Underlay, max(c.MTU, c.LinkMTU), c.GuestReach, c.TunnelPort
	input.Uplinks, input.Address, input.PoolLink = s.uplinks, s.address, s.poolLink
	input.PoolRouted, input.Outside6 = c.PoolRouted, s.outside6
	input.Members = append(input.Members, s.storage...)
	input.Unlocked, input.MixedTunnels = s.unlocked, s.mixed
	input.CarriedMTU, input.Throttled = s.carriedMTU, s.throttled
}

// lookAround is for each plan. The host's routes are as many as its public addresses, so they are not gone through at each launch: a VPN that comes or
// goes is noticed when the kernel is compared with the plan as a whole.
func (n *Network) lookAround() error {
	if time.Since(n.around.looked) <= resyncNetwork/2 {
		return nil
	}
	uplinks, address, err := kernel.Uplinks()
	if err != nil {
		return err
	}
	s := surroundings{looked: time.Now(), uplinks: uplinks, address: address, poolLink: n.around.poolLink, storage: n.cfg.storage()}
	if n.cfg.PoolOnLAN {
		link, err := kernel.LinkOf(n.cfg.PublicPool)
		if err == nil {
			s.poolLink = link
		} else if s.poolLink == "" && n.around.looked.IsZero() { // else it was there, and comes back
			n.cfg.Log.Warn("public addresses are not reachable from the LAN", "err", err)
		}
	}
	s.outside6 = n.lookOutside6(uplinks)
	locks, _ := kernel.LocksPorts() // what is not known is done by rules
	s.unlocked, s.mixed = !locks, !kernel.ReadsVNI()
	s.carriedMTU = n.carriedMTU()
	n.around = s
	return nil
}

// carriedMTU returns the size of the largest packet of a guest that reaches other hosts in one piece.
func (n *Network) carriedMTU() int {
	if !n.cfg.Underlay.IsValid() {
		return plan.JumboMTU
	}
	if encrypted := n.encryptedMTU(); encrypted > 0 {
		return encrypted
	}

	mtu, err := kernel.UnderlayMTU(n.cfg.Underlay)
	if err != nil { // the device may be down for a moment
		return n.around.carriedMTU
	}
	return mtu - plan.TunnelOverhead
}

var (
	ipv4 = regexp.MustCompile(`\b[0-9]{1,3}(\.[0-9]{1,3}){3}\b`)
	// A mount has an IPv6 address in brackets in its source, or as the value of an option such as addr.
	ipv6 = regexp.MustCompile(`[\[=]([0-9a-fA-F]{0,4}(?::[0-9a-fA-F]{0,4}){2,7})`)
)

// storageServers are the machines that have a folder, if it is on theirs: what the mount names of
// them. mounts is /proc/self/mountinfo.
func storageServers(mounts, folder string) (out []netip.Addr) {
	best, on := -1, ""
	for line := range strings.Lines(mounts) {
		place, what, _ := strings.Cut(line, " - ") // the type, the source, and options follow
		f := strings.Fields(place)
		if len(f) < 5 {
			continue
		}
		if at := strings.TrimSuffix(f[4], "/"); len(at) >= best && strings.HasPrefix(folder+"/", at+"/") { // the last one is on top
			best, on = len(at), what
		}
	}
	found := ipv4.FindAllString(on, -1)
	for _, m := range ipv6.FindAllStringSubmatch(on, -1) {
		found = append(found, m[1])
	}
	for _, s := range found {
		if a, err := netip.ParseAddr(s); err == nil && a.IsGlobalUnicast() {
			out = append(out, a)
		}
	}
	return out
}

// storage are the servers of this host's images, volumes and data.
func (c *Config) storage() (out []netip.Addr) {
	mounts, err := os.ReadFile("/proc/self/mountinfo")
	if err != nil {
		return nil
	}
	for _, folder := range []string{c.DataDir, c.StorageDir} {
		if folder != "" { // which is not looked at: its server may hang
			out = append(out, storageServers(string(mounts), folder)...)
		}
	}
	return out
}
