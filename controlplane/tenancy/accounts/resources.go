package accounts

// This file removes the resources that need more than the deletion of their row.

import (
	"errors"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// endInstance terminates an instance, and deletes its rows as soon as all hosts have released it.
func endInstance(p *pass, i *model.Instance) error {
	if i.Effective() != model.WantTerminated {
		if err := p.change(func() error { return lifecycle.Terminate(p.Tx, i, true) }); err != nil {
			return err
		}
	}
	if host := lifecycle.HostAwaitingCleanup(p, store.Instances.Get(p, i.ID)); host != "" {
		p.await(host, waitInstance)
		return nil
	}
	if err := dropAll(p, store.RebalanceMoves, store.RebalanceMovesByInstance.All(p, i.ID)); err != nil {
		return err
	}
	return p.change(func() error { return lifecycle.ForgetInstance(p.Tx, i.ID) })
}

// endVolume bypasses the Recycle Bin, whose rules are gone by now. An attached volume waits for its instance.
func endVolume(p *pass, v *model.Volume) error {
	if v.State != model.VolumeDeleting && v.Instance == "" {
		if err := p.change(func() error { return lifecycle.DeleteVolume(p.Tx, v) }); err != nil {
			return err
		}
	}
	if v = store.Volumes.Get(p, v.ID); v != nil {
		for _, host := range v.Hosts() {
			p.await(host, waitVolume)
		}
	}
	return nil
}

func nodeOwner(n *model.NetworkNode) string { return n.Account }

func nodeEnded(n *model.NetworkNode) bool { return n.State == model.NATDeleted }

// endNode removes a network node.
func endNode(p *pass, n *model.NetworkNode) error {
	table := lifecycle.NodeTable(n.ID)
	if n.State != model.NATDeleting && !nodeEnded(n) {
		if err := p.change(func() error { return lifecycle.DeleteNetworkNode(p.Tx, n.ID) }); err != nil {
			return err
		}
	}
	if n = table.Get(p, n.ID); n == nil { // a mount target leaves no row
		return nil
	} else if nodeEnded(n) {
		return drop(p, table, n)
	}
	p.await(n.Host, waitNode)
	return nil
}

// endEndpoint ends an endpoint's nodes. The endpoint's row goes with the last of them.
func endEndpoint(p *pass, e *model.VPCEndpoint) error {
	if !e.Deleting {
		if err := p.change(func() error { return lifecycle.EndEndpoint(p.Tx, e) }); err != nil {
			return err
		}
	}
	for n := range store.EndpointNodesByEndpoint.All(p, e.ID) {
		p.await(n.Host, waitNode)
	}
	return nil
}

// endEndpointService also deletes other accounts' endpoints for the service, which could never connect again.
func endEndpointService(p *pass, s *model.VPCEndpointService) error {
	err := each(store.VPCEndpointsByService.All(p, s.ID), func(e *model.VPCEndpoint) error { return endEndpoint(p, e) })
	if err != nil || store.VPCEndpointsByService.Has(p, s.ID) {
		return err
	}
	return drop(p, store.VPCEndpointServices, s)
}

func endReservation(p *pass, r *model.CapacityReservation) error {
	return p.change(func() error {
		_, err := lifecycle.DropSlots(p.Tx, r.ID, r.Available())
		return errors.Join(err, store.CapacityReservations.Delete(p.Tx, r.ID))
	})
}

func releaseHost(p *pass, d *model.DedicatedHost) error {
	return p.change(func() error {
		return errors.Join(lifecycle.Allocate(p.Tx, d.Host, "", ""), store.DedicatedHosts.Delete(p.Tx, d.ID))
	})
}

func releaseAddress(p *pass, e *model.ElasticIP) error {
	return p.change(func() error {
		return errors.Join(lifecycle.DisassociateAddress(p.Tx, e.ID), store.ElasticIPs.Delete(p.Tx, e.ID))
	})
}

func commitmentEnded(_ store.Reader, a *model.Account, c *model.Commitment) bool {
	return !c.End.After(a.Removal.Began)
}

// endCommitment only ends the term in a reset, because the ledger's lines refer to the commitment.
func endCommitment(p *pass, c *model.Commitment) error {
	began := p.account.Removal.Began
	if !p.account.Removal.Reset || c.Start.After(began) {
		return drop(p, store.Commitments, c)
	}
	return rewrite(p, store.Commitments, c, func(c *model.Commitment) { c.End, c.Reservation = began, "" })
}

// endImage deletes an image. If other accounts' instances were launched from it, the row stays without an owner or a
// name, because those instances still read their boot settings from it.
func endImage(p *pass, i *model.Image) error {
	if err := dropAll(p, store.ImageAliases, store.ImageAliases.Prefix(p, store.Key(i.ID, ""))); err != nil {
		return err
	}
	return p.change(func() error {
		err := lifecycle.DeregisterImage(p.Tx, i)
		if err != nil || !store.InstancesByImage.Has(p, i.ID) {
			return errors.Join(err, store.Images.Delete(p.Tx, i.ID))
		}
		return store.Images.Put(p.Tx, &model.Image{
			ID: i.ID, Owned: model.Owned{Region: i.Region}, State: lifecycle.ImageDeregistered, Created: i.Created, Deregistered: p.Now(),
			Digest: i.Digest, VirtualBytes: i.VirtualBytes, Arch: i.Arch, RootDevice: i.RootDevice, Platform: i.Platform,
			BootMode: i.BootMode, SecureBoot: i.SecureBoot, UefiData: i.UefiData, TPM: i.TPM,
			ISO: i.ISO, Hardware: i.Hardware, ENASupport: i.ENASupport, IMDSSupport: i.IMDSSupport,
		})
	})
}

func inBackup(s *model.Snapshot) bool { return s.Backup != "" && s.State == model.SnapshotCompleted }

// maxAwaited limits the snapshots that hosts remove at one time, and so the size of the account's row.
const maxAwaited = 1000

// endSnapshot deletes a snapshot despite its lock. A snapshot in one of the operator's backups only loses its owner, and
// expires with the backup. Otherwise that backup could no longer be restored.
func endSnapshot(p *pass, s *model.Snapshot) error {
	if inBackup(s) {
		return rewrite(p, store.Snapshots, s, func(s *model.Snapshot) {
			s.Owned, s.Users, s.Public, s.Tags, s.FastRestores = model.Owned{}, nil, false, nil, nil
			s.Lock, s.Bin = model.SnapshotLock{}, model.Bin{}
		})
	}
	if len(p.account.Removal.Snapshots) >= maxAwaited {
		if err := awaitSnapshots(p); err != nil {
			return err
		}
		if err := barrier(p); err != nil {
			return err
		}
	}
	return p.change(func() error {
		p.account.Removal.Snapshots = append(slices.Clip(p.account.Removal.Snapshots), s.ID)
		return lifecycle.DeleteSnapshot(p.Tx, s)
	})
}

// awaitSnapshots waits for the hosts that remove the files of deleted snapshots. It does not wait for a snapshot that
// another account's volume or copy still reads, or whose blocks are in a backup or in another account's snapshot. The host
// removes that snapshot afterwards.
func awaitSnapshots(p *pass) error {
	var left []string
	for _, id := range p.account.Removal.Snapshots {
		s := store.Snapshots.Get(p, id)
		if s == nil {
			continue
		}
		left = append(left, id)
		if store.Hosts.Get(p, s.Host) != nil && !lifecycle.HasDependents(p, s) && !lifecycle.HasLaterSharers(p, s) {
			p.await(s.Host, waitSnapshot)
		}
	}
	p.account.Removal.Snapshots = left
	return nil
}

// endSecret deletes a secret and its versions together, because other accounts may be reading it. A quota limits the versions.
func endSecret(p *pass, s *model.Secret) error {
	return p.change(func() error {
		return errors.Join(deleteNow(p.Tx, store.SecretVersions, store.SecretVersionsBySecret.All(p, s.ID)), store.Secrets.Delete(p.Tx, s.ID))
	})
}

// endZone deletes a zone's SOA and NS records together with the zone, because the name servers rely on them.
func endZone(p *pass, z *model.HostedZone) error {
	optional := func(s *model.RecordSet) bool { return s.Name != z.Name || (s.Type != "SOA" && s.Type != "NS") }
	if err := dropAll(p, store.RecordSets, where(store.RecordSetsByZone.All(p, z.ID), optional)); err != nil {
		return err
	}
	return p.change(func() error {
		return errors.Join(deleteNow(p.Tx, store.RecordSets, store.RecordSetsByZone.All(p, z.ID)), store.HostedZones.Delete(p.Tx, z.ID))
	})
}

func endFileSystem(p *pass, f *model.FileSystem) error {
	if !f.Deleting || store.Volumes.Get(p, f.Volume) == nil {
		if err := p.change(func() error { return lifecycle.DeleteFileSystem(p.Tx, f) }); err != nil {
			return err
		}
	}
	if v := store.Volumes.Get(p, f.Volume); v != nil {
		return endVolume(p, v)
	}
	return nil
}
