package hostnet

import "context"

// serveEndpoint accepts connections at eni, the network interface of a VPC endpoint (a private address for the API
// inside a VPC), and forwards them to the API until ctx ends.
func (n *Network) serveEndpoint(ctx context.Context, vpc, eni string) error {
	id := n.cfg.Set.Item("nat/" + eni).GetNat().GetId()
	if works, _ := n.kernel.NATState(vpc, eni); !works || id == "" {
		return nil // the endpoint's network namespace is not ready; the caller tries again shortly
	}
	return n.api.ServeEndpoint(ctx, id, func(fn func() error) error { return n.kernel.InServiceNamespace(eni, fn) })
}
