package vpc

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"iter"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerIPv6Pools(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeIpv6Pools",
		Partial: "the only pool is the operator's --ipv6-pool, which cannot be tagged"}, a.describeIPv6Pools)
	wire.Handle(r, wire.Spec{Name: "GetAssociatedIpv6PoolCidrs"}, a.getAssociatedIPv6PoolCIDRs)
}

// allocateIPv6Block returns a /56 for a VPC that no VPC of the cluster has.
func (a *API) allocateIPv6Block(c *action.Call, v *model.VPC, q ipv6BlockRequest) (netip.Prefix, error) {
	if q.pool != nil {
		if _, err := a.ipv6Pools().One(c, *q.pool); err != nil {
			return netip.Prefix{}, err
		}
	}
	var routed []netip.Prefix // the block's local route would collide with these, or they would break the rules of checkInside
	for t := range store.RouteTablesByVPC.All(c, v.ID) {
		for _, r := range t.Routes {
			if r.IPv6Destination.Bits() >= model.IPv6VPCBits {
				routed = append(routed, r.IPv6Destination)
			}
		}
	}
	free := func(p netip.Prefix) bool { return !store.VPCsByIPv6.Has(c, p.String()) && !overlapsAny(routed, p) }
	pool := a.deps.IPv6Pool
	if !pool.IsValid() {
		return uniqueLocalBlock(c.Tx, free)
	}
	if q.cidr == nil {
		block, found := freeIPv6Block(pool, free)
		if !found {
			return block, apierr.New("InsufficientCidrBlocks", "The IPv6 pool %s has no free /%d block. "+
				"Disassociate a block from another VPC, or ask the operator to enlarge --ipv6-pool.", pool, model.IPv6VPCBits)
		}
		return block, nil
	}
	block, err := parseIPv6CIDR(*q.cidr)
	switch {
	case err != nil:
		return block, err
	case block.Bits() != model.IPv6VPCBits || !encloses(pool, block):
		return block, apierr.New("InvalidVpc.Range", "The CIDR '%s' is invalid. It must be a /%d in the pool %s.", block, model.IPv6VPCBits, pool)
	case !free(block):
		return block, apierr.New("CidrConflict", "The CIDR '%s' is in use, or a route of the VPC leads into it. Choose another block.", block)
	}
	return block, nil
}

// freeIPv6Block returns a free /56 of a range. The search starts at a random block, so that a block is rarely reused at once.
func freeIPv6Block(in netip.Prefix, free func(netip.Prefix) bool) (netip.Prefix, bool) {
	count := uint64(1) << (model.IPv6VPCBits - in.Bits())
	start, base := rand.Uint64N(count), in.Addr().As16()
	for k := range count {
		var b [16]byte
		binary.BigEndian.PutUint64(b[:], binary.BigEndian.Uint64(base[:])|(start+k)%count<<(64-model.IPv6VPCBits))
		if block := netip.PrefixFrom(netip.AddrFrom16(b), model.IPv6VPCBits); free(block) {
			return block, true
		}
	}
	return netip.Prefix{}, false
}

// locallyAssigned is the half of fc00::/7 from which sites choose their prefixes (RFC 4193, 3.1).
var locallyAssigned = netip.MustParsePrefix("fd00::/8")

// uniqueLocalBlock returns a free /56 from the oldest of the cluster's ranges that has one. If all are full, it adds a range.
func uniqueLocalBlock(tx *store.Tx, free func(netip.Prefix) bool) (netip.Prefix, error) {
	byAge := func(x, y *model.IPv6Range) int { return x.Created.Compare(y.Created) }
	for _, r := range slices.SortedStableFunc(store.IPv6Ranges.List(tx), byAge) {
		if block, found := freeIPv6Block(r.CIDR, free); found {
			return block, nil
		}
	}
	for {
		p := netip.PrefixFrom(lifecycle.RandomIPv6(locallyAssigned), model.IPv6RangeBits).Masked()
		if block, found := freeIPv6Block(p, free); found && !p.Overlaps(model.IPv6Services) {
			return block, store.IPv6Ranges.Put(tx, &model.IPv6Range{ID: p.String(), CIDR: p, Created: tx.Now()})
		}
	}
}

