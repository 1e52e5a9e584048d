package lifecycle

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/netip"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ErrNoPublicAddress means that no address is free in the pool, the IPv4 range from which public addresses are
// assigned.
var ErrNoPublicAddress = errors.New("no public address is available")

// AssignPublicAddress gives the network interface with the ID eni a free address from pool, the range of public
// addresses. It does so only if the interface is set to get a public address at each start, and does not have one yet.
func AssignPublicAddress(tx *store.Tx, pool netip.Prefix, eni string) error {
	i := store.Interfaces.Get(tx, eni)
	if i == nil || !i.AutoPublicIP || i.PublicIP.IsValid() {
		return nil
	}

	a, err := PickPublicAddress(tx, pool)
	if err != nil {
		return err
	}

	next := *i
	next.PublicIP = a
	return store.Interfaces.Put(tx, &next)
}

// The numbers of addresses at each end of the pool that are never assigned.
const (
	reservedAtPoolStart = 2 // the network address, and the next address, which the host itself uses
	reservedAtPoolEnd   = 1 // the broadcast address
)

// PickPublicAddress returns an unused address from the pool. The search starts at a random position, so that a released
// address is unlikely to go straight to a new owner.
func PickPublicAddress(tx *store.Tx, pool netip.Prefix) (netip.Addr, error) {
	if !pool.IsValid() || !pool.Addr().Is4() {
		return netip.Addr{}, fmt.Errorf("%w: no pool is configured", ErrNoPublicAddress)
	}

	n := uint32(1) << (32 - pool.Bits())
	if n <= reservedAtPoolStart+reservedAtPoolEnd {
		return netip.Addr{}, fmt.Errorf("%w: the pool %s is too small", ErrNoPublicAddress, pool)
	}

	usable := n - reservedAtPoolStart - reservedAtPoolEnd
	start := rand.Uint32N(usable)
	for k := range usable {
		if a := addressAt(pool, reservedAtPoolStart+(start+k)%usable); isPublicAddressFree(tx, a) {
			return a, nil
		}
	}
	return netip.Addr{}, fmt.Errorf("%w in %s", ErrNoPublicAddress, pool)
}

// IsPublicAddressAssignable reports whether an address is in the pool's assignable range and is unused.
func IsPublicAddressAssignable(tx *store.Tx, pool netip.Prefix, a netip.Addr) bool {
	if !pool.IsValid() || !a.Is4() || !pool.Contains(a) {
		return false
	}
	last := addressAt(pool, uint32(1)<<(32-pool.Bits())-reservedAtPoolEnd)
	return !a.Less(addressAt(pool, reservedAtPoolStart)) && a.Less(last) && isPublicAddressFree(tx, a)
}

// isPublicAddressFree reports whether a public address is unused: no interface, Elastic IP, VPN or
// stray guest has it. A stray guest runs on a host although the cluster's database does not assign it there.
func isPublicAddressFree(tx *store.Tx, a netip.Addr) bool {
	return !store.ClientVPNEndpointsByPublic.Has(tx, a.String()) && !store.VPNConnectionsByPublic.Has(tx, a.String()) &&
		store.StraysByPublic.First(tx, a.String()) == nil && store.InterfacesByPublic.First(tx, a.String()) == nil && store.ElasticIPsByPublic.First(tx, a.String()) == nil
}

// ReleasePublicAddress releases the address that AssignPublicAddress gave an interface. An Elastic IP stays associated.
func ReleasePublicAddress(tx *store.Tx, eni string) error {
	i := store.Interfaces.Get(tx, eni)
	if i == nil || !i.AutoPublicIP || !i.PublicIP.IsValid() || store.ElasticIPsByPublic.First(tx, i.PublicIP.String()) != nil {
		return nil
	}
	next := *i
	next.PublicIP = netip.Addr{}
	return store.Interfaces.Put(tx, &next)
}

// addressAt returns the address at offset n in a prefix.
func addressAt(p netip.Prefix, n uint32) netip.Addr {
	b := p.Masked().Addr().As4()
	v := uint32(b[0])<<24 | uint32(b[1])<<16 | uint32(b[2])<<8 | uint32(b[3])
	v += n
	return netip.AddrFrom4([4]byte{byte(v >> 24), byte(v >> 16), byte(v >> 8), byte(v)})
}

// dropInterfaces deletes or detaches the interfaces of a terminated instance, according to DeleteOnTermination. The
// Elastic IPs of deleted interfaces stay allocated to their account.
func dropInterfaces(tx *store.Tx, i *model.Instance) error {
	for eni := range store.InterfacesByInstance.All(tx, i.ID) {
		if eni.DeleteOnTermination {
			if err := firstError(ClearElasticIPAssociations(tx, eni.ID, nil), EndMirrorSessions(tx, eni.ID), store.Interfaces.Delete(tx, eni.ID)); err != nil {
				return err
			}
			continue
		}

		if err := ReleasePublicAddress(tx, eni.ID); err != nil {
			return err
		}
		if err := store.Interfaces.Put(tx, withoutAttachment(store.Interfaces.Get(tx, eni.ID))); err != nil {
			return err
		}
	}
	return nil
}
