package site

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/sitecopy"
)

// The steps of each job. None has an undo that removes a recovered instance: it may be the only one that runs.
var (
	recoveryPlan = []string{"launch", "replace", "boot", "conclude"}
	acceptPlan   = []string{"fetch", "check", "launch", "replace", "boot", "conclude"}
	drillPlan    = []string{"create-account", "launch", "boot", "read-consoles", "delete-account", "await-deletion", "conclude"}
)

func (s *Service) recoverySteps() []step {
	return []step{
		{Name: "fetch", Title: "Receiving the instances", Ask: s.fetch, Do: noteFetched},
		{Name: "check", Title: "Checking the disks", Ask: s.checkFetched, Do: noteDamage},
		{Name: "create-account", Title: "Creating the temporary account", Do: createDrillAccount, Undo: deleteDrillAccount},
		{Name: "launch", Title: "Creating the instances", Ask: s.readDescription, Do: s.launch},
		{Name: "replace", Title: "Replacing the originals' disks", Ask: s.readDescription, Do: s.replace},
		{Name: "boot", Title: "Waiting for the guests", Do: awaitGuests},
		{Name: "read-consoles", Title: "Recording the result", Ask: s.readConsoles, Do: recordDrill},
		{Name: "delete-account", Title: "Deleting the temporary account", Do: deleteDrillAccount},
		{Name: "await-deletion", Title: "Deleting the temporary account", Do: awaitDrillAccount},
		{Name: "conclude", Title: "Concluding", Do: conclude},
	}
}

// answerTo returns this cloud's answer to a site's present offer, or nil.
func (s *Service) answerTo(r store.Reader, site *model.Site) *link.Answer {
	offer := heard(site).Offer
	if offer == nil {
		return nil
	}
	for _, j := range s.jobsOf(r, site.Name) {
		d := recordOf(j)
		if j.Kind != KindRecovery || d.Answers != offer.Move {
			continue
		}

		answer := &link.Answer{Move: offer.Move, Has: d.Root, Progress: s.engine.Progress(j), Ended: !j.Active(), Error: j.Error}
		for _, result := range d.Results {
			if result.Arrived { // even if it has not started
				answer.Arrived = append(answer.Arrived, result.ID)
			}
		}
		return answer
	}
	return nil
}

// fetch waits until this cloud has the newest copy that the other site offers. It fetches the copy itself if that site cannot
// connect here. The result is the offer.
func (s *Service) fetch(ctx context.Context, d *record, at job.Place) (any, error) {
	site, err := siteOf(at.View, at.Job)
	if err != nil {
		return nil, err
	}
	offer := heard(site).Offer
	switch {
	case offer == nil || offer.Move != d.Answers:
		return nil, errors.New(site.Name + " has withdrawn the move")
	case offer.Root == d.Root && !offer.Final:
		return nil, waitFor(site, "waiting for the next changes from "+site.Name)
	case site.Invited:
		return offer, nil // the other site has committed the copy before it has offered it
	}

	progress := func() string { return s.transferText(site.Name) }
	_, err = s.tasks.run(ctx, at.Job, offer.Root.String(), progress, func(ctx context.Context) (any, error) {
		return nil, s.deliver(ctx, site.Name, s.clientOf(site), s.storeOf(site), offer.Root, sitecopy.Incoming)
	})
	return offer, asTrouble(err)
}

func noteFetched(d *record, r *job.Run) error {
	offer := r.Found.(*link.Offer)
	d.Root, d.Options.Repository = offer.Root, sitecopy.RepositoryID(d.Options.Site, offer.Root)
	r.Again = !offer.Final
	return nil
}

// checked is the result of checkFetched.
type checked struct {
	made   time.Time
	damage map[string]string
}

func (s *Service) checkFetched(ctx context.Context, d *record, at job.Place) (any, error) {
	site, err := siteOf(at.View, at.Job)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, r := range d.Results {
		ids = append(ids, r.ID)
	}

	found, err := s.tasks.run(ctx, at.Job, "check", func() string { return "" }, func(ctx context.Context) (any, error) {
		c, err := s.openForJob(ctx, site, d.Root)
		if err != nil {
			return nil, err
		}
		damage, err := s.checkDisks(ctx, site, c, ids)
		return checked{c.made, damage}, err
	})
	return found, asTrouble(err)
}

// noteDamage ends a move before anything is created if an instance cannot come. The other site then starts them all again.
func noteDamage(d *record, r *job.Run) error {
	found := r.Found.(checked)
	d.Made = found.made
	for _, result := range d.Results {
		if why := found.damage[result.ID]; why != "" {
			return fmt.Errorf("%s cannot come here: %s", result.Name, why)
		}
	}
	return nil
}

