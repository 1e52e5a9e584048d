package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/model"
	"github.com/micacloud/mica/controlplane/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// Status is what `mica backup list` shows.
type Status struct {
	Settings
	Key     string                 `json:"key,omitempty"`
	Enabled bool                   `json:"enabled"`
	Access  model.RepositoryAccess `json:"access,omitempty"`
	Next    time.Time              `json:"next,omitzero"`
	Saved   time.Time              `json:"saved,omitzero"` // of the servers' state
	// Problems need the operator. Message is the first of them.
	Problems  []string       `json:"problems,omitempty"`
	Message   string         `json:"message,omitempty"`
	Snapshots []SnapshotView `json:"backups,omitempty"`
	Backups   []View         `json:"records,omitempty"`
	Copy      *CopyView      `json:"copy,omitempty"`
	// Upgrading says that an earlier release's policy still makes the backups.
	Upgrading bool `json:"upgrading,omitempty"`
}

// View is a backup.
type View struct {
	ID       string    `json:"id"`
	State    string    `json:"state"` // a model.BackupState, damaged or lost
	Begun    time.Time `json:"begun"`
	Verified time.Time `json:"verified,omitzero"`
	Volumes  int       `json:"volumes"`
	Images   int       `json:"images"`
	Stored   int64     `json:"stored"`
	Reasons  []string  `json:"reasons,omitempty"`
}

// SnapshotView is a snapshot that a backup made. Its state is completed only after it was read back.
type SnapshotView struct {
	Snapshot string    `json:"snapshot,omitempty"`
	Backup   string    `json:"backup,omitempty"`
	Volume   string    `json:"volume,omitempty"`
	Instance string    `json:"instance,omitempty"`
	Account  string    `json:"account,omitempty"`
	SizeGiB  int       `json:"size_gib,omitempty"`
	Stored   int64     `json:"stored"`
	Made     time.Time `json:"made,omitzero"`
	State    string    `json:"state,omitempty"`
	Message  string    `json:"message,omitempty"`
}

// CopyView is the second repository.
type CopyView struct {
	Place  string    `json:"place"`
	Backup string    `json:"backup,omitempty"`
	Copied time.Time `json:"copied,omitzero"`
}

// ViewOf describes a backup.
func ViewOf(r store.Reader, b *model.Backup) View {
	out := View{ID: b.ID, State: string(b.State), Begun: b.Begun, Verified: b.Verified, Images: len(b.Images), Reasons: b.Missing}
	for _, s := range snapshotsOf(r, b.ID) {
		out.Volumes, out.Stored = out.Volumes+1, out.Stored+s.Stored
	}
	if p := Plan(r); holdsData(b) && p != nil && b.Repository != p.Repository {
		out.State, out.Reasons = "lost", []string{"it is not in the repository at " + p.Place}
	} else if b.Damage != "" {
		out.State, out.Reasons = "damaged", append([]string{b.Damage}, b.Missing...)
	}
	return out
}

func snapshotView(r store.Reader, p *model.BackupPlan, s *model.Snapshot) SnapshotView {
	state, message := s.Shown()
	if b := store.Backups.Get(r, s.Backup); state == model.SnapshotCompleted && s.Repository != p.Repository {
		state, message = model.SnapshotError, "it is not in the repository at "+p.Place
	} else if state == model.SnapshotCompleted && b != nil && b.Open() {
		state, message = model.SnapshotPending, "its backup has not ended"
	}
	out := SnapshotView{Snapshot: s.ID, Backup: s.Backup, Volume: s.Volume, Account: s.Account, SizeGiB: s.SizeGiB, Stored: s.Stored, Made: s.Created, State: string(state), Message: message}
	if v := store.Volumes.Get(r, s.Volume); v != nil {
		out.Instance = v.Instance
	}
	return out
}

// probeLimit is how long Status waits for the repository.
const probeLimit = 10 * time.Second

// Status describes the backups. It also asks a host whether the repository is there now, and still this cloud's.
func (s *Service) Status(ctx context.Context) (*Status, error) {
	v := s.DB.Stale()
	p, out := Plan(v), new(Status)
	if old := store.LifecyclePolicies.Get(v, legacyPolicy); old != nil {
		var err error
		if p, err = legacyPlan(v, old); err != nil {
			return nil, err
		}
		out.Upgrading, out.Message = true, old.Message
	} else if p == nil {
		return nil, errNoPlan
	} else {
		out.Problems = slices.Concat(s.probe(ctx, p), s.Problems(v, time.Now()))
	}
	if key, err := keyOf(p); err == nil {
		out.Key = key.Text()
	}
	if len(out.Problems) > 0 {
		out.Message = out.Problems[0]
	}
	out.Settings = Settings{Place: p.Place, Hours: p.Hours, At: p.At, Keep: p.Keep, VerifyDays: p.VerifyDays}
	out.Enabled, out.Access, out.Next, out.Saved = p.Enabled, p.Access, p.Due, p.Saved
	for _, b := range newestFirst(v) {
		out.Backups = append(out.Backups, ViewOf(v, b))
	}
	for x := range store.Snapshots.List(v) {
		if isBackupSnapshot(x) {
			out.Snapshots = append(out.Snapshots, snapshotView(v, p, x))
		}
	}
	slices.SortFunc(out.Snapshots, func(a, b SnapshotView) int { return cmp.Or(cmp.Compare(a.Volume, b.Volume), b.Made.Compare(a.Made)) })
	if p.Copy.Place != "" {
		out.Copy = &CopyView{Place: p.Copy.Place, Backup: p.Copy.Backup, Copied: p.Copy.Copied}
	}
	return out, nil
}

// probe returns what is wrong with the repository now, unless the plan already says so.
func (s *Service) probe(ctx context.Context, p *model.BackupPlan) []string {
	if p.Trouble != "" || !p.Enabled {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, probeLimit)
	defer cancel()
	found, err := s.main(p).inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	if err == nil && p.Access == model.AccessOwner && found.Owner != "" && found.Owner != p.Owner {
		err = takenOver(p)
	}
	if err != nil {
		return []string{"the repository cannot be used: " + err.Error()}
	}
	return nil
}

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
		out = append(out, "backups are late: none is complete since "+stamp(since))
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

// announce records the problems in the plan when they change, which makes an event.
func (s *Service) announce(ctx context.Context) error {
	v := s.DB.Stale()
	p := Plan(v)
	if p == nil {
		return nil
	}
	problems := s.Problems(v, time.Now())
	if slices.Equal(problems, p.Problems) {
		return nil
	}
	if len(problems) > 0 {
		s.Log.Error("backups need attention", "problems", problems)
	}
	return s.editPlan(ctx, "ReportBackups", func(p *model.BackupPlan) { p.Problems = problems })
}
