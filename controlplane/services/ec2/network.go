package ec2

import (
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// EnsureAccountNetwork creates an account's default network in a region. See [vpc.EnsureAccountNetwork].
func EnsureAccountNetwork(tx *store.Tx, account, region string, zones []string) error {
	return vpc.EnsureAccountNetwork(tx, account, region, zones)
}

// BalancerInterface creates the network interface of a load balancer's node. See [vpc.BalancerInterface].
func BalancerInterface(tx *store.Tx, b *model.LoadBalancer, at model.BalancerSubnet, description string) (*model.Interface, error) {
	return vpc.BalancerInterface(tx, b, at, description)
}

// instanceLimits returns the network limits of an instance type, or nil if the type is not on offer.
func (a *API) instanceLimits(instanceType string) *vpc.InstanceLimits {
	t := a.deps.Types.Get(instanceType)
	if t == nil {
		return nil
	}
	return &vpc.InstanceLimits{Name: t.Name, Interfaces: t.Interfaces, Addresses: t.Addresses}
}
