package kernel

import (
	"regexp"
	"slices"

	"golang.org/x/sys/unix"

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

// ownNamespaces returns the names of the namespaces that Mica has created for VPCs, for services such as NAT gateways,
// and for router boxes and their tunnels.
func (k *Kernel) ownNamespaces() ([]string, error) {
	form := regexp.MustCompile(`^` + regexp.QuoteMeta(k.cfg.Prefix) + `-((vpc|eni|vgw|tgw)-[0-9a-f]{8,17}|vpn-[0-9a-f]{8,17}-[12])$`)
	names, err := netns.Names()
	return slices.DeleteFunc(names, func(name string) bool { return !form.MatchString(name) }), err
}

// worksInScratchNamespace reports whether fn succeeds in a new network namespace, which disappears afterwards.
func worksInScratchNamespace(fn func() error) bool {
	err := netns.OnThread(func() error {
		if err := unix.Unshare(unix.CLONE_NEWNET); err != nil {
			return err
		}
		return fn()
	})
	return err == nil
}
