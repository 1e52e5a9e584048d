package daemon

import (
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// ensure creates the rows that must exist before the first API call.
func (s *serverProcess) ensure(tx *store.Tx, key, secret string) error {
	if tx.Knows(schema.SealedSecrets) && len(s.keys.Names()) == 0 && !slices.ContainsFunc(slices.Collect(store.SealKeys.List(tx)), func(*model.SealKey) bool { return true }) {
		return errors.New("the encryption key for secrets is still being created") // a new cloud's first secret waits for it
	}
	if store.Accounts.Len(tx) == 0 && tx.Knows(schema.PeerCopies) { // an upgraded cloud's disks may have no room for them
		operator := model.Owned{Account: s.cfg.AccountID, Region: s.cfg.Regions[0].Name}
		if err := backup.SetPeerCopies(tx, operator, backup.PeerSettings{Enabled: true}); err != nil {
			return err
		}
	}
	if err := settleNewCloud(tx); err != nil {
		return err
	}
	if err := ensureRoot(tx, s.cfg.AccountID, key, secret); err != nil {
		return err
	}
	if err := envelope.Maintain(tx, s.keys); err != nil {
		return err
	}
	if err := nameserver.SetDomain(tx, s.cfg.DNSDomain); err != nil {
		return err
	}
	for a := range store.Accounts.List(tx) {
		if err := s.ensureAccount(tx, a.ID); err != nil {
			return err
		}
	}
	return nil
}

// ensureAccount creates an account's default resources in each region.
func (s *serverProcess) ensureAccount(tx *store.Tx, account string) error {
	for _, r := range s.cfg.Regions {
		if err := ec2.EnsureAccountNetwork(tx, account, r.Name, r.Zones); err != nil {
			return err
		}
	}
	return nil
}
