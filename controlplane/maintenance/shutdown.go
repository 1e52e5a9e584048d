package maintenance

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/upkeep"
)

// KindShutdown is the kind of the job that turns the whole cloud off.
const KindShutdown = "shutdown"

// The limits of ShutdownRequest.Within.
const (
	MinShutdown = 30 * time.Second
	MaxShutdown = time.Hour
)

// ShutdownRequest asks to turn the whole cloud off.
type ShutdownRequest struct {
	Within time.Duration `json:"within"`
}

// Check returns an error if the limit is out of range.
func (in ShutdownRequest) Check() error {
	if in.Within < MinShutdown || in.Within > MaxShutdown {
		return apierr.New("InvalidParameterValue", "the time limit must be between %s and %s",
			units.FormatDuration(MinShutdown), units.FormatDuration(MaxShutdown))
	}
	return nil
}

// ShutdownPlan says what a shutdown does. It has no obstacles, because the power may be about to fail.
type ShutdownPlan struct {
	// ForGuests is how long the guests get to shut down.
	ForGuests time.Duration     `json:"for_guests"`
	Machines  []ShutdownMachine `json:"machines"`
}

// ShutdownMachine is a machine in a ShutdownPlan.
type ShutdownMachine struct {
	Machine
	// Boot identifies the machine's current boot. A machine without one is left out.
	Boot   string   `json:"boot,omitempty"`
	Guests int      `json:"guests"`
	Notes  []string `json:"notes,omitempty"`
}

// shutdownRecord is the data of a shutdown.
type shutdownRecord struct {
	Within time.Duration `json:"within"`
	End    time.Time     `json:"end"`
	// Boots has the boot that is turned off, by the machine's name.
	Boots map[string]string `json:"boots"`
	// StillOff has the hosts that had not returned from an earlier shutdown. This job waits for them too.
	StillOff []Machine `json:"still_off,omitempty"`
	// Seen has the time at which each host first answered after its boot, by name.
	Seen map[string]time.Time `json:"seen,omitempty"`
	// FirstReturn is when the first host was seen again, and no machine was still turning off.
	FirstReturn time.Time `json:"first_return,omitzero"`
}

// shutdownAnswerLimit is short, so that a dead machine does not use up the others' time.
const shutdownAnswerLimit = 3 * time.Second

// PlanShutdown returns what Shutdown would do.
func (s *Service) PlanShutdown(ctx context.Context, in ShutdownRequest) (p ShutdownPlan, err error) {
	if err := in.Check(); err != nil {
		return p, err
	}
	v, err := s.DB.Read(ctx)
	if err != nil {
		return p, err
	}
	if !v.Knows(schema.Shutdown) {
		return p, store.ErrUpgrading
	}

	ctx, cancel := context.WithTimeout(ctx, shutdownAnswerLimit)
	defer cancel()
	servers, hosts := s.surveyAll(ctx, slices.Collect(store.Hosts.List(v)), upkeep.Request{Shutdown: &upkeep.ShutdownOrder{}})

	p.ForGuests = in.Within - upkeep.TimetableFor(in.Within).Guests
	names := map[string]bool{}
	for _, a := range slices.Concat(hosts, servers) {
		if a.Host == "" && slices.ContainsFunc(hosts, func(h answer) bool { return h.Server == a.Server }) {
			continue // it is the server of `mica up`
		}
		if names[a.Name] {
			a.Name += " (" + cmp.Or(a.Host, a.Server) + ")"
		}
		names[a.Name] = true
		p.Machines = append(p.Machines, planMachineShutdown(v, a))
	}
	slices.SortFunc(p.Machines, func(a, b ShutdownMachine) int { return cmp.Compare(a.Name, b.Name) })
	return p, nil
}

func planMachineShutdown(r store.Reader, a answer) ShutdownMachine {
	m := ShutdownMachine{Machine: a.Machine, Guests: liveGuests(r, a.Host)}
	switch {
	case a.err != nil:
		m.Notes = []string{"It is left out, because " + a.err.Error() + "."}
	case a.shutdown == nil:
		m.Notes = []string{"It is left out, because its release cannot shut down. Upgrade it."}
	case a.shutdown.CannotPowerOff != "":
		m.Boot, m.Notes = a.shutdown.Boot, []string{"It stays on, because " + a.shutdown.CannotPowerOff + "."}
	default:
		m.Boot = a.shutdown.Boot
	}
	return m
}

// liveGuests counts the guests that a host was told to run, and whose end it has not reported.
func liveGuests(r store.Reader, host string) (n int) {
	for b := range store.BootsByHost.All(r, host) {
		if b.Phase < model.PhaseEnded && !b.Waits() {
			n++
		}
	}
	return n
}

// Shutdown starts the job. If a shutdown is under way, it returns that job, because each machine's UPS may ask for one.
func (s *Service) Shutdown(ctx context.Context, in ShutdownRequest) (out Job, err error) {
	began := s.DB.Stale().Now()
	plan, err := s.PlanShutdown(ctx, in)
	if err != nil {
		return out, err
	}

	d := record{Generation: s.generation(), Shutdown: &shutdownRecord{Within: in.Within, End: began.Add(in.Within), Boots: map[string]string{}}}
	for _, m := range plan.Machines {
		if m.Boot != "" {
			d.Machines = append(d.Machines, m.Machine)
			d.Shutdown.Boots[m.Name] = m.Boot
		} else if h := store.Hosts.Get(s.DB.Stale(), m.Host); h != nil && h.Shutdown != "" {
			d.Shutdown.StillOff = append(d.Shutdown.StillOff, m.Machine)
		}
	}

	// The job takes no lock. A power failure does not wait for a maintenance, or for the end of an earlier shutdown.
	p := &job.Plan{Kind: s.shutdown, Subject: "the cloud", Data: d}
	for _, step := range s.shutdownSteps() {
		p.Steps = append(p.Steps, step.Name)
	}
	err = s.DB.Update(ctx, store.Meta{Action: "BeginOperatorJob", Actor: "operator"}, func(tx *store.Tx) (err error) {
		if j := s.shutdownUnderWay(tx, d.Shutdown); j != nil {
			out = s.view(j)
			return nil
		}
		out, err = s.beginIn(ctx, tx, p)
		return err
	})
	return out, err
}

// shutdownUnderWay returns a job that is still turning the same boots off as a new one would, or nil.
func (s *Service) shutdownUnderWay(r store.Reader, next *shutdownRecord) *model.Job {
	for j := range store.JobsByActive.All(r, s.Env.Operator) {
		var d record
		if j.Kind != KindShutdown || j.State != model.JobRunning || json.Unmarshal(j.Data, &d) != nil {
			continue
		}

		same := r.Now().Before(d.Shutdown.End)
		for name, boot := range next.Boots {
			same = same && d.Shutdown.Boots[name] == boot
		}
		if same {
			return j
		}
	}
	return nil
}
