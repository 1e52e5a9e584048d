package vpctest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// cloud is the control plane's half of a seed: the rows, and what the test knows about them.
type cloud struct {
	t    testing.TB
	api  *servicetest.Caller
	rand *rand.Rand
	// story lists the requests and the later events. It is printed if the seed fails.
	story []string

	hosts   int
	gateway string   // the internet gateway of the first VPC
	nat     string   // the NAT gateway, or ""
	transit *transit // or nil
	subnets []*subnet
	groups  []*group
	guests  []*guest
}

type subnet struct {
	id, vpc, table string
	block, block6  netip.Prefix
}

// address returns an IPv4 address of the subnet.
func (s *subnet) address(last int) netip.Addr {
	a := s.block.Addr().As4()
	a[3] = byte(last)
	return netip.AddrFrom4(a)
}

// floating is the secondary address that moves between the subnet's guests.
func (s *subnet) floating() netip.Addr { return s.address(200) }

type guest struct {
	name, instance, eni string
	subnet              *subnet
	groups              []*group
	host                int

	router bool // its source/destination check is off, and it forwards packets
	// translates says that the router is a NAT instance for the outside.
	translates bool
	// pod is an address outside the VPC's blocks, which the guests of its subnet route to this guest without a route
	// table. If the guest is not a router, the address is a forgery.
	pod netip.Addr
}

func (c *cloud) note(format string, args ...any) {
	c.story = append(c.story, fmt.Sprintf(format, args...))
}

func (c *cloud) do(request string, args ...any) servicetest.Answer {
	c.t.Helper()
	c.note(request, args...)
	return c.api.Do(request, args...)
}

func (c *cloud) chance(percent int) bool { return c.rand.IntN(100) < percent }

func pick[T any](c *cloud, list ...T) T { return list[c.rand.IntN(len(list))] }

func (c *cloud) rows() store.View { return c.api.DB.Stale() }

// interfaceOf returns the current row of a guest's interface.
func (c *cloud) interfaceOf(g *guest) *model.Interface { return store.Interfaces.Get(c.rows(), g.eni) }

// guestsWhere returns the guests for which a condition holds.
func (c *cloud) guestsWhere(condition func(*guest) bool) []*guest {
	return slices.DeleteFunc(slices.Clone(c.guests), func(g *guest) bool { return !condition(g) })
}

func hostID(n int) string { return fmt.Sprint("host-", n+1) }

func underlayOf(host int) netip.Addr { return netip.AddrFrom4([4]byte{192, 168, 7, byte(host + 1)}) }

// addHosts registers the hosts, as their agents would.
func (c *cloud) addHosts() {
	c.api.Update(func(tx *store.Tx) error {
		first := *store.Hosts.Get(tx, hostID(0))

		var errs []error
		for n := range c.hosts {
			h := first
			h.ID, h.Name, h.Underlay = hostID(n), hostID(n), underlayOf(n)
			h.Features = []string{
				model.FeatureIPv6, model.FeatureRouters,
				model.FeatureRouterBoxes, model.FeatureVPNWireGuard, model.FeatureVPNIPsec, model.FeatureVPNBGP,
			}
			errs = append(errs, store.Hosts.Put(tx, &h))
		}
		return errors.Join(errs...)
	})
}

// place records that a guest runs on a host. A negative number stops it.
func (c *cloud) place(g *guest, host int) {
	c.note("%s is on host %d", g.name, host)
	g.host = host

	c.api.Update(func(tx *store.Tx) error {
		boot := *store.Boots.Get(tx, model.BootID(g.instance, 1))
		boot.Host, boot.Phase = hostID(host), model.PhaseRunning
		if host < 0 {
			boot.Phase = model.PhaseReleased
		}
		return store.Boots.Put(tx, &boot)
	})
}

// placeNAT records the host of the NAT gateway.
func (c *cloud) placeNAT(host int) {
	if c.nat == "" {
		return
	}
	c.note("the NAT gateway is on host %d", host)

	c.api.Update(func(tx *store.Tx) error {
		gateway := *store.NATGateways.Get(tx, c.nat)
		gateway.Host, gateway.State = hostID(host), model.NATAvailable
		return store.NATGateways.Put(tx, &gateway)
	})
}

// readable replaces the IDs of guests in a text by their names.
func (c *cloud) readable(text string) string {
	for _, g := range c.guests {
		text = strings.ReplaceAll(text, g.eni, g.name)
	}
	for _, s := range c.subnets {
		text = strings.ReplaceAll(text, s.id, "subnet "+s.block.String())
		text = strings.ReplaceAll(text, s.table, "table of "+s.block.String())
	}
	return text
}
