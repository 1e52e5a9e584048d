package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/cron"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/crypto/backupkey"
	"github.com/micacloud/mica/proto/agentpb"
)

// Settings are what `mica backup on` sets. A zero value keeps the present setting, or takes the default.
type Settings struct {
	Place      string `json:"place,omitempty"` // a folder's path or a bucket's URL, as hosts reach it
	Hours      int    `json:"hours"`           // between two backups
	At         string `json:"at"`              // UTC, such as 03:00
	Keep       int    `json:"keep"`
	VerifyDays int    `json:"verify_days,omitempty"`
	// Machine is the host or server whose disk has the place, MachineNone or MachineAuto. In a Status, it is a name or empty.
	Machine string `json:"machine,omitempty"`
	LoginChange
	// Replace creates a new repository although the place had one that is gone.
	Replace bool `json:"replace,omitempty"`
	// TakeOver claims a repository that another cloud owns.
	TakeOver bool `json:"take_over,omitempty"`
}

func (in Settings) applyTo(p *model.BackupPlan) error {
	p.Hours, p.At, p.Keep, p.VerifyDays = cmp.Or(in.Hours, p.Hours, 24), cmp.Or(in.At, p.At, "03:00"), cmp.Or(in.Keep, p.Keep, 7), cmp.Or(in.VerifyDays, p.VerifyDays, 7)
	_, err := time.Parse("15:04", p.At)
	switch {
	case err != nil || !slices.Contains([]int{1, 2, 3, 4, 6, 8, 12, 24}, p.Hours) || p.Keep < 1 || p.Keep > 1000:
		return apierr.New("InvalidRequest", "The backup interval must be 1, 2, 3, 4, 6, 8, 12 or 24 hours, the time must have the form 03:00, "+
			"and the number to keep must be 1 to 1000.")
	case p.VerifyDays < 1 || p.VerifyDays > 365:
		return apierr.New("InvalidRequest", "The verification interval must be 1 to 365 days.")
	}
	return nil
}

// nextDue returns the first time of the schedule after a given one.
func nextDue(p *model.BackupPlan, after time.Time) time.Time {
	at, _ := time.Parse("15:04", p.At) // applyTo has checked it
	return cron.Every(time.Duration(p.Hours)*time.Hour, time.Duration(at.Hour())*time.Hour+time.Duration(at.Minute())*time.Minute, after)
}

// On turns backups on or changes their settings, and begins a backup. The plan changes only after every host that is up
// has seen the same repository at the place.
func (s *Service) On(ctx context.Context, in Settings) error {
	p, err := s.draft(ctx, in)
	if err != nil {
		return err
	}
	s.moving.Lock()
	defer s.moving.Unlock()
	r, err := s.acquire(ctx, p, cmp.Or(in.Place, p.Place), in)
	if err != nil {
		return err
	}
	for _, h := range capable(s.DB.Stale(), r.id) {
		if _, err := (repository{s.on(h), r.place, r.id, r.owner, r.login}).inspect(ctx, &agentpb.RepositoryCall_Inspect{}); err != nil {
			return apierr.New("InvalidRequest", "All hosts must be able to access the same repository at %s, but %v", r.place, err)
		}
	}
	err = s.DB.Update(ctx, store.Meta{Action: "PlanBackups", Actor: "operator"}, func(tx *store.Tx) error {
		next := *store.BackupPlans.Get(tx, model.BackupPlanID)
		if !next.Enabled || next.Access != model.AccessOwner || next.Repository != r.id {
			next.Since = tx.Now()
		}
		if next.Access != model.AccessOwner && next.Repository != r.id { // the original cloud keeps its repositories
			endCopy(&next)
			next.FormerOwner = ""
		} else if next.Copy.Repository == r.id {
			endCopy(&next)
		}
		if !samePlace(next.Place, r.place) || next.Repository != r.id {
			next.Machine, next.MachineStated = "", false
		}
		if err := stateMachine(tx, &next, in.Machine); err != nil {
			return err
		}
		next.Enabled, next.Access, next.Place, next.Repository, next.Due = true, model.AccessOwner, r.place, r.id, tx.Now()
		next.Login = r.login
		return errors.Join(in.applyTo(&next), store.BackupPlans.Put(tx, &next))
	})
	if err == nil {
		err = s.tellAll(ctx, 0)
	}
	if err == nil {
		err = s.saveHourly(ctx)
	}
	if err != nil {
		return fmt.Errorf("backups are on, but the servers' state could not be saved yet: %w; `mica backup key` prints the key", err)
	}
	return nil
}

// draft checks the settings, and returns the plan's row. A new row has a key and an owner id but no repository, so that
// a claim which is interrupted is recognized the next time.
func (s *Service) draft(ctx context.Context, in Settings) (p *model.BackupPlan, err error) {
	err = s.update(ctx, "PlanBackups", func(tx *store.Tx) error {
		if p, err = ensurePlan(tx, s.Operator); err != nil {
			return err
		}
		if in.Place == "" && p.Place == "" {
			return apierr.New("InvalidRequest", "Specify a location for the backups: a directory or a bucket.")
		}
		trial := *p
		if err := stateMachine(tx, &trial, in.Machine); err != nil {
			return err
		}
		return in.applyTo(&trial)
	})
	return p, err
}

func ensurePlan(tx *store.Tx, operator model.Owned) (*model.BackupPlan, error) {
	if err := migrate(tx, operator); err != nil || planRow(tx) != nil {
		return planRow(tx), err
	}
	key := backupkey.New()
	p := &model.BackupPlan{ID: model.BackupPlanID, Owned: operator, Owner: ids.New(ids.Cloud), Key: key[:]}
	return p, store.BackupPlans.Put(tx, p)
}

