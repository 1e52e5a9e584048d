package lifecycle

import (
	"fmt"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

// AssociateAddress maps an Elastic IP, a public address that an account has reserved, to a private address of a network
// interface. elastic and eni are their IDs, and the result is the association's ID. Any previous association of either
// address ends. If the private address had an automatically assigned public address, that one is released.
func AssociateAddress(tx *store.Tx, elastic, eni string, private netip.Addr) (string, error) {
	if err := DisassociateAddress(tx, elastic); err != nil {
		return "", err
	}
	for other := range store.ElasticIPsByInterface.All(tx, eni) {
		if other.PrivateIP == private {
			if err := DisassociateAddress(tx, other.ID); err != nil {
				return "", err
			}
		}
	}

	e := *store.ElasticIPs.Get(tx, elastic)
	e.Association, e.Interface, e.PrivateIP = ids.New(ids.AddressAssoc), eni, private
	if err := setPublicAddress(tx, eni, private, e.PublicIP); err != nil {
		return "", err
	}
	return e.Association, store.ElasticIPs.Put(tx, &e)
}

// DisassociateAddress ends the association of an Elastic IP, if it has one.
func DisassociateAddress(tx *store.Tx, elastic string) error {
	old := store.ElasticIPs.Get(tx, elastic)
	if old == nil || old.Association == "" {
		return nil
	}
	if store.Interfaces.Get(tx, old.Interface) != nil {
		if err := setPublicAddress(tx, old.Interface, old.PrivateIP, netip.Addr{}); err != nil {
			return err
		}
	}
	return store.ElasticIPs.Put(tx, withoutAssociation(old))
}

func withoutAssociation(e *model.ElasticIP) *model.ElasticIP {
	next := *e
	next.Association, next.Interface, next.PrivateIP = "", "", netip.Addr{}
	return &next
}

// ClearElasticIPAssociations marks the Elastic IPs of the network interface eni as unassociated. If only is not nil, it
// does so just for those that are mapped to the private addresses in only. The interface's own row still lists the
// public addresses, so the caller must update or delete it.
func ClearElasticIPAssociations(tx *store.Tx, eni string, only []netip.Addr) error {
	for e := range store.ElasticIPsByInterface.All(tx, eni) {
		if only != nil && !slices.Contains(only, e.PrivateIP) {
			continue
		}
		if err := store.ElasticIPs.Put(tx, withoutAssociation(e)); err != nil {
			return err
		}
	}
	return nil
}

// setPublicAddress sets the public address that is mapped to a private address of an interface.
func setPublicAddress(tx *store.Tx, eni string, private, public netip.Addr) error {
	old := store.Interfaces.Get(tx, eni)
	if old == nil {
		return fmt.Errorf("interface %s does not exist", eni)
	}

	next := *old
	if private == old.PrivateIP {
		next.PublicIP = public
		return store.Interfaces.Put(tx, &next)
	}

	k := slices.IndexFunc(old.Secondary, func(s model.PrivateAddress) bool { return s.IP == private })
	if k < 0 {
		return fmt.Errorf("interface %s does not have the address %s", eni, private)
	}
	next.Secondary = slices.Clone(old.Secondary)
	next.Secondary[k].Public = public
	return store.Interfaces.Put(tx, &next)
}
