package plan_test

import (
	"net/netip"

	"github.com/micacloud/mica/netplane/plan"
)

// withRouterBox is the shop with a virtual private gateway. Its first tunnel is down, and its third is invalid.
func withRouterBox() plan.Host {
	const table = "vgw-0ddddddddddddddd1"
	office, anywhere := prefix("192.168.0.0/16"), prefix("0.0.0.0/0")

	h := shop()
	v := &h.VPCs[0]
	leg := plan.Leg{
		ID: "eni-0ddddddddddddddd1", VPC: v.ID, SubnetID: "subnet-0ddddddddddddddd1", MAC: []byte{6, 0, 169, 254, 5, 2},
		PrivateIP: addr("169.254.5.2"), Table: table,
	}
	v.Subnets[0].Routes = append(v.Subnets[0].Routes, plan.SubnetRoute{To: office, Target: leg.ID})
	v.Subnets = append(v.Subnets, plan.Subnet{ID: leg.SubnetID, CIDR: prefix("169.254.5.0/30"), Gateway: true})

	first := plan.VPNTunnel{
		ID: "vpn-0eeeeeeeeeeeeeee1-1", Table: table, Outside: addr("100.127.0.21"), Peer: addr("198.51.100.1"),
		Inside: prefix("169.254.10.0/30"), BGP: true, Sources: []netip.Prefix{office}, CloudBlock: anywhere, SiteBlock: anywhere,
	}
	second := plan.VPNTunnel{
		ID: "vpn-0eeeeeeeeeeeeeee2-1", Table: table, WireGuard: true, Outside: addr("100.127.0.22"), Up: true,
		Inside: prefix("169.254.11.0/30"), Sources: []netip.Prefix{anywhere}, CloudBlock: prefix("172.31.0.0/20"), SiteBlock: office,
	}
	third := second
	third.ID, third.Outside = "vpn-0eeeeeeeeeeeeeee3-1", v.Interfaces[0].PublicIP

	h.RouterBoxes = []plan.RouterBox{{
		ID: table, Legs: []plan.Leg{leg}, Tunnels: []plan.VPNTunnel{first, second, third},
		Tables: []plan.BoxTable{{ID: table, Routes: []plan.BoxRoute{
			{To: v.CIDRs[0], Targets: []string{leg.ID}},
			{To: office, Targets: []string{first.ID, second.ID}},
			{To: prefix("192.168.1.0/24"), Targets: []string{first.ID}},
			{To: prefix("192.168.2.0/24"), Targets: []string{third.ID}},
		}}},
	}}
	return h
}
