package hostnet

import (
	"net/netip"
	"slices"
	"testing"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

const instance = "i-0123456789abcdef0"

func bootItem(epoch int64, want agentpb.Boot_Want) *agentpb.Item {
	return &agentpb.Item{Key: "boot/" + instance, Value: &agentpb.Item_Boot{Boot: &agentpb.Boot{
		InstanceId: instance, Epoch: epoch, Want: want, Vcpus: 1, MemoryMib: 128, RootVolume: "vol-1",
		Interfaces: []*agentpb.Interface{{Id: "eni-0123456789abcdef0", Mac: "02:00:00:00:00:01", VpcId: "vpc-1", SubnetId: "subnet-1", PrivateIp: "10.0.0.5"}},
		Metadata:   &agentpb.Metadata{},
	}}}
}

// TestNetworkInput checks that valid items are read and invalid items are reported.
func TestNetworkInput(t *testing.T) {
	a := newSet(t)
	put := []*agentpb.Item{
		bootItem(1, 0),
		{Key: "vpc/vpc-1", Value: &agentpb.Item_Vpc{Vpc: &agentpb.VPC{Id: "vpc-1", Cidrs: []string{"10.0.0.0/16"}, DnsSupport: true, InternetGateway: true,
			Subnets: []*agentpb.Subnet{{Id: "subnet-1", Cidr: "10.0.0.0/24", PublicRoute: true, Vni: 4711}}}}},
		{Key: "remote/eni-2", Value: &agentpb.Item_Remote{Remote: &agentpb.Remote{Id: "eni-2", VpcId: "vpc-1", SubnetId: "subnet-1", Mac: "02:00:00:00:00:02", PrivateIp: "10.0.0.6", Host: "192.168.7.2"}}},
		{Key: "remote/eni-3", Value: &agentpb.Item_Remote{Remote: &agentpb.Remote{Id: "eni-3", VpcId: "vpc-2"}}}, // of a VPC that is not here
		{Key: "group/sg-1", Value: &agentpb.Item_Group{Group: &agentpb.Group{Id: "sg-1", VpcId: "vpc-1", Members: []string{"10.0.0.5", "no address"}, Rules: []*agentpb.Rule{
			{Id: "sgr-1", Protocol: 6, FromPort: 22, ToPort: 22, Cidr: "0.0.0.0/0"},
			{Id: "sgr-2", Protocol: 1, FromPort: 8, ToPort: -1, Group: "sg-1"},
			{Id: "sgr-3", Protocol: -1, FromPort: -1, ToPort: -1, Cidr: "0.0.0.0/0", Egress: true},
		}}}},
	}
	if _, err := a.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: put}); err != nil {
		t.Fatal(err)
	}
	found := guests{a}
	if here, other := found.InterfaceAt("vpc-1", netip.MustParseAddr("10.0.0.5")), found.InterfaceAt("vpc-2", netip.MustParseAddr("10.0.0.5")); here != "eni-0123456789abcdef0" || other != "" {
		t.Errorf("the address is of %q, in another VPC of %q", here, other)
	}
	put[0].GetBoot().BaselineMbps, put[0].GetBoot().BurstMbps = 64, 5000
	host, errs := networkInput(a, "t", netip.MustParsePrefix("100.127.0.0/24"), func(*agentpb.Boot) bool { return false })
	if len(errs) != 1 || len(host.VPCs) != 1 {
		t.Fatalf("errors %v, VPCs %v", errs, host.VPCs)
	}
	addRateLimits(&host, a)
	v := host.VPCs[0]
	if want := (plan.Rate{BaselineMbps: 64, BurstMbps: 5000}); v.Interfaces[0].Rate != want {
		t.Errorf("rate: %v, want %v", v.Interfaces[0].Rate, want)
	}
	if !v.DNS || !v.InternetGateway || !slices.Equal(v.Subnets[0].Routes, []plan.SubnetRoute{plan.ToInternet()}) || v.Interfaces[0].PrivateIP.String() != "10.0.0.5" || len(v.Groups) != 1 {
		t.Errorf("VPC: %+v", v)
	}
	if r := v.Remotes; v.Subnets[0].VNI != 4711 || len(r) != 1 || r[0].Host.String() != "192.168.7.2" || r[0].PrivateIP.String() != "10.0.0.6" || r[0].MAC.String() != "02:00:00:00:00:02" {
		t.Errorf("what is on other hosts: %+v", r)
	}
	g := v.Groups[0]
	if r := g.Ingress[0]; r.FromPort != 22 || r.ToPort != 22 || r.ICMPType != -1 {
		t.Errorf("tcp: %+v", r)
	}
	if r := g.Ingress[1]; r.FromPort != -1 || r.ICMPType != 8 || r.ICMPCode != -1 || r.Group != "sg-1" {
		t.Errorf("icmp: %+v", r)
	}
	if len(g.Egress) != 1 || g.Egress[0].Protocol != -1 {
		t.Errorf("egress: %+v", g.Egress)
	}
}

