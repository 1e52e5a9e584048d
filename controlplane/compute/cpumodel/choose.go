// Package cpumodel chooses the CPU that new guests get, so that they can migrate between the hosts of their zone.
//
// Hosts are grouped by zone, acceleration and vendor, because a guest cannot migrate across any of them. While the hosts
// of a group are identical, guests get the host's own processor. Otherwise they get the best named model that all hosts
// can run, with every further feature that all hosts have. This is how libvirt computes a baseline, but it needs no
// libvirt on the servers. The operator's CPUSetting overrides the choice.
package cpumodel

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Group is the choice for the hosts of one zone, acceleration and vendor.
type Group struct {
	Zone, Accel, Vendor string
	Hosts               []string       // names
	Model               model.CPUModel // zero: each host's own processor
	Setting             bool           // the operator chose it
	Reason              string
	Notes               []Note

	nested  model.Words // that all members with nested virtualization have
	hosts   []*model.Host
	members map[string]bool // IDs of the hosts whose guests get Model
}

// Note says how some hosts limit a group, or why they are left out of it.
type Note struct {
	Hosts   []string // names
	Text    string   // a sentence that names the hosts
	Warning bool     // guests may fail to migrate, or to run some programs
}

// Choose returns the groups of the hosts that have reported their processor, sorted by zone. The hosts must be in a
// stable order.
func Choose(hosts []*model.Host, settings []*model.CPUSetting) []*Group {
	groups := map[[4]string]*Group{}
	for _, h := range hosts {
		if !h.HasCPUModels() {
			continue
		}
		key := [4]string{h.Zone, h.Accel, h.Processor.Vendor, h.Arch}
		if groups[key] == nil {
			groups[key] = &Group{Zone: h.Zone, Accel: h.Accel, Vendor: h.Processor.Vendor}
		}
		groups[key].hosts = append(groups[key].hosts, h)
	}
	var out []*Group
	for _, key := range slices.SortedFunc(maps.Keys(groups), func(a, b [4]string) int { return slices.Compare(a[:], b[:]) }) {
		g := groups[key]
		g.Hosts = names(g.hosts)
		if s := settingFor(g, settings); s != nil && s.Name != Automatic {
			g.follow(s)
		} else {
			g.automatic()
		}
		out = append(out, g)
	}
	return out
}

// settingFor returns the setting for the group's vendor, or else the setting for all vendors.
func settingFor(g *Group, settings []*model.CPUSetting) *model.CPUSetting {
	for _, vendor := range []string{g.Vendor, ""} {
		if i := slices.IndexFunc(settings, func(s *model.CPUSetting) bool { return s.Zone == g.Zone && s.Vendor == vendor }); i >= 0 {
			return settings[i]
		}
	}
	return nil
}

// follow applies the operator's setting. A host that cannot run the model gives guests its own processor.
func (g *Group) follow(s *model.CPUSetting) {
	g.Setting, g.Reason = true, "set by the operator"
	if s.Name == model.CPUOfHost {
		if len(kindsOf(g.hosts)) > 1 {
			g.Reason += "; guests migrate only between identical hosts"
		}
		return
	}
	m := model.CPUModel{Vendor: g.Vendor, Name: s.Name, Features: s.Features}
	var able []kind
	for _, k := range kindsOf(g.hosts) {
		if lacks := k.processor().Lacks(m); lacks != "" {
			g.note(k, true, "cannot run %s: the processor %s. Guests there get the host's own processor.", s.Name, lacks)
		} else {
			able = append(able, k)
		}
	}
	g.use(m, able)
}

func (g *Group) automatic() {
	kinds := kindsOf(g.hosts)
	if strong := slices.DeleteFunc(slices.Clone(kinds), func(k kind) bool { return k.weakness() != "" }); len(strong) > 0 {
		for _, k := range kinds {
			if why := k.weakness(); why != "" {
				g.note(k, true, "is left out of the common model: the processor %s. Guests cannot migrate between it and the other hosts.", why)
			}
		}
		kinds = strong
	}
	if len(kinds) == 1 {
		g.Reason = "all hosts have the same processor"
		if len(g.Notes) > 0 {
			g.Reason = "the hosts that are not left out have the same processor"
		}
		return
	}
	models := common(kinds, func(p model.Processor) model.Words { return p.Models }).List()
	if len(models) == 0 {
		g.Reason = "the hosts have no CPU model in common"
		g.Notes = append(g.Notes, Note{Hosts: g.Hosts, Warning: true,
			Text: "The hosts have no CPU model in common, so guests migrate only between identical hosts."})
		return
	}
	features := common(kinds, func(p model.Processor) model.Words { return p.Features })
	g.use(model.CPUModel{Vendor: g.Vendor, Name: models[0], Features: features}, kinds)
	g.Reason = fmt.Sprintf("the hosts have %d different processors", len(kinds))
	g.noteLimits(kinds)
}

