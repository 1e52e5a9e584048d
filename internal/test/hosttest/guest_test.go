package hosttest

import (
	"context"
	"fmt"
	"io"
	"net"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// userData makes the tiny guest run the commands that arrive at a TCP port. The guest runs it at every boot.
const (
	shellPort = "2323"
	userData  = "#!/bin/sh\nnc -ll -p " + shellPort + " -e /bin/sh &\n"
)

func (h *host) domain() string { return "mica-" + h.Instance }

func (h *host) qemuPID(t *testing.T) string {
	t.Helper()
	return h.run(t, "cat /run/libvirt/qemu/%s.pid", h.domain())
}

// tryGuest runs a shell script in the guest and returns its output. The script ends at the first command that fails.
func (h *host) tryGuest(ctx context.Context, script string) (string, error) {
	return h.tryGuestAt(ctx, h.Public, script)
}

func (h *host) tryGuestAt(ctx context.Context, address, script string) (string, error) {
	conn, err := h.dial(ctx, "tcp", net.JoinHostPort(address, shellPort))
	if err != nil {
		return "", err
	}
	defer conn.Close()
	defer time.AfterFunc(patience, func() { conn.Close() }).Stop()
	const success = "script-succeeded"
	if _, err := fmt.Fprintf(conn, "{\nset -e\n%s\necho %s; exit\n} 2>&1\n", script, success); err != nil {
		return "", err
	}
	all, err := io.ReadAll(conn)
	out, succeeded := strings.CutSuffix(string(all), success+"\n")
	if err == nil && !succeeded {
		err = fmt.Errorf("the script failed: %s", out)
	}
	return strings.TrimSpace(out), err
}

// guest is like tryGuest, but ends the step if the script fails.
func (h *host) guest(t *testing.T, format string, args ...any) string {
	t.Helper()
	script := fmt.Sprintf(format, args...)
	out, err := h.tryGuest(t.Context(), script)
	if err != nil {
		t.Fatalf("in the guest: %s: %v", script, err)
	}
	return out
}

// awaitGuest waits until the instance is running and its shell answers. The shell comes from the user data, so DHCP and
// the metadata service have worked by then.
func (h *host) awaitGuest(t *testing.T) {
	t.Helper()
	wait(t, "the guest's shell", func() bool {
		h.Public = h.awaitState(t, "running").Public
		ctx, cancel := context.WithTimeout(t.Context(), attemptLimit)
		defer cancel()
		_, err := h.tryGuest(ctx, "true")
		return err == nil
	})
}

func (h *host) launch(t *testing.T) {
	image := h.run(t, "%s; mica image import /mnt/tiny.qcow2 --name tiny --root-size 1 2> /tmp/import.log || { cat /tmp/import.log; false; }",
		mountShared)
	h.Instance = h.runInstance(t, image, "HibernationOptions.Configured", "true")
	h.awaitGuest(t)
	expect(t, "the instance ID in the guest's metadata", h.guest(t, "wget -q -O - --header "+
		`"X-aws-ec2-metadata-token: $(cat /run/imds-token)" http://169.254.169.254/latest/meta-data/instance-id`), h.Instance)
}

// hardware checks the parts of the guest's hardware that only exist under KVM, or differ there.
func (h *host) hardware(t *testing.T) {
	i, pid := h.instance(t), h.qemuPID(t)
	arguments := h.run(t, `tr '\0' ' ' < /proc/%s/cmdline`, pid)
	topology := regexp.MustCompile(`-smp \S*?(sockets=\d+),\S*?(cores=\d+,threads=\d+)`).FindStringSubmatch(arguments)
	if topology == nil {
		t.Fatalf("QEMU has no CPU topology: %s", arguments)
	}
	expect(t, "QEMU's sockets", topology[1], "sockets=1")
	h.expectBurstableWeight(t, pid)
	expect(t, "QEMU's cores and threads", topology[2], fmt.Sprintf("cores=%d,threads=%d", i.Cores, i.Threads))

	// The host has one of these flags, because it has KVM.
	const virtualization = `awk '/^flags/ { print (/ (svm|vmx)( |$)/ ? "visible" : "hidden"); exit }' /proc/cpuinfo`
	expect(t, "virtualization on the host", h.run(t, "%s", virtualization), "visible")
	expect(t, "virtualization in the guest", h.guest(t, "%s", virtualization), "hidden")

	// QEMU opens the tap and vhost-net once for each queue.
	files := h.run(t, "ls -l /proc/%s/fd", pid)
	expect(t, "tap queues", strings.Count(files, "/dev/net/tun"), i.Cores*i.Threads)
	expect(t, "vhost queues", strings.Count(files, "/dev/vhost-net"), i.Cores*i.Threads)
	const multiqueue = 22 // VIRTIO_NET_F_MQ in the virtio specification, 5.1.3
	expect(t, "the multiqueue feature of the guest's interface",
		h.guest(t, "cut -c %d /sys/class/net/eth0/device/features", multiqueue+1), "1")
	if !regexp.MustCompile(`"driver":"virtio-blk-pci"[^ ]*"iothread`).MatchString(arguments) {
		t.Errorf("the root disk has no I/O thread: %s", arguments)
	}
}

// bootCount returns how often the guest has booted. The tiny guest counts that on its root volume.
func (h *host) bootCount(t *testing.T) int {
	t.Helper()
	count, err := strconv.Atoi(h.guest(t, "cat /disk/boots"))
	check(t, err)
	return count
}

func (h *host) hibernation(t *testing.T) {
	h.guest(t, "echo remembered > /run/only-in-memory")
	h.ec2(t, "StopInstances", "InstanceId.1", h.Instance, "Hibernate", "true")
	h.awaitState(t, "stopped")
	expect(t, "QEMU processes of a hibernated guest", h.run(t, "pgrep qemu-system || test $? = 1"), "")
	h.ec2(t, "StartInstances", "InstanceId.1", h.Instance)
	h.awaitGuest(t)
	expect(t, "a file in the guest's memory", h.guest(t, "cat /run/only-in-memory || true"), "remembered")
	expect(t, "the data volume", h.read(t, h.Data, 0), dataAfterSnapshot)
	h.confinement(t)
}

func (h *host) terminate(t *testing.T) {
	if h.instanceProfiles(t) == "" {
		t.Error("the running instance has no files in /etc/apparmor.d/libvirt")
	}
	h.ec2(t, "TerminateInstances", "InstanceId.1", h.Instance)
	wait(t, "the instance to be terminated", func() bool { return h.instance(t).State == "terminated" })
	wait(t, "the domain to be removed", func() bool { return h.run(t, "virsh list --all --name") == "" })
	wait(t, "the instance's AppArmor files to be removed", func() bool { return h.instanceProfiles(t) == "" })
}
