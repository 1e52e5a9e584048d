package maintenance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/upkeep"
)

// UpgradeRequest asks for an upgrade to packages of one version, which a server has received.
type UpgradeRequest struct {
	Packages []upkeep.Package `json:"packages"`
	// StateOnly skips the backup of the volumes and buckets.
	StateOnly bool `json:"state_only,omitempty"`
}

// UpgradePlan says what an upgrade does.
type UpgradePlan struct {
	Version string `json:"version"`
	// Backup is the place of the backups. Without one, only the state is saved.
	Backup   string        `json:"backup,omitempty"`
	Machines []MachinePlan `json:"machines"` // in their order
}

// MachinePlan says what an upgrade does on one machine. A machine without a Digest is left out.
type MachinePlan struct {
	Machine
	From      string   `json:"from,omitempty"`
	Notes     []string `json:"notes,omitempty"`
	Obstacles []string `json:"obstacles,omitempty"`
}

// PlanUpgrade returns what Upgrade would do.
func (s *Service) PlanUpgrade(ctx context.Context, in UpgradeRequest) (p UpgradePlan, err error) {
	if len(in.Packages) == 0 || slices.ContainsFunc(in.Packages, func(o upkeep.Package) bool { return o.Version != in.Packages[0].Version }) {
		return p, apierr.New("InvalidParameterValue", "an upgrade needs packages of exactly one version")
	}
	v, err := s.DB.Read(ctx)
	if err == nil {
		err = mayBegin(v)
	}
	if err != nil {
		return p, err
	}

	p.Version = in.Packages[0].Version
	if plan := backup.Plan(v); plan != nil && plan.Enabled && !in.StateOnly {
		p.Backup = plan.Place
	}
	for _, a := range s.upgradeOrder(ctx, v) {
		p.Machines = append(p.Machines, s.planMachine(v, in, a))
	}
	return p, nil
}

// upgradeOrder returns each process once: the followers, then the leader, and then the hosts that are no servers.
func (s *Service) upgradeOrder(ctx context.Context, r store.Reader) (order []answer) {
	servers, hosts := s.surveyAll(ctx, slices.Collect(store.Hosts.List(r)), upkeep.Request{Packaging: true})
	processes, names, rank := map[string]bool{}, map[string]bool{}, map[string]int{}
	for _, a := range slices.Concat(hosts, servers) {
		if a.err == nil && processes[a.Process] {
			continue
		}
		if names[a.Name] {
			a.Name += " (" + cmp.Or(a.Host, a.Server) + ")"
		}
		if a.Server == "" {
			rank[a.Name] = 2
		} else if s.server(a.Server).Leader {
			rank[a.Name] = 1
		}
		processes[a.Process], names[a.Name], order = true, true, append(order, a)
	}
	slices.SortFunc(order, func(a, b answer) int { return cmp.Or(rank[a.Name]-rank[b.Name], cmp.Compare(a.Name, b.Name)) })
	return order
}

func (s *Service) planMachine(r store.Reader, in UpgradeRequest, a answer) MachinePlan {
	p := MachinePlan{Machine: a.Machine, From: a.Package}
	n := slices.IndexFunc(in.Packages, func(o upkeep.Package) bool { return o.Arch == a.Arch })
	switch h := store.Hosts.Get(r, a.Host); {
	case a.err != nil && h != nil && h.Cordoned:
		p.Notes = []string{"It is left out, because it is cordoned and does not answer. Repeat the upgrade when it is back."}
	case a.err != nil && h != nil:
		p.Obstacles = []string{a.err.Error() + "; cordon it to leave it out"}
	case a.err != nil:
		p.Obstacles = []string{a.err.Error()}
	case a.CannotUpgrade != "":
		p.Obstacles = []string{a.CannotUpgrade}
	case a.Package == in.Packages[0].Version:
		p.Notes = []string{"It already runs this version."}
	case n < 0:
		p.Obstacles = []string{"it needs a package for " + a.Arch + "; give one package for each architecture"}
	default:
		p.Digest, p.Notes = in.Packages[n].Digest, s.restartNotes(r, a.Machine)
		if why := cmp.Or(s.sickness(r, a.Machine), s.quorumObstacle(a.Server)); why != "" {
			p.Obstacles = []string{why}
		}
	}
	return p
}

// restartNotes says what users can notice of a restart of Mica on a machine.
func (s *Service) restartNotes(r store.Reader, m Machine) (notes []string) {
	guarded := 0
	if s.onlyVoter(m.Server) {
		notes, guarded = append(notes, "The API and the buckets pause while Mica restarts."), guardedGuests(r, "")
	} else if what := unavailable(r, Machine{Server: m.Server}); m.Server != "" && what != "" {
		notes = append(notes, "Unavailable while Mica restarts: "+what+".")
	}
	if m.Host != "" {
		guarded = max(guarded, guardedGuests(r, m.Host))
	}
	if guarded > 0 {
		notes = append(notes, fmt.Sprintf("If Mica stays down for longer than the hosts' lease, %s will be fenced and restarted.",
			units.Count(guarded, "recoverable instance")))
	}
	return notes
}

