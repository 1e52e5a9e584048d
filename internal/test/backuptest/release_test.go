package backuptest

import (
	"encoding/json"
	"errors"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// oldMachine returns a machine with the program of an earlier release.
func (s *site) oldMachine(commit string) *machine {
	s.t.Helper()
	bin, err := harness.Released(s.t.Context(), commit)
	if errors.Is(err, harness.ErrNoHistory) {
		testkit.Skip(s.t, err.Error())
	}
	require.NoError(s.t, err)
	m := s.newMachine("--volumes-at-once=false")
	m.bin = bin
	return m
}

// threeVolumes makes two plain volumes and an encrypted one, and returns the first one's id.
func (m *machine) threeVolumes() (all disks, first string) {
	m.t.Helper()
	all = disks{}
	for _, d := range []disk{
		{Encrypted: true, Blocks: content{0: "secret", 1500: "another secret"}},
		{Blocks: content{5: "constant"}},
		{Blocks: content{0: "first", 1: "second", volumeBlocks - 1: "last"}},
	} {
		first = m.newVolume(d)
		all[first] = d
	}
	return all, first
}

// awaitOldBackup waits until the lifecycle policy of an earlier release has backed up all volumes after a time, and has
// saved the state after that. It returns the name of that state.
func (m *machine) awaitOldBackup(all disks, after time.Time) string {
	m.t.Helper()
	var name string
	testkit.Wait(m.t, patience, "a backup by the lifecycle policy", func() bool {
		done, last := map[string]bool{}, after
		for _, item := range strings.Split(m.ec2("DescribeSnapshots", "Filter.1.Name", "tag:aws:dlm:lifecycle-policy-id", "Filter.1.Value.1", "policy-backup"), "<snapshotId>")[1:] {
			if member(item, "status") == "pending" {
				return false
			}
			if begun, _ := time.Parse(time.RFC3339, member(item, "startTime")); !begun.Before(after.Truncate(time.Millisecond)) {
				manifest, err := os.Stat(filepath.Join(m.disk, member("<snapshotId>"+item, "snapshotId"), "manifest"))
				require.NoError(m.t, err)
				done[member(item, "volumeId")], last = true, slices.MaxFunc([]time.Time{last, manifest.ModTime()}, time.Time.Compare)
			}
		}
		states, err := filepath.Glob(filepath.Join(m.disk, "mica-state", "[0-9]*Z"))
		require.NoError(m.t, err)
		newest, err := os.Stat(states[len(states)-1])
		require.NoError(m.t, err)
		name = newest.Name()
		return len(done) == len(all) && newest.ModTime().After(last)
	})
	return name
}

// golden describes a repository that an earlier release made. testdata/README.md has more.
type golden struct {
	Key     string
	KeyFile string
	// Backups are in the order in which they were made.
	Backups []goldenBackup
}

type goldenBackup struct {
	State string // the name of the state that was saved after it
	Disks disks
}

// makeGolden has a release make two backups, and writes the repository and its description to testdata.
func makeGolden(t *testing.T, commit string) {
	m := newSite(t).oldMachine(commit)
	m.up("--region", region, "--root-access-key", accessKey, "--root-secret-key", secretKey)
	all, changing := m.threeVolumes()
	var g golden
	for range 2 {
		begun := time.Now()
		g.Key = m.backupsOn(backupDisk)
		g.Backups = append(g.Backups, goldenBackup{m.awaitOldBackup(all, begun), maps.Clone(all)})
		m.write(all, changing, content{1: "changed after " + g.Backups[len(g.Backups)-1].State, 700: "added"})
	}
	m.daemon.end("TERM")
	keyFile, err := os.ReadFile(m.path("data.key"))
	require.NoError(t, err)
	g.KeyFile = string(keyFile)
	text, err := json.MarshalIndent(g, "", "  ")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile("testdata/"+commit+".json", append(text, '\n'), 0o644))
	require.NoError(t, exec.Command("tar", "-czf", "testdata/"+commit+".tar.gz", "--sort=name", "-C", m.disk, ".").Run())
}

