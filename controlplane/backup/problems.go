package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Problems says what is wrong with the backups. The texts stay the same as long as their causes do, because every
// change is an event.
func (s *Service) Problems(r store.Reader, now time.Time) (out []string) {
	p := Plan(r)
	if p == nil || !p.Enabled || p.Access == model.AccessTrial {
		return nil
	}
	if p.Trouble != "" {
		out = append(out, "the repository cannot be used: "+p.Trouble)
	}
	if p.Access != model.AccessOwner {
		return out
	}
	for h := range store.Hosts.List(r) {
		if err := s.hostTrouble(p, h); h.Up && h.Hypervisor != "sim" && err != nil && !errors.Is(err, errNotYetThere) {
			out = append(out, err.Error())
		}
	}
	if p.Copy.Trouble != "" {
		out = append(out, fmt.Sprintf("the copy at %s is not up to date: %s", p.Copy.Place, p.Copy.Trouble))
	}
	return append(out, backupProblems(p, newestFirst(r), now)...)
}

// LastGood returns when the newest complete, undamaged backup began. It is zero if there is none.
func LastGood(r store.Reader) (at time.Time) {
	for b := range store.Backups.List(r) {
		if good(Plan(r), b) && b.Begun.After(at) {
			at = b.Begun
		}
	}
	return at
}

// backupProblems finds failed, damaged, unverified and late backups. A later good backup clears the first two.
func backupProblems(p *model.BackupPlan, newestFirst []*model.Backup, now time.Time) (out []string) {
	var lastGood time.Time
	ended := false
	for _, b := range newestFirst {
		switch {
		case b.Open():
			continue
		case good(p, b) && lastGood.IsZero():
			lastGood = b.Begun
		case b.Damage != "" && b.Repository == p.Repository && !lastGood.After(b.Damaged):
			out = append(out, fmt.Sprintf("%s is damaged: %s", b.ID, b.Damage))
		case !ended && b.State == model.BackupFailed:
			out = append(out, fmt.Sprintf("%s failed: %s", b.ID, summary(b.Missing)))
		case !ended && b.State == model.BackupIncomplete && b.Record != "":
			out = append(out, fmt.Sprintf("%s is incomplete: %s", b.ID, summary(b.Missing)))
		}
		ended = true
		if checked := latest(b.Verified, b.Ended, p.Since); holdsData(b) && b.Repository == p.Repository && now.Sub(checked) > 2*verifyPeriod(p) {
			out = append(out, fmt.Sprintf("%s was not verified in time", b.ID))
		}
	}
	// A backup may take one whole interval.
	if since := latest(lastGood, p.Since); now.Sub(since) > 2*time.Duration(p.Hours)*time.Hour {
		out = append(out, "backups are late: none has completed since "+stamp(since))
	}
	return out
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// summary returns the first of some reasons, and how many others there are.
func summary(reasons []string) string {
	switch len(reasons) {
	case 0:
		return ""
	case 1:
		return reasons[0]
	}
	return fmt.Sprintf("%s (and %d more)", reasons[0], len(reasons)-1)
}

// settleTime is how long a repository or a host must be unusable before that is announced. Both are, briefly, after
// every restart.
const settleTime = 2 * time.Minute

// announcer records the problems in the plan when they change, which makes an event.
type announcer struct {
	*Service
	since time.Time // of the problems that are not announced yet
}

func (a *announcer) step(ctx context.Context) error {
	v, now := a.DB.Stale(), a.now()
	p := Plan(v)
	if p == nil {
		return nil
	}
	problems := a.Problems(v, now)
	isNew := func(problem string) bool {
		return slices.Contains(problems, problem) && !slices.Contains(p.Problems, problem)
	}
	if !slices.ContainsFunc(problems, isNew) {
		a.since = time.Time{}
	} else if a.since = cmp.Or(a.since, now); now.Sub(a.since) < settleTime && !slices.ContainsFunc(backupProblems(p, newestFirst(v), now), isNew) {
		return nil
	}
	if slices.Equal(problems, p.Problems) {
		return nil
	}
	if len(problems) > 0 {
		a.Log.Error("backups need attention", "problems", problems)
	}
	return a.editPlan(ctx, "ReportBackups", func(p *model.BackupPlan) { p.Problems = problems })
}
