package dispatch

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// dnsNames returns the DNS names of an interface in its VPC's resolver, with one entry for each private address.
func (a *assigner) dnsNames(n *model.Interface) []*agentpb.Name {
	if n.IPv6Only() {
		return a.ipv6OnlyNames(n)
	}

	var out []*agentpb.Name
	for _, ip := range n.PrivateIPs() {
		out = append(out, &agentpb.Name{Host: model.PrivateHostname(ip), Ip: ip.String()})
	}

	if n.DeviceIndex == 0 && a.hasResourceNameRecord(n) {
		out[0].Resource = n.Instance
	}
	a.addAAAA(out[0], n)
	if v := store.VPCs.Get(a.r, n.VPC); v != nil {
		// Names in amazonaws.com; the resolver also answers for them under the cloud's own domains.
		for i, public := range publicNames(v, n) {
			out[i].PublicName = public
		}
	}

	// The interface of a VPC endpoint, an EFS file system or a load balancer also gets the DNS names of that service.
	if n.Kind != "" {
		node := lifecycle.NodeOf(a.r, n.ID)
		if node != nil && node.Endpoint != "" && node.State == model.NATAvailable {
			out = append(out, a.endpointNames(node, n)...)
		}
		if node != nil && node.FileSystem != "" {
			out = append(out, mountTargetNames(node, n)...)
		}
		if node != nil && node.Balancer != "" && node.State == model.NATAvailable {
			out = append(out, a.balancerNames(node, n)...)
		}
	}
	return out
}

// resolvableVPCs returns the VPCs whose names the DNS resolver of vpc knows. The first is vpc itself. The others are
// peered with vpc or at its transit gateways, and allow it to resolve their instances' public names to private addresses.
func (a *assigner) resolvableVPCs(vpc string) []string {
	out := []string{vpc}
	for p := range store.PeeringsByVPC.All(a.r, vpc) {
		if other := p.Other(vpc); p.State == model.PeeringActive && other != nil && other.RemoteDNS && !slices.Contains(out, other.VPC) {
			out = append(out, other.VPC)
		}
	}
	for _, peer := range routerbox.TransitPeers(a.r, vpc) {
		if peer.Names && !slices.Contains(out, peer.VPC) {
			out = append(out, peer.VPC)
		}
	}
	return out
}

// hasResourceNameRecord reports whether the instance whose first interface is n has a DNS A record under its instance
// ID, which EC2 calls the resource name.
func (a *assigner) hasResourceNameRecord(n *model.Interface) bool {
	i := store.Instances.Get(a.r, n.Instance)
	switch {
	case i == nil:
		return false
	case i.Hostname == "":
		s := store.Subnets.Get(a.r, n.Subnet)
		return s != nil && s.ARecord
	}
	return i.ARecord
}

// publicNames returns the public DNS name for each private address of an interface, in order. A name is empty if the
// address has no public address. All names are empty in a VPC without enableDnsHostnames.
func publicNames(v *model.VPC, n *model.Interface) []string {
	out := make([]string, 1+len(n.Secondary))
	if !v.DNSHostnames {
		return out
	}
	if n.PublicIP.IsValid() {
		out[0] = model.PublicHostname(n.PublicIP, n.Region)
	}
	for i, s := range n.Secondary {
		if s.Public.IsValid() {
			out[1+i] = model.PublicHostname(s.Public, n.Region)
		}
	}
	return out
}

// amazonProvidedDNS is EC2's name for the VPC's own resolver.
const amazonProvidedDNS = "AmazonProvidedDNS"

// dhcpOptions returns the options that the VPC's DHCP server sends besides addresses, such as the domain name and DNS
// servers. If the VPC refers to a set of options that does not exist, it gets the defaults of a new VPC.
func (a *assigner) dhcpOptions(v *model.VPC) *agentpb.DHCPOptions {
	if v.DHCPOptions == "default" { // EC2's word for no options at all
		return &agentpb.DHCPOptions{}
	}

	row := store.DHCPOptions.Get(a.r, v.DHCPOptions)
	if row == nil {
		return &agentpb.DHCPOptions{DomainName: model.PrivateDomain(v.Region), DomainNameServers: []string{amazonProvidedDNS}}
	}

	// The domain names may be separate values, or one value with spaces.
	out := &agentpb.DHCPOptions{
		DomainName:         strings.Join(row.Values["domain-name"], " "),
		DomainNameServers:  slices.Clone(row.Values["domain-name-servers"]),
		NtpServers:         slices.Clone(row.Values["ntp-servers"]),
		NetbiosNameServers: slices.Clone(row.Values["netbios-name-servers"]),
	}
	if t := row.Values["netbios-node-type"]; len(t) > 0 {
		n, err := strconv.Atoi(t[0])
		if err == nil {
			out.NetbiosNodeType = int32(n)
		}
	}
	return out
}

// hostname returns an instance's fully qualified private DNS name. If the VPC's DHCP options set a domain name, the
// name is in that domain, as in EC2.
func (a *assigner) hostname(i *model.Instance, primary *model.Interface) string {
	domain := model.PrivateDomain(i.Region)
	if v := store.VPCs.Get(a.r, primary.VPC); v != nil {
		own, _, _ := strings.Cut(a.dhcpOptions(v).DomainName, " ")
		domain = cmp.Or(own, domain)
	}
	if primary.IPv6Only() {
		return i.ID + "." + domain
	}
	return cmp.Or(i.HostPrivateDNS, model.PrivateHostname(primary.PrivateIP)) + "." + domain
}
