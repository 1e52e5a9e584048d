package kernel

import (
	"regexp"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// InNamespace runs fn on an OS thread that is in the VPC's network namespace. Sockets that fn opens stay in that
// namespace. Goroutines that fn starts do not run in it.
func (k *Kernel) InNamespace(vpcID string, fn func() error) error {
	return netns.In(plan.NamespaceName(k.cfg.Prefix, vpcID), fn)
}

// InServiceNamespace is like InNamespace, but for a service such as a NAT gateway or a load balancer, which has its own
// namespace. eniID is the ID of the service's network interface.
func (k *Kernel) InServiceNamespace(eniID string, fn func() error) error {
	return netns.In(plan.ServiceNamespaceName(k.cfg.Prefix, eniID), fn)
}

// ownNamespaces returns the names of the namespaces that Mica has created for VPCs and for services such as NAT
// gateways.
func (k *Kernel) ownNamespaces() ([]string, error) {
	form := regexp.MustCompile(`^` + regexp.QuoteMeta(k.cfg.Prefix) + `-(vpc|eni)-[0-9a-f]{8,17}$`)
	names, err := netns.Names()
	return slices.DeleteFunc(names, func(name string) bool { return !form.MatchString(name) }), err
}