// Upgrade starts a job.
func (s *Service) Upgrade(ctx context.Context, in UpgradeRequest) (Job, error) {
	plan, err := s.PlanUpgrade(ctx, in)
	if err != nil {
		return Job{}, err
	}

	p, d := &job.Plan{Kind: s.upgrade, Subject: "Mica to " + plan.Version, Locks: []string{model.LockSchema}}, record{Upgrade: &in}
	var obstacles []string
	for _, m := range plan.Machines {
		obstacles = append(obstacles, prefixed(m.Name, m.Obstacles)...)
		if m.Digest != "" {
			d.Machines = append(d.Machines, m.Machine)
			p.Add("prepare", m.Name)
		}
	}
	if len(d.Machines)+len(obstacles) == 0 {
		obstacles = []string{"no machine needs this package"}
	}

	if plan.Backup != "" {
		p.Add("begin-backup", "")
		p.Add("backup", "")
	}
	p.Add("save-state", "")
	for _, m := range d.Machines {
		p.Add("check", m.Name)
		p.Add(stepInstall, m.Name)
	}
	return s.begin(ctx, p, d, obstacles)
}

const stepInstall = "install"

func (s *Service) upgradeSteps() []step {
	return []step{
		{Name: "prepare", Title: "Preparing the package", Ask: s.prepare},
		{Name: "begin-backup", Title: "Backing up", Do: beginBackup},
		{Name: "backup", Title: "Backing up", Do: awaitBackup},
		{Name: "save-state", Title: "Saving the state", Ask: s.saveState, Do: logFinding},
		{Name: "check", Title: "Checking the cluster", Ask: s.checkRestart},
		{Name: stepInstall, Title: "Installing", Ask: s.install, Do: logFinding},
	}
}

func logFinding(d *record, r *job.Run) error {
	d.log("%s", r.Found)
	return nil
}

func (s *Service) prepare(ctx context.Context, d *record, at job.Place) (any, error) {
	m := d.machine(at.Target)
	return s.runTask(ctx, m, upkeep.Request{Job: at.Job, Task: upkeep.Prepare, Digest: m.Digest}, 0, "")
}

func beginBackup(_ *record, r *job.Run) error { return backup.MakeDue(r.Tx) }

func awaitBackup(d *record, r *job.Run) error {
	for b := range store.Backups.List(r) {
		switch {
		case b.Begun.Before(r.Job.Created) || b.Open():
		case b.State == model.BackupComplete:
			d.log("made the backup %s", b.ID)
			return nil
		default:
			return fmt.Errorf("the backup %s is %s: %.400s. Repair that, or add --state-only", b.ID, b.State, strings.Join(b.Missing, "; "))
		}
	}
	if p := backup.Plan(r); p == nil || !p.Enabled {
		return errors.New("backups were turned off")
	}
	return job.Wait("%s", backup.Plan(r).Trouble)
}

func (s *Service) saveState(ctx context.Context, _ *record, _ job.Place) (any, error) {
	place, err := s.SaveState(ctx)
	if err != nil {
		return nil, job.Trouble(answerLimit, "%v", err)
	}
	return "saved the state in " + place, nil
}

// checkRestart waits until a machine's Mica can be restarted, and the machines before it still work.
func (s *Service) checkRestart(_ context.Context, d *record, at job.Place) (any, error) {
	if d.Ending {
		return nil, errCanceled
	}
	v, m := s.DB.Stale(), d.machine(at.Target)
	for _, other := range d.Machines[:slices.Index(d.Machines, m)+1] {
		if why := s.sickness(v, other); why != "" {
			return nil, job.Trouble(silentLimit, "%s: %s", other.Name, why)
		}
	}
	if why := s.quorumObstacle(m.Server); why != "" {
		return nil, job.Trouble(silentLimit, "%s", why)
	}

	for b := range store.BootsByHost.All(v, m.Host) {
		if b.Phase < model.PhaseEnded && lifecycle.IncomingMigration(v, b.Instance) != nil {
			return nil, job.Wait("%s is migrating", b.Instance)
		}
	}
	return nil, nil
}

func (s *Service) install(ctx context.Context, d *record, at job.Place) (any, error) {
	m := d.machine(at.Target)
	in := upkeep.Request{Job: at.Job, Task: upkeep.Install, Digest: m.Digest, Healthy: s.sickness(s.DB.Stale(), m) == ""}
	_, err := s.runTask(ctx, m, in, silentLimit, "waiting for the new release")
	return m.Name + ": runs " + d.Upgrade.Packages[0].Version, err
}
