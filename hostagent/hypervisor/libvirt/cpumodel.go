package libvirt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

var _ hypervisor.CPUModeler = (*Driver)(nil)

// topologyFeatures are CPU features that depend only on a guest's numbers of cores and threads. They are left out when
// CPU models are built or compared.
var topologyFeatures = append([]string{"topoext"}, derivedFeatures...)

// namedCPU returns the CPU element of a guest with a named CPU model, such as EPYC.
//
// libvirt's check that the host can provide the model is turned off. It uses libvirt's definitions of the models, which
// demand features that QEMU's definitions lack, such as "monitor" in EPYC. After the start, libvirt records the
// features that the guest really got, and a migration requests those on the next host.
func namedCPU(spec hypervisor.Spec) *libvirtxml.DomainCPU {
	c := customCPU(spec.CPUModel.Name)
	c.Check = "none"
	for _, name := range spec.CPUModel.Features {
		if !slices.Contains(topologyFeatures, name) && (spec.Nests() || !hypervisor.IsNestedFeature(name)) {
			c.Features = append(c.Features, libvirtxml.DomainCPUFeature{Policy: "require", Name: name})
		}
	}
	return c
}

// customCPU returns a CPU element for exactly this model. Fallback "forbid" prevents libvirt from substituting a
// similar model.
func customCPU(model string) *libvirtxml.DomainCPU {
	return &libvirtxml.DomainCPU{Mode: "custom", Match: "exact", Model: &libvirtxml.DomainCPUModel{Fallback: "forbid", Value: model}}
}

// hasNamedModel reports whether c names a CPU model, such as EPYC, instead of giving the guest the host's processor.
func hasNamedModel(c *libvirtxml.DomainCPU) bool {
	return c != nil && c.Mode == "custom" && c.Model != nil
}

// requiredFeatures returns the sorted names of the features that a CPU requires, without topologyFeatures.
func requiredFeatures(c *libvirtxml.DomainCPU) (names []string) {
	for _, f := range c.Features {
		if f.Policy == "require" && !slices.Contains(topologyFeatures, f.Name) {
			names = append(names, f.Name)
		}
	}
	slices.Sort(names)
	return names
}

// cpuQuery asks libvirt about the x86-64 processors that one QEMU can provide.
type cpuQuery struct {
	l *golibvirt.Libvirt
	// These select the QEMU: its path, its architecture, its machine type (chipset), and "kvm" or "qemu" (emulation).
	emulator, arch, machine, virtType golibvirt.OptString
}

// cpuQuery returns a query about this host's QEMU. virtType is "kvm", or "qemu" for emulation.
func (d *Driver) cpuQuery(l *golibvirt.Libvirt, virtType string) cpuQuery {
	q := cpuQuery{l: l, arch: []string{cpuarch.X86.QEMU()}, machine: []string{cpuarch.X86.Machine()}, virtType: []string{virtType}}
	if d.opt.Host.Emulator != "" {
		q.emulator = []string{d.opt.Host.Emulator}
	}
	return q
}

// capabilities returns the host's processor, and the named models that the host can run.
func (q cpuQuery) capabilities() (*libvirtxml.DomainCPU, []libvirtxml.DomainCapsCPUModel, error) {
	text, err := q.l.ConnectGetDomainCapabilities(q.emulator, q.arch, q.machine, q.virtType, 0)
	if err != nil {
		return nil, nil, err
	}
	return parseCPUCapabilities(text)
}

// parseCPUCapabilities returns the host's processor and the named models that the host can run, from libvirt's XML
// about what guests can have (its domain capabilities). There, the mode "host-model" describes the host's processor,
// and the mode "custom" lists the named models.
func parseCPUCapabilities(text string) (own *libvirtxml.DomainCPU, usable []libvirtxml.DomainCapsCPUModel, err error) {
	caps := libvirtxml.DomainCaps{CPU: &libvirtxml.DomainCapsCPU{}}
	if err := caps.Unmarshal(text); err != nil {
		return nil, nil, err
	}

	for _, mode := range caps.CPU.Modes {
		switch {
		case mode.Name == "custom":
			usable = slices.DeleteFunc(mode.Models, func(m libvirtxml.DomainCapsCPUModel) bool { return m.Usable != "yes" })
		case mode.Name == "host-model" && len(mode.Models) == 1:
			own = customCPU(mode.Models[0].Name)
			own.Vendor = mode.Vendor
			for _, f := range mode.Features {
				own.Features = append(own.Features, libvirtxml.DomainCPUFeature(f))
			}
		}
	}

	if own == nil {
		return nil, nil, errors.New("libvirt's domain capabilities do not describe the host's processor")
	}
	return own, usable, nil
}

