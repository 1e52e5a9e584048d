package site

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/sitecopy"
)

// spotShare is how much of a copy its sender downloads to check the holder's word.
const spotShare = 0.004

// Verification is the result of Verify.
type Verification struct {
	// Sampled counts the files that were downloaded and compared.
	Sampled int64 `json:"sampled"`
	// Repaired says that the newest copy was damaged, and has been sent again.
	Repaired bool   `json:"repaired,omitempty"`
	Site     Status `json:"site"`
}

// Verify has all copies between this cloud and a site read from their disks, and returns when that is done.
func (s *Service) Verify(ctx context.Context, name string) (out Verification, err error) {
	site, err := find(s.DB.Stale(), name)
	if err != nil {
		return out, err
	}
	if site.Held.Copies == 0 && site.Sent.Root == "" {
		return out, conflict("there is no copy yet")
	}

	if site.Held.Copies > 0 {
		err = s.verifyHeld(ctx, name)
	}
	if err == nil && site.Sent.Root != "" {
		err = s.verifySent(ctx, name, &out)
	}
	if err != nil {
		return out, conflict("%s", recovery.Printable(err.Error()))
	}
	out.Site, err = s.Status(s.DB.Stale(), name)
	return out, err
}

// awaitVerified waits for the end of a reading that has begun. storage returns the part of the row that describes the store.
func (s *Service) awaitVerified(ctx context.Context, name string, storage func(*model.Site) (model.SiteStorage, error)) (last model.SiteStorage, err error) {
	err = backoff.Between(200*time.Millisecond, time.Minute).Poll(ctx, func() (bool, error) {
		site, err := find(s.DB.Stale(), name)
		if err != nil {
			return false, err
		}
		if last, err = storage(site); err == nil && last.Trouble != "" && !last.Verifying.IsZero() {
			err = errors.New(last.Trouble)
		}
		return last.Verifying.IsZero(), err
	})
	return last, err
}

func (s *Service) verifyHeld(ctx context.Context, name string) error {
	if err := s.beginVerifying(ctx, name); err != nil {
		return err
	}
	held, err := s.awaitVerified(ctx, name, func(site *model.Site) (model.SiteStorage, error) { return site.Held, nil })
	if err == nil && held.Incomplete {
		return errors.New("the newest copy of " + name + " is damaged; that site sends the missing parts at its next contact")
	}
	return err
}

// verifySent asks the site to read its own disk, repairs what it has lost, and then checks its word with a sample.
func (s *Service) verifySent(ctx context.Context, name string, out *Verification) error {
	site, err := s.findHost(name)
	if err != nil {
		return err
	}
	if err := s.clientOf(site).Verify(ctx); err != nil {
		return err
	}
	kept, err := s.awaitVerified(ctx, name, func(*model.Site) (model.SiteStorage, error) {
		if err := s.exchange(ctx, name); err != nil {
			return model.SiteStorage{}, err
		}
		now, err := find(s.DB.Stale(), name)
		if err != nil {
			return model.SiteStorage{}, err
		}
		return now.Kept, nil
	})
	if err != nil {
		return err
	}

	out.Repaired = kept.Incomplete || kept.Newest == ""
	if err := s.sendNewest(ctx, name); err != nil {
		return err
	}
	if site = store.Sites.Get(s.DB.Stale(), name); site == nil || site.Kept.Incomplete || site.Kept.Newest == "" {
		return errors.New("the copy at " + name + " is damaged or gone, and this cloud has no backup to send")
	}
	root, err := sitecopy.ParseDigest(site.Sent.Root)
	if err != nil {
		return err
	}
	out.Sampled, err = sitecopy.SpotCheck(ctx, s.clientOf(site), root, spotShare)
	return err
}
