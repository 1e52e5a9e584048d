package hostnet

import "context"

// serveEndpoint relays API connections at the network interface of a VPC endpoint, until ctx ends.
func (n *Network) serveEndpoint(ctx context.Context, vpc, eni string) error {
	id := n.cfg.Set.Item("nat/" + eni).GetNat().GetId()
	if works, _ := n.kernel.NATState(vpc, eni); !works || id == "" {
		return nil // the endpoint's namespace is not ready; the service is restarted shortly
	}
	return n.api.ServeEndpoint(ctx, id, func(fn func() error) error { return n.kernel.InServiceNamespace(eni, fn) })
}
