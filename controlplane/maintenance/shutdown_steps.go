package maintenance

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/upkeep"
)

// returnLimit is how long the other hosts may take to return after the first. They then count as failed.
const returnLimit = 10 * time.Minute

// reportLimit is how long a host that has returned may take to report that its guests have ended. The start order can only
// consider those instances afterwards. A host that has restarted its guests by itself never reports that.
const reportLimit = 15 * time.Second

// stepReturn is the last step of a shutdown, and the only step that can be canceled.
const stepReturn = "return"

// StepsBeforeServersStop is the number of a shutdown's steps that end while the servers still run.
const StepsBeforeServersStop = 5

func (s *Service) shutdownSteps() []step {
	isHost := func(m Machine) bool { return m.Server == "" }
	isServer := func(m Machine) bool { return m.Server != "" }
	return []step{
		{Name: "hold", Title: "Suspending recovery", Do: holdHosts, Undo: releaseHosts},
		{Name: "guests", Title: "Stopping the guests", Ask: s.stopOnAll(upkeep.StopGuests), Do: logGuests},
		{Name: "clients", Title: "Stopping the file systems", Ask: s.stopOnAll(upkeep.StopClients)},
		{Name: "ceph", Title: "Stopping Ceph", Ask: s.stopOnAll(upkeep.StopCeph)},
		{Name: "hosts", Title: "Turning the hosts off", Ask: s.powerOff(isHost)},
		{Name: "servers", Title: "Turning the servers off", Ask: s.powerOff(isServer)},
		{Name: stepReturn, Title: "Waiting for the hosts to return", Ask: s.askWhoReturned, Do: admitReturned},
	}
}

// awaited returns the machines that a shutdown expects to return.
func (d *record) awaited() []Machine { return slices.Concat(d.Machines, d.Shutdown.StillOff) }

func holdHosts(d *record, r *job.Run) error {
	for _, m := range d.awaited() {
		if err := lifecycle.MarkShutdown(r.Tx, m.Host, r.Job.ID); err != nil {
			return err
		}
	}
	return nil
}

func releaseHosts(d *record, r *job.Run) error {
	for _, m := range d.heldBy(r, r.Job.ID) {
		if err := lifecycle.MarkShutdown(r.Tx, m.Host, ""); err != nil {
			return err
		}
	}
	return nil
}

// heldBy returns the hosts for which a job still waits. A later shutdown takes them over.
func (d *record) heldBy(r store.Reader, id string) (held []Machine) {
	for _, m := range d.awaited() {
		if h := store.Hosts.Get(r, m.Host); h != nil && h.Shutdown == id {
			held = append(held, m)
		}
	}
	return held
}

// statuses has the machines that have answered, by name.
type statuses map[string]*upkeep.ShutdownStatus

// orderAll sends a stage to some machines. The stage zero only asks them.
func (s *Service) orderAll(ctx context.Context, d *record, id string, machines []Machine, stage upkeep.Stage) statuses {
	ctx, cancel := context.WithTimeout(ctx, shutdownAnswerLimit)
	defer cancel()

	left := d.Shutdown.End.Sub(s.DB.Stale().Now())
	replies := make([]upkeep.Reply, len(machines))
	var all sync.WaitGroup
	for n, m := range machines {
		order := &upkeep.ShutdownOrder{Stage: stage, Boot: d.Shutdown.Boots[m.Name], Within: d.Shutdown.Within, Left: left, Server: m.Server != ""}
		all.Go(func() {
			replies[n], _ = s.ask(ctx, m, upkeep.Request{Job: id, Shutdown: order}) // a silent machine keeps the limit by itself
		})
	}
	all.Wait()

	out := statuses{}
	for n, reply := range replies {
		if reply.Shutdown != nil {
			out[machines[n].Name] = reply.Shutdown
		}
	}
	return out
}

// stillDue returns the machines that answer, if the shutdown is still to be done. It is not if the limit has passed or a
// machine has booted again. The job gets here after the outage if the servers lost their quorum halfway.
func (s *Service) stillDue(ctx context.Context, d *record, id string) (answering []Machine, due bool) {
	if !s.DB.Stale().Now().Before(d.Shutdown.End) {
		return nil, false
	}

	answers := s.orderAll(ctx, d, id, d.Machines, 0)
	for _, m := range d.Machines {
		switch status := answers[m.Name]; {
		case status == nil:
		case status.Boot != d.Shutdown.Boots[m.Name]:
			return nil, false
		default:
			answering = append(answering, m)
		}
	}
	return answering, true
}

// stopOnAll returns the Ask of a step that runs a stage on all machines, until they have finished it or its time is up.
func (s *Service) stopOnAll(stage upkeep.Stage) func(context.Context, *record, job.Place) (any, error) {
	return func(ctx context.Context, d *record, at job.Place) (any, error) {
		machines, due := s.stillDue(ctx, d, at.Job)
		if !due {
			return statuses{}, nil
		}
		answers := s.orderAll(ctx, d, at.Job, machines, stage)

		// A silent host may still run guests that use the storage, so only that stage waits for it.
		if stage == upkeep.StopGuests {
			machines = d.Machines
		}
		var busy []string
		for _, m := range machines {
			if status := answers[m.Name]; status == nil || status.Finished < stage {
				busy = append(busy, m.Name)
			}
		}

		reserve := reserveAfter(stage, upkeep.TimetableFor(d.Shutdown.Within))
		if len(busy) > 0 && s.DB.Stale().Now().Before(d.Shutdown.End.Add(-reserve)) {
			return nil, job.Wait("waiting for %s", someOf(busy))
		}
		return answers, nil
	}
}