// Both backups in a repository of release 01fc78b restore, and the restored cloud goes on making backups there.
func TestRestoreGoldenRepository(t *testing.T) {
	const commit = "01fc78b"
	if _, err := os.Stat("testdata/" + commit + ".json"); err != nil && os.Getenv("MICA_UPDATE") == "1" {
		makeGolden(t, commit)
	}
	var g golden
	text, err := os.ReadFile("testdata/" + commit + ".json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &g))
	s := newSite(t)
	require.NoError(t, exec.Command("tar", "-xzf", "testdata/"+commit+".tar.gz", "-C", s.disk).Run())
	restored := func(flags ...string) *machine {
		m := s.newMachine()
		require.NoError(t, os.WriteFile(m.path("data.key"), []byte(g.KeyFile), 0o600))
		m.find(`Restored 3 volumes, .* Missing: 0\.`, m.restore(backupDisk, g.Key, flags...).succeeds())
		return m
	}

	trial := restored("--trial", "--from", g.Backups[0].State)
	for volume, d := range g.Backups[0].Disks {
		if !d.Encrypted { // a trial cannot make the snapshot through which it is read
			trial.wantDisk(volume, d)
		}
	}
	keyless, _ := trial.try("backup", "restore", backupDisk, "--key", g.Key, "--dry-run", "--data-dir", home+"/keyless")
	trial.find(`is encrypted.*key file`, keyless)
	trial.destroy()

	m := restored()
	m.up()
	m.wantDisks(g.Backups[1].Disks)
	m.backUp()
	m.mica("backup", "verify", "--all")
}

// Backups go on while the program is replaced and after the upgrade is finished. The old snapshots become backups that
// expire, and the key of the old release restores the cloud.
//
//testrun:covers controlplane/backup controlplane/services/dlm
func TestBackupsSurviveUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	s := newSite(t)
	m := s.oldMachine("e861f64")
	m.up(s.cloudFlags()...)
	all, changing := m.threeVolumes()
	begun := time.Now()
	key := m.backupsOn(backupDisk)
	m.awaitOldBackup(all, begun)
	// Until the upgrade is finished, only the schedule begins a backup.
	next := time.Now().UTC().Add(90 * time.Second).Truncate(time.Minute)
	m.backupsOn(backupDisk, "--keep", "3", "--at", next.Format("15:04"))
	m.daemon.end("TERM")
	m.write(all, changing, content{1: "during the upgrade"})

	m.bin = s.Spec.Binary
	m.up(s.cloudFlags()...)
	state := m.awaitOldBackup(all, next)
	during := m.list()
	if !during.Upgrading || len(during.Problems) > 0 || len(during.Snapshots) < 2*len(all) {
		t.Fatalf("before the upgrade is finished, mica backup list shows %+v", during)
	}
	spare := s.newMachine()
	m.sh(`cp "$1" "$2"`, dataDir+".key", spare.path("data.key"))
	spare.find(`Restored 3 volumes, .* from `+state, spare.restore(backupDisk, key, "--trial").succeeds())
	spare.wantDisk(changing, all[changing])
	spare.destroy()

	testkit.Wait(t, patience, "the upgrade to be finished", func() bool {
		out, err := m.try("cluster", "upgrade", "--finish")
		return err == nil && strings.Contains(out, "finished: schema")
	})
	testkit.Wait(t, patience, "the policy to become the plan", func() bool { return !m.list().Upgrading })
	after := m.list()
	testkit.Wait(t, patience, "the backup that may have begun with the plan", func() bool {
		after = m.list()
		return !slices.ContainsFunc(after.Snapshots, func(x backup.SnapshotView) bool { return x.State == "pending" })
	})
	if after.Keep != 3 || after.At != next.Format("15:04") || m.mica("backup", "key") != key {
		t.Errorf("the upgrade changed the key or the settings: %+v", after.Settings)
	}
	adopted := func(x backup.SnapshotView) bool { return x.Backup != "" && x.State == "completed" }
	if len(after.Snapshots) < 2*len(all) || slices.ContainsFunc(after.Snapshots, func(x backup.SnapshotView) bool { return !adopted(x) }) {
		t.Errorf("the old snapshots are not all in backups: %+v", after.Snapshots)
	}
	m.mica("backup", "verify", "--all")
	for n := range after.Keep {
		m.write(all, changing, content{10 + n: "after the upgrade"})
		m.backUp()
	}
	testkit.Wait(t, patience, "the old snapshots to expire", func() bool {
		now := m.list()
		return len(now.Backups) == after.Keep && len(now.Snapshots) == after.Keep*len(all) &&
			!slices.ContainsFunc(now.Snapshots, func(x backup.SnapshotView) bool { return x.Made.Before(during.Saved) })
	})
	m.destroy()

	m = s.newMachine()
	m.find(`Restored 3 volumes, .* Missing: 0\.`, m.restore(backupDisk, key).succeeds())
	m.up()
	m.wantDisks(all)
}
