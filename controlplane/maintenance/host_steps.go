package maintenance

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/proto/agentpb"
)

// hostRecord is what a job knows of the host that it maintains now.
type hostRecord struct {
	ID          string `json:"id,omitempty"`
	KeepsCordon bool   `json:"keeps_cordon,omitempty"`

	// Before is the health that the host must have again afterwards.
	Before health `json:"before"`

	// Suspect says that an earlier maintenance of the host has failed, and Emptied that this one may have changed the host.
	Suspect bool `json:"suspect,omitempty"`
	Emptied bool `json:"emptied,omitempty"`

	Resumed    bool     `json:"resumed,omitempty"`
	Started    []string `json:"started,omitempty"`
	NotStarted []string `json:"not_started,omitempty"` // with the reasons
}

type health struct {
	Failing []string `json:"failing,omitempty"` // the checks of doctor that fail
	Pools   []string `json:"pools,omitempty"`   // those that are available
	Accel   string   `json:"accel,omitempty"`
}

// The steps that only a job with a reboot has. The hook may have taken long, so the quorum is checked again.
const stepRecheck, stepReboot = "recheck", "reboot"

// hostSteps returns the steps for one host, in order.
func (s *Service) hostSteps() []step {
	return []step{
		{Name: "check", Title: "Checking the quorum, capacity and copies", Ask: s.checkHost, Do: cordon, Undo: s.giveUp},
		{Name: "migrate", Title: "Migrating instances", Do: s.migrate},
		{Name: "stop", Title: "Stopping instances that cannot migrate", Do: s.stop},
		{Name: "empty", Title: "Waiting until nothing needs the host", Ask: s.awaitEmpty, Do: emptied},
		{Name: "hook", Title: "Running the hook", Ask: s.runHook},
		{Name: stepRecheck, Title: "Checking again before the reboot", Ask: s.awaitEmpty},
		{Name: stepReboot, Title: "Rebooting", Ask: s.reboot},
		{Name: "verify", Title: "Checking the host", Ask: s.verify},
		{Name: "resume", Title: "Uncordoning", Do: s.resume},
		{Name: "running", Title: "Starting the stopped instances", Do: awaitStarts},
	}
}

// held returns the job's host, unless the operator has taken it back.
func held(r store.Reader, d *record) (*model.Host, error) {
	switch h := store.Hosts.Get(r, d.Host.ID); {
	case h == nil:
		return nil, errRemoved
	case h.Maintenance.IsZero():
		return nil, errors.New("the host was uncordoned")
	default:
		return h, nil
	}
}

// checked is the result of checkHost.
type checked struct {
	HostPlan
	failing map[string]string
}

// checkHost plans again when a host's turn has come, because the earlier hosts may have taken hours.
func (s *Service) checkHost(ctx context.Context, d *record, at job.Place) (any, error) {
	h := store.Hosts.Get(s.DB.Stale(), d.machine(at.Target).Host)
	switch {
	case d.Ending:
		return nil, errCanceled
	case h == nil:
		return nil, errRemoved
	case cephcluster.StatusOf(s.DB.Stale()).Member(h.ID).Essential && !h.Draining: // its recovery can take any time
		return nil, job.Wait("Ceph needs this host until all data has three copies again")
	}

	plans, err := s.plan(ctx, *d.Maintain, []*model.Host{h})
	if err != nil {
		return nil, job.Trouble(clearLimit, "%v", err)
	}
	if all := plans[0].Obstacles; len(all) > 0 {
		return nil, job.Trouble(clearLimit, "%s", strings.Join(all, "; "))
	}
	failing, err := s.failingChecks(ctx, h)
	return checked{plans[0], failing}, err
}

