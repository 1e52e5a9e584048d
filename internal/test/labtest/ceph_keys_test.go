package labtest

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// lastReleaseWithDerivedKeys encoded Ceph's keys itself, always with the type aes.
const lastReleaseWithDerivedKeys = "a8b884d"

// A new cluster of Debian testing's Ceph accepts only keys of the type aes256k.
func TestCephOfDebianTestingIsSetUp(t *testing.T) {
	testkit.Long(t, testkit.GroupVersions)
	need(t)

	const newest = guestimg.DebianTesting
	roots := rootsOf(t, newest, newest, newest)
	w := raiseCephLab(t, func(s *lab.Spec) { s.Servers, s.Hosts, s.Roots = 1, 3, roots })

	w.setUp(t)
	w.awaitRedundancy(t)
	w.wantOnlyNewKeyType(t)
	w.useBucket(t)

	g := w.launchInCeph(t, false)
	v := w.volume(t, g)
	v.readFromDisk(t, w.moveAway(t, g))
}

// An earlier release of Mica sets up Debian 13's Ceph. The owner upgrades Mica, and later Ceph, and rotates the keys after each.
//
//testrun:takes 13m
func TestCephKeysAreRotated(t *testing.T) {
	testkit.Long(t, testkit.GroupVersions)
	need(t)

	armed := filepath.Join(t.TempDir(), "failpoint")
	t.Setenv("MICA_FAILPOINT", "@"+armed)

	const older, newer = guestimg.Debian13, guestimg.DebianTesting
	roots := map[string]string{"h1": older.Root(t), "h2": older.Root(t), "h3": older.Root(t)}
	binary := releaseInTodaysLab(t, lastReleaseWithDerivedKeys)
	w := raiseCephLab(t, func(s *lab.Spec) { s.Servers, s.Hosts, s.Roots, s.Binary = 1, 3, roots, binary })

	// That release starts an OSD in its own directory, where Debian 13's relative osd_class_dir leads nowhere.
	for _, h := range w.hosts() {
		w.output(t, h, "for n in 0 1 2; do mkdir -p /run/mica/ceph/osd-$n; ln -s /lib /run/mica/ceph/osd-$n/lib; done")
	}

	w.setUp(t)
	g := w.launchInCeph(t, true) // its UEFI variables keep CephFS busy
	v := w.volume(t, g)
	w.useBucket(t)
	(&upgradableLab{labWorld: w.labWorld}).Upgrade()

	// rotate replaces the users of one generation while the guest runs, and an agent crashes on the way.
	rotate := func(t *testing.T, oldUsers []string, crashAt string) {
		before := w.allKeys(t)
		require.NoError(t, os.WriteFile(armed, []byte(crashAt), 0o600))

		w.run(t, "storage ceph rotate-keys --yes --wait=false")
		w.awaitOnlyGuest(t, g)
		if _, err := os.Stat(armed); err == nil {
			t.Error("no agent has crashed at", crashAt)
		}

		for _, user := range oldUsers {
			if w.allKeys(t)[user] != before[user] {
				t.Fatalf("the key of %s has changed while a guest needs it", user)
			}
		}
		v.write(t, g)

		g = w.moveAway(t, g)
		w.await(t, "the rotation to end", func(s cephcluster.Status) bool { return len(s.Pending)+len(s.Problems) == 0 })
		w.wantReplaced(t, before, oldUsers)

		v.readFromDisk(t, g)
		v.write(t, g)
		w.useBucket(t)
	}

	_ = t.Run("a key that the owner has rotated stays", func(t *testing.T) {
		keyring := w.output(t, "h1", `ceph auth get client.admin 2>/dev/null | sed "s|key = .*|key = $(ceph-authtool --gen-print-key)|"`)
		w.output(t, "h1", "echo '"+keyring+"' | ceph auth import -i -")
		for _, h := range w.hosts() {
			w.output(t, h, "echo '"+keyring+"' > /etc/ceph/ceph.client.admin.keyring")
		}

		// A preview sends the layout to every member.
		if out := w.run(t, "storage ceph rotate-keys --dry-run"); !strings.Contains(out, "the new keys have the type aes,") {
			t.Error("the preview does not say that Ceph 18 has only the old key type")
		}
		for _, h := range w.hosts() {
			w.output(t, h, "ceph auth ls")
		}
	}) && t.Run("with the old key type", func(t *testing.T) {
		rotate(t, []string{"client.mica", "client.mica-fs"}, "ceph.imported")
	}) && t.Run("upgrade Ceph", func(t *testing.T) {
		w.ask(t, "StopInstances", "InstanceId.1", g.ID)
		testkit.Wait(t, deadline, "the guest to stop", func() bool { return len(w.processes(t, g.ID)) == 0 })

		for _, h := range w.hosts() {
			require.NoError(t, w.PowerOff(t.Context(), h))
			w.Spec.Roots[h] = newer.Root(t)
		}
		require.NoError(t, w.Up(t.Context()))

		w.await(t, "the advice to rotate, and nothing else", func(s cephcluster.Status) bool {
			return s.Outage == "" && len(s.Problems) == 1 && strings.Contains(s.Problems[0], "mica storage ceph rotate-keys") &&
				!slices.ContainsFunc(s.Members, func(m cephcluster.MemberStatus) bool { return m.Essential })
		})
		w.output(t, "h1", "ceph osd require-osd-release $(ceph --version | cut -d' ' -f5) --yes-i-really-mean-it")

		w.ask(t, "StartInstances", "InstanceId.1", g.ID)
		g = w.settled(t, g.ID)
		v.readFromDisk(t, g)
	}) && t.Run("to the new key type", func(t *testing.T) {
		rotate(t, []string{"client.mica-1", "client.mica-fs-1"}, "ceph.rotated-osd")
		w.wantOnlyNewKeyType(t)
	})
}

