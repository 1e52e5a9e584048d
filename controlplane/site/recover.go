package site

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/site/link"
	"github.com/micacloud/mica/controlplane/site/recovery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/sitecopy"
)

// This file plans and begins a recovery or a drill.

// Request asks for another site's instances.
type Request struct {
	// Key is the site's backup key or recovery key. Without it, the request accepts the move that the site offers.
	Key string `json:"key,omitempty"`
	Choice
	// Instances are names or IDs at the other site. Empty means all.
	Instances []string `json:"instances,omitempty"`
	// Account is a name or an ID. Empty means the operator's.
	Account string `json:"account,omitempty"`
	Region  string `json:"region,omitempty"`

	// These are explained in recovery.Options.
	Drill       bool `json:"drill,omitempty"`
	Stopped     bool `json:"stopped,omitempty"`
	Replace     bool `json:"replace,omitempty"`
	NewIdentity bool `json:"new_identity,omitempty"`

	DryRun bool `json:"dry_run,omitempty"`
}

// Plan is the preview of a recovery, a drill or a move. It is the result of doing the work in a transaction that is discarded.
type Plan struct {
	Site string `json:"site"`
	// Copy is the beginning of the copy's digest. Made is when its backup began, so all later changes are lost.
	Copy string    `json:"copy,omitempty"`
	Made time.Time `json:"made,omitzero"`
	// Move says that the instances still run at their site, and are stopped before their last changes are sent. Nothing is lost then.
	Move      bool      `json:"move,omitempty"`
	Instances []Planned `json:"instances"`
	// Omitted says what does not come along, apart from what each instance lists.
	Omitted  []string `json:"omitted,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
	// Job is the job that was begun. It is nil in a dry run.
	Job *Job `json:"job,omitempty"`
}

// Planned is one instance of a Plan.
type Planned struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	From    string `json:"from"` // the name of its account at its site
	Type    string `json:"type"`
	Address string `json:"address,omitempty"` // the private one
	DiskGiB int    `json:"disk_gib"`
	// Saved is when its disks were captured.
	Saved time.Time `json:"saved,omitzero"`
	recovery.Outcome
	Omitted []string `json:"omitted,omitempty"`
}

func plannedOf(i *recovery.Instance) Planned {
	p := Planned{ID: i.ID, Name: i.Name(), From: i.Account, Type: i.Type, Saved: i.Saved, Omitted: i.Omitted}
	if addresses := i.Interfaces[0].Addresses; len(addresses) > 0 {
		p.Address = addresses[0].String()
	}
	for _, disk := range i.Disks {
		p.DiskGiB += disk.SizeGiB
	}
	return p
}

// omittedWith returns what stays behind apart from the instances' own parts.
func omittedWith(d *recovery.Description, instances []*recovery.Instance) []string {
	omitted := slices.Clone(d.Omitted)
	for _, v := range d.VPCs {
		if !slices.ContainsFunc(instances, func(i *recovery.Instance) bool { return i.VPC == v.ID }) {
			continue
		}
		for _, what := range v.Omitted {
			omitted = append(omitted, fmt.Sprintf("in %s: %s", v.ID, what))
		}
	}
	return recovery.PrintableNotes(omitted)
}

// source is the copy that a request has selected.
type source struct {
	*openedCopy
	key     []byte
	offer   *link.Offer // nil for a backup
	skipped int         // newer backups that the key does not open
}

// Recover previews a recovery or a drill, and begins it unless the request is a dry run.
func (s *Service) Recover(ctx context.Context, name string, in Request) (*Plan, error) {
	m := s.of(name)
	m.expiring.Lock()
	defer m.expiring.Unlock()
	from, err := s.findSource(ctx, name, in)
	if err != nil {
		return nil, err
	}

	v := s.DB.Stale()
	site, err := find(v, name)
	if err != nil {
		return nil, err
	}
	options, err := s.optionsFor(v, site, from, in)
	if err != nil {
		return nil, err
	}
	chosen, err := choose(from.description, in.Instances)
	if err != nil {
		return nil, err
	}

	plan := &Plan{Site: name, Copy: from.root.Short(), Made: from.made, Move: from.offer != nil, Omitted: omittedWith(from.description, chosen)}
	if err := s.rehearse(ctx, v, site, from, options, chosen, plan); err != nil {
		return nil, err
	}
	plan.Warnings = warningsFor(v, site, from, in)
	if in.DryRun {
		return plan, nil
	}
	return plan, s.beginRecovery(ctx, from, options, plan, len(in.Instances) > 0)
}

// findSource opens the backup or the offer that a request selects.
func (s *Service) findSource(ctx context.Context, name string, in Request) (*source, error) {
	site, err := find(s.DB.Stale(), name)
	if err != nil {
		return nil, err
	}
	if in.Key == "" {
		return s.findOffer(ctx, site, in)
	}

	key, err := link.ParseRecoveryKey(in.Key)
	if err != nil {
		return nil, invalid("%v", err)
	}
	if !site.Invited {
		return nil, conflict("this cloud keeps no backups of %s; to bring instances from there, run `mica site move` at that site", name)
	}
	opened, skipped, err := s.openBackup(ctx, site, in.Choice, key[:])
	return &source{openedCopy: opened, key: key[:], skipped: skipped}, err
}

// findOffer opens the copy of the move that a site offers.
func (s *Service) findOffer(ctx context.Context, site *model.Site, in Request) (*source, error) {
	if in.Drill || in.Choice != (Choice{}) {
		return nil, invalid("a drill and an earlier copy need the site's key; give it with --key")
	}
	_ = s.exchange(ctx, site.Name) // the offer may be newer than the last exchange; a link that is down fails below
	site, err := find(s.DB.Stale(), site.Name)
	if err != nil {
		return nil, err
	}
	offer := heard(site).Offer
	switch {
	case offer == nil:
		return nil, invalid("%s offers no move; to recover from its backups, give its backup key with --key", site.Name)
	case len(in.Instances) > 0:
		return nil, invalid("%s has chosen the instances of its move; name none here", site.Name)
	case s.answerTo(s.DB.Stale(), site) != nil:
		return nil, conflict("this move was already accepted; `mica site show %s` shows its job", site.Name)
	}

	if err := s.ensureStore(ctx, site); err != nil {
		return nil, err
	}
	var from sitecopy.Source = s.clientOf(site)
	if site.Invited {
		from = s.storeOf(site)
	}
	opened, err := open(ctx, from, offer.Root, offer.Key)
	if err != nil {
		return nil, conflict("the move cannot be read: %s", recovery.Printable(err.Error()))
	}
	return &source{openedCopy: opened, key: offer.Key, offer: offer}, nil
}

func (s *Service) optionsFor(v store.View, site *model.Site, from *source, in Request) (o recovery.Options, err error) {
	if in.Region != "" && !slices.Contains(s.Regions, in.Region) {
		return o, invalid("this cloud has no region %q; its regions are %s", in.Region, strings.Join(s.Regions, ", "))
	}
	if in.Drill && (in.Stopped || in.Replace) {
		return o, invalid("a drill starts every instance, and replaces none")
	}
	o = recovery.Options{
		Site: site.Name, Account: s.Env.Operator, Region: in.Region, DefaultRegion: s.Regions[0],
		Repository: sitecopy.RepositoryID(site.Name, from.root), Host: site.Host,
		Drill: in.Drill, Stopped: in.Stopped, Replace: in.Replace, NewIdentity: in.NewIdentity,
	}
	if in.Account == "" {
		return o, nil
	}

	for a := range store.Accounts.List(v) {
		if a.ID == in.Account || a.Name == in.Account {
			o.Account = a.ID
			return o, nil
		}
	}
	return o, invalid("the account %q does not exist; `mica account add` creates one", in.Account)
}

// choose returns the instances with some names or IDs, or all, in the description's order. A name can match several instances.
func choose(d *recovery.Description, wanted []string) (chosen []*recovery.Instance, err error) {
	found := map[string]bool{}
	for n := range d.Instances {
		i := &d.Instances[n]
		if len(wanted) == 0 || slices.Contains(wanted, i.ID) || slices.Contains(wanted, i.Name()) {
			chosen = append(chosen, i)
			found[i.ID], found[i.Name()] = true, true
		}
	}

	for _, name := range wanted {
		if !found[name] {
			return nil, invalid("the copy has no instance with the name or ID %q; a dry run without names lists them", name)
		}
	}
	if len(chosen) == 0 {
		return nil, conflict("the copy has no instances")
	}
	return chosen, nil
}

// rehearse fills in what would happen to each instance. A drill is judged like the recovery that it stands for, so that a
// quota which would stop that recovery also fails the drill.
func (s *Service) rehearse(ctx context.Context, v store.View, site *model.Site, from *source, o recovery.Options, chosen []*recovery.Instance, plan *Plan) error {
	var damage map[string]string
	if from.offer == nil {
		var ids []string
		for _, i := range chosen {
			ids = append(ids, i.ID)
		}
		var err error
		if damage, err = s.checkDisks(ctx, site, from.openedCopy, ids); err != nil {
			return conflict("the copies of %s cannot be read: %v", site.Name, err)
		}
	}
	isDrill := o.Drill
	if isDrill {
		o.Drill, o.Replace = false, true
	}

	_, err := store.Rehearse(v, func(tx *store.Tx) error {
		r := s.receiver(ctx, tx, site, o, from.description)
		for _, i := range chosen {
			p := plannedOf(i)
			outcome, err := rehearseOne(r, i, damage[i.ID])
			if err != nil {
				return err
			}
			if isDrill && outcome.Action != recovery.Refused {
				outcome = recovery.Outcome{Action: recovery.Launch, Runs: true, Notes: outcome.Notes}
			}
			if from.offer != nil && outcome.Action == recovery.Existing {
				outcome.Action, outcome.Error = recovery.Refused, "it was already recovered as "+outcome.Instance+"; terminate that instance first"
			}
			p.Outcome = outcome
			plan.Instances = append(plan.Instances, p)
		}
		return nil
	})
	return err
}

// rehearseOne recovers an instance in a discarded transaction. The IDs that it creates mean nothing afterwards.
func rehearseOne(r *recovery.Receiver, i *recovery.Instance, damage string) (recovery.Outcome, error) {
	if damage != "" {
		return recovery.Outcome{Action: recovery.Refused, Error: damage}, nil
	}
	out, err := r.Recover(i)
	if err == nil && out.Action == recovery.Replace {
		if err := r.Overwrite(i, out.Instance); err != nil {
			out = recovery.Outcome{Action: recovery.Refused, Error: recovery.Reason(err)}
		}
	}

	out.Kept = nil
	if out.Action == recovery.Launch {
		out.Instance = ""
	}
	return out, err
}

func (s *Service) receiver(ctx context.Context, tx *store.Tx, site *model.Site, o recovery.Options, d *recovery.Description) *recovery.Receiver {
	return &recovery.Receiver{Options: o, Context: ctx, Tx: tx, Env: s.Env, Description: d, Away: awayAt(site)}
}

func warningsFor(v store.View, site *model.Site, from *source, in Request) (warnings []string) {
	if from.skipped > 0 {
		warnings = append(warnings, "the key does not open the "+units.Count(from.skipped, "newer backup")+", or they are damaged")
	}

	// Contact is written only now and then.
	if from.offer == nil && !in.Drill && v.Now().Sub(site.Contact) < contactStep+2*newsEvery {
		warnings = append(warnings, site.Name+" was in contact a few minutes ago, so its instances may still run; "+
			"`mica site move` there loses nothing, and stops them first")
	}
	return warnings
}

// beginRecovery starts the job of a plan. A recovery leaves out the instances that cannot come. A move needs them all, because
// nothing is lost by waiting.
func (s *Service) beginRecovery(ctx context.Context, from *source, o recovery.Options, plan *Plan, partial bool) error {
	d := record{Root: from.root, Made: from.made, Options: o, Partial: partial, Answers: ptr.Val(from.offer).Move}
	for _, p := range plan.Instances {
		r := Result{ID: p.ID, Name: p.Name, Stage: stageLaunch}
		if p.Action == recovery.Refused {
			r.Outcome, r.Stage = p.Outcome, ""
		}
		d.Results = append(d.Results, r)
	}

	// A drill in which everything fails is still a result.
	refused := slices.IndexFunc(d.Results, func(r Result) bool { return r.Error != "" })
	if refused >= 0 && !o.Drill && (from.offer != nil || d.failures() == len(d.Results)) {
		return conflict("nothing was changed, because %s cannot come here: %s", d.Results[refused].Name, d.Results[refused].Error)
	}

	kind, steps := s.recovery, recoveryPlan
	if o.Drill {
		kind, steps = s.drill, drillPlan
	}
	if from.offer != nil {
		d.Root, steps = sitecopy.Digest{}, acceptPlan
	}
	return s.update(ctx, "BeginSiteRecovery", func(tx *store.Tx) error {
		j, err := s.begin(ctx, tx, kind, o.Site, steps, d)
		if err != nil {
			return err
		}
		plan.Job = &j
		return edit(tx, o.Site, func(site *model.Site) { site.RecoveryKey = from.key })
	})
}