// failingChecks runs doctor on a host, and returns the details of its failures by name.
func (s *Service) failingChecks(ctx context.Context, h *model.Host) (map[string]string, error) {
	if h.Hypervisor == "sim" {
		return nil, nil
	}
	var checks []struct{ Name, Status, Detail string }
	reply, err := s.Command(ctx, h.ID, &agentpb.Command{Kind: &agentpb.Command_Diagnose{Diagnose: &agentpb.Diagnose{}}})
	if err == nil {
		err = json.Unmarshal(reply.Data, &checks)
	}
	if err != nil {
		return nil, job.Trouble(silentLimit, "cannot run doctor: %v", err)
	}

	failing := map[string]string{}
	for _, c := range checks {
		if c.Status == "FAIL" {
			failing[c.Name] = c.Detail
		}
	}
	return failing, nil
}

// cordon begins the drain, and announces the stops that are already certain.
func cordon(d *record, r *job.Run) error {
	found := r.Found.(checked)
	h := store.Hosts.Get(r, found.Host)
	if h == nil {
		return errRemoved
	}
	d.Host = hostRecord{ID: h.ID, KeepsCordon: keepsCordon(h), Suspect: !h.Maintenance.IsZero()}
	d.Host.Before = health{Failing: slices.Sorted(maps.Keys(found.failing)), Accel: h.Accel}
	for _, pool := range h.Pools {
		if pool.Problem == "" {
			d.Host.Before.Pools = append(d.Host.Before.Pools, pool.Name)
		}
	}
	if earlier := abandoned(r, h); earlier != nil {
		d.Host.Before, d.Host.KeepsCordon = earlier.Before, earlier.KeepsCordon
	}

	err := lifecycle.BeginMaintenance(r.Tx, h)
	for _, i := range found.Instances {
		if i.Stops() {
			err = errors.Join(err, lifecycle.ScheduleStop(r.Tx, h.ID, i.Instance, r.Now().Add(d.Maintain.Notice)))
		}
	}
	return err
}

// abandoned returns the record of the failed job that has left a host in maintenance, or nil. That job may have caused the host's faults.
func abandoned(r *job.Run, h *model.Host) *hostRecord {
	for j := range store.JobsByAccount.All(r, r.Account) {
		var d record
		if j.OfOperator() && !h.Maintenance.Before(j.Created) && h.Maintenance.Before(j.Ended) && json.Unmarshal(j.Data, &d) == nil && d.Host.ID == h.ID {
			return &d.Host
		}
	}
	return nil
}

// stuck waits for the drain's migrations, and returns the instances that cannot migrate, with the reasons.
func (s *Service) stuck(d *record, r *job.Run) (map[string]string, error) {
	h, err := held(r, d)
	if err != nil {
		return nil, err
	}
	// The drain's own loop moves the guests. A migration that this call begins is discarded with the waiting step.
	did, err := lifecycle.Evacuate(r.Tx, h.ID, s.Placement)
	if err != nil {
		return nil, err
	}

	left := len(did.Waiting)
	for b := range store.BootsByHost.All(r, h.ID) {
		if b.Phase < model.PhaseEnded && lifecycle.IncomingMigration(r, b.Instance) != nil {
			left++
		}
	}
	if left > 0 {
		return nil, job.Wait("%d left", left)
	}
	if ids := slices.Sorted(maps.Keys(did.Stuck)); len(ids) > 0 && !d.Maintain.AllowStop {
		return nil, job.Trouble(time.Minute, "%s did not migrate, and only --allow-stop lets it stop: %s", ids[0], did.Stuck[ids[0]])
	}
	return did.Stuck, nil
}

func (s *Service) migrate(d *record, r *job.Run) error {
	stuck, err := s.stuck(d, r)
	for _, id := range slices.Sorted(maps.Keys(stuck)) {
		err = errors.Join(err, lifecycle.ScheduleStop(r.Tx, d.Host.ID, id, r.Now().Add(d.Maintain.Notice)))
	}
	return err
}

