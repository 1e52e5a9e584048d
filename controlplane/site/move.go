package site

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file plans and begins a move, which hands running instances to another site without losing a write.

// MoveRequest asks for a move.
type MoveRequest struct {
	// Instances are IDs in this cloud. Empty means all that were recovered from the site, which is a failback.
	Instances []string `json:"instances,omitempty"`
	DryRun    bool     `json:"dry_run,omitempty"`
}

// moveRecord is a move's part of the job's data.
type moveRecord struct {
	// Current has the snapshot of each volume in the present round, and Snapshots those of all rounds.
	Current   map[string]string `json:"current,omitempty"`
	Snapshots []string          `json:"snapshots,omitempty"`
	// Epochs has the epoch of each instance since the move has stopped them. A start would change it.
	Epochs map[string]int64 `json:"epochs,omitempty"`
	// Final says that the last copy was offered. From then on, only the other site knows whether the instances run there.
	Final bool `json:"final,omitempty"`
	// Reported is the error of the other site's job.
	Reported string `json:"reported,omitempty"`
}

// Move previews a move, and begins it unless the request is a dry run.
func (s *Service) Move(ctx context.Context, name string, in MoveRequest) (*Plan, error) {
	v := s.DB.Stale()
	site, err := find(v, name)
	if err != nil {
		return nil, err
	}
	if isTrial(v) {
		return nil, conflict("this cloud is a trial restore, and connects to no other site")
	}
	if !site.SendsBackups() && site.SecretHash == "" {
		return nil, conflict("%s has not accepted its invitation yet", name)
	}
	instances, err := instancesToMove(v, name, in.Instances)
	if err != nil {
		return nil, err
	}
	plan, d, err := s.planMove(ctx, v, name, instances)
	if err != nil || in.DryRun {
		return plan, err
	}
	if n := slices.IndexFunc(plan.Instances, func(p Planned) bool { return p.Error != "" }); n >= 0 {
		return nil, conflict("nothing was changed, because %s cannot move: %s", plan.Instances[n].Name, plan.Instances[n].Error)
	}

	if !site.SendsBackups() { // the other site fetches the copies from here
		if err := s.ensureStore(ctx, site); err != nil {
			return nil, err
		}
	}

	key := make([]byte, 32)
	_, _ = rand.Read(key)
	return plan, s.update(ctx, "BeginSiteMove", func(tx *store.Tx) error {
		j, err := s.begin(ctx, tx, s.move, name, movePlan, d)
		if err != nil {
			return err
		}
		plan.Job = &j
		return edit(tx, name, func(site *model.Site) { site.MoveKey = key })
	})
}

func instancesToMove(r store.Reader, site string, ids []string) (all []*model.Instance, err error) {
	if len(ids) == 0 {
		for p := range store.SitePairsBySite.All(r, site) {
			if i := store.Instances.Get(r, p.Here); i != nil && !p.Drill && i.Effective() != model.WantTerminated {
				ids = append(ids, i.ID)
			}
		}
	}
	if len(ids) == 0 {
		return nil, invalid("no instance was recovered from %s; name the instances that are to move", site)
	}
	if len(ids) > recovery.MaxInstances {
		return nil, invalid("a move can have at most %d instances", recovery.MaxInstances)
	}

	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		i := store.Instances.Get(r, id)
		if i == nil || i.Effective() == model.WantTerminated {
			return nil, invalid("the instance %s is terminated or does not exist", id)
		}
		all = append(all, i)
	}
	return all, nil
}

// planMove takes the snapshots and stops the instances in a discarded transaction, and describes them as the move would.
func (s *Service) planMove(ctx context.Context, v store.View, site string, instances []*model.Instance) (*Plan, record, error) {
	plan := &Plan{Site: site, Move: true}
	var d record
	_, err := store.Rehearse(v, func(tx *store.Tx) error {
		var m moveRecord
		obstacles := map[string]error{}
		for _, i := range instances {
			obstacles[i.ID] = m.snapshot(tx, i, site)
		}
		description := s.senderOf(tx, site, m.Current).Describe(instances)

		var described []*recovery.Instance
		for _, i := range instances {
			p := Planned{ID: i.ID, Name: recovery.Printable(cmp.Or(i.Tags["Name"], i.ID))}
			if x := description.FindInstance(i.ID); x != nil {
				p, described = plannedOf(x), append(described, x)
			} else if obstacles[i.ID] == nil {
				obstacles[i.ID] = errors.New(strings.Join(description.Omitted, "; "))
			}
			if obstacles[i.ID] == nil {
				obstacles[i.ID] = s.stop(ctx, tx, i)
			}

			p.Outcome = recovery.Outcome{Action: recovery.Launch, Runs: i.Effective() == model.WantRunning}
			if err := obstacles[i.ID]; err != nil {
				p.Outcome = recovery.Outcome{Action: recovery.Refused, Error: recovery.Reason(err)}
			}
			if group := i.Tags["aws:autoscaling:groupName"]; group != "" {
				plan.Warnings = append(plan.Warnings, fmt.Sprintf("the Auto Scaling group %s replaces %s once it is stopped", group, p.Name))
			}
			plan.Instances = append(plan.Instances, p)
			d.Results = append(d.Results, Result{ID: i.ID, Name: p.Name, Stage: stageMove})
		}
		plan.Omitted = omittedWith(description, described)
		return nil
	})
	return plan, d, err
}

// senderOf returns the sender of some snapshots, which are given by their volumes' IDs.
func (s *Service) senderOf(r store.Reader, site string, snapshots map[string]string) recovery.Sender {
	sender := recovery.Sender{State: r, Site: site, Snapshots: map[string]*model.Snapshot{}, Key: s.snapshotKey}
	for volume, id := range snapshots {
		sender.Snapshots[volume] = store.Snapshots.Get(r, id)
	}
	return sender
}

// offerTo returns the move that this cloud offers to a site, or nil.
func offerTo(r store.Reader, site *model.Site) *link.Offer {
	j := activeJob(r, site.Name)
	if j == nil || j.Kind != KindMove || j.State != model.JobRunning {
		return nil
	}
	d := recordOf(j)
	if d.Made.IsZero() { // the first copy is still on its way
		return nil
	}
	return &link.Offer{Move: j.ID, Root: d.Root, Key: site.MoveKey, Final: d.Move.Final}
}

// answerFor returns a site's answer to a move, or the zero value.
func answerFor(site *model.Site, move string) link.Answer {
	if answer := ptr.Val(heard(site).Answer); answer.Move == move {
		return answer
	}
	return link.Answer{}
}