// expand returns c with all features of its model listed explicitly, except those that block migration. It uses
// libvirt's baseline call, which lists the features that several CPUs have in common, and so for one CPU lists them
// all.
func (q cpuQuery) expand(c *libvirtxml.DomainCPU) (*libvirtxml.DomainCPU, error) {
	text, err := c.Marshal()
	if err != nil {
		return nil, err
	}

	const flags = golibvirt.ConnectBaselineCPUExpandFeatures | golibvirt.ConnectBaselineCPUMigratable
	if text, err = q.l.ConnectBaselineHypervisorCPU(q.emulator, q.arch, q.machine, q.virtType, []string{text}, uint32(flags)); err != nil {
		return nil, err
	}
	out := new(libvirtxml.DomainCPU)
	return out, out.Unmarshal(text)
}

// hostProcessor returns the host's processor, with all of its features listed.
func (q cpuQuery) hostProcessor() (*libvirtxml.DomainCPU, error) {
	own, _, err := q.capabilities()
	if err != nil {
		return nil, err
	}
	return q.expand(own)
}

// hasFeatures reports whether this host's processor has all features of cpu, which is the XML of another host's
// processor.
func (q cpuQuery) hasFeatures(cpu string) bool {
	var theirs libvirtxml.DomainCPU
	own, err := q.hostProcessor()
	if err != nil || theirs.Unmarshal(cpu) != nil {
		return false
	}
	has := requiredFeatures(own)
	return !slices.ContainsFunc(requiredFeatures(&theirs), func(name string) bool { return !slices.Contains(has, name) })
}

// Processor implements hypervisor.CPUModeler: it returns the CPU models and features that this host can give to guests.
// arm64 has no CPU models, because a KVM guest there always sees the host's processor.
func (d *Driver) Processor(ctx context.Context, a hypervisor.Accel) (hypervisor.Processor, error) {
	if d.opt.Host.Arch == cpuarch.ARM64 {
		return hypervisor.Processor{}, nil
	}

	s, err := d.openSession(ctx) // libvirt may have to start QEMU to answer, which is slow
	if err != nil {
		return hypervisor.Processor{}, err
	}
	defer s.conn.Close()

	var out hypervisor.Processor
	err = s.callWithTimeout(ctx, d.opt.StartLimit, func(l *golibvirt.Libvirt) error {
		q := d.cpuQuery(l, virtType(a))
		own, usable, err := q.capabilities()
		if err == nil {
			out, err = describeProcessor(own, usable, q.expand)
		}
		return err
	})
	if err != nil {
		return hypervisor.Processor{}, fmt.Errorf("read the host's CPU models: %w", err)
	}
	return out, nil
}

// describeProcessor lists the features of own, the host's processor, and ranks the usable 64-bit models: those of the
// host's vendor first, and then those with the most features. expand spells out all features of a CPU.
func describeProcessor(own *libvirtxml.DomainCPU, usable []libvirtxml.DomainCapsCPUModel,
	expand func(*libvirtxml.DomainCPU) (*libvirtxml.DomainCPU, error),
) (hypervisor.Processor, error) {
	out := hypervisor.Processor{Vendor: own.Vendor}
	all, err := expand(own)
	if err != nil {
		return out, err
	}

	for _, name := range requiredFeatures(all) {
		if hypervisor.IsNestedFeature(name) {
			out.NestedFeatures = append(out.NestedFeatures, name)
		} else {
			out.Features = append(out.Features, name)
		}
	}

	rank := map[string]int{}
	for _, m := range usable {
		c, err := expand(customCPU(m.Name))
		if _, refused := errors.AsType[golibvirt.Error](err); refused { // QEMU has the model, and libvirt cannot describe it
			continue
		} else if err != nil {
			return out, err
		}
		if features := requiredFeatures(c); slices.Contains(features, "lm") { // "lm" is long mode, so this is a 64-bit model
			const ownVendor = 10_000 // more than any number of features
			rank[m.Name] = len(features)
			if m.Vendor == own.Vendor {
				rank[m.Name] += ownVendor
			}
			out.Models = append(out.Models, m.Name)
		}
	}

	slices.SortFunc(out.Models, func(a, b string) int { return cmp.Or(rank[b]-rank[a], strings.Compare(a, b)) })
	return out, nil
}

// liveDomain returns the definition of a running guest. If the guest has a named CPU model, the definition lists the
// features that the guest really got.
func liveDomain(l *golibvirt.Libvirt, dom golibvirt.Domain) (*libvirtxml.Domain, error) {
	text, err := l.DomainGetXMLDesc(dom, 0)
	if err != nil {
		return nil, err
	}
	def := new(libvirtxml.Domain)
	return def, def.Unmarshal(text)
}

