package maintenance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/upkeep"
)

// Request asks for the maintenance of hosts.
type Request struct {
	Hosts  []string `json:"hosts,omitempty"` // names or IDs
	All    bool     `json:"all,omitempty"`
	Reboot bool     `json:"reboot,omitempty"`

	// AllowStop lets the job stop instances that cannot migrate, after they have had Notice.
	AllowStop bool          `json:"allow_stop,omitempty"`
	Notice    time.Duration `json:"notice,omitempty"`
}

// HostPlan says what maintenance does on one host.
type HostPlan struct {
	Machine
	Instances []lifecycle.Departure `json:"instances"`
	Hook      string                `json:"hook,omitempty"`
	Notes     []string              `json:"notes,omitempty"`
	Obstacles []string              `json:"obstacles,omitempty"`
}

// The limits of a request.
const (
	mostHosts     = 100
	longestNotice = 14 * 24 * time.Hour
)

// Plan returns what Maintain would do, host by host.
func (s *Service) Plan(ctx context.Context, in Request) ([]HostPlan, error) {
	v, err := s.DB.Read(ctx)
	if err != nil {
		return nil, err
	}
	hosts, err := in.find(v)
	if err := cmp.Or(err, mayBegin(v)); err != nil {
		return nil, err
	}
	return s.plan(ctx, in, hosts)
}

// Maintain starts a job.
func (s *Service) Maintain(ctx context.Context, in Request) (Job, error) {
	plans, err := s.Plan(ctx, in)
	if err != nil {
		return Job{}, err
	}

	p, d := &job.Plan{Kind: s.maintenance, Subject: plans[0].Name}, record{Maintain: &in}
	if len(plans) > 1 {
		p.Subject = units.Count(len(plans), "host")
	}
	var obstacles []string
	for _, h := range plans {
		d.Machines = append(d.Machines, h.Machine)
		for _, step := range s.hostSteps() {
			if in.Reboot || (step.Name != stepRecheck && step.Name != stepReboot) {
				p.Add(step.Name, h.Name)
			}
		}
		obstacles = append(obstacles, prefixed(h.Name, h.Obstacles)...)
	}
	return s.begin(ctx, p, d, obstacles)
}

func prefixed(name string, texts []string) (out []string) {
	for _, text := range texts {
		out = append(out, name+": "+text)
	}
	return out
}

func (in Request) find(r store.Reader) (hosts []*model.Host, _ error) {
	if in.All {
		hosts = slices.SortedFunc(store.Hosts.List(r), func(a, b *model.Host) int { return cmp.Compare(a.Name, b.Name) })
	}
	for _, name := range in.Hosts {
		h, err := lifecycle.FindHost(r, name)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(hosts, func(other *model.Host) bool { return other.ID == h.ID }) {
			hosts = append(hosts, h)
		}
	}

	switch {
	case len(hosts) == 0 || len(hosts) > mostHosts:
		return nil, apierr.New("InvalidParameterValue", "a job can maintain 1 to %d hosts, but this request has %d", mostHosts, len(hosts))
	case in.Notice < 0 || in.Notice > longestNotice:
		return nil, apierr.New("InvalidParameterValue", "the notice must be between 0 and 14 days")
	}
	return hosts, nil
}

// plan asks the hosts, and rehearses their drains in turn.
func (s *Service) plan(ctx context.Context, in Request, hosts []*model.Host) (plans []HostPlan, err error) {
	_, answers := s.surveyAll(ctx, hosts, upkeep.Request{})
	for n, h := range hosts {
		for server := range store.Servers.List(s.DB.Stale()) { // a separate process on the same machine
			if answers[n].Server == "" && copies.SameMachine(server, h) {
				answers[n].Server = server.ID
			}
		}
	}
	if in.All { // a host whose maintenance has failed is already empty, and the leader goes last to save elections
		rank := map[string]int{}
		for n, a := range answers {
			if !hosts[n].Maintenance.IsZero() {
				rank[a.Host] = -1
			} else if s.server(a.Server).Leader {
				rank[a.Host] = 1
			}
		}
		slices.SortStableFunc(answers, func(a, b answer) int { return rank[a.Host] - rank[b.Host] })
	}

	for _, a := range answers {
		p := HostPlan{Machine: a.Machine, Hook: a.Hook, Obstacles: s.obstacles(s.DB.Stale(), in, a)}
		if a.Hook == "" && a.err == nil {
			p.Notes = append(p.Notes, "It has no maintenance hook, so nothing is installed.")
		}
		if in.Reboot && s.onlyVoter(a.Server) {
			p.Notes = append(p.Notes, "The API and the web console pause while it reboots, because it is the only voting server.")
		}
		plans = append(plans, p)
	}
	_, err = store.Rehearse(s.DB.Stale(), func(tx *store.Tx) error {
		for n := range plans {
			if err := s.rehearse(ctx, tx, in, &plans[n]); err != nil {
				return err
			}
		}
		return nil
	})
	return plans, err
}

