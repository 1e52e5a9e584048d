package deploy

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Ubuntu 24.04 has no package awscli, and the tools that build Debian's image need a Debian mirror.
func TestPackagesOfAnUbuntuMachine(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "dpkg-query"), []byte("#!/bin/sh\n"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "os-release"), []byte("ID=ubuntu\nID_LIKE=debian\n"), 0o600))

	names := strings.Fields(isolated(t, "mount --bind "+dir+"/os-release /usr/lib/os-release; PATH="+dir+":$PATH ./dev/install-packages.sh -n run demo | xargs"))
	for name, want := range map[string]bool{"libvirt-daemon-system": true, "openssh-client": true, "awscli": false, "mmdebstrap": false} {
		if slices.Contains(names, name) != want {
			t.Errorf("an Ubuntu machine gets %s: %v, want %v", name, !want, want)
		}
	}
}

// Perl reads the file as needrestart does.
func TestNeedrestartLeavesMicasUnits(t *testing.T) {
	testkit.NeedProgram(t, "perl")

	got := isolated(t, `mount -t tmpfs none /etc/systemd
		mkdir -p /run/systemd/transient /etc/systemd/system/ceph-osd@3.service.d
		printf '[Unit]\nDescription=Mica: block server\n' > /run/systemd/transient/run-u1.service
		printf '[Unit]\nDescription=/usr/bin/sleep 1\n' > /run/systemd/transient/run-u12.service
		touch /etc/systemd/system/ceph-osd@3.service.d/mica.conf
		perl -e 'use strict; my %nrconf = (override_rc => {qr(^dbus) => 0});
			eval do { local(@ARGV, $/) = "packaging/debian/needrestart.conf"; <> }; die $@ if $@;
			for my $unit (@ARGV) { print "$unit " if grep { $unit =~ /$_/ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}} }' \
			dbus.service mica.service mica-cephfs.service run-u1.service run-u12.service ceph-osd@3.service ceph-mon@own.service`)

	if want := "dbus.service mica-cephfs.service run-u1.service ceph-osd@3.service"; got != want {
		t.Errorf("needrestart leaves %q, want %q", got, want)
	}
}

// Debian's su keeps the user's PATH, which lacks the sbin directories. dpkg refuses to install anything without them.
func TestScriptsFindSystemPrograms(t *testing.T) {
	usesSbin := regexp.MustCompile(`(?m)^[^#\n]*(\b(modprobe|modinfo|mke2fs|sfdisk|chroot|losetup|sysctl|iptables|mmdebstrap) +[-"$a-z]|apt-get install -)`)

	// An owner does not run these, and any change to them makes every machine build their output again.
	onlyForLongTests := []string{"guests/build-host-image.sh", "guests/build-root.sh"}

	scripts, err := filepath.Glob("*/*.sh")
	require.NoError(t, err)
	for _, name := range scripts {
		text, err := os.ReadFile(name)
		require.NoError(t, err)

		setsPath := strings.Contains(string(text), "PATH=$PATH:/usr/sbin:/sbin")
		if name == "guests/cached-guest.sh" && !setsPath {
			t.Error("guests/cached-guest.sh does not set PATH for build-host-image.sh")
		}
		if use := usesSbin.Find(text); use != nil && !setsPath && !slices.Contains(onlyForLongTests, name) {
			t.Errorf("%s does not add /usr/sbin and /sbin to PATH for: %s", name, use)
		}
	}
}
