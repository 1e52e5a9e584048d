package site

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/sitecopy"
)

// movePlan has three rounds. The first sends the bulk, and waits for the other operator, which can take days. The second catches
// up. Only the third needs the instances stopped, and it has little to send.
var movePlan = []string{
	"snapshot", "send", "await-receipt",
	"snapshot", "send", "await-receipt",
	"stop", "await-stop", "snapshot", "send", "await-arrival", "conclude",
}

func (s *Service) moveSteps() []step {
	return []step{
		{Name: "snapshot", Title: "Taking snapshots", Do: takeSnapshots, Undo: deleteSnapshots},
		{Name: "send", Title: "Sending the disks", Ask: s.sendRound, Do: offerRound},
		{Name: "await-receipt", Title: "Waiting for the other site", Do: awaitReceipt},
		{Name: "stop", Title: "Stopping the instances", Do: s.stopAll, Undo: s.undoStop},
		{Name: "await-stop", Title: "Stopping the instances", Do: awaitStop},
		{Name: "await-arrival", Title: "Waiting for the instances to run at the other site", Do: s.awaitArrival},
		{Name: "conclude", Title: "Concluding", Do: concludeMove},
	}
}

// instancesOf returns the instances of a move.
func instancesOf(r store.Reader, d *record) (all []*model.Instance, err error) {
	for _, result := range d.Results {
		i := store.Instances.Get(r, result.ID)
		if i == nil || i.Effective() == model.WantTerminated {
			return nil, fmt.Errorf("%s was terminated", result.Name)
		}
		all = append(all, i)
	}
	return all, nil
}

// snapshot captures the disks of an instance at one moment.
func (m *moveRecord) snapshot(tx *store.Tx, i *model.Instance, site string) error {
	if m.Current == nil {
		m.Current = map[string]string{}
	}
	moment := ids.New(ids.Snapshot)
	for _, v := range recovery.Volumes(tx, i) {
		x, err := lifecycle.BeginSnapshot(tx, v, model.Snapshot{Owned: v.Owned, Moment: moment, Description: "Temporary for the move to " + site})
		if err != nil {
			return err
		}
		m.Current[v.ID] = x.ID
		m.Snapshots = append(m.Snapshots, x.ID)
	}
	return nil
}

func takeSnapshots(d *record, r *job.Run) error {
	instances, err := instancesOf(r, d)
	if err != nil {
		return err
	}
	d.Move.Current = nil
	for _, i := range instances {
		if err := d.Move.snapshot(r.Tx, i, r.Job.Subject); err != nil {
			return err
		}
	}
	return nil
}

// deleteSnapshots leaves a snapshot that its account has locked or made an image of.
func deleteSnapshots(d *record, r *job.Run) error {
	for _, id := range d.Move.Snapshots {
		x := store.Snapshots.Get(r, id)
		if x == nil || x.State == model.SnapshotDeleted || lifecycle.IsKeptByAccount(r.Tx, x) {
			continue
		}
		if err := lifecycle.DeleteSnapshot(r.Tx, x); err != nil {
			return err
		}
	}
	d.Move.Snapshots = nil
	return nil
}

// awaitSnapshots returns nil once all snapshots of the round are complete.
func awaitSnapshots(r store.Reader, d *record) (waiting error) {
	for _, id := range d.Move.Current {
		switch x := store.Snapshots.Get(r, id); {
		case x == nil || x.State == model.SnapshotDeleted:
			return fmt.Errorf("the temporary snapshot %s was deleted", id)
		case x.State == model.SnapshotError:
			return fmt.Errorf("the snapshot of %s has failed: %s", x.Volume, x.Message)
		case x.State == model.SnapshotPending:
			waiting = job.Wait("waiting for the snapshots")
		}
	}
	return waiting
}

