package kernel

import (
	"regexp"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// InNamespace runs fn on an OS thread that is in the VPC's namespace. Sockets that
// fn makes stay there; goroutines that it starts do not run there.
func (k *Kernel) InNamespace(vpcID string, fn func() error) error {
	return netns.In(plan.NamespaceName(k.cfg.Prefix, vpcID), fn)
}

// AtEndpoint is InNamespace for the namespace of an instance connect endpoint's interface.
func (k *Kernel) AtEndpoint(eniID string, fn func() error) error {
	return netns.In(plan.NATName(k.cfg.Prefix, eniID), fn)
}

// ownNamespaces are the namespaces of VPCs and NAT gateways that bear our prefix.
func (k *Kernel) ownNamespaces() ([]string, error) {
	form := regexp.MustCompile(`^` + regexp.QuoteMeta(k.cfg.Prefix) + `-(vpc|eni)-[0-9a-f]{8,17}$`)
	names, err := netns.Names()
	return slices.DeleteFunc(names, func(name string) bool { return !form.MatchString(name) }), err
}