// acquire finds or creates the repository at a place, and makes this cloud its owner.
func (s *Service) acquire(ctx context.Context, p *model.BackupPlan, place string, in Settings) (repository, error) {
	hosts := capable(s.DB.Stale(), p.Repository)
	if len(hosts) == 0 {
		return repository{}, apierr.New("InvalidRequest", "No host that can store backups is up. Simulated hosts cannot store backups.")
	}
	login, err := loginFor(s.DB.Stale(), p, place, in.LoginChange)
	if err != nil {
		return repository{}, err
	}

	r := repository{call: s.on(hosts[0]), place: place, owner: p.Owner, login: login}
	hadOne := samePlace(place, p.Place) || samePlace(place, p.Copy.Place)
	found, err := r.inspect(ctx, &agentpb.RepositoryCall_Inspect{Create: !hadOne || in.Replace})
	if err != nil && hadOne && !in.Replace && in.LoginChange == (LoginChange{}) {
		return r, apierr.New("InvalidRequest", "%v. Mount the backup disk. If it is a new disk, add --replace.", err)
	} else if err != nil {
		return r, apierr.New("InvalidRequest", "%s cannot be used: %v", place, err)
	}
	r.id = found.Id
	if err := s.refuseOwnBucket(ctx, r); err != nil || found.Owner == p.Owner {
		return r, err
	}
	ours, err := s.mayClaim(ctx, p, r, found)
	if err != nil {
		return r, err
	}
	if !ours && !in.TakeOver {
		return r, apierr.New("InvalidRequest", "%s holds the backups of another cloud. To restore that cloud, run `mica backup restore %s --key KEY` "+
			"with an empty data directory. If that cloud no longer runs and you want to reuse its location, add --take-over; its backups are kept.",
			place, place)
	}
	return r, r.claim(ctx, found.Owner)
}

func samePlace(a, b string) bool {
	return b != "" && strings.TrimRight(a, "/") == strings.TrimRight(b, "/")
}

// mayClaim reports whether this cloud may become the owner of a repository without being told to take it over.
func (s *Service) mayClaim(ctx context.Context, p *model.BackupPlan, r repository, found *agentpb.RepositoryResult) (bool, error) {
	key, err := keyOf(p)
	if err != nil {
		return false, err
	}
	states := statesOf(key, found.States)
	if p.Access != model.AccessOwner && r.id == p.Repository { // this cloud was restored from here
		return p.Access == model.AccessWaiting && found.Owner == p.FormerOwner && !originalRuns(p, states), nil
	}
	if found.Owner != "" || len(found.States) == 0 {
		return found.Owner == "", nil
	}
	for _, state := range states { // an earlier release wrote no owner file
		if _, damage, err := r.readState(ctx, key, state.Name); err != nil || damage == "" {
			return p.Access == model.AccessOwner, err
		}
	}
	return false, nil
}

// originalRuns reports whether the cloud that this one was restored from has saved a state since.
func originalRuns(p *model.BackupPlan, states []backupkey.StateName) bool {
	return len(states) > 0 && states[0].Name != p.Restore.Newest
}

// Off stops making backups, and gives up the one that is being made. The others stay.
func (s *Service) Off(ctx context.Context) error {
	return s.DB.Update(ctx, store.Meta{Action: "EndBackups", Actor: "operator"}, func(tx *store.Tx) error {
		if err := edit(tx, store.LifecyclePolicies, legacyPolicy, func(p *model.LifecyclePolicy) { p.Enabled = false }); err != nil {
			return err
		}
		if b := open(tx); b != nil {
			if err := fail(tx, b.ID, "backups were turned off"); err != nil {
				return err
			}
		}
		return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) { p.Enabled, p.Trouble = false, "" })
	})
}

// Now makes a backup after the one that may be running, and returns it when it has ended.
func (s *Service) Now(ctx context.Context, full bool) (*model.Backup, error) {
	before, waiting := map[string]bool{}, false
	err := s.DB.Update(ctx, store.Meta{Action: "BackUpNow", Actor: "operator"}, func(tx *store.Tx) error {
		switch p := Plan(tx); {
		case !tx.Knows(schema.Backups):
			return store.ErrUpgrading
		case p == nil || !p.Enabled:
			return apierr.New("InvalidRequest", "Backups are off. Run `mica backup on PLACE` to turn them on.")
		case p.Access == model.AccessTrial:
			return apierr.New("InvalidRequest",
				"This cloud is a trial restore and does not write to %s. Run `mica backup on PLACE` to back it up to another location.", p.Place)
		default:
			waiting = p.Access == model.AccessWaiting
		}
		for b := range store.Backups.List(tx) {
			before[b.ID] = true
		}
		return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) { p.Due, p.Full = tx.Now(), p.Full || full })
	})
	if err == nil && waiting {
		err = s.On(ctx, Settings{})
	}
	if err != nil {
		return nil, err
	}
	var made *model.Backup
	err = s.await(ctx, func(v store.View) (bool, error) {
		for _, b := range newestFirst(v) {
			if !before[b.ID] && !b.Open() {
				made = b
			}
		}
		if made == nil && active(v) == nil {
			return false, apierr.New("InvalidRequest", "Backups were turned off during this request.")
		}
		return made != nil, nil
	})
	return made, err
}

// await waits until done returns true or an error for the current state.
func (s *Service) await(ctx context.Context, done func(store.View) (bool, error)) error {
	for {
		changed := s.DB.Changed()
		if ok, err := done(s.DB.Stale()); ok || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-changed:
		}
	}
}

// MakeDue has the next backup begin now.
func MakeDue(tx *store.Tx) error {
	if active(tx) == nil {
		return errors.New("this cloud does not write backups now; see `mica backup status`")
	}
	return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) { p.Due = tx.Now() })
}