// use gives a model to the guests of some hosts.
func (g *Group) use(m model.CPUModel, kinds []kind) {
	g.Model, g.members = m, map[string]bool{}
	for _, h := range slices.Concat(kinds...) {
		g.members[h.ID] = true
	}
	nesting := slices.DeleteFunc(slices.Clone(kinds), func(k kind) bool { return k.processor().NestedFeatures == "" })
	g.nested = common(nesting, func(p model.Processor) model.Words { return p.NestedFeatures })
}

// noteLimits names the hosts that lack features of the best host. It is a warning if guests lose an x86-64 level.
func (g *Group) noteLimits(kinds []kind) {
	best := slices.MaxFunc(kinds, func(a, b kind) int {
		fa, fb := a.processor().Features, b.processor().Features
		return cmp.Or(fa.X86Level()-fb.X86Level(), len(fa.List())-len(fb.List()))
	})
	top := best.processor().Features
	for _, k := range kinds {
		has := k.processor().Features
		lacks := top.Without(has)
		slices.SortStableFunc(lacks, func(a, b string) int { return levelOf(a) - levelOf(b) }) // the best known first
		switch {
		case has.X86Level() < top.X86Level():
			g.note(k, true, "limits guests to x86-64-v%d, while %s has x86-64-v%d. It lacks %s.",
				has.X86Level(), best[0].Name, top.X86Level(), model.NameSome(lacks))
		case len(lacks) > 0:
			g.note(k, false, "lacks %s, so guests on %s do not get them either.", model.NameSome(lacks), best[0].Name)
		}
	}
}

// note adds a sentence whose subject is the hosts of a kind.
func (g *Group) note(k kind, warning bool, format string, args ...any) {
	subject := "Host " + k[0].Name
	if len(k) > 1 {
		subject = "Each of the hosts " + model.NameSome(names(k))
	}
	g.Notes = append(g.Notes, Note{Hosts: names(k), Warning: warning, Text: subject + " " + fmt.Sprintf(format, args...)})
}

// modelOn returns the values of a host's CPUModel and CPUModelNested.
func (g *Group) modelOn(h *model.Host) (model.CPUModel, model.Words) {
	switch {
	case !g.members[h.ID]:
		return model.CPUModel{}, ""
	case h.Processor.NestedFeatures == "":
		return g.Model, ""
	}
	return g.Model, g.nested
}

// kind is a list of hosts that give guests the same processor. It is never empty.
type kind []*model.Host

func (k kind) processor() model.Processor { return k[0].Processor }

// kindsOf groups hosts by their processor. Hosts of one family, model and stepping differ if their microcode, kernel or
// QEMU gives them different features.
func kindsOf(hosts []*model.Host) (out []kind) {
	type identity struct {
		signature string
		features  model.Words
	}
	index := map[identity]int{}
	for _, h := range hosts {
		id := identity{h.CPU, h.Processor.Features}
		if _, ok := index[id]; !ok {
			index[id], out = len(out), append(out, nil)
		}
		out[index[id]] = append(out[index[id]], h)
	}
	return out
}

// weakness says why the hosts must not define the model of better hosts, or returns "". Several distributions do not boot
// below x86-64-v2, and a host that runs only QEMU's generic models is usually a virtual machine itself.
func (k kind) weakness() string {
	p := k.processor()
	switch {
	case p.Features.X86Level() < 2:
		return "lacks " + model.NameSome(model.X86Levels[0].Without(p.Features)) + " of x86-64-v2"
	case len(p.Models.Without("qemu64 kvm64 qemu64-v1 kvm64-v1")) == 0:
		return "runs only generic models such as qemu64"
	}
	return ""
}

// common returns the names that all hosts have in one list of their processor, in the first host's order.
func common(kinds []kind, list func(model.Processor) model.Words) model.Words {
	var out model.Words
	seen := map[model.Words]bool{} // most hosts have the same list
	for _, h := range slices.Concat(kinds...) {
		has := list(h.Processor)
		if len(seen) == 0 {
			out = has
		} else if !seen[has] {
			out = model.WordsOf(slices.DeleteFunc(out.List(), func(name string) bool { return !has.Has(name) }))
		}
		seen[has] = true
	}
	return out
}

func names(hosts []*model.Host) (out []string) {
	for _, h := range hosts {
		out = append(out, h.Name)
	}
	slices.SortFunc(out, strings.Compare)
	return out
}

// levelOf returns the level that adds a feature, or 5 if no level does.
func levelOf(feature string) int {
	if i := slices.IndexFunc(model.X86Levels, func(w model.Words) bool { return w.Has(feature) }); i >= 0 {
		return i + 2
	}
	return len(model.X86Levels) + 2
}