// guestCPU returns XML that describes the processor that a running guest sees, for compareCPU on another host. It is
// empty on arm64, where libvirt cannot compare features.
func (d *Driver) guestCPU(l *golibvirt.Libvirt, dom golibvirt.Domain) (string, error) {
	if d.opt.Host.Arch == cpuarch.ARM64 {
		return "", nil
	}

	def, err := liveDomain(l, dom)
	if err != nil || def.CPU == nil {
		return "", err
	}
	if hasNamedModel(def.CPU) {
		return comparableCPUXML(def.CPU)
	}

	// The guest has the host's processor, so describe that.
	own, err := d.cpuQuery(l, def.Type).hostProcessor()
	if err != nil {
		return "", err
	}

	nests := !slices.Contains(def.CPU.Features, libvirtxml.DomainCPUFeature{Policy: "disable", Name: "svm"})
	for i, f := range own.Features {
		if !nests && hypervisor.IsNestedFeature(f.Name) {
			own.Features[i].Policy = "disable"
		}
	}
	return comparableCPUXML(own)
}

// comparableCPUXML returns the XML of a CPU's model and features, with topologyFeatures disabled.
func comparableCPUXML(c *libvirtxml.DomainCPU) (string, error) {
	out := customCPU(c.Model.Value)
	out.Features = slices.Clone(c.Features)
	for i, f := range out.Features {
		if slices.Contains(topologyFeatures, f.Name) {
			out.Features[i].Policy = "disable"
		}
	}
	return out.Marshal()
}

// compareCPU has libvirt compare cpu, the XML of a guest's processor, with what this host can provide. It fails with
// hypervisor.ErrCPU, and names the missing features, if the guest would lose any.
func (d *Driver) compareCPU(ctx context.Context, spec hypervisor.Spec, cpu string) error {
	if cpu == "" {
		return nil
	}

	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		q := d.cpuQuery(l, virtType(spec.Accel))
		_, err := l.ConnectCompareHypervisorCPU(q.emulator, q.arch, q.machine, q.virtType, cpu, uint32(golibvirt.ConnectCompareCPUFailIncompatible))
		// If the guest sees its previous host's processor, cpu names only the closest model that libvirt knows. That
		// model's definition differs between libvirt versions, so accept this host if it has all of the listed
		// features.
		if hasCode(err, golibvirt.ErrCPUIncompatible) && spec.CPUModel.Name == "" && q.hasFeatures(cpu) {
			return nil
		}
		return err
	})

	refusal, refused := errors.AsType[golibvirt.Error](err)
	switch {
	case !refused:
		return err
	case refusal.Code == uint32(golibvirt.ErrCPUIncompatible):
		return fmt.Errorf("%w: %s; choose another host, or stop and start the instance",
			hypervisor.ErrCPU, strings.TrimPrefix(refusal.Message, "the CPU is incompatible with host CPU: "))
	case spec.CPUModel.Name != "":
		return fmt.Errorf("%w: %s; upgrade libvirt on this host, or stop and start the instance", hypervisor.ErrCPU, refusal.Message)
	}

	// An older libvirt may not know the names that a newer libvirt uses for the same processor. Continuing is safe,
	// because the control plane has compared the processors' family, model and stepping.
	d.opt.Log.Warn("libvirt cannot compare a guest's processor with this host's", "instance_id", spec.Instance, "err", err)
	return nil
}

// savedDefinition returns the definition to save with a paused guest's memory. It records which processor the guest
// needs: the exact features of its CPU model, or else this host's processor. The flag Migratable requests XML that is
// suitable for another host.
func (d *Driver) savedDefinition(l *golibvirt.Libvirt, dom golibvirt.Domain) (string, error) {
	text, err := l.DomainGetXMLDesc(dom, golibvirt.DomainXMLMigratable)
	if err != nil {
		return "", err
	}

	live, err := liveDomain(l, dom)
	if err != nil || !hasNamedModel(live.CPU) || d.opt.Host.Arch == cpuarch.ARM64 {
		return appendCPUComment(text, d.opt.Host.CPU), err
	}

	var saved libvirtxml.Domain
	if err := saved.Unmarshal(text); err != nil {
		return "", err
	}
	saved.CPU = live.CPU
	return saved.Marshal()
}

// compareSavedCPU checks that this host can provide the processor in def, the definition that was saved with a guest's
// memory. It checks only named CPU models on x86-64.
func (d *Driver) compareSavedCPU(ctx context.Context, spec hypervisor.Spec, def *libvirtxml.Domain) error {
	if !hasNamedModel(def.CPU) || spec.ARM64() {
		return nil
	}
	cpu, err := comparableCPUXML(def.CPU)
	if err != nil {
		return err
	}
	return d.compareCPU(ctx, spec, cpu)
}
