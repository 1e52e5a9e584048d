package hosttest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/libvirt"
)

// This file runs inside the host. It uses the agent's libvirt driver, because the API cannot ask for every combination.

// runKind returns the exit status of the test program.
func runKind(name string) int {
	kinds := domainKinds()
	index := slices.IndexFunc(kinds, func(k domainKind) bool { return k.name == name })

	if err := startKind(context.Background(), index, kinds[index].spec); err != nil {
		fmt.Println(err)
		return 1
	}
	return 0
}

func kindInstance(index int) string { return fmt.Sprintf("i-%017x", index) }

// startKind starts a guest, checks that it runs in its own enforced profile, and removes it.
func startKind(ctx context.Context, index int, spec hypervisor.Spec) (err error) {
	spec.Instance = kindInstance(index)
	spec.Epoch = 1
	spec.VCPUs = max(spec.VCPUs, 1)
	spec.MemoryMiB = 128
	spec.ConsoleSocket = "/run/mica/consoles/" + spec.Instance + ".sock"
	spec.ConsoleLog = "/var/lib/mica/instances/" + spec.Instance + "/console.log"

	cpus, err := chooseCore(spec.Pinning)
	if err != nil {
		return err
	}
	driver := libvirt.Open(libvirt.Options{
		Host: spec.Host, Topology: cpus,
		CallLimit: patience, GuestLimit: patience, StartLimit: patience, ConnectWait: patience,
	})
	defer driver.Close()

	if err := prepareKind(ctx, driver, &spec); err != nil {
		return err
	}

	signal := func(s hypervisor.Signal) error { return driver.Signal(ctx, spec.Instance, spec.Epoch, s) }
	defer func() { err = errors.Join(err, signal(hypervisor.Destroy), signal(hypervisor.Forget)) }()

	if err := driver.Start(ctx, spec); err != nil {
		return err
	}
	if err := signal(hypervisor.Resume); err != nil {
		return err
	}

	return script(`test "$(cat /proc/$(cat /run/libvirt/qemu/%s.pid)/attr/apparmor/current)" = 'libvirt-%s (enforce)'`,
		libvirt.DomainName("mica", spec.Instance), hypervisor.UUID(spec.Instance))
}

// chooseCore dedicates the host's last core to a guest that has a pinning, and reserves huge pages for it.
func chooseCore(p *hypervisor.Pinning) (topology.Host, error) {
	cpus, err := topology.Read("/sys")
	if err != nil || p == nil {
		return cpus, err
	}

	online := cpus.Online()
	core := cpus.WholeCores(online[len(online)-1:])
	p.VCPUs, p.Idle = core[:1], core[1:]
	for _, node := range cpus.Nodes {
		if node.CPUs().Overlaps(core) {
			p.Node = node.ID
		}
	}

	return cpus.Dedicate(core), script("echo 64 > /sys/devices/system/node/node%d/hugepages/hugepages-2048kB/nr_hugepages", p.Node)
}

// prepareKind creates what a guest needs on the host, and replaces the placeholders.
func prepareKind(ctx context.Context, driver *libvirt.Driver, spec *hypervisor.Spec) error {
	steps := []string{
		fmt.Sprintf("mkdir -p %s %s %s %s", volumesDir, imagesDir, filepath.Dir(spec.ConsoleSocket), filepath.Dir(spec.ConsoleLog)),
	}

	for _, disk := range spec.Disks {
		steps = append(steps, createDisk(disk))

		switch base := disk.Backing; {
		case base == nil:
		case base.Socket == anySocket:
			socket, err := driver.DiskSocket(ctx, spec.Instance, base.Serial)
			if err != nil {
				return err
			}
			base.Socket = socket
			// The server ends when its only client disconnects.
			steps = append(steps, fmt.Sprintf("qemu-nbd --fork -r -f raw -x %s -k %s null-co:// > /dev/null 2>&1; chmod 666 %[2]s", base.Serial, socket))
		default:
			steps = append(steps, createDisk(*base))
		}
	}

	for _, nic := range spec.NICs {
		queues := ""
		if nic.Queues > 1 {
			queues = "multi_queue"
		}
		steps = append(steps, fmt.Sprintf("test -e /sys/class/net/%s || ip tuntap add %[1]s mode tap %s", nic.Tap, queues))
	}

	if u := spec.UEFI; u != nil {
		builds := firmware.Host{Arch: spec.Host.Arch}.Builds(u.SMM)
		if len(builds) == 0 {
			return errors.New("the host has no such firmware")
		}
		u.Code = builds[0].Code
		steps = append(steps, fmt.Sprintf("cp %s %s", builds[0].Variables, u.Variables))
	}

	for i, device := range spec.HostDevices {
		if device.USB == anyUSB {
			number, _ := os.ReadFile("/sys/bus/usb/devices/1-1/devnum") // Sscan fails without it
			if _, err := fmt.Sscan(string(number), &spec.HostDevices[i].USB.Device); err != nil {
				return fmt.Errorf("find the USB stick: %w", err)
			}
		}
	}

	return script("%s", strings.Join(steps, "\n"))
}

// createDisk returns the command that creates an empty disk. The firmware finds nothing to boot, and waits.
func createDisk(disk hypervisor.Disk) string {
	options := ""
	if disk.Passphrase != "" {
		options = "--object secret,id=key,data=" + string(disk.Passphrase) + " -o encrypt.format=luks,encrypt.key-secret=key,encrypt.iter-time=10"
	}
	return fmt.Sprintf("qemu-img create -q -f %s %s %s 1G", disk.Format, options, disk.Path)
}

func script(format string, args ...any) error {
	if out, err := exec.Command("sh", "-exc", fmt.Sprintf(format, args...)).CombinedOutput(); err != nil {
		return fmt.Errorf("%w:\n%s", err, out)
	}
	return nil
}
