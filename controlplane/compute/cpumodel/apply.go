package cpumodel

import (
	"context"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Groups returns the choice for the stored hosts and settings.
func Groups(r store.Reader) []*Group {
	return Choose(slices.Collect(store.Hosts.List(r)), slices.Collect(store.CPUSettings.List(r)))
}

// outdated returns new rows for the hosts whose CPU model differs from the choice.
func outdated(r store.Reader) (rows []*model.Host) {
	hosts, groupOf := slices.Collect(store.Hosts.List(r)), map[string]*Group{}
	for _, g := range Choose(hosts, slices.Collect(store.CPUSettings.List(r))) {
		for _, h := range g.hosts {
			groupOf[h.ID] = g
		}
	}
	for _, h := range hosts {
		var m model.CPUModel
		var nested model.Words
		if g := groupOf[h.ID]; g != nil {
			m, nested = g.modelOn(h)
		}
		if h.CPUModel != m || h.CPUModelNested != nested {
			next := *h
			next.CPUModel, next.CPUModelNested = m, nested
			rows = append(rows, &next)
		}
	}
	return rows
}

// batch is the number of hosts that one update writes.
const batch = 500

// Apply writes the choice into the rows of up to 500 hosts. Loop writes the rest.
func Apply(tx *store.Tx) error {
	rows := outdated(tx)
	for _, h := range rows[:min(len(rows), batch)] {
		if err := store.Hosts.Put(tx, h); err != nil {
			return err
		}
	}
	return nil
}

// Loop keeps the hosts' CPU models up to date.
func Loop() reconcile.Loop {
	return reconcile.Loop{
		Name: "CPU model", Keys: reconcile.One, Hint: hint, Interval: time.Minute,
		Do: func(ctx context.Context, db store.DB, _ string, _ time.Time) (time.Duration, error) {
			if len(outdated(db.Stale())) == 0 {
				return 0, nil
			}
			return 100 * time.Millisecond, db.Update(ctx, store.Meta{Action: "ChooseCPUModels", Actor: "control"}, Apply)
		},
	}
}

func hint(_ store.View, w store.Write, hint func(string)) {
	type inputs struct {
		zone, accel, signature string
		processor              model.Processor
	}
	of := func(h *model.Host) inputs {
		if h == nil || !h.HasCPUModels() {
			return inputs{}
		}
		return inputs{h.Zone, h.Accel, h.CPU, h.Processor}
	}
	was, is, _ := store.Hosts.In(w)
	if _, _, setting := store.CPUSettings.In(w); setting || of(was) != of(is) {
		hint("all")
	}
}

// The names that Set accepts besides named models and model.CPUOfHost.
const (
	Automatic = "auto"    // lets Mica choose
	Current   = "current" // keeps the model that Mica has chosen, also when hosts are added or removed
)

// Set stores the operator's choice for a zone. An empty vendor means all vendors, and replaces the zone's other settings.
// It refuses a model that no host of the zone can run.
func Set(tx *store.Tx, zone, vendor, name string, features []string) error {
	if !tx.Knows(schema.CPUModels) {
		return store.ErrUpgrading
	}
	if len(features) > 0 && (name == Automatic || name == Current || name == model.CPUOfHost) {
		return apierr.New("InvalidParameterCombination", "features can be added only to a named CPU model, not to %q", name)
	}
	groups := slices.DeleteFunc(Groups(tx), func(g *Group) bool { return g.Zone != zone || (vendor != "" && g.Vendor != vendor) })
	old := slices.DeleteFunc(slices.Collect(store.CPUSettings.List(tx)), func(s *model.CPUSetting) bool {
		return s.Zone != zone || (vendor != "" && s.Vendor != vendor)
	})
	if len(groups) == 0 && (name != Automatic || len(old) == 0) {
		return apierr.New("InvalidParameterValue", "no x86-64 host with zone %q and vendor %q has reported its CPU models; "+
			"`mica host cpu-model list` shows the zones and vendors", zone, vendor)
	}
	rows, err := settingsFor(groups, model.CPUSetting{Zone: zone, Vendor: vendor, Name: name, Features: model.WordsOf(features)})
	if err != nil {
		return err
	}
	for _, s := range old {
		if err := store.CPUSettings.Delete(tx, s.ID); err != nil {
			return err
		}
	}
	for _, s := range slices.Backward(rows) { // of two groups with one vendor, the first has KVM and wins
		s.ID = model.CPUSettingID(s.Zone, s.Vendor)
		if err := store.CPUSettings.Put(tx, &s); err != nil {
			return err
		}
	}
	return Apply(tx)
}

// settingsFor returns the rows for a request.
func settingsFor(groups []*Group, s model.CPUSetting) (rows []model.CPUSetting, err error) {
	switch s.Name {
	case Automatic:
		if s.Vendor != "" { // it overrides a setting for all vendors
			rows = append(rows, s)
		}
		return rows, nil
	case model.CPUOfHost:
		return []model.CPUSetting{s}, nil
	case Current:
		for _, g := range groups {
			row := model.CPUSetting{Zone: g.Zone, Vendor: g.Vendor, Name: g.Model.Name, Features: g.Model.Features}
			if row.Name == "" {
				row.Name = model.CPUOfHost
			}
			rows = append(rows, row)
		}
		return rows, nil
	}
	s.Features = model.WordsOf(slices.Compact(slices.Sorted(slices.Values(s.Features.List())))) // a value may contain spaces
	for _, g := range groups {
		for _, h := range g.hosts {
			p := h.Processor
			p.NestedFeatures = "" // CPU options decide on those
			if s.Name != "" && p.Lacks(model.CPUModel{Vendor: p.Vendor, Name: s.Name, Features: s.Features}) == "" {
				return []model.CPUSetting{s}, nil
			}
		}
	}
	h := groups[0].hosts[0]
	if missing := s.Features.Without(h.Processor.Features); len(missing) > 0 && h.Processor.Models.Has(s.Name) {
		return nil, apierr.New("InvalidParameterValue", "no host in %s can run %s with these features: host %s lacks %.200q",
			s.Zone, s.Name, h.Name, model.NameSome(missing))
	}
	return nil, apierr.New("InvalidParameterValue", "no host in %s can run the CPU model %.64q; host %s runs %s",
		s.Zone, s.Name, h.Name, model.NameSome(h.Processor.Models.List()))
}
