package installer

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/internal/test/require"
)

// disksOf reads lsblk's output from the log of TestInstaller, with DISK-A, DISK-B and the stick. In empty.json, the two disks
// are copies of the second machine's empty disk.
func disksOf(t *testing.T, name string) []Disk {
	text, err := os.ReadFile("testdata/" + name + ".json")
	require.NoError(t, err)
	disks, err := ParseDisks(text)
	require.NoError(t, err)
	return disks
}

const bothDisks = "disks: [{serial: DISK-A}, {serial: disk-b}]\n"

// TestPlans compares plans with the files in testdata. MICA_UPDATE=1 rewrites them.
func TestPlans(t *testing.T) {
	for _, c := range []struct{ name, disks, file string }{
		{"one-disk", "empty", "hostname: h2.example.org\ndisks: [{serial: DISK-B}]\nnetwork: {address: dhcp, mac: 52:54:00:00:00:01}\n" +
			"root-password-hash: $6$salt$secretsecretsecretsecret\nmica: {join: 10.0.0.1, token: secret, root-secret-key: secret}"},
		{"mirror", "installed", "hostname: h1\n" + bothDisks + "ssh-keys: [" + testKey + "]\nkernel-arguments: iommu=pt\n" +
			"network: {address: 10.0.0.2/24, gateway: 10.0.0.1, dns: [10.0.0.1], vlan: 7, bond: [52:54:00:00:00:01, 52:54:00:00:00:02]}"},
		{"reinstall", "installed", bothDisks + "keep-data: true\nssh-keys: [" + testKey + "]"},
	} {
		in := &Install{File: parse(t, c.file), Version: "1.0.0", Packages: []string{"mica.deb"}, Serial: "ttyS1"}
		var err error
		in.Chosen, err = in.FindDisks(disksOf(t, c.disks))
		require.NoError(t, err)
		if in.KeepData {
			in.Old = &OldSystem{DataUUID: "old-data", Saved: true, Files: []string{"etc/mica", "etc/ssl/cloud.pem"}, OtherMounts: "nas:/b /b nfs nofail\n"}
		}

		var got strings.Builder
		for _, step := range Plan(in) {
			fmt.Fprintln(&got, step)
		}
		if strings.Contains(strings.ReplaceAll(got.String(), "(secret)", ""), "secret") {
			t.Errorf("%s: the log would have a secret", c.name)
		}

		path := "testdata/" + c.name + ".txt"
		if os.Getenv("MICA_UPDATE") == "1" {
			require.NoError(t, os.WriteFile(path, []byte(got.String()), 0o644))
		}
		want, err := os.ReadFile(path)
		require.NoError(t, err)
		if diff := cmp.Diff(string(want), got.String()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}
}

func TestOnlyNamedDisksAreChosen(t *testing.T) {
	empty, installed := disksOf(t, "empty"), disksOf(t, "installed")
	change := func(disks []Disk, serial string, edit func(*Disk)) []Disk {
		disks = slices.Clone(disks)
		edit(&disks[slices.IndexFunc(disks, func(d Disk) bool { return d.Serial == serial })])
		return disks
	}
	stick := empty[slices.IndexFunc(empty, func(d Disk) bool { return d.Transport == "usb" })].Serial

	for _, c := range []struct {
		disks      []Disk
		file, want string
	}{
		{empty, "disks:\n- serial: DISK-A\n- serial: DISK", `line 3: this machine has no disk "DISK"`},
		{empty, "disks: [{serial: DISK-A}, {serial: DISK-A}]", "two different disks"},
		{empty, "disks: [{serial: ' '}]", "no disk"},
		{change(empty, "DISK-B", func(d *Disk) { d.Serial = "" }), "disks: [{serial: ' '}]", "no disk"},
		{change(empty, stick, func(d *Disk) { d.Size = 64 * gib }), fmt.Sprintf("disks: [{serial: %q}]", stick), "it has the installer"},
		{change(empty, "DISK-B", func(d *Disk) { d.Serial = "DISK-A" }), "disks: [{serial: DISK-A}]", "2 disks match"},
		{change(empty, "DISK-B", func(d *Disk) { d.Size = 16 * gib }), bothDisks, "smaller than 24 GiB"},
		{change(empty, "DISK-B", func(d *Disk) { d.Label, d.FSType = "MICA", "exfat" }), bothDisks, "for answer files"},
		{empty, bothDisks + "keep-data: true", "line 2: Disk, 32.0 GiB, serial DISK-A (virtio /dev/vda) has no installation"},
		{installed, "disks: [{serial: DISK-A}]\nkeep-data: true", "belongs to the same installation"},
	} {
		if _, err := parse(t, c.file).FindDisks(c.disks); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %q", c.file, err, c.want)
		}
	}

	chosen, err := parse(t, bothDisks).FindDisks(empty)
	require.NoError(t, err)
	require.NoError(t, checkUnchanged(chosen, empty))
	for name, now := range map[string][]Disk{
		"the disks have new contents": installed,
		"another disk has the name":   change(empty, "DISK-A", func(d *Disk) { d.Serial = "DISK-C" }),
	} {
		if checkUnchanged(chosen, now) == nil {
			t.Errorf("%s, and that was not noticed", name)
		}
	}
}

func TestPartitionsOfNVMeDisks(t *testing.T) {
	for path, want := range map[string]string{"/dev/sda": "/dev/sda3", "/dev/nvme0n1": "/dev/nvme0n1p3", "/dev/mmcblk0": "/dev/mmcblk0p3"} {
		if got := (Disk{Path: path}).partition(partRoot); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
