package libvirt

import (
	"bytes"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// derivedFeatures are bits that QEMU computes from a guest's cores and threads, whatever its command line says. Every version
// gives them to the guest, but only some report them: libvirt 11.3 with QEMU 10.0 lists them, and 9.0 and 12.8 do not.
var derivedFeatures = []string{"ht", "cmp_legacy"}

// portableCPU turns what any version of libvirt has recorded about a running guest's CPU into a request that every version accepts.
//
// The record has check="full", with which libvirt insists that this host's QEMU reports exactly the same features. That compares
// what two versions report, and not what the guest sees. The request therefore has no check, and checkFeaturesKept replaces it.
func portableCPU(recorded *libvirtxml.DomainCPU) *libvirtxml.DomainCPU {
	if !isNamed(recorded) {
		return recorded
	}

	c := *recorded
	c.Check = "none"
	c.Features = slices.DeleteFunc(slices.Clone(c.Features), func(f libvirtxml.DomainCPUFeature) bool {
		return slices.Contains(derivedFeatures, f.Name)
	})

	return &c
}

// arrivingCPU returns the cookie with which to accept a migration, and the CPU that libvirt then asks QEMU for.
func arrivingCPU(offered []byte, definition string) ([]byte, *libvirtxml.DomainCPU, error) {
	cookie, c, err := portableCookie(offered)
	if err != nil || c != nil {
		return cookie, c, err
	}

	// libvirt leaves the CPU out of its cookie if the guest got exactly what its definition asked for.
	var def libvirtxml.Domain
	if err := def.Unmarshal(definition); err != nil {
		return nil, nil, err
	}

	return cookie, def.CPU, nil
}

// portableCookie applies portableCPU to the cookie that begins a migration, and also returns that CPU, or nil if there is none.
// The definition in an offer has only the CPU that the guest once asked for. libvirt sends the CPU that the guest really got in
// its cookie, and the destination starts QEMU with that CPU. All other bytes of the cookie stay as they are.
func portableCookie(cookie []byte) ([]byte, *libvirtxml.DomainCPU, error) {
	decoder := xml.NewDecoder(bytes.NewReader(bytes.TrimSuffix(cookie, []byte{0})))
	inRoot := false

	for {
		start := decoder.InputOffset()
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return cookie, nil, nil
		}
		if err != nil {
			return nil, nil, err
		}

		element, isStart := token.(xml.StartElement)
		switch {
		case !isStart:
			continue
		case !inRoot:
			inRoot = true
			continue
		}

		if err := decoder.Skip(); err != nil {
			return nil, nil, err
		}
		if element.Name.Local == "cpu" {
			return replaceCPU(cookie, start, decoder.InputOffset())
		}
	}
}

// replaceCPU applies portableCPU to the element at cookie[start:end].
func replaceCPU(cookie []byte, start, end int64) ([]byte, *libvirtxml.DomainCPU, error) {
	recorded := new(libvirtxml.DomainCPU)
	if err := recorded.Unmarshal(string(cookie[start:end])); err != nil {
		return nil, nil, err
	}

	c := portableCPU(recorded)
	text, err := c.Marshal()
	if err != nil {
		return nil, nil, err
	}

	return slices.Concat(cookie[:start], []byte(text), cookie[end:]), c, nil
}

// checkFeaturesKept fails with hypervisor.ErrCPU if the QEMU that waits for a guest's memory lacks a feature that the guest had.
// compareCPU has asked libvirt before, also about the model's own features. This function looks at what QEMU really provides.
func (d *Driver) checkFeaturesKept(ctx context.Context, instance string, had *libvirtxml.DomainCPU) error {
	if !isNamed(had) {
		return nil
	}

	var now *libvirtxml.Domain
	err := d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) error {
		dom, err := l.DomainLookupByName(DomainName(d.opt.Prefix, instance))
		if err != nil {
			return err
		}

		now, err = liveDomain(l, dom)
		return err
	})
	if err != nil {
		return err
	}

	if lost := lostFeatures(had, now.CPU); len(lost) > 0 {
		return fmt.Errorf("%w: QEMU on this host does not provide %s; choose another host, or stop and start the instance",
			hypervisor.ErrCPU, strings.Join(lost, ", "))
	}

	return nil
}

// lostFeatures returns the features that a guest required, and that libvirt has disabled because QEMU did not provide them.
func lostFeatures(had, now *libvirtxml.DomainCPU) (lost []string) {
	for _, f := range had.Features {
		disabled := libvirtxml.DomainCPUFeature{Policy: "disable", Name: f.Name}
		if f.Policy == "require" && slices.Contains(now.Features, disabled) {
			lost = append(lost, f.Name)
		}
	}

	return lost
}