// reserveAfter returns how much of the limit must be left when a stage ends.
func reserveAfter(stage upkeep.Stage, table upkeep.Timetable) time.Duration {
	switch stage {
	case upkeep.StopGuests: // killing the last guests takes a moment, and the next stage needs time too
		return (table.Guests + table.Clients) / 2
	case upkeep.StopClients:
		return table.Clients
	}
	return table.Hosts
}

func logGuests(d *record, r *job.Run) error {
	for _, m := range d.Machines {
		switch status := r.Found.(statuses)[m.Name]; {
		case m.Host == "":
		case status == nil || status.Finished < upkeep.StopGuests:
			d.log("%s: has not confirmed that its guests have stopped", m.Name)
		case status.Guests != "":
			d.log("%s: %s", m.Name, status.Guests)
		}
	}
	return nil
}

// powerOff returns the Ask of a step that turns some machines off. It does not wait for them.
func (s *Service) powerOff(chosen func(Machine) bool) func(context.Context, *record, job.Place) (any, error) {
	return func(ctx context.Context, d *record, at job.Place) (any, error) {
		machines, _ := s.stillDue(ctx, d, at.Job)
		s.orderAll(ctx, d, at.Job, slices.DeleteFunc(machines, func(m Machine) bool { return !chosen(m) }), upkeep.PowerOff)
		return nil, nil
	}
}

func (s *Service) askWhoReturned(ctx context.Context, d *record, at job.Place) (any, error) {
	return s.orderAll(ctx, d, at.Job, d.awaited(), 0), nil
}

// A fate is what a machine's answer says about it after the last order.
type fate int

const (
	silent fate = iota
	turningOff
	stayedOn
	booted
)

func (d *shutdownRecord) fateOf(m Machine, answers statuses, now time.Time) fate {
	switch status := answers[m.Name]; {
	case status == nil:
		return silent
	case status.Boot != d.Boots[m.Name]:
		return booted
	case status.StayedOn, status.Finished == 0 && now.After(d.End): // the latter has never received an order
		return stayedOn
	}
	return turningOff
}

// admitReturned lets the hosts that have returned start their instances, and gives up on the others after returnLimit.
func admitReturned(d *record, r *job.Run) error {
	var missing []string
	for _, m := range d.heldBy(r, r.Job.ID) {
		if !d.noteReturn(r, m) {
			missing = append(missing, m.Name)
		} else if err := lifecycle.MarkShutdown(r.Tx, m.Host, ""); err != nil {
			return err
		}
	}
	if len(missing) == 0 {
		r.Again = false
		return nil
	}

	// A host may boot while the others are still turning off. The time must not run during the outage that follows.
	if d.Shutdown.FirstReturn.IsZero() && len(d.Shutdown.Seen) > 0 && !d.anyTurnsOff(r) {
		d.Shutdown.FirstReturn, r.Again = r.Now(), true
	}
	switch first := d.Shutdown.FirstReturn; {
	case r.Again: // waiting would discard the changes
		return nil
	case first.IsZero() || r.Now().Sub(first) < returnLimit:
		return job.Wait("waiting for %s", someOf(missing))
	}

	d.log("%s: not back %s after the first host, so no longer awaited", someOf(missing), units.FormatDuration(returnLimit))
	return releaseHosts(d, r)
}

// noteReturn records that a host is back, and reports whether it may start its instances now. It sets r.Again if the step has
// something to commit.
func (d *record) noteReturn(r *job.Run, m Machine) bool {
	fate := d.Shutdown.fateOf(m, r.Found.(statuses), r.Now())
	if fate != booted && fate != stayedOn {
		return false
	}

	if d.Shutdown.Seen == nil {
		d.Shutdown.Seen = map[string]time.Time{}
	}
	if d.Shutdown.Seen[m.Name].IsZero() {
		d.Shutdown.Seen[m.Name], r.Again = r.Now(), true
	}

	reported := store.Hosts.Get(r, m.Host).Up && liveGuests(r, m.Host) == 0
	switch {
	case fate == stayedOn:
		d.log("%s: was not turned off", m.Name)
	case reported || r.Now().Sub(d.Shutdown.Seen[m.Name]) >= reportLimit:
		d.log("%s: has returned", m.Name)
	default:
		return false
	}

	r.Again = true
	return true
}

func (d *record) anyTurnsOff(r *job.Run) bool {
	return slices.ContainsFunc(d.Machines, func(m Machine) bool {
		return d.Shutdown.fateOf(m, r.Found.(statuses), r.Now()) == turningOff
	})
}

// someOf lists the first few names.
func someOf(names []string) string {
	const shown = 5
	if len(names) <= shown {
		return strings.Join(names, ", ")
	}
	return strings.Join(names[:shown], ", ") + " and " + units.Count(len(names)-shown, "other")
}
