package vpctest

import (
	"log/slog"
	"math/rand/v2"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel/netns"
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
				err := netns.In(m.namespace, func() error {
					running[id].Poll(s.t.Context())
					return nil
				})
				require.NoError(s.t, err)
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