// sendRound sends the round's snapshots, and returns their parcel. A site that accepts no connections fetches them from this
// cloud's store later.
func (s *Service) sendRound(ctx context.Context, d *record, at job.Place) (any, error) {
	site, err := siteOf(at.View, at.Job)
	if err != nil {
		return nil, err
	}
	if answer := answerFor(site, at.Job); answer.Ended {
		return nil, declined(site, answer.Error)
	}
	if err := awaitSnapshots(at.View, d); err != nil {
		return nil, err
	}

	var to destination = s.storeOf(site)
	kind := sitecopy.Outgoing
	if site.SendsBackups() {
		to, kind = s.clientOf(site), sitecopy.Incoming
	}
	round, progress := strconv.Itoa(len(d.Move.Snapshots)), func() string { return s.transferText(site.Name) }
	sent, err := s.tasks.run(ctx, at.Job, round, progress, func(ctx context.Context) (any, error) {
		p, err := s.packRound(ctx, at.View, site, d)
		if err != nil {
			return nil, err
		}
		return p, s.deliver(ctx, site.Name, p, to, p.digest, kind)
	})
	return sent, asTrouble(err)
}

func declined(site *model.Site, reason string) error {
	return fmt.Errorf("%s has ended the move: %s", site.Name, cmp.Or(reason, "it gave no reason"))
}

// packRound lists only the blocks that the round's snapshots need, because their folders can have other accounts' blocks too.
func (s *Service) packRound(ctx context.Context, v store.View, site *model.Site, d *record) (*parcel, error) {
	instances, err := instancesOf(v, d)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errUnusable, err)
	}
	description := s.senderOf(v, site.Name, d.Move.Current).Describe(instances)
	if len(description.Instances) < len(instances) {
		return nil, fmt.Errorf("%w: %s", errUnusable, description.Omitted[0])
	}
	for _, result := range d.Results {
		if result.Runs { // the move has stopped it
			description.FindInstance(result.ID).Running = true
		}
	}

	p := s.newParcel(description.Instances[0].Saved)
	for _, id := range slices.Sorted(maps.Values(d.Move.Current)) {
		x := store.Snapshots.Get(v, id)
		key, err := s.snapshotKey(x)
		if err != nil {
			return nil, err
		}
		from, err := readerOf(v, x.Repository)
		if err != nil {
			return nil, err
		}
		if err := p.add(ctx, from, sitecopy.Request{Op: sitecopy.OpIndexSnapshot, Folder: x.ID, Key: key}); err != nil {
			return nil, err
		}
	}
	if len(p.damaged) > 0 {
		return nil, fmt.Errorf("%w: %s is damaged in the snapshot repository", errUnusable, p.damaged[0])
	}

	sealed, err := description.Seal(site.MoveKey)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errUnusable, err)
	}
	return p, p.seal(sealed)
}

// offerRound makes the round's copy a part of the news. After the last round, that is the point of no return.
func offerRound(d *record, r *job.Run) error {
	instances, err := instancesOf(r, d)
	if err != nil {
		return err
	}
	d.Move.Final = d.Move.Epochs != nil
	for _, i := range instances {
		if d.Move.Final && i.Epoch != d.Move.Epochs[i.ID] {
			return fmt.Errorf("%s was started again, so its last writes would be lost", i.ID)
		}
	}

	p := r.Found.(*parcel)
	d.Root, d.Made = p.digest, p.root.Made
	return nil
}

func awaitReceipt(d *record, r *job.Run) error {
	site, err := find(r, r.Job.Subject)
	if err != nil {
		return err
	}
	switch answer := answerFor(site, r.Job.ID); {
	case answer.Ended:
		return declined(site, answer.Error)
	case answer.Has != d.Root && site.Trouble != "":
		return waitFor(site, "")
	case answer.Move == "":
		return job.Wait("accept the move there with `mica site recover` and the name that it has for this site; the instances keep running")
	case answer.Has != d.Root:
		return job.Wait("%s", answer.Progress)
	}
	return nil
}

// ec2 runs an action as the root of an instance's account, so that the instance's protection applies.
func (s *Service) ec2(ctx context.Context, tx *store.Tx, i *model.Instance, action string, in wire.Input) error {
	call, err := s.Env.ActFor(ctx, tx, i.Owned, model.Delegation{}, "operator")
	if err != nil {
		return err
	}
	_, err = s.Env.Run(call, "ec2:"+action, in)
	return err
}