func (s *Service) readDescription(ctx context.Context, d *record, at job.Place) (any, error) {
	site, err := siteOf(at.View, at.Job)
	if err != nil {
		return nil, err
	}
	c, err := s.openForJob(ctx, site, d.Root)
	if err != nil {
		return nil, asTrouble(err)
	}
	return c.description, nil
}

func (s *Service) receiverOf(d *record, r *job.Run) (*recovery.Receiver, error) {
	site, err := find(r, r.Job.Subject)
	if err != nil {
		return nil, err
	}
	o := d.Options
	if o.Drill {
		o.Account = d.DrillAccount
	}
	return s.receiver(r.Context, r.Tx, site, o, r.Found.(*recovery.Description)), nil
}

// launchesAtOnce is how many instances one transaction creates. All other writes wait meanwhile.
const launchesAtOnce = 10

func (s *Service) launch(d *record, r *job.Run) error {
	receiver, err := s.receiverOf(d, r)
	if err != nil {
		return err
	}

	waiting := d.at(stageLaunch)
	r.Again = len(waiting) > launchesAtOnce
	for _, result := range waiting[:min(len(waiting), launchesAtOnce)] {
		if result.Outcome, err = receiver.Recover(receiver.Description.FindInstance(result.ID)); err != nil {
			return err
		}

		result.Stage, result.Arrived = "", result.Action == recovery.Launch
		switch {
		case result.Action == recovery.Replace:
			result.Stage = stageReplace
		case result.Runs:
			result.Stage = stageBoot
		}
	}
	return nil
}

// replace takes each original as far as it can go now: it overwrites its disks when their snapshots are complete, and starts it
// when the hosts have deleted the old files.
func (s *Service) replace(d *record, r *job.Run) error {
	receiver, err := s.receiverOf(d, r)
	if err != nil {
		return err
	}

	advanced := false
	settle := func(result *Result, err error, next stage) {
		switch {
		case errors.Is(err, recovery.ErrNotYet):
			return
		case err != nil:
			result.fail(recovery.Reason(err))
		default:
			result.Stage, result.Arrived = next, true
		}
		advanced = true
	}
	for _, result := range d.at(stageStart) {
		settle(result, receiver.Start(result.Instance), stageBoot)
	}
	for _, result := range d.at(stageReplace) {
		var next stage
		if result.Runs {
			next = stageStart
		}
		settle(result, receiver.FinishReplace(receiver.Description.FindInstance(result.ID), result.Outcome), next)
	}

	left := len(d.at(stageReplace)) + len(d.at(stageStart))
	if left > 0 && !advanced {
		return job.Wait("saving the old disks of %s", units.Count(left, "instance"))
	}
	r.Again = left > 0
	return nil
}

// bootLimit is how long a running guest has to answer. The time in which a host fetches its disks does not count.
const bootLimit = 10 * time.Minute

// awaitGuests waits until each started guest has passed its status check, which means that its kernel has brought its network up.
func awaitGuests(d *record, r *job.Run) error {
	waiting := d.at(stageBoot)
	for _, result := range waiting {
		switch answered, err := hasAnswered(r.View, result.Instance); {
		case err != nil:
			result.fail(err.Error())
		case answered:
			result.Stage, result.Took = "", r.Now().Sub(r.Job.Created).Round(100*time.Millisecond)
		}
	}

	left := len(d.at(stageBoot))
	if left > 0 && left == len(waiting) {
		return job.Wait("%s", units.Count(left, "guest")+" still to answer")
	}
	r.Again = left > 0
	return nil
}

func hasAnswered(r store.View, instance string) (bool, error) {
	i := store.Instances.Get(r, instance)
	if i == nil {
		return false, errors.New("it was terminated")
	}
	if i.Effective() != model.WantRunning {
		return false, fmt.Errorf("it does not run: %s", model.StateReasonOf(i).Message)
	}
	b := lifecycle.Boot(r, i)
	if b == nil {
		return false, nil
	}
	if h := store.Hosts.Get(r, b.Host); h != nil && !h.Up && r.Now().Sub(h.UpChanged) > bootLimit {
		return false, fmt.Errorf("its host %s is down", h.Name)
	}

	switch {
	case b.Phase != model.PhaseRunning:
		return false, nil
	case b.InstanceCheck().Status == model.StatusOK:
		return true, nil
	case r.Now().Sub(b.LastChange) < bootLimit:
		return false, nil
	}
	return false, errors.New("its guest runs, but does not answer on the network; look at its console")
}

// conclude drops the key. It fails the job unless every instance has arrived, so that lists of jobs show the truth.
func conclude(d *record, r *job.Run) error {
	if failed := d.failures(); failed > 0 {
		return fmt.Errorf("%d of %s failed", failed, units.Count(len(d.Results), "instance"))
	}
	return edit(r.Tx, r.Job.Subject, func(site *model.Site) { site.RecoveryKey = nil })
}