// The owner of an existing cluster rotates the key of Mica's user, as docs/how-to/ceph-existing.md describes.
func TestKeysOfAnExistingCephAreRotated(t *testing.T) {
	testkit.Long(t, testkit.GroupVersions)
	need(t)

	root := guestimg.DebianTesting.Root(t)
	c, config, settings := new(cluster), "", filepath.Join(t.TempDir(), "mica.yaml")
	require.NoError(t, os.WriteFile(settings, []byte("ceph-user: mica\n"), 0o600))

	t.Cleanup(func() { require.NoError(t, c.end()) })
	c.logsOf(t)
	err := c.raise(t, 2, 2*time.Minute, func(s *lab.Spec) {
		config, c.beforeGuests = testkit.CephInRoot(t, root, s.Underlay().Addr().Next().String())
		flags := []string{"--config", settings, "--ceph-pool", "volumes", "--ceph-config", config}

		s.Servers, s.DiskMiB = 1, 0
		s.Roots = map[string]string{"h1": root, "h2": root}
		s.NodeFlags = map[string][]string{"h1": flags, "h2": flags}
	})
	require.NoError(t, err)

	ceph := func(command string) string { return c.shell(t, "h1", "ceph --conf "+config+" "+command) }
	install := func(keyring string) {
		c.shell(t, "h1", fmt.Sprintf("cd %s && echo '%s' > new && ceph-authtool keyring --import-keyring new", filepath.Dir(config), keyring))
	}

	g := c.Guests[0]
	v := c.volume(t, g)
	c.terminate(t, c.Guests[1].ID)

	t.Run("a new user, while the guest runs", func(t *testing.T) {
		install(ceph("auth get-or-create client.mica-2 mon 'profile rbd' osd 'profile rbd pool=volumes'"))
		require.NoError(t, os.WriteFile(settings, []byte("ceph-user: mica-2\n"), 0o600))
		for _, h := range []string{"h1", "h2"} {
			require.NoError(t, c.Restart(t.Context(), h, "agent"))
		}
		v.write(t, g)

		testkit.Wait(t, deadline, "a migration to the restarted agent", func() bool {
			_, err := c.tryMigrate(g.ID, c.other(g.Host))
			return err == nil
		})
		testkit.Wait(t, deadline, "the old user to have no session", func() bool {
			sessions := ceph("tell mon.a sessions")
			return strings.Contains(sessions, `"client.mica-2"`) && !strings.Contains(sessions, `"client.mica"`)
		})
		ceph("auth rm client.mica")

		g = c.settled(t, g.ID)
		v.readFromDisk(t, g)
	})

	t.Run("the same user, while the guest is stopped", func(t *testing.T) {
		c.ask(t, "StopInstances", "InstanceId.1", g.ID)
		testkit.Wait(t, deadline, "the guest to stop", func() bool {
			return strings.Contains(c.ask(t, "DescribeInstances", "InstanceId.1", g.ID), "<name>stopped</name>")
		})

		install(ceph("auth rotate client.mica-2"))

		c.ask(t, "StartInstances", "InstanceId.1", g.ID)
		v.readFromDisk(t, c.settled(t, g.ID))
	})
}

// releaseInTodaysLab returns a link to a program that is an earlier release, except for the nodes' init, which must know roots.
func releaseInTodaysLab(t *testing.T, commit string) string {
	t.Helper()

	old, err := harness.Released(t.Context(), commit)
	require.NoError(t, err)
	today, err := harness.Shared()
	require.NoError(t, err)

	dir := t.TempDir()
	script := fmt.Sprintf("#!/bin/sh\nif [ \"$1\" = lab ]; then exec %q \"$@\"; fi\nexec %q \"$@\"\n", today, old)
	require.NoError(t, os.WriteFile(dir+"/either", []byte(script), 0o755))
	require.NoError(t, os.Symlink(dir+"/either", dir+"/mica"))

	return dir + "/mica"
}

