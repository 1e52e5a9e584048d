package site

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/sitecopy"
)

// This file sends this cloud's backups to the sites that have invited it.

// lookEvery is how often the loop looks for a new backup.
const lookEvery = 2 * time.Second

// isSent reports whether a site has a backup, as far as it has said.
func isSent(site *model.Site, b *model.Backup) bool {
	return site.Sent.Backup == b.ID && site.Kept.Newest == site.Sent.Root && !site.Kept.Incomplete
}

// awaitsDisk reports whether the site has yet to import the copy on a disk that is being carried there.
func awaitsDisk(site *model.Site) bool {
	return site.Sent.Seed != "" && site.Kept.Newest != site.Sent.Seed
}

// sendDue is a step of the loop that sends backups.
func (s *Service) sendDue(ctx context.Context, site *model.Site) (time.Duration, error) {
	if b := backup.NewestToCopy(s.DB.Stale()); b == nil || isSent(site, b) || awaitsDisk(site) {
		return lookEvery, nil
	}

	sending, cancel := context.WithCancel(ctx)
	defer cancel()
	s.locked(site.Name, func(m *memory) { m.interrupt = cancel })
	err := s.sendNewest(sending, site.Name)
	if sending.Err() != nil && ctx.Err() == nil { // the operator has changed a setting
		return lookEvery, nil
	}
	return lookEvery, err
}

// interrupt ends the loop's present attempt to send a backup.
func (s *Service) interrupt(name string) {
	s.locked(name, func(m *memory) {
		if m.interrupt != nil {
			m.interrupt()
		}
	})
}

// maxListings is how often one attempt lists the repository again because a backup has expired meanwhile.
const maxListings = 3

// sendNewest sends the newest backup unless the site has it, and records the outcome.
func (s *Service) sendNewest(ctx context.Context, name string) error {
	m := s.of(name)
	m.sending.Lock()
	defer m.sending.Unlock()

	var p *preparedBackup
	var err error
	for range maxListings {
		v := s.DB.Stale()
		site, b := store.Sites.Get(v, name), backup.NewestToCopy(v)
		if site == nil || b == nil || isSent(site, b) || awaitsDisk(site) {
			return nil
		}
		if p, err = s.sendBackup(ctx, site, b, s.clientOf(site)); !errors.Is(err, sitecopy.ErrChanged) {
			break
		}
	}

	// The row must have the site's view of the new copy before it names that copy. Otherwise the copy would count as lost.
	if err == nil {
		err = s.exchange(ctx, name)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return errors.Join(err, s.edit(ctx, "CopyBackupToSite", name, func(site *model.Site) {
		site.Sent.Trouble = firstCause(site.Sent.Trouble, err)
		if err == nil {
			site.Sent = p.sent(s.DB.Stale().Now())
		}
	}))
}

// preparedBackup is a backup that has been listed. It is kept while its transfer fails, because listing a large repository takes a while.
type preparedBackup struct {
	*parcel
	backup    *model.Backup
	instances int
	omitted   []string
}

func (p *preparedBackup) sent(now time.Time) model.SiteSent {
	return model.SiteSent{
		Backup: p.backup.ID, Root: p.digest.String(), Made: p.backup.Begun, Copied: now,
		Instances: p.instances, Omitted: recovery.PrintableNotes(p.omitted),
	}
}

// sendBackup delivers a backup to the site, or to a disk. The caller holds the site's lock sending.
func (s *Service) sendBackup(ctx context.Context, site *model.Site, b *model.Backup, to destination) (p *preparedBackup, err error) {
	s.locked(site.Name, func(m *memory) { p = m.prepared })
	if p == nil || p.backup.ID != b.ID {
		if p, err = s.prepareBackup(ctx, site, b); err != nil {
			return nil, err
		}
	}

	err = s.deliver(ctx, site.Name, p, to, p.digest, sitecopy.Backup)
	keep := p
	if err == nil || errors.Is(err, sitecopy.ErrChanged) || !p.hostsAreUp(s.DB.Stale()) {
		keep = nil
	}
	s.locked(site.Name, func(m *memory) { m.prepared = keep })
	return p, err
}

func (p *parcel) hostsAreUp(r store.Reader) bool {
	for _, at := range p.groups {
		if h := store.Hosts.Get(r, at.host); h == nil || !h.Up {
			return false
		}
	}
	return true
}

// prepareBackup lists the repository as it is with a backup, and describes the backup's instances.
func (s *Service) prepareBackup(ctx context.Context, site *model.Site, b *model.Backup) (*preparedBackup, error) {
	contents, err := s.Backups.ContentsToCopy(ctx, b)
	if err != nil {
		return nil, err
	}
	from, err := readerOf(s.DB.Stale(), contents.Repository)
	if err != nil {
		return nil, err
	}
	if _, _, err := s.askRepository(ctx, from, sitecopy.Request{Op: sitecopy.OpTidy}); err != nil {
		return nil, err
	}

	p := &preparedBackup{parcel: s.newParcel(b.Begun), backup: b}
	for _, f := range contents.Folders {
		if err := p.add(ctx, from, sitecopy.Request{Op: sitecopy.OpIndexFolder, Folder: f.Name, Key: f.Key, Only: f.Only}); err != nil {
			return nil, err
		}
	}
	if err := s.Backups.CheckListed(ctx, b, p.damaged); err != nil {
		return nil, err
	}

	sender := recovery.Sender{State: contents.State, Site: site.Name, Snapshots: contents.Snapshots, Key: s.snapshotKey}
	d := sender.DescribeCloud()
	p.instances, p.omitted = len(d.Instances), d.Omitted
	key := contents.Key.RecoveryKey()
	sealed, err := d.Seal(key[:])
	if err != nil {
		return nil, err
	}
	return p, p.seal(sealed)
}

func (s *Service) snapshotKey(x *model.Snapshot) ([]byte, error) { return s.Backups.SnapshotKey(x) }

// CopyNow waits for a backup that is being made, sends the newest backup, and returns when the site has it.
func (s *Service) CopyNow(ctx context.Context, name string) (Status, error) {
	site, err := s.findHost(name)
	if err != nil {
		return Status{}, err
	}
	if err := s.Backups.AwaitBackup(ctx); err != nil {
		return Status{}, err
	}

	if err := s.edit(ctx, "CopyBackupToSite", name, func(site *model.Site) { site.Sent.Seed = "" }); err != nil {
		return Status{}, err
	}
	if err := s.exchange(ctx, site.Name); err != nil {
		return Status{}, conflict("%s", recovery.Printable(err.Error()))
	}
	if err := s.sendNewest(ctx, name); err != nil {
		return Status{}, conflict("the copy has stopped, and continues by itself when it can: %s", recovery.Printable(err.Error()))
	}
	return s.Status(s.DB.Stale(), name)
}

// findHost returns a site that keeps this cloud's backups.
func (s *Service) findHost(name string) (*model.Site, error) {
	v := s.DB.Stale()
	site, err := find(v, name)
	switch {
	case err != nil:
		return nil, err
	case !site.SendsBackups():
		return nil, conflict("%s keeps no backups of this cloud; it must first run `mica site invite`", name)
	case isTrial(v):
		return nil, conflict("this cloud is a trial restore, and connects to no other site")
	}
	return site, nil
}
