package site

import (
	"context"
	"path/filepath"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/sitecopy"
)

// This file lets a copy travel on a disk. The disk has a store like any other, so the same transfer fills and empties it.

// Disk is a directory on a disk that is mounted on one host.
type Disk struct {
	Dir string `json:"dir"`
	// Host may be empty if the cloud has only one host.
	Host string `json:"host,omitempty"`
}

// storeOn returns the store on a disk.
func (s *Service) storeOn(site *model.Site, disk Disk) (hostStore, error) {
	v := s.DB.Stale()
	if !filepath.IsAbs(disk.Dir) {
		return hostStore{}, invalid("%q is not an absolute path", disk.Dir)
	}
	if disk.Host == "" && store.Hosts.Len(v) > 1 {
		return hostStore{}, invalid("say on which host the disk is mounted, with --host")
	}
	h, err := chooseHost(v, disk.Host)
	if err != nil {
		return hostStore{}, err
	}
	return hostStore{s: s, host: h.ID, base: sitecopy.Request{Site: site.Name, Dir: disk.Dir, Portable: true}}, nil
}

// Seed writes the newest backup to a disk, and sends nothing to the site until it has imported that disk. Calling it again
// continues an interrupted run.
func (s *Service) Seed(ctx context.Context, name string, disk Disk) (Status, error) {
	site, err := s.findHost(name)
	if err != nil {
		return Status{}, err
	}
	to, err := s.storeOn(site, disk)
	if err != nil {
		return Status{}, err
	}
	if _, err := to.call(ctx, sitecopy.OpCreate, sitecopy.Request{}); err != nil {
		return Status{}, conflict("%s cannot be used: %v", disk.Dir, err)
	}
	if err := s.Backups.AwaitBackup(ctx); err != nil {
		return Status{}, err
	}

	root, err := s.fillDisk(ctx, site, to)
	if err != nil {
		return Status{}, conflict("the disk is incomplete; run the command again to continue: %v", err)
	}
	if err := s.edit(ctx, "SeedSite", name, func(site *model.Site) { site.Sent.Seed, site.Sent.Trouble = root.String(), "" }); err != nil {
		return Status{}, err
	}
	s.interrupt(name) // the loop has begun to send over the network again
	return s.Status(s.DB.Stale(), name)
}

func (s *Service) fillDisk(ctx context.Context, site *model.Site, to hostStore) (root sitecopy.Digest, err error) {
	m := s.of(site.Name)
	s.interrupt(site.Name)
	m.sending.Lock()
	defer m.sending.Unlock()

	b := backup.NewestToCopy(s.DB.Stale())
	if b == nil {
		return root, conflict("there is no backup")
	}
	p, err := s.sendBackup(ctx, site, b, to)
	if err != nil {
		return root, err
	}
	return p.digest, nil
}

// Import adds the newest copy on a disk to a site's store. The disk is the other site's input, so the quota applies.
func (s *Service) Import(ctx context.Context, name string, disk Disk) (Status, error) {
	site, err := findGuest(s.DB.Stale(), name)
	if err != nil {
		return Status{}, err
	}
	from, err := s.storeOn(site, disk)
	if err != nil {
		return Status{}, err
	}
	listed, err := from.call(ctx, sitecopy.OpList, sitecopy.Request{})
	if err != nil {
		return Status{}, conflict("%s cannot be read: %v", disk.Dir, err)
	}
	backups := backupsIn(listed.Copies)
	if len(backups) == 0 {
		return Status{}, conflict("%s has no complete copy; `mica site seed` at the other site has not finished", disk.Dir)
	}

	to := s.storeOf(site).limited(site.Held.Quota)
	if err := s.deliver(ctx, name, from, to, backups[len(backups)-1].Root, sitecopy.Backup); err != nil {
		return Status{}, conflict("the import has stopped; run the command again to continue: %v", err)
	}
	if _, err := s.refresh(ctx, name); err != nil {
		return Status{}, err
	}
	return s.Status(s.DB.Stale(), name)
}

// findGuest returns a site whose backups this cloud keeps.
func findGuest(r store.Reader, name string) (*model.Site, error) {
	site, err := find(r, name)
	if err == nil && !site.Invited {
		return nil, conflict("this cloud keeps no backups of %s; `mica site invite` offers that", name)
	}
	return site, err
}

// Blob returns a blob of a site's copies, for an export.
func (s *Service) Blob(ctx context.Context, name string, digest sitecopy.Digest) ([]byte, error) {
	site, err := findGuest(s.DB.Stale(), name)
	if err != nil {
		return nil, err
	}
	return s.storeOf(site).Get(ctx, sitecopy.Ref{Digest: digest})
}
