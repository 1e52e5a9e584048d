package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

// plainDomain is a small server with the size of a t3.nano, as a user of libvirt would define it. It takes nothing from Mica's
// domains, so a device or setting that slows those down shows in the ratio.
const plainDomain = `<domain type='%s'>
  <name>%s</name>
  <memory unit='MiB'>512</memory>
  <vcpu>2</vcpu>
  <os><type arch='x86_64' machine='q35'>hvm</type></os>
  <features><acpi/><apic/></features>
  <cpu mode='maximum'/>
  <devices>
    <disk type='file'><driver type='qcow2'/><source file='%s'/><target dev='vda' bus='virtio'/></disk>
    <interface type='ethernet'><target dev='%s' managed='no'/><model type='virtio'/></interface>
    <serial type='pty'/>
    <channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
    <graphics type='vnc'><listen type='socket'/></graphics>
    <rng model='virtio'><backend model='random'>/dev/urandom</backend></rng>
  </devices>
</domain>`

func virsh(ctx context.Context, args ...string) error {
	return command(ctx, "virsh", append([]string{"-c", "qemu:///system"}, args...)...)
}

// startWithVirsh times the parallel definition and start of some tiny guests, whose disks and taps already exist.
func startWithVirsh(ctx context.Context, dir string, count int) (time.Duration, error) {
	tiny, err := guestImage(ctx, "tiny")
	if err != nil {
		return 0, err
	}
	image := filepath.Join(dir, "virsh-image.qcow2") // QEMU's user cannot read the cache
	if err := command(ctx, "qemu-img", "convert", "-t", "writeback", "-O", "qcow2", tiny, image); err != nil {
		return 0, err
	}

	var removals sync.WaitGroup
	defer removals.Wait()
	files := map[string]string{}
	for n := range count {
		name, tap := fmt.Sprintf("mbench-virsh-%d", n), fmt.Sprintf("mbv%d", n)
		removeDomain(ctx, name, tap) // a killed run may have left them
		defer removals.Go(func() { removeDomain(ctx, name, tap) })
		if files[name], err = prepareDomain(ctx, image, name, tap); err != nil {
			return 0, err
		}
	}

	return timed(func() error {
		var all errgroup.Group
		for name, file := range files {
			all.Go(func() error {
				if err := virsh(ctx, "define", file); err != nil {
					return err
				}
				return virsh(ctx, "start", name)
			})
		}
		return all.Wait()
	})
}

// prepareDomain creates a tap, and a disk beside the image. It returns the file with the domain's definition.
func prepareDomain(ctx context.Context, image, name, tap string) (string, error) {
	mode, err := acceleration()
	if err != nil {
		return "", err
	}
	base := filepath.Join(filepath.Dir(image), name)
	disk, file := base+".qcow2", base+".xml"
	return file, errors.Join(
		os.WriteFile(file, fmt.Appendf(nil, plainDomain, pick(mode == accel.KVM, "kvm", "qemu"), name, disk, tap), 0o644),
		command(ctx, "qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", image, disk, "1G"),
		command(ctx, "ip", "tuntap", "add", tap, "mode", "tap", "vnet_hdr"),
	)
}

// removeDomain removes whatever exists of a domain.
func removeDomain(ctx context.Context, name, tap string) {
	ctx = context.WithoutCancel(ctx)
	_ = virsh(ctx, "destroy "+name+"; undefine "+name)
	_ = command(ctx, "ip", "link", "del", tap)
}
