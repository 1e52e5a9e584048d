package site

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/sitecopy"
)

// This file finds the copy that a recovery uses, and reads it.

// openedCopy is a copy whose description was decrypted.
type openedCopy struct {
	root        sitecopy.Digest
	made        time.Time
	description *recovery.Description
}

// open decrypts the description of a copy.
func open(ctx context.Context, from sitecopy.Source, root sitecopy.Digest, key []byte) (*openedCopy, error) {
	r, err := sitecopy.ReadRoot(ctx, from, root)
	if err != nil {
		return nil, err
	}
	sealed, err := sitecopy.Read(ctx, from, r.Description)
	if err != nil {
		return nil, err
	}

	d, err := recovery.Open(sealed, key)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errUnusable, err)
	}
	return &openedCopy{root: root, made: r.Made, description: d}, nil
}

// openForJob returns the copy that a site's job works with. It is read once for all steps.
func (s *Service) openForJob(ctx context.Context, site *model.Site, root sitecopy.Digest) (c *openedCopy, err error) {
	s.locked(site.Name, func(m *memory) { c = m.opened })
	if c != nil && c.root == root {
		return c, nil
	}
	if c, err = open(ctx, s.storeOf(site), root, site.RecoveryKey); err != nil {
		return nil, err
	}
	s.locked(site.Name, func(m *memory) { m.opened = c })
	return c, nil
}

// Choice selects a backup among a site's copies. The zero value selects the newest.
type Choice struct {
	// Copy is the beginning of a digest.
	Copy string `json:"copy,omitempty"`
	// At selects the newest copy that had arrived by then. The sender's own times are not trusted, because it may have been taken over.
	At time.Time `json:"at,omitzero"`
}

// Among returns the backups that a choice allows, the newest first.
func (c Choice) Among(copies []sitecopy.Copy) []sitecopy.Copy {
	allowed := slices.DeleteFunc(backupsIn(copies), func(x sitecopy.Copy) bool {
		return !strings.HasPrefix(x.Root.String(), strings.ToLower(c.Copy)) || (!c.At.IsZero() && x.Received.After(c.At))
	})
	slices.Reverse(allowed)
	return allowed
}

// openBackup returns the newest chosen backup that the key opens, and how many newer ones it has skipped.
func (s *Service) openBackup(ctx context.Context, site *model.Site, choice Choice, key []byte) (c *openedCopy, skipped int, err error) {
	listed, err := s.storeOf(site).call(ctx, sitecopy.OpList, sitecopy.Request{})
	if err != nil {
		return nil, 0, conflict("the copies of %s cannot be read: %v", site.Name, err)
	}
	candidates := choice.Among(listed.Copies)
	if len(candidates) == 0 {
		return nil, 0, conflict("no copy of %s matches; `mica site show %[1]s` lists the copies", site.Name)
	}

	var first error
	for n, candidate := range candidates {
		c, err := open(ctx, s.storeOf(site), candidate.Root, key)
		if err == nil {
			return c, n, nil
		}
		isDamage := errors.Is(err, sitecopy.ErrNotFound) || errors.Is(err, sitecopy.ErrChanged) || errors.Is(err, sitecopy.ErrInvalid)
		if !isDamage && !errors.Is(err, errUnusable) {
			return nil, 0, conflict("the copies of %s cannot be read: %v", site.Name, err)
		}
		if first == nil {
			first = err
		}
	}

	if errors.Is(first, recovery.ErrKey) {
		return nil, 0, invalid("the key opens no copy of %s; it must be that site's backup key or its recovery key", site.Name)
	}
	return nil, 0, conflict("%s", recovery.Printable(first.Error()))
}

// checkDisks returns why the disks of some instances cannot be loaded from a copy, by the instance's ID.
func (s *Service) checkDisks(ctx context.Context, site *model.Site, c *openedCopy, instances []string) (map[string]string, error) {
	damage := map[string]string{}
	for _, id := range instances {
		i := c.description.FindInstance(id)
		if i == nil {
			damage[id] = "the copy does not have it"
			continue
		}

		for _, disk := range i.Disks {
			in := sitecopy.Request{Ref: sitecopy.Ref{Digest: c.root}, Folder: disk.Snapshot, Key: disk.Key}
			out, err := s.storeOf(site).call(ctx, sitecopy.OpCheck, in)
			switch {
			case err != nil:
				return nil, err
			case len(out.Damaged) > 0:
				damage[id] = recovery.Printable(fmt.Sprintf("its disk %s is damaged in this copy: %s", disk.Device, out.Damaged[0]))
			case out.Size > int64(disk.SizeGiB)<<30: // the volume would be larger than its quota says
				damage[id] = recovery.Printable(fmt.Sprintf("its disk %s is larger than the description says", disk.Device))
			}
		}
	}
	return damage, nil
}