// obstacles lists why a host cannot be maintained now, apart from its instances.
func (s *Service) obstacles(r store.Reader, in Request, a answer) []string {
	h := store.Hosts.Get(r, a.Host)
	if a.err != nil || h == nil {
		return []string{cmp.Or(a.err, errRemoved).Error()}
	}

	all := []string{a.BadHook, s.quorumObstacle(a.Server)}
	switch {
	case h.Retiring:
		all = append(all, "it is being retired; uncordon it first")
	case in.Reboot:
		all = append(all, a.CannotReboot)
	}

	if in.Reboot && s.onlyVoter(a.Server) && store.Hosts.Len(r) > 1 && guardedGuests(r, "") > 0 {
		all = append(all, "it is the only voting server, so the other hosts would fence their recoverable instances while it reboots; "+
			"upgrade those hosts, add servers or a witness, or stop those instances")
	}
	if ceph := cephcluster.StatusOf(r); ceph.Member(h.ID).Essential && ceph.WhyNotStop(h.ID) != "" {
		all = append(all, ceph.WhyNotStop(h.ID))
	}
	for other := range store.HostsByZone.All(r, store.Key(h.Region, h.Zone)) {
		if other.ID != h.ID && !other.Up && !other.Cordoned {
			all = append(all, fmt.Sprintf("%s is down, so its capacity and its copies of data are missing; start it, or cordon it to go on without it", other.Name))
		}
	}
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

var errRemoved = errors.New("the host was removed")

// rehearse completes a host's plan, and leaves the transaction as the host's maintenance would leave the state.
func (s *Service) rehearse(ctx context.Context, tx *store.Tx, in Request, p *HostPlan) (err error) {
	h := store.Hosts.Get(tx, p.Host)
	if h == nil {
		return errRemoved
	}
	if err := lifecycle.BeginMaintenance(tx, h); err != nil {
		return err
	}
	if p.Instances, err = lifecycle.RehearseDrain(tx, h.ID, s.Placement); err != nil {
		return err
	}

	stops := slices.DeleteFunc(slices.Clone(p.Instances), func(d lifecycle.Departure) bool { return !d.Stops() })
	if len(stops) > 0 && !in.AllowStop {
		p.Obstacles = append(p.Obstacles, fmt.Sprintf("%s cannot migrate, such as %s; add --allow-stop to stop and restart such instances",
			units.Count(len(stops), "instance"), stops[0].Instance))
	}
	if what := unavailable(tx, p.Machine); in.Reboot && what != "" {
		p.Notes = append(p.Notes, "Unavailable while it reboots, because no other machine has a current copy: "+what+".")
	}

	for _, i := range lifecycle.StoppedForMaintenance(tx, h.ID) {
		p.Notes = append(p.Notes, fmt.Sprintf("It starts %s, which an earlier maintenance has stopped.", i.ID))
	}
	if keepsCordon(h) {
		p.Notes = append(p.Notes, "It stays cordoned, as it is now.")
	}

	return errors.Join(lifecycle.Cordon(tx, h.ID, false), s.rehearseRestarts(ctx, tx, p, stops), lifecycle.Cordon(tx, h.ID, keepsCordon(h)))
}

// rehearseRestarts finds the instances that would stay stopped, for example because of a quota. It leaves the transaction as it was.
func (s *Service) rehearseRestarts(ctx context.Context, tx *store.Tx, p *HostPlan, stops []lifecycle.Departure) error {
	before := tx.Savepoint()
	for _, d := range stops {
		i := store.Instances.Get(tx, d.Instance)
		ended := lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: model.PhaseReleased, Cause: model.EndAsked}
		if err := errors.Join(lifecycle.StopForMaintenance(tx, i, d.Why), lifecycle.ReportBoot(tx, p.Host, ended)); err != nil {
			return err
		}
	}

	for _, d := range stops {
		refusal, err := s.start(ctx, tx, store.Instances.Get(tx, d.Instance))
		switch {
		case err != nil:
			return err
		case apierr.Is(refusal, "InsufficientInstanceCapacity"): // the maintenance may cure the host
			p.Notes = append(p.Notes, fmt.Sprintf("%s may not start again: %v", d.Instance, refusal))
		case refusal != nil:
			p.Obstacles = append(p.Obstacles, fmt.Sprintf("%s would stay stopped, because account %s may not start it (%v); "+
				"change that, or accept it with `mica host drain`", d.Instance, d.Account, refusal))
		}
	}
	return tx.RollBack(before)
}

// keepsCordon reports whether the operator has cordoned a host, as opposed to an earlier maintenance that failed.
func keepsCordon(h *model.Host) bool { return h.Cordoned && h.Maintenance.IsZero() }

// unavailable counts the data that stays on a drained machine, and that no other machine can serve.
func unavailable(r store.Reader, m Machine) string {
	items := copies.Without(r, copies.Machine{Host: m.Host, Server: m.Server})
	if m.Server != "" && store.Servers.Len(r) == 0 {
		items = append(items, copies.OnSoleServer(r)...)
	}

	counts := map[copies.Kind]int{}
	for _, item := range items {
		if v := store.Volumes.Get(r, item.Volume); item.Instance == "" && (v == nil || lifecycle.DrainDestination(r, v) == "") {
			counts[item.Kind]++
		}
	}
	var parts []string
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, units.Count(counts[kind], string(kind)))
	}
	return strings.Join(parts, ", ")
}
