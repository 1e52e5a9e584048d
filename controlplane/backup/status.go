package backup

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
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
	// LastGood is when the newest complete, undamaged backup began.
	LastGood time.Time `json:"last_good,omitzero"`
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
	Buckets  int       `json:"buckets"`
	Stored   int64     `json:"stored"`
	Reasons  []string  `json:"reasons,omitempty"`
}

// SnapshotView is a snapshot that a backup made. Its state is completed only after it was read back.
type SnapshotView struct {
	// FileSystem is set if the volume has the data of a file system.
	FileSystem string `json:"file_system,omitempty"`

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
	for _, a := range b.Buckets {
		out.Buckets, out.Stored = out.Buckets+1, out.Stored+a.Stored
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
	b := store.Backups.Get(r, s.Backup)
	if state == model.SnapshotCompleted && s.Repository != p.Repository {
		state, message = model.SnapshotError, "it is not in the repository at "+p.Place
	} else if state == model.SnapshotCompleted && b != nil && b.Open() {
		state, message = model.SnapshotPending, AwaitsBackup
	}
	out := SnapshotView{Snapshot: s.ID, Backup: s.Backup, Volume: s.Volume, Account: s.Account, SizeGiB: s.SizeGiB, Stored: s.Stored, Made: s.Created, State: string(state), Message: message}
	out.FileSystem = s.FileSystem
	if v := store.Volumes.Get(r, s.Volume); v != nil {
		out.Instance = v.Instance
	}
	return out
}

// AwaitsBackup is the message of a snapshot that has been copied, and is pending only because its backup is.
const AwaitsBackup = "its backup is still in progress"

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
		out.Problems = slices.Concat(s.probe(ctx, p), s.Problems(v, v.Now()))
		out.LastGood = LastGood(v)
	}
	if key, err := keyOf(p); err == nil {
		out.Key = key.Text()
	}
	if len(out.Problems) > 0 {
		out.Message = out.Problems[0]
	}
	out.Settings = Settings{Place: p.Place, Hours: p.Hours, At: p.At, Keep: p.Keep, VerifyDays: p.VerifyDays}
	out.Machine = MachineName(v, p)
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
