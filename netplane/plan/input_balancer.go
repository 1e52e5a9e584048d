package plan

import "net/netip"

// Forwarder is a node of a network load balancer that keeps its clients' source addresses when it forwards their
// packets (ADR 206). It can be on any host.
type Forwarder struct {
	ID        string // eni-...
	SubnetID  string
	PrivateIP netip.Addr
	Groups    []string // security groups; an ingress rule that names one of them admits the forwarded traffic
}

// ServiceLink connects the node of an interface endpoint to the load balancer node of an endpoint service (ADR 207). Both
// nodes are on this host, usually in different VPCs.
type ServiceLink struct {
	Endpoint string // eni-..., in the VPC that lists the link
	Node     string // eni-...
	// Address is the load balancer's address on the link. It is link-local, and unique among the links of Node.
	Address netip.Addr
	// Filtered means that the ingress rules of Node's security groups apply to the endpoint's clients.
	Filtered bool
}
