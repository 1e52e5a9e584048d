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

// derivedFeatures are CPU features that QEMU derives from a guest's cores and threads, whatever its command line says.
// The guest gets them with every version of QEMU and libvirt, but not all versions report them: libvirt 11.3 with QEMU
// 10.0 does, and libvirt 9.0 and 12.8 do not.
var derivedFeatures = []string{"ht", "cmp_legacy"}

// portableCPU converts the CPU that libvirt recorded for a running guest into a definition that every libvirt version
// accepts.
//
// The recorded CPU has check="full", which requires the destination's QEMU to report exactly the same features.
// Versions report features differently even if the guest sees no difference. So portableCPU turns that check off, and
// checkFeaturesKept checks for lost features instead.
func portableCPU(recorded *libvirtxml.DomainCPU) *libvirtxml.DomainCPU {
	if !hasNamedModel(recorded) {
		return recorded
	}

	c := *recorded
	c.Check = "none"
	c.Features = slices.DeleteFunc(slices.Clone(c.Features), func(f libvirtxml.DomainCPUFeature) bool {
		return slices.Contains(derivedFeatures, f.Name)
	})

	return &c
}

// incomingCPU returns the cookie with which to accept a migration, and the CPU that libvirt will request from QEMU. A
// cookie is XML that the source's libvirt sends to the destination's libvirt. offered is the cookie as received, and
// definition is the guest's XML from the source.
func incomingCPU(offered []byte, definition string) ([]byte, *libvirtxml.DomainCPU, error) {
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

// portableCookie applies portableCPU to the CPU in the cookie that begins a migration. It returns the new cookie and
// that CPU, which is nil if the cookie has none. The rest of the cookie is unchanged.
//
// Changing the guest's definition would not be enough: it has only the CPU that was requested at boot. The cookie has
// the CPU that the guest really got, and the destination starts QEMU with that CPU.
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

// replaceCPU applies portableCPU to the cpu element at cookie[start:end]. It returns the new cookie and the new CPU.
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

// checkFeaturesKept fails with hypervisor.ErrCPU if the QEMU that was started to receive a guest's memory lacks a
// feature of had, the guest's previous CPU. compareCPU has only checked what libvirt predicts that QEMU can provide;
// this function checks what it really provides.
func (d *Driver) checkFeaturesKept(ctx context.Context, instance string, had *libvirtxml.DomainCPU) error {
	if !hasNamedModel(had) {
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