func (s *Service) stop(ctx context.Context, tx *store.Tx, i *model.Instance) error {
	if i.Effective() != model.WantRunning {
		return nil
	}
	return s.ec2(ctx, tx, i, "StopInstances", &gen.StopInstancesRequest{InstanceIds: []string{i.ID}})
}

func (s *Service) stopAll(d *record, r *job.Run) error {
	instances, err := instancesOf(r, d)
	if err != nil {
		return err
	}
	d.Move.Epochs = map[string]int64{}
	for n, i := range instances {
		if lifecycle.State(r, i) == model.StatePending {
			return job.Wait("%s is starting", d.Results[n].Name)
		}
		d.Results[n].Runs, d.Move.Epochs[i.ID] = i.Effective() == model.WantRunning, i.Epoch
		if err := s.stop(r.Context, r.Tx, i); err != nil {
			return err
		}
	}
	return nil
}

// restart starts an instance again that the move has stopped.
func (s *Service) restart(r *job.Run, result *Result) error {
	i := store.Instances.Get(r, result.ID)
	if !result.Runs || i == nil || i.Effective() != model.WantStopped {
		return nil
	}
	if lifecycle.State(r, i) != model.StateStopped {
		return job.Wait("%s is still stopping", result.Name)
	}
	return s.ec2(r.Context, r.Tx, i, "StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{i.ID}})
}

// undoStop starts the instances again, unless the other site may run them.
func (s *Service) undoStop(d *record, r *job.Run) error {
	undecided := d.at(stageMove)
	if d.Move.Final && len(undecided) > 0 {
		r.Job.Error = "the instances stay stopped, because they may already run at " + r.Job.Subject + ": " + r.Job.Error
		return nil
	}
	for _, result := range undecided {
		if err := s.restart(r, result); err != nil {
			return err
		}
	}
	return nil
}

func awaitStop(d *record, r *job.Run) error {
	instances, err := instancesOf(r, d)
	if err != nil {
		return err
	}
	left := 0
	for _, i := range instances {
		if i.Effective() == model.WantRunning {
			return fmt.Errorf("%s was started again", i.ID)
		}
		if lifecycle.State(r, i) != model.StateStopped {
			left++
		}
	}

	if left > 0 {
		return job.Wait("%s still to stop", units.Count(left, "instance"))
	}
	return nil
}

// awaitArrival waits without a limit, because only the other site can say that an instance does not run there. It starts the
// instances that have not arrived.
func (s *Service) awaitArrival(d *record, r *job.Run) error {
	site, err := find(r, r.Job.Subject)
	if err != nil {
		return err
	}
	answer := answerFor(site, r.Job.ID)
	if !answer.Ended {
		return waitFor(site, answer.Progress)
	}

	for _, result := range d.at(stageMove) {
		result.Stage, result.Arrived = "", slices.Contains(answer.Arrived, result.ID)
		if !result.Arrived {
			result.Error = "it has not arrived, and stays here: " + answer.Error
			if err := s.restart(r, result); err != nil {
				result.Error += "; it could not be started again: " + recovery.Reason(err)
			}
			continue
		}

		// The instance here is now the older one, and must not count as a recovered one.
		result.Instance, result.Took = heard(site).Guests[result.ID].ID, r.Now().Sub(r.Job.Created).Round(time.Second)
		if err := store.SitePairs.Delete(r.Tx, store.Key(site.Name, result.ID)); err != nil {
			return err
		}
	}
	d.Move.Reported = answer.Error
	return deleteSnapshots(d, r)
}

func concludeMove(d *record, r *job.Run) error {
	if d.failures() == 0 && d.Move.Reported != "" {
		return errors.New("the instances have arrived and stay stopped here, but " + r.Job.Subject + " reports: " + d.Move.Reported)
	}
	if err := conclude(d, r); err != nil {
		return err
	}
	return edit(r.Tx, r.Job.Subject, func(site *model.Site) { site.MoveKey = nil })
}
