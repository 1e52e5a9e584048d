package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
)

// tunedNamespace contains the bridge and the taps of the tuned guests. It has no link to the host's network.
const tunedNamespace = "mbtuned"

// tunedArgs returns the command line of a guest as a QEMU expert would write it for throughput. It is deliberately not
// derived from Mica's domain: if Mica loses a setting, the ratio must fall.
//
// The disk has the format, the cache mode and the limits of Mica's volume, because these are features and not tuning.
func tunedArgs(mode accel.Mode, vhost bool, disk, tap string, number int) []string {
	cpu, useVhost := "max", "off"
	if vhost {
		useVhost = "on"
	}
	if mode == accel.KVM {
		cpu = "host"
	}
	return []string{qemuProgram, "-nodefaults", "-no-user-config", "-display", "none", "-serial", "stdio",
		"-machine", "q35", "-accel", string(mode), "-cpu", cpu, "-m", fmt.Sprint(quadMemoryMiB),
		"-smp", fmt.Sprintf("%d,sockets=1,cores=%d,threads=2", quadVCPUs, quadVCPUs/2),
		"-object", "iothread,id=io",
		"-drive", fmt.Sprintf("if=none,id=root,file=%s,format=qcow2,cache=writeback,discard=unmap,"+
			"throttling.iops-total=%d,throttling.bps-total=%d", disk, quadIOPS, quadMiBPerSecond<<20),
		"-device", fmt.Sprintf("virtio-blk-pci,drive=root,iothread=io,num-queues=%d", quadVCPUs),
		"-netdev", fmt.Sprintf("tap,id=net,ifname=%s,script=no,downscript=no,queues=%d,vhost=%s", tap, quadVCPUs, useVhost),
		"-device", fmt.Sprintf("virtio-net-pci,netdev=net,romfile=,mac=02:00:00:00:00:%02x,mq=on,vectors=%d", number, 2*quadVCPUs+2),
		"-device", "virtio-rng-pci",
	}
}

// withTunedGuests runs fn with guests that QEMU runs without libvirt, on a plain bridge without a firewall.
// The caller must hold the bench's lock.
func withTunedGuests(ctx context.Context, image string, count int, fn func([]loadGuest) error) (err error) {
	_ = command(ctx, "ip", "netns", "del", tunedNamespace) // a bench that was killed may have left it
	if err := command(ctx, "ip", "netns", "add", tunedNamespace); err != nil {
		return err
	}
	defer func() {
		err = errors.Join(err, command(context.WithoutCancel(ctx), "ip", "netns", "del", tunedNamespace))
	}()
	if err := inTunedNamespace(ctx, `ip link add br0 up type bridge
		for setting in /proc/sys/net/bridge/bridge-nf-call-*; do [ ! -e $setting ] || echo 0 > $setting; done`); err != nil {
		return err
	}
	var guests []loadGuest
	for number := 1; number <= count; number++ {
		g, err := startTunedGuest(ctx, image, number)
		if err != nil {
			return err
		}
		defer g.stop()
		address := fmt.Sprint("172.30.0.", number)
		if err := g.configure(address); err != nil {
			return err
		}
		guests = append(guests, loadGuest{address: address, run: g.run})
	}
	return fn(guests)
}

func inTunedNamespace(ctx context.Context, script string) error {
	return command(ctx, "ip", "netns", "exec", tunedNamespace, "sh", "-ec", script)
}

// tunedGuest is a running QEMU. The bench controls the guest through the shell on its serial console.
type tunedGuest struct {
	qemu    *exec.Cmd
	input   io.Writer
	console *bufio.Scanner // also has QEMU's own messages
}

func startTunedGuest(ctx context.Context, image string, number int) (*tunedGuest, error) {
	mode, err := acceleration()
	if err != nil {
		return nil, err
	}
	// libvirt uses vhost under the same conditions.
	_, err = os.Stat("/dev/vhost-net")
	vhost := mode == accel.KVM && err == nil
	if number == 1 {
		fmt.Fprintf(os.Stderr, "  vhost-net: %t\n", vhost)
	}
	disk, tap := fmt.Sprintf("%s.%d", image, number), fmt.Sprint("tap", number)
	if err := errors.Join(
		command(ctx, "qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", image, disk, fmt.Sprint(quadDiskGiB, "G")),
		inTunedNamespace(ctx, fmt.Sprintf("ip tuntap add %[1]s mode tap vnet_hdr multi_queue; ip link set %[1]s master br0 up", tap)),
	); err != nil {
		return nil, err
	}
	args := append([]string{"netns", "exec", tunedNamespace}, tunedArgs(mode, vhost, disk, tap, number)...)
	g := &tunedGuest{qemu: exec.CommandContext(ctx, "ip", args...)}
	g.qemu.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if g.input, err = g.qemu.StdinPipe(); err != nil {
		return nil, err
	}
	output, err := g.qemu.StdoutPipe()
	if err != nil {
		return nil, err
	}
	g.qemu.Stderr, g.console = g.qemu.Stdout, bufio.NewScanner(output)
	return g, g.qemu.Start()
}

func (g *tunedGuest) stop() {
	_ = g.qemu.Process.Kill() // it may have ended already
	_ = g.qemu.Wait()
}

// configure waits for the boot and gives the guest a static address. The bridge has no DHCP server, so it first ends the
// loop of the guest's init script that keeps asking for a lease.
func (g *tunedGuest) configure(address string) error {
	if _, err := g.await("MICA-TINY: ready"); err != nil {
		return err
	}
	out, err := g.run("killall -q -9 init udhcpc; ip address add " + address + "/24 dev eth0")
	if err == nil && out != "" {
		err = fmt.Errorf("configuring the tuned guest's address: %s", out)
	}
	return err
}

// run runs a command in the guest and returns its output as one line.
func (g *tunedGuest) run(command string) (string, error) {
	// The console echoes the command. The quotes keep the echo from matching.
	if _, err := fmt.Fprintf(g.input, "echo out''put: $({ %s; } 2>&1)\n", command); err != nil {
		return "", err
	}
	return g.await("output:")
}

// await reads the console up to a marker and returns the rest of that line. It kills a guest that hangs.
func (g *tunedGuest) await(marker string) (string, error) {
	defer time.AfterFunc(3*time.Minute, func() { _ = g.qemu.Process.Kill() }).Stop()
	var skipped []string
	for g.console.Scan() {
		if _, rest, found := strings.Cut(g.console.Text(), marker); found {
			return strings.TrimSpace(rest), nil
		}
		skipped = append(skipped, g.console.Text())
	}
	return "", fmt.Errorf("the tuned guest ended or hung before it printed %q:\n%s", marker, strings.Join(skipped, "\n"))
}
