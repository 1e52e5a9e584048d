package kernel

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// Apply compares the kernel's whole network state with the plan d, which describes the desired state, and corrects
// every difference. It removes all of Mica's objects that the plan does not contain. If one VPC fails, the others are
// still applied, and the error names the failed VPC.
func (k *Kernel) Apply(ctx context.Context, d plan.Desired) error {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.mergeDeltas()
	done, err := k.beginApply(d)
	if err != nil {
		return err
	}
	defer done()

	return errors.Join(k.applyAll(ctx, d), k.endRevokedLocked(), k.rejectedRulesError())
}

// beginApply records the new plan and opens the host's network namespace. The caller must call done afterwards.
func (k *Kernel) beginApply(d plan.Desired) (done func(), err error) {
	if d.Prefix != k.cfg.Prefix {
		return nil, fmt.Errorf("the plan's prefix is %q, expected %q", d.Prefix, k.cfg.Prefix)
	}

	k.steps = nil
	if k.hostNetns, err = netns.Current(); err != nil {
		return nil, err
	}
	k.inSync = false // until the whole plan is applied

	if !slices.Equal(d.Warnings, k.desired.Warnings) {
		for _, w := range d.Warnings {
			k.log.Warn("part of the network plan was skipped", "why", w)
		}
	}

	k.desired = d
	return func() { k.hostNetns.Close() }, nil
}

// applyAll checks and corrects every object of the plan.
func (k *Kernel) applyAll(ctx context.Context, d plan.Desired) error {
	// Write the host's firewall chains first, so that they are active before any network device comes up.
	rest := []error{k.applyHostFilters(ctx, d.Host)}
	var errs []error
	if rest[0] == nil {
		for _, n := range d.Namespaces {
			if err := k.applyNamespace(ctx, d, n); err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", n.Name, err))
			}
		}
		rest = append(rest, k.applyHostLinks(ctx, d.Host), k.applyPeerings(d), k.applyServiceNamespaces(ctx, d), k.applyBoxes(ctx, d))
	}

	err := errors.Join(append(rest, k.removeOrphans(d))...)
	k.inSync = err == nil
	return errors.Join(append(errs, err)...)
}

// AppliedVPC reports whether the VPC's last plan was applied completely. This can be true after Apply failed, because
// the error may concern another VPC.
func (k *Kernel) AppliedVPC(vpcID string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, ok := k.applied[vpcID]
	return ok
}

// applyNamespace checks and corrects the whole network namespace of a VPC. It writes the firewall rules before it
// brings up the devices that they protect.
func (k *Kernel) applyNamespace(ctx context.Context, d plan.Desired, n plan.Namespace) error {
	existed := netns.Exists(n.Name)
	if !existed {
		delete(k.tables, n.Name)
		if err := k.runStep("create namespace "+n.Name, func() error { return netns.Create(n.Name) }); err != nil {
			return err
		}
	}

	before, known := k.applied[n.VPCID]
	delete(k.applied, n.VPCID) // until it is applied completely again

	var staleSets func() error
	var revoked bool
	err := netns.In(n.Name, func() error {
		sets, changed, err := k.applyFilters(ctx, n)
		staleSets = func() error { return k.shrinkSets(n, sets) }
		// Open connections must be checked again if a firewall rule, an address set or a route has changed, or if the
		// previous state is unknown.
		revoked = changed || sets.hasSurplus(n) || !known || !slices.Equal(before.Routes, n.Routes)
		return err
	})
	if err != nil {
		return err
	}

	if err := k.applyVeth(d.Host, n); err != nil {
		return err
	}

	return netns.In(n.Name, func() error {
		if err := k.applyLinks(n); err != nil {
			return err
		}
		if n.Guard6 != nil {
			if err := k.applyResponder(n.Name, n.Guard6); err != nil {
				return err
			}
		}

		if err := staleSets(); err != nil {
			return err
		}

		if revoked && existed {
			k.scheduleRevocation(n.VPCID, nil)
		}
		k.markApplied(n)
		return nil
	})
}