// setUp gives each host a disk, and waits until all hosts store their volumes in Ceph.
func (w *cephLab) setUp(t *testing.T) {
	t.Helper()

	for _, h := range w.hosts() {
		w.run(t, "storage ceph add --yes --wait=false "+h+" "+w.NewDisk())
	}

	w.await(t, "the setup", func(s cephcluster.Status) bool {
		return s.Ready && len(s.Pending)+len(s.Problems) == 0 &&
			!slices.ContainsFunc(s.Members, func(m cephcluster.MemberStatus) bool { return !m.InCeph })
	})
}

// launchInCeph launches a guest with a shell.
func (w *cephLab) launchInCeph(t *testing.T, uefi bool) guest {
	t.Helper()

	out := w.ask(t, "RunInstances", "ImageId", w.Image(uefi), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
		"UserData", base64.StdEncoding.EncodeToString([]byte(shell)), "ClientToken", "first")

	return w.settled(t, member(out, "instanceId"))
}

// moveAway migrates a guest to another host.
func (w *cephLab) moveAway(t *testing.T, g guest) guest {
	t.Helper()

	there := w.other(g.Host)
	w.migrate(t, g.ID, there)
	testkit.Wait(t, deadline, "the guest to be only on "+there, func() bool { return w.onlyOn(t, g.ID) == there })

	return w.settled(t, g.ID)
}

// readFromDisk is like read, but the guest's page cache cannot answer.
func (v *volume) readFromDisk(t *testing.T, from guest) {
	t.Helper()

	from.prints(t, "echo 3 > /proc/sys/vm/drop_caches && echo dropped", "dropped")
	v.read(t, from)
}

// awaitOnlyGuest waits until a rotation has done all that it can while a guest with UEFI keeps running.
func (w *cephLab) awaitOnlyGuest(t *testing.T, g guest) {
	t.Helper()

	// Each of the five kinds of daemons restarts on each host, which can take longer than one wait allows.
	w.await(t, "the rotation to reach the metadata servers", func(s cephcluster.Status) bool {
		return strings.Contains(fmt.Sprint(s.Pending), "mds.") || strings.Contains(fmt.Sprint(s.Problems), g.ID)
	})

	w.await(t, "the rotation to wait only for "+g.ID, func(s cephcluster.Status) bool {
		namesOther := func(problem string) bool { return !strings.Contains(problem, g.ID) }
		return len(s.Pending) == 0 && len(s.Problems) == 2 && !slices.ContainsFunc(s.Problems, namesOther)
	})
}

// allKeys returns the keys that the monitors accept, by entity.
func (w *cephLab) allKeys(t *testing.T) map[string]string {
	t.Helper()

	keys, entity := map[string]string{}, ""
	for line := range strings.Lines(w.output(t, "h1", "ceph auth export 2>/dev/null")) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "[") {
			entity = strings.Trim(line, "[]")
		} else if key, isKey := strings.CutPrefix(line, "key = "); isKey {
			keys[entity] = key
		}
	}

	return keys
}

// wantReplaced checks that no key that a host has had before a rotation is still valid, or still on a host.
func (w *cephLab) wantReplaced(t *testing.T, before map[string]string, oldUsers []string) {
	t.Helper()

	now := w.allKeys(t)
	for _, entity := range slices.Concat(oldUsers, []string{"client.admin", "osd.0", "mgr.h1", "mds.h2", "client.rgw.h3"}) {
		if before[entity] == "" {
			t.Errorf("%s had no key before the rotation", entity)
		}
	}
	for entity, key := range before {
		neverOnAHost := strings.HasPrefix(entity, "client.bootstrap-") && entity != "client.bootstrap-osd"
		if now[entity] == key && !neverOnAHost {
			t.Errorf("%s still has its old key", entity)
		}
	}

	for _, h := range w.hosts() {
		if left := w.output(t, h, "ls /etc/ceph"); strings.Contains(left, oldUsers[0]+".keyring") {
			t.Errorf("%s still has the old keyring:\n%s", h, left)
		}

		// Under systemd, an OSD gets its key from this label at each boot.
		osd := "osd." + w.output(t, h, "cat /var/lib/ceph/osd/*/whoami")
		if label := w.output(t, h, "ceph-bluestore-tool show-label --dev /var/lib/ceph/osd/*/block"); !strings.Contains(label, now[osd]) {
			t.Errorf("the disk of %s lacks its new key", osd)
		}
	}
}

func (w *cephLab) wantOnlyNewKeyType(t *testing.T) {
	t.Helper()

	monitors := w.output(t, "h1", "ceph mon dump") + "\n"
	for _, setting := range []string{"auth_allowed_ciphers", "auth_service_cipher", "auth_preferred_cipher"} {
		if !strings.Contains(monitors, setting+" aes256k\n") {
			t.Errorf("%s is not aes256k:\n%s", setting, monitors)
		}
	}
}
