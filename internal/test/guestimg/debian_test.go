package guestimg

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// upgrade runs in the guest. It waits for a hot-plugged interface, and then installs another kernel and reinstalls GRUB
// as apt does, through the kernel package's hooks and GRUB's triggers.
const upgrade = `exec > /dev/ttyS0 2>&1
set -ex
echo "MICA-TEST: plug"
until ip -4 rule | grep 'from 10.0.9.15 lookup 1001'; do sleep 1; done
ip -4 route show table 1001 | grep 'default via 10.0.9.2 dev eth1'
kernel=$(uname -r)
cp "/boot/vmlinuz-$kernel" /boot/vmlinuz-99-upgraded
cp "/boot/initrd.img-$kernel" /boot/initrd.img-99-upgraded
run-parts --arg=99-upgraded --arg=/boot/vmlinuz-99-upgraded --regex '^zz-update-grub$' /etc/kernel/postinst.d
until findmnt /boot/efi; do sleep 1; done
rm /boot/grub/i386-pc/core.img /boot/efi/EFI/BOOT/*
dpkg-trigger --by-package=grub-cloud-amd64 /usr/lib/grub/i386-pc
dpkg --configure --pending
ls /boot/grub/i386-pc/core.img /boot/efi/EFI/BOOT/BOOTX64.EFI
echo "MICA-TEST: upgraded"
exit 0
`

// One image boots with BIOS and with UEFI, configures hot-plugged interfaces, and survives upgrades of its kernel and
// of GRUB. cloud-init is left out because it takes most of a boot, and package e2e tests it.
func TestDebianBootsAndUpgrades(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	image := Debian(t)
	testkit.NeedProgram(t, qemu, "qemu-img", "debugfs")
	const firmware = "/usr/share/ovmf/OVMF.fd"
	if _, err := os.Stat(firmware); err != nil {
		t.Fatalf("install ovmf: %v", err)
	}
	dir := t.TempDir()
	file := func(name string) string { return filepath.Join(dir, name) }
	run := func(name string, args ...string) string {
		t.Helper()
		out, err := exec.Command(name, args...).CombinedOutput()
		if err != nil {
			t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
		}
		return string(out)
	}
	for _, firmware := range [][]string{nil, {"-bios", firmware}} {
		g := boot(t, image, append(firmware, "-m", "512")...)
		g.waitFor("BOOT_IMAGE=/boot/vmlinuz-")
		g.command("quit")
	}

	// Start the same kernel with another command line, so that it only runs the upgrade.
	run("qemu-img", "convert", "-O", "raw", image, file("disk"))
	root := file("disk") + "?offset=134217728"
	for _, line := range strings.Split(run("debugfs", "-R", "ls -p /boot", root), "\n") {
		f := strings.Split(line, "/") // "/INODE/MODE/UID/GID/NAME/SIZE/"
		if len(f) > 5 && (strings.HasPrefix(f[5], "vmlinuz-") || strings.HasPrefix(f[5], "initrd.img-")) {
			kind, _, _ := strings.Cut(f[5], "-")
			run("debugfs", "-R", "dump /boot/"+f[5]+" "+file(kind), root)
		}
	}
	require.NoError(t, os.WriteFile(file("script"), []byte(upgrade+strings.Repeat("\n", 4096-len(upgrade)%512)), 0o600))
	g := bootDisk(t, "raw", file("disk"), "-m", "512", "-kernel", file("vmlinuz"), "-initrd", file("initrd.img"),
		"-append", `root=LABEL=rootfs ro console=ttyS0 net.ifnames=0 norandmaps systemd.run="/bin/sh /dev/disk/by-id/virtio-script" systemd.run_success_action=poweroff systemd.run_failure_action=poweroff`,
		"-drive", "if=none,id=s,format=raw,readonly=on,file="+file("script"), "-device", "virtio-blk-pci,drive=s,serial=script",
		"-device", "pcie-root-port,id=slot9,chassis=9")
	g.waitFor("MICA-TEST: plug")
	g.command("netdev_add", `{"type":"user","id":"second","net":"10.0.9.0/24"}`)
	g.command("device_add", `{"driver":"virtio-net-pci","netdev":"second","bus":"slot9","id":"second"}`)
	require.NoError(t, <-g.ended)
	g.ended <- nil
	if !strings.Contains(g.said(), "MICA-TEST: upgraded") {
		t.Fatal("the upgrade failed")
	}
	for _, firmware := range [][]string{nil, {"-bios", firmware}} {
		g := bootDisk(t, "raw", file("disk"), append(firmware, "-m", "512", "-snapshot")...)
		g.waitFor("BOOT_IMAGE=/boot/vmlinuz-99-upgraded ")
		g.command("quit")
	}
}
