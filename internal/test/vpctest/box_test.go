package vpctest

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// emptyCloud returns a cloud with two hosts, for a test that creates its own resources.
func emptyCloud(t *testing.T) *cloud {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip", "iptables-save", "ebtables-save")

	c := &cloud{t: t, api: servicetest.NewCaller(t, "ec2"), rand: rand.New(rand.NewPCG(1, 0)), hosts: 2}
	c.addHosts()
	return c
}

// addGuest launches a guest on a host, in a new group that has these inbound rules and allows all outbound traffic.
func (c *cloud) addGuest(name string, s *subnet, host int, rules ...rule) *guest {
	created := c.do(`CreateSecurityGroup {"VpcId":%q,"GroupName":%q,"GroupDescription":"test"}`, s.vpc, name)
	own := &group{id: created.Get("GroupId"), vpc: s.vpc}
	for _, r := range rules {
		c.authorize(own, r)
	}

	launched := c.do(`RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1,"SubnetId":%q,`+
		`"PrivateIpAddress":%q,"Ipv6AddressCount":1,"SecurityGroupId":[%q]}`, servicetest.Image, s.id, s.address(10+len(c.guests)), own.id)
	g := &guest{
		name: name, subnet: s, groups: []*group{own},
		instance: launched.Get("Instances.0.InstanceId"),
		eni:      launched.Get("Instances.0.NetworkInterfaces.0.NetworkInterfaceId"),
	}

	c.guests = append(c.guests, g)
	c.place(g, host)
	return g
}

// pollBoxes does once what the agents do for their router boxes: it runs the engines, reports, and follows the changes.
func (s *site) pollBoxes() {
	s.t.Helper()
	s.apply()

	for n, m := range s.machines {
		items := dispatch.FlatAssignments(s.rows(), hostID(n))
		require.NoError(s.t, sitevpn.Sweep(m.runDir, func(id string) bool { return items["box/"+id] != nil }))

		running := map[string]*sitevpn.Box{}
		for _, item := range items {
			if id := item.GetRouterBox().GetId(); id != "" {
				running[id] = s.boxOn(n, id)
				running[id].Poll(s.t.Context())
			}
		}
		m.boxes = running
	}

	s.apply()
}

// boxOn returns the supervisor of a router box on a host.
func (s *site) boxOn(host int, id string) *sitevpn.Box {
	m := s.machines[host]
	if box := m.boxes[id]; box != nil {
		return box
	}

	return sitevpn.New(sitevpn.Config{
		ID: id, RunDir: m.runDir, Kernel: m.kernel, Log: slog.New(slog.DiscardHandler),
		Wanted: func() *agentpb.RouterBox {
			return dispatch.FlatAssignments(s.rows(), hostID(host))["box/"+id].GetRouterBox()
		},
		Reroute: func() {}, // pollBoxes applies the plan anyway
		Report: func(status *agentpb.NodeStatus) {
			s.api.Update(func(tx *store.Tx) error { return dispatch.ReportRouterBox(tx, hostID(host), status) })
		},
	})
}

// outcomes has the expected outcome of each cell.
type outcomes map[cell]string

// check sends the packets of all cells. The request of a silent cell must not even arrive.
func (r *run) check(when string, want outcomes) {
	r.t.Helper()
	var cells []cell
	for x := range want {
		cells = append(cells, x)
	}

	all := r.ask(cells, func(x cell) string { return want[x] })
	defer hangUp(all)

	for _, c := range all {
		if c.outcome != want[c.cell] {
			r.t.Errorf("%s: %s: got %s, want %s", when, c.cell, c.outcome, want[c.cell])
		} else if c.outcome == silence && r.arrived(c) {
			r.t.Errorf("%s: %s: the request has arrived", when, c.cell)
		}
	}
	if r.t.Failed() {
		r.t.FailNow()
	}
}

func (c *cloud) cellTo(from, to *guest, s service) cell {
	return cell{from: from, to: to, src: c.interfaceOf(from).PrivateIP, dst: c.interfaceOf(to).PrivateIP, service: s}
}

// TestBoxWithSeveralLegs plans a box with a leg in each of three VPCs, and two tables. The first VPC is a hub that reaches the
// two others, which must not reach each other.
func TestBoxWithSeveralLegs(t *testing.T) {
	t.Parallel()
	c := emptyCloud(t)
	box := plan.RouterBox{ID: "tgw-0123456789abcdef0", Tables: []plan.BoxTable{{ID: "hub"}, {ID: "spokes"}}}

	var guests []*guest
	for n, name := range []string{"hub", "left", "right"} {
		s := c.addVPC(n+1, 1)[0]
		inCloud := netip.MustParsePrefix("10.0.0.0/8")

		// Each host needs the VPC. The second guest is on the other host than the box.
		c.addGuest(name+"-idle", s, 0)
		guests = append(guests, c.addGuest(name, s, 1, rule{service: web, block: inCloud}, rule{service: dns, block: inCloud}))

		leg := plan.Leg{
			ID: fmt.Sprintf("eni-%017x", n+1), VPC: s.vpc, SubnetID: s.id, Table: box.Tables[min(n, 1)].ID,
			MAC: net.HardwareAddr{2, 0, 0, 0, 1, byte(n)}, PrivateIP: s.address(99),
		}
		box.Legs = append(box.Legs, leg)

		table := &box.Tables[1-min(n, 1)]
		table.Routes = append(table.Routes, plan.BoxRoute{To: s.block, Targets: []string{leg.ID}})
	}

	r := &run{site: newSite(c)}
	r.editInput = func(host int, input *plan.Host) {
		if host == 0 {
			input.RouterBoxes = []plan.RouterBox{box}
		}
		for n := range input.VPCs {
			routeToLeg(&input.VPCs[n], box.Legs)
		}
	}
	r.apply()

	hub, left, right := guests[0], guests[1], guests[2]
	r.check("with two tables", outcomes{
		c.cellTo(hub, left, web):   left.name,
		c.cellTo(hub, right, dns):  right.name,
		c.cellTo(right, hub, web):  hub.name,
		c.cellTo(hub, left, ssh):   silence,
		c.cellTo(left, right, dns): silence,
		c.cellTo(right, left, web): silence,
	})
}

// routeToLeg tells a VPC about its leg on the first host, and sends its traffic for other VPCs there.
func routeToLeg(v *plan.VPC, legs []plan.Leg) {
	for _, leg := range legs {
		if leg.VPC != v.ID {
			continue
		}

		v.Remotes = append(v.Remotes, plan.Remote{
			ID: leg.ID, SubnetID: leg.SubnetID, MAC: leg.MAC, PrivateIP: leg.PrivateIP, Host: underlayOf(0), Router: true,
		})
		v.Subnets[0].Routes = append(v.Subnets[0].Routes, plan.SubnetRoute{To: netip.MustParsePrefix("10.0.0.0/8"), Target: leg.ID})
	}
}
