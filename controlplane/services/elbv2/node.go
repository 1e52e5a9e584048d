package elbv2

import (
	"context"
	"errors"
	"iter"
	"net/netip"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// Nodes gives each load balancer a node in each of its subnets.
type Nodes struct {
	PublicPool netip.Prefix
	Regions    []ec2.Region
}

// oneZone reports whether a region has only one zone. In such a region, an application load balancer has one subnet
// with two nodes.
func (nodes Nodes) oneZone(region string) bool {
	return slices.ContainsFunc(nodes.Regions, func(r ec2.Region) bool { return r.Name == region && len(r.Zones) == 1 })
}

// put writes a load balancer, and makes its nodes match.
func (nodes Nodes) put(tx *store.Tx, b *model.LoadBalancer) error {
	if err := store.LoadBalancers.Put(tx, b); err != nil || !tx.Knows(schema.BalancerNodes) {
		return err
	}
	missing := slices.Clone(b.Subnets)
	if len(missing) == 1 && b.Type == model.BalancerApplication {
		missing = append(missing, missing[0])
	}
	for _, n := range lifecycle.BalancerNodes(tx, b.ID) {
		var err error
		if at := slices.IndexFunc(missing, func(s model.BalancerSubnet) bool { return s.Subnet == n.Subnet }); at < 0 {
			err = lifecycle.DeleteNetworkNode(tx, n.ID)
		} else {
			err = putInterface(tx, b, missing[at], *store.Interfaces.Get(tx, n.Interface))
			missing = slices.Delete(missing, at, at+1)
		}
		if err != nil {
			return err
		}
	}
	for _, s := range missing {
		if err := nodes.add(tx, b, s); err != nil {
			return err
		}
	}
	return nil
}

func (nodes Nodes) add(tx *store.Tx, b *model.LoadBalancer, s model.BalancerSubnet) error {
	eni, err := ec2.BalancerInterface(tx, b, s, "ELB "+balancing.Dimension(b.ID))
	if e, ok := errors.AsType[*apierr.Error](err); ok {
		return apierr.New("InvalidSubnet", "%s", e.Message)
	} else if err != nil {
		return err
	}
	if err := putInterface(tx, b, s, *eni); err != nil {
		return err
	}
	if s.Allocation == "" {
		err = lifecycle.AssignPublicAddress(tx, nodes.PublicPool, eni.ID)
	} else if e := store.ElasticIPs.Get(tx, s.Allocation); e == nil || e.Interface != "" {
		return apierr.New("ResourceInUse", "The allocation ID '%s' is not available for use", s.Allocation)
	} else {
		_, err = lifecycle.AssociateAddress(tx, e.ID, eni.ID, eni.PrivateIP)
	}
	if errors.Is(err, lifecycle.ErrNoPublicAddress) {
		return apierr.New("InvalidConfigurationRequest",
			"The load balancer requires a public address in each subnet: %v. Release unused addresses, or create an internal load balancer", err)
	} else if err != nil {
		return err
	}
	n := &model.NetworkNode{ID: ids.New(ids.BalancerNode), Owned: b.Owned, Balancer: b.ID, VPC: b.VPC, Subnet: s.Subnet, Interface: eni.ID, PrivateIP: eni.PrivateIP, State: model.NATPending, Created: tx.Now()}
	return errors.Join(store.BalancerNodes.Put(tx, n), lifecycle.ReconcileNetworkNode(tx, n.ID))
}

// Keys yields the load balancers without nodes, which were made before schema 5.
func (Nodes) Keys(v store.View) iter.Seq[string] {
	return reconcile.Where(store.LoadBalancers, store.LoadBalancers.List(v), func(b *model.LoadBalancer) bool {
		return v.Knows(schema.BalancerNodes) && !store.BalancerNodesByBalancer.Has(v, b.ID)
	})
}

// Do creates the nodes of a load balancer that Keys yielded.
func (nodes Nodes) Do(ctx context.Context, db store.DB, id string, _ time.Time) (time.Duration, error) {
	return 0, db.Update(ctx, store.Meta{Action: "AddBalancerNodes", Actor: "control"}, func(tx *store.Tx) error {
		if b := store.LoadBalancers.Get(tx, id); b != nil {
			return nodes.put(tx, b)
		}
		return nil
	})
}