func (s *Service) stop(d *record, r *job.Run) error {
	stuck, err := s.stuck(d, r)
	if err != nil {
		return err
	}
	for _, id := range slices.Sorted(maps.Keys(stuck)) {
		i := store.Instances.Get(r, id)
		if at := lifecycle.Boot(r, i).ScheduledStop; at.After(r.Now()) {
			return job.Wait("the stop of %s is announced for %s", id, at.UTC().Format(time.RFC3339))
		}
		if err := lifecycle.StopForMaintenance(r.Tx, i, stuck[id]); err != nil {
			return err
		}
		d.log("%s: stopping %s: %s", r.Target, id, stuck[id])
	}
	return nil
}

func (s *Service) awaitEmpty(_ context.Context, d *record, at job.Place) (any, error) {
	v := s.DB.Stale()
	h, err := held(v, d)
	if err != nil {
		return nil, err
	}
	if why := cmp.Or(dependent(v, h), s.quorumObstacle(d.machine(at.Target).Server), cephcluster.StatusOf(v).WhyNotStop(h.ID)); why != "" {
		return nil, job.Wait("%s", why)
	}
	return nil, nil
}

// dependent names something that would fail or hang if a draining host went away now, or returns "".
func dependent(r store.Reader, h *model.Host) string {
	for b := range store.BootsByHost.All(r, h.ID) {
		if b.Phase < model.PhaseEnded {
			return b.Instance + " has not shut down yet"
		}
	}
	for v := range store.VolumesByHost.All(r, h.ID) {
		f := lifecycle.FileSystemOf(r, v)
		if (v.From != "" && v.Fault == "") || (f != nil && v.Host == h.ID && (f.MoveTo != "" || (lifecycle.ShouldServeFiles(f, v) && lifecycle.DrainDestination(r, v) != ""))) {
			return cmp.Or(v.FileSystem, v.ID) + " is moving between hosts"
		}
	}

	elsewhere := copies.Repositories(r, h.ID)
	for v := range store.Volumes.List(r) {
		if !isLoadingNow(r, v) || v.Host == h.ID || v.Fault != "" {
			continue
		}
		if from := store.Snapshots.Get(r, v.Source()); from != nil && h.Mounts(from.Repository) && !elsewhere[from.Repository] {
			return v.ID + " on another host is still loading from a snapshot on this host"
		}
	}
	return ""
}

// isLoadingNow reports whether a host is reading a volume's snapshot. The volume of a stopped instance waits for its next guest.
func isLoadingNow(r store.Reader, v *model.Volume) bool {
	if !v.Loading || v.Restore != "" || v.From != "" {
		return v.Loading
	}
	i := store.Instances.Get(r, v.Instance)
	if i == nil {
		return false
	}
	b := lifecycle.Boot(r, i)
	return b != nil && b.Phase < model.PhaseEnded
}

func emptied(d *record, r *job.Run) error {
	d.Host.Emptied = true
	_, err := held(r, d)
	return err
}

func (s *Service) runHook(ctx context.Context, d *record, at job.Place) (any, error) {
	if _, err := held(s.DB.Stale(), d); err != nil {
		return nil, err
	}
	return s.runTask(ctx, d.machine(at.Target), upkeep.Request{Job: at.Job, Task: upkeep.Hook}, 0, "")
}

func (s *Service) reboot(ctx context.Context, d *record, at job.Place) (any, error) {
	if _, err := held(s.DB.Stale(), d); err != nil {
		return nil, err
	}
	return s.runTask(ctx, d.machine(at.Target), upkeep.Request{Job: at.Job, Task: upkeep.Reboot}, silentLimit, "it has not shut down yet")
}

