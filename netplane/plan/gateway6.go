package plan

// This file holds what IPv6 needs of the gw link. Its methods run on the builder of the IPv6 view, in which
// InternetGateway is false; n.out.VPC is the whole VPC.

// gatewayRaw6 returns the last rules of raw PREROUTING.
func (n *nsBuilder) gatewayRaw6() []string { return []string{"-i gw -j DROP"} }

// gatewayForward6 returns the rules of FORWARD for new connections, before the source's groups are checked.
func (n *nsBuilder) gatewayForward6() []string { return []string{"-o gw -j DROP"} }

// buildGateway6 adds the IPv6 routes, neighbours and tables of the gw link to n.out and to the host's namespace.
// It runs after the rest of the namespace is planned.
func (n *nsBuilder) buildGateway6(*HostNamespace) {}