// applyServiceNamespaces sets up the network namespaces in which Mica runs services for a VPC: NAT gateways, load
// balancers and VPC endpoints. It also connects each endpoint to the load balancer that serves it (AWS's PrivateLink).
func (k *Kernel) applyServiceNamespaces(ctx context.Context, d plan.Desired) error {
	var errs []error
	for _, b := range d.Services {
		if err := k.applyServiceNamespace(ctx, b); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", b.Name, err))
		}
	}
	return errors.Join(append(errs, k.applyServiceLinks(d))...)
}

// applyServiceNamespace sets up the network namespace of one NAT gateway, load balancer or VPC endpoint. It writes the
// firewall rules before it connects the namespace to its VPC. It does nothing until that VPC has been applied.
func (k *Kernel) applyServiceNamespace(ctx context.Context, b plan.ServiceNamespace) error {
	i := slices.IndexFunc(k.desired.Namespaces, func(n plan.Namespace) bool { return n.Name == b.VPCNamespace })
	if i < 0 {
		return nil
	}
	vpc, ok := k.applied[k.desired.Namespaces[i].VPCID]
	if !ok {
		return nil
	}

	delete(k.appliedServices, b.ENI) // until it is applied completely again
	if !netns.Exists(b.Name) {
		delete(k.tables, b.Name)
		if err := k.runStep("create namespace "+b.Name, func() error { return netns.Create(b.Name) }); err != nil {
			return err
		}
	}

	err := netns.In(b.Name, func() error {
		if err := k.applySysctls(b.Sysctls, b.Name); err != nil {
			return err
		}
		if err := k.applyRelay(b); err != nil {
			return err
		}
		s := k.tableCache(b.Name)
		s.keepsNAT = b.Relays
		_, err := k.applyTables(ctx, b.Name, slices.Concat(b.Tables, s.nat), nil)
		return err
	})
	if err != nil {
		return err
	}

	if err := k.connectVPNToHost(b); err != nil {
		return err
	}
	if err := k.applyServiceNetwork(b, vpc); err != nil {
		return err
	}

	k.appliedServices[b.ENI] = true
	return nil
}

// NATState describes the namespace of the NAT gateway whose network interface is eniID. works means that it is set up
// as planned, and gone that it has been removed completely from this host. Both are false while its VPC differs from
// the plan.
func (k *Kernel) NATState(vpcID, eniID string) (works, gone bool) {
	k.mu.Lock()
	defer k.mu.Unlock()

	_, current := k.applied[vpcID]
	planned := slices.ContainsFunc(k.desired.Services, func(b plan.ServiceNamespace) bool { return b.ENI == eniID })
	if planned {
		return current && k.appliedServices[eniID], false
	}

	vpcGone := !netns.Exists(plan.NamespaceName(k.cfg.Prefix, vpcID))
	return false, k.inSync && (current || vpcGone) && !netns.Exists(plan.ServiceNamespaceName(k.cfg.Prefix, eniID))
}

// removeOrphans removes the namespaces and network devices whose names have Mica's prefix but are not in the plan.
func (k *Kernel) removeOrphans(d plan.Desired) error {
	names, err := k.ownNamespaces()
	if err != nil {
		return err
	}

	var errs []error
	for _, name := range names {
		wanted := slices.ContainsFunc(d.Namespaces, func(n plan.Namespace) bool { return n.Name == name }) ||
			slices.ContainsFunc(d.Services, func(b plan.ServiceNamespace) bool { return b.Name == name }) ||
			slices.Contains(d.BoxNamespaceNames(), name)
		if wanted || slices.Contains(d.Keep, name) {
			continue
		}
		errs = append(errs, k.removeNamespace(name))
	}

	return errors.Join(append(append(errs, k.removeMirrors(d)), k.removeHostLinks(d)...)...)
}

// removeNamespace deletes a namespace and its cached state. It deletes the devices explicitly, because the kernel keeps
// a namespace alive while any process has a socket in it.
func (k *Kernel) removeNamespace(name string) error {
	for id := range k.vpcModels {
		if plan.NamespaceName(k.cfg.Prefix, id) == name {
			k.forgetVPC(id)
		}
	}
	delete(k.tables, name)
	k.saveFinalReading(name)

	return k.runStep("delete namespace "+name, func() error {
		if netns.Exists(name) {
			if err := netns.In(name, deleteOwnLinks); err != nil {
				return err
			}
		}
		return netns.Delete(name)
	})
}