// verify waits until a host is as healthy as it was before.
func (s *Service) verify(ctx context.Context, d *record, at job.Place) (any, error) {
	v := s.DB.Stale()
	h, err := held(v, d)
	if err != nil {
		return nil, err
	}
	if why := s.sickness(v, d.machine(at.Target)); why != "" {
		return nil, job.Trouble(healthLimit, "%s", why)
	}
	if d.Host.Before.Accel == "kvm" && h.Accel != "kvm" {
		return nil, job.Trouble(healthLimit, "it has lost KVM, and would emulate its guests")
	}
	for _, pool := range h.Pools {
		if pool.Problem != "" && slices.Contains(d.Host.Before.Pools, pool.Name) {
			return nil, job.Trouble(healthLimit, "its pool %s is unavailable: %s", pool.Name, pool.Problem)
		}
	}

	failing, err := s.failingChecks(ctx, h)
	for _, name := range slices.Sorted(maps.Keys(failing)) {
		if !slices.Contains(d.Host.Before.Failing, name) {
			return nil, job.Trouble(healthLimit, "doctor's check %q fails: %s", name, failing[name])
		}
	}
	return nil, err
}

// resume uncordons the host and starts its instances in one transaction, so that no launch takes their capacity.
func (s *Service) resume(d *record, r *job.Run) error {
	if err := lifecycle.Cordon(r.Tx, d.Host.ID, false); err != nil {
		return err
	}

	for _, i := range lifecycle.StoppedForMaintenance(r, d.Host.ID) {
		if lifecycle.State(r, i) != model.StateStopped && store.Hosts.Get(r, d.Host.ID).Up {
			return job.Wait("%s has not shut down yet", i.ID)
		}
		refusal, err := s.start(r.Context, r.Tx, i)
		if err != nil {
			return err
		} else if refusal != nil {
			d.Host.NotStarted = append(d.Host.NotStarted, fmt.Sprintf("%s of account %s did not start: %v", i.ID, i.Account, refusal))
		} else {
			d.Host.Started = append(d.Host.Started, i.ID)
		}
	}

	d.Host.Resumed = true
	return lifecycle.Cordon(r.Tx, d.Host.ID, d.Host.KeepsCordon)
}

// start starts an instance as its account would. After a refusal, the transaction is as it was.
func (s *Service) start(ctx context.Context, tx *store.Tx, i *model.Instance) (refusal, err error) {
	before := tx.Savepoint()
	call, refusal := s.Env.ActFor(ctx, tx, i.Owned, model.Delegation{}, "operator")
	if refusal == nil {
		_, refusal = s.Env.Run(call, "ec2:StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{i.ID}})
	}
	if refusal != nil {
		err = tx.RollBack(before)
	}
	return refusal, err
}

func awaitStarts(d *record, r *job.Run) error {
	failures := d.Host.NotStarted
	for _, id := range d.Host.Started {
		i := store.Instances.Get(r, id)
		if i == nil || i.Desired != model.WantRunning { // its owner has ended it since
			continue
		}
		why := model.StateReasonOf(i)
		switch {
		case lifecycle.State(r, i) == model.StatePending:
			return job.Trouble(silentLimit, "%s is pending", id)
		case lifecycle.State(r, i) == model.StateRunning:
			d.log("%s: started %s", r.Target, id)
		default:
			failures = append(failures, fmt.Sprintf("%s did not start: %s", id, why.Message))
		}
	}
	if len(failures) > 0 {
		return errors.New(strings.Join(failures, "; "))
	}

	d.log("%s: done", r.Target)
	d.Host = hostRecord{}
	return nil
}

// giveUp returns the current host to service after a failure, unless the maintenance may have damaged it.
func (s *Service) giveUp(d *record, r *job.Run) (err error) {
	switch _, takenBack := held(r, d); {
	case d.Host.ID != d.machine(r.Target).Host || d.Host.Resumed:
	case takenBack == nil && (d.Host.Emptied || d.Host.Suspect):
		d.log("%s stays cordoned, with %s stopped. When you have removed the cause, maintain it again or uncordon it.",
			r.Target, units.Count(len(lifecycle.StoppedForMaintenance(r, d.Host.ID)), "instance"))
	default:
		d.Host.KeepsCordon = d.Host.KeepsCordon && takenBack == nil
		err = s.resume(d, r)
		d.Log = append(d.Log, prefixed(r.Target, d.Host.NotStarted)...)
	}
	return err
}