// TestNetworkInputOfPeersAndGateways checks that everything that rules refer to is where package plan looks for it.
func TestNetworkInputOfPeersAndGateways(t *testing.T) {
	a := newSet(t)
	put := []*agentpb.Item{
		{Key: "vpc/vpc-1", Value: &agentpb.Item_Vpc{Vpc: &agentpb.VPC{
			Id: "vpc-1", Cidrs: []string{"10.0.0.0/16"}, Peerings: []*agentpb.Peering{{Id: "pcx-1", VpcId: "vpc-2", Cidrs: []string{"10.1.0.0/16"}}},
			Subnets: []*agentpb.Subnet{{Id: "subnet-1", Cidr: "10.0.0.0/24", Acl: "acl-1", PublicRoute: true, Routes: []*agentpb.Route{{Destination: "192.88.99.0/24", Target: "eni-9"}}}},
			Acls: []*agentpb.ACL{{Id: "acl-1", Entries: []*agentpb.ACLEntry{
				{Allow: true, Protocol: 6, FromPort: 22, ToPort: 23, Cidr: "0.0.0.0/0"}, {Egress: true, Protocol: 1, FromPort: 8, ToPort: -1, Cidr: "10.0.0.0/8"}}}},
		}}},
		{Key: "vpc/vpc-2", Value: &agentpb.Item_Vpc{Vpc: &agentpb.VPC{Id: "vpc-2", Cidrs: []string{"10.1.0.0/16"}}}},
		{Key: "group/sg-1", Value: &agentpb.Item_Group{Group: &agentpb.Group{Id: "sg-1", VpcId: "vpc-1", Rules: []*agentpb.Rule{
			{Id: "sgr-1", Protocol: -1, Group: "sg-2"}, {Id: "sgr-2", Protocol: -1, PrefixList: "pl-1"}}}}},
		{Key: "group/sg-2", Value: &agentpb.Item_Group{Group: &agentpb.Group{Id: "sg-2", VpcId: "vpc-2", Members: []string{"10.1.0.5"}}}},
		{Key: "list/pl-1", Value: &agentpb.Item_PrefixList{PrefixList: &agentpb.PrefixList{Id: "pl-1", Cidrs: []string{"192.88.99.0/24"}}}},
		{Key: "nat/eni-9", Value: &agentpb.Item_Nat{Nat: &agentpb.NATGateway{Id: "nat-1", Interface: &agentpb.Interface{
			Id: "eni-9", VpcId: "vpc-1", SubnetId: "subnet-1", Mac: "02:00:00:00:00:09", PrivateIp: "10.0.0.9", SourceDestCheck: true,
			Secondary: []*agentpb.PrivateAddress{{PrivateIp: "10.0.0.10", PublicIp: "100.127.0.1"}}}}}},
		{Key: "nat/eni-8", Value: &agentpb.Item_Nat{Nat: &agentpb.NATGateway{Id: "nat-2", Deleted: true, Interface: &agentpb.Interface{
			Id: "eni-8", VpcId: "vpc-1", SubnetId: "subnet-1", Mac: "02:00:00:00:00:08", PrivateIp: "10.0.0.8"}}}},
		{Key: "boot/i-1", Value: &agentpb.Item_Boot{Boot: &agentpb.Boot{InstanceId: "i-1", Epoch: 1, Interfaces: []*agentpb.Interface{
			{Id: "eni-5", VpcId: "vpc-1", SubnetId: "subnet-1", Mac: "02:00:00:00:00:05", PrivateIp: "10.0.0.5", Detach: agentpb.Interface_ASKED},
			{Id: "eni-6", VpcId: "vpc-1", SubnetId: "subnet-1", Mac: "02:00:00:00:00:06", PrivateIp: "10.0.0.6", Detach: agentpb.Interface_FORCED}}}}},
	}
	if _, err := a.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: put}); err != nil {
		t.Fatal(err)
	}
	host, errs := networkInput(a, "t", netip.Prefix{}, func(*agentpb.Boot) bool { return false })
	if len(errs) > 0 || len(host.VPCs) != 2 {
		t.Fatalf("errors %v, VPCs %v", errs, host.VPCs)
	}
	v := host.VPCs[0]
	if len(v.Interfaces) != 2 || v.Interfaces[0].ID != "eni-5" { // an interface that is being detached still has traffic
		t.Fatalf("interfaces: %+v", v.Interfaces)
	}
	if n := v.Interfaces[1]; !n.NAT || n.SourceDestCheck || n.Secondary[0].Public.String() != "100.127.0.1" {
		t.Errorf("the NAT gateway: %+v", n)
	}
	if len(v.Groups) != 2 || v.Groups[1].ID != "sg-2" || v.Groups[1].VPC != "vpc-2" || len(v.Groups[1].Members) != 1 {
		t.Errorf("groups: %+v", v.Groups)
	}
	if len(v.PrefixLists) != 1 || len(v.PrefixLists[0].CIDRs) != 1 || v.Groups[0].Ingress[1].PrefixList != "pl-1" || len(host.VPCs[1].PrefixLists) != 0 {
		t.Errorf("lists: %+v", v.PrefixLists)
	}
	if s := v.Subnets[0]; s.ACL != "acl-1" || len(s.Routes) != 1 || s.Routes[0].Target != "eni-9" || v.Peerings[0].VPC != "vpc-2" {
		t.Errorf("the subnet: %+v", s)
	}
	if l := v.ACLs[0]; l.Ingress[0].ToPort != 23 || !l.Ingress[0].Allow || l.Egress[0].ICMPType != 8 || l.Egress[0].FromPort != -1 {
		t.Errorf("the ACL: %+v", l)
	}
}