// ipv6PoolID derives the id of a pool from its range.
func ipv6PoolID(pool netip.Prefix) string {
	return fmt.Sprintf("%s-0%.8x", ids.IPv6Pool, sha256.Sum256([]byte(pool.String())))
}

// ipv6Pools lists the operator's pool, if there is one. Every account can use it.
func (a *API) ipv6Pools() *resource.Listing[netip.Prefix] {
	var pools []netip.Prefix
	if a.deps.IPv6Pool.IsValid() {
		pools = append(pools, a.deps.IPv6Pool)
	}
	return &resource.Listing[netip.Prefix]{
		Action: "DescribeIpv6Pools", Kind: resource.IPv6PoolKind, ID: ipv6PoolID, Limits: wire.PageLimits{Min: 1, Max: 1000},
		Rows: func(*action.Call) iter.Seq[netip.Prefix] { return slices.Values(pools) },
		Get: func(_ *action.Call, id string) (netip.Prefix, bool) {
			return a.deps.IPv6Pool, pools != nil && id == ipv6PoolID(a.deps.IPv6Pool)
		},
		Filters: wire.FilterTable[netip.Prefix]{Tags: func(netip.Prefix) map[string]string { return nil }},
	}
}

func (a *API) describeIPv6Pools(c *action.Call, in *gen.DescribeIpv6PoolsRequest) (*gen.DescribeIpv6PoolsResult, error) {
	rows, next, err := a.ipv6Pools().Page(c, in.PoolIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeIpv6PoolsResult{NextToken: next, Ipv6Pools: kit.Map(rows, func(p netip.Prefix) *gen.Ipv6Pool {
		return &gen.Ipv6Pool{
			PoolId: new(ipv6PoolID(p)), Description: new("The operator's IPv6 pool"), Tags: []*gen.Tag{},
			PoolCidrBlocks: []*gen.PoolCidrBlock{{Cidr: prefixText(p)}},
		}
	})}, err
}

// getAssociatedIPv6PoolCIDRs lists the caller's blocks that are in the pool, including the Amazon-provided blocks.
func (a *API) getAssociatedIPv6PoolCIDRs(c *action.Call, in *gen.GetAssociatedIpv6PoolCidrsRequest) (*gen.GetAssociatedIpv6PoolCidrsResult, error) {
	pool, err := a.ipv6Pools().One(c, ptr.Val(in.PoolId))
	if err != nil {
		return nil, err
	}
	page, err := wire.PageLimits{Min: 1, Max: 1000}.Page(store.Key("GetAssociatedIpv6PoolCidrs", c.Account, c.Region), 0, in.MaxResults, in.NextToken)
	if err != nil {
		return nil, err
	}
	var all []*gen.Ipv6CidrAssociation
	for v := range resource.OwnedRows(store.VPCsByAccount)(c) {
		for _, block := range v.IPv6CIDRs() {
			if encloses(pool, block) {
				all = append(all, &gen.Ipv6CidrAssociation{AssociatedResource: &v.ID, Ipv6Cidr: prefixText(block)})
			}
		}
	}
	key := func(x *gen.Ipv6CidrAssociation) string { return *x.Ipv6Cidr }
	slices.SortFunc(all, func(x, y *gen.Ipv6CidrAssociation) int { return strings.Compare(key(x), key(y)) })
	rows, next := wire.Take(page, slices.Values(all), key, func(*gen.Ipv6CidrAssociation) bool { return true })
	return &gen.GetAssociatedIpv6PoolCidrsResult{Ipv6CidrAssociations: append([]*gen.Ipv6CidrAssociation{}, rows...), NextToken: next}, nil
}
