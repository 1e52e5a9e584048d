package ledger

import (
	"errors"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Close charges an account's resources up to a time, applies its commitments, and moves the result to the closed days.
// It writes nothing for an account that uses nothing.
func Close(tx *store.Tx, account string, to time.Time) error {
	resources := resourcesOf(tx, account)
	settings := Settings(tx)
	if settings.Began.IsZero() {
		if len(resources) == 0 {
			return nil
		}
		_, err := begin(tx) // these resources are from before the upgrade
		return err
	}
	s := newSheet(tx, settings, account, tx.Now())
	if !to.After(s.through) {
		return nil
	}
	for i := range resources {
		if err := s.closeResource(tx, &resources[i], to); err != nil {
			return err
		}
	}
	for _, d := range slices.Collect(daysOf(tx, store.OpenUsage, account, time.Time{})) {
		if !d.Day.Before(to) {
			break
		}
		s.addDay(d)
		if err := store.OpenUsage.Delete(tx, store.UsageKey(account, d.Day)); err != nil {
			return err
		}
	}
	s.applyCommitments(to)
	if len(s.days) == 0 && len(resources) == 0 {
		return nil
	}
	return errors.Join(s.save(tx, store.UsageDays), setMark(tx, account, "", to), compact(tx, account, to))
}

func (s *sheet) closeResource(tx *store.Tx, res *resource, to time.Time) error {
	from := s.chargedThrough(res)
	switch {
	case from.After(to):
		return nil
	case !downSince(tx, res.host).IsZero(): // nobody knows whether the guest runs, so its charge waits
		return setMark(tx, s.account, res.id, from)
	}
	s.charge(res, from, to)
	return store.UsageMarks.Delete(tx, store.Key(s.account, res.id))
}

func setMark(tx *store.Tx, account, resource string, through time.Time) error {
	if markOf(tx, account, resource).Equal(through) {
		return nil
	}
	return store.UsageMarks.Put(tx, &model.UsageMark{Account: account, Resource: resource, Through: through})
}

// downSince returns when a host was marked as down, or zero.
func downSince(r store.Reader, host string) time.Time {
	if host == "" {
		return time.Time{}
	}
	if h := store.Hosts.Get(r, host); h != nil && !h.Up {
		return h.UpChanged
	}
	return time.Time{}
}

// unconfirmed is the longest time that a guest is assumed to have run since it was last charged. A longer gap means
// that the servers were down, and perhaps the guest was too.
const unconfirmed = time.Hour + 10*time.Minute

// assumedEnd returns the time until which a guest is assumed to have run. The guest has already been charged up to
// from.
func (s *sheet) assumedEnd(guest *resource, from time.Time) time.Time {
	if h := store.Hosts.Get(s.r, guest.host); h != nil && h.Up && from.Before(s.through) && !guest.lost {
		from = s.through // its host was down for a while, and still has the guest
	}
	return earliest(s.now, downSince(s.r, guest.host), from.Add(unconfirmed))
}

// closedBefore reports whether all usage before a day is in the closed days.
func (s *sheet) closedBefore(d time.Time) bool {
	for mark := range store.UsageMarks.From(s.r, store.Key(s.account, "")) {
		if mark.Account != s.account {
			break
		}
		if mark.Through.Truncate(day).Before(d) {
			return false
		}
	}
	for open := range daysOf(s.r, store.OpenUsage, s.account, time.Time{}) {
		if open.Day.Before(d) {
			return false
		}
	}
	return !s.through.Truncate(day).Before(d)
}

// preview collects what Close would add now.
func (s *sheet) preview() {
	resources := resourcesOf(s.r, s.account)
	for i := range resources {
		res := &resources[i]
		from, to := s.chargedThrough(res), s.now
		if res.host != "" {
			to = s.assumedEnd(res, from)
		}
		s.charge(res, from, later(from, to))
	}
	for d := range daysOf(s.r, store.OpenUsage, s.account, time.Time{}) {
		s.addDay(d)
	}
	s.applyCommitments(s.now)
}

// compact adds the days of old months to the first day of their month, and deletes the commitments that ended then.
func compact(tx *store.Tx, account string, now time.Time) error {
	month := func(t time.Time) time.Time { return t.Truncate(day).AddDate(0, 0, 1-t.Day()) }
	oldest := month(now).AddDate(0, -DailyMonths, 0)
	for d := range daysOf(tx, store.UsageDays, account, time.Time{}) {
		if !d.Day.Before(oldest) {
			break
		}
		if d.Day.Day() == 1 {
			continue
		}
		moved := &model.UsageDay{Account: account, Day: month(d.Day), Lines: d.Lines}
		if err := errors.Join(addTo(tx, store.UsageDays, moved), store.UsageDays.Delete(tx, store.UsageKey(account, d.Day))); err != nil {
			return err
		}
	}
	for c := range store.CommitmentsByAccount.All(tx, account) {
		if c.End.Before(oldest) {
			if err := store.Commitments.Delete(tx, c.ID); err != nil {
				return err
			}
		}
	}
	return nil
}
