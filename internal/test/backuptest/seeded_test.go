package backuptest

import (
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Faults that are not the names of failpoints.
const (
	// These strike at a random time.
	killed    = "kill"
	unmounted = "unmount"
	damaged   = "damage"
	// These strike when a restore has checked its plan, and before it has loaded the data.
	unmountedLate = "unmount after the plan"
	damagedLate   = "damage after the plan"
	damagedRoot   = "damage to the running instance's root after the plan"
)

var (
	backupFaults  = []string{"backup.snapshots", "backup.concluded", "backup.recorded", "backup.expired", killed, killed, unmounted, unmounted, damaged, damaged, damaged, damaged}
	restoreFaults = []string{"restore.cleared", "restore.written", "restore.checked", "restore.placed", killed, killed, unmounted, unmountedLate, damaged, damaged, damagedLate, damagedRoot}
)

// keep is how many complete backups the cloud keeps.
const keep = 2

// chaos is a cloud under faults, and what the test knows about its backups.
type chaos struct {
	*machine
	rand             *rand.Rand
	key              string
	running, stopped string // instances
	imageFile        string
	now              disks           // the volumes that are not attached
	held             map[string]disk // by snapshot, what its volume held when the backup was made
	names            int             // number of block names so far
	// backupTime and restoreTime are how long these take without a fault.
	backupTime, restoreTime time.Duration
}

// TestFaultsInBackupAndRestore checks this rule: whatever Mica reported as a complete backup restores, or Mica has
// reported the damage. Each round changes the volumes, makes a backup with one fault, and restores on a spare machine
// with another. A restore never returns wrong data, and never terminates an instance.
//
// The seed chooses the faults, the data and the delays. Ids and the timing of processes differ between runs.
//
//testrun:takes 6m
func TestFaultsInBackupAndRestore(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	c := newChaos(t)
	backupOrder, restoreOrder := c.rand.Perm(len(backupFaults)), c.rand.Perm(len(restoreFaults))
	for round := range backupOrder {
		inBackup, inRestore := backupFaults[backupOrder[round]], restoreFaults[restoreOrder[round]]
		t.Logf("round %d: %s in the backup, %s in the restore", round, inBackup, inRestore)
		c.changeVolumes()
		c.backUpWith(inBackup)
		complete := c.checkReports()
		if len(complete) == 0 { // all were reported as damaged, and the next backup must store that data again
			complete = []string{c.backUp()}
			c.settle()
		}
		c.restoreWith(inRestore, pick(c, complete))
	}

	c.changeVolumes()
	c.backUp()
	c.destroy()
	m := c.newMachine()
	m.restore(backupDisk, c.key).succeeds()
	m.up()
	m.wantDisks(c.now)
	c.wantInstances(m)
}

func newChaos(t *testing.T) *chaos {
	m := newSite(t).newMachine("--volumes-at-once=false")
	c := &chaos{machine: m, rand: rand.New(rand.NewPCG(testkit.Seed(t), 0)), now: disks{}, held: map[string]disk{}}
	m.env = []string{"MICA_FAILPOINT=@" + m.path("failpoint")}
	m.up(m.cloudFlags()...)
	var image string
	image, c.imageFile = m.importIdle()
	c.running, c.stopped = m.launch(image, zoneA), m.launch(image, zoneA)
	m.stop(c.stopped)
	for _, encrypted := range []bool{true, false, false} {
		d := disk{Encrypted: encrypted, Blocks: c.someBlocks()}
		c.now[m.newVolume(d)] = d
	}
	c.key = m.backupsOn(backupDisk, "--keep", fmt.Sprint(keep))
	c.settle()
	begun := time.Now()
	first := m.backUp()
	c.backupTime = time.Since(begun)
	c.settle()
	c.restoreWith("", first)
	return c
}

func pick[T any](c *chaos, all []T) T { return all[c.rand.IntN(len(all))] }

// someBlocks returns new data for some of a few blocks, so that later changes overwrite earlier ones.
func (c *chaos) someBlocks() content {
	out := content{}
	for range 12 {
		c.names++
		out[c.rand.IntN(32)*(volumeBlocks/32)] = fmt.Sprint("block ", c.names)
	}
	return out
}

// changeVolumes writes to the plain volumes, and sometimes replaces one with a new volume.
func (c *chaos) changeVolumes() {
	for _, volume := range slices.Sorted(maps.Keys(c.now)) {
		switch {
		case c.now[volume].Encrypted:
		case c.rand.IntN(8) == 0:
			c.ec2("DeleteVolume", "VolumeId", volume)
			delete(c.now, volume)
			d := disk{Blocks: c.someBlocks()}
			c.now[c.newVolume(d)] = d
		default:
			c.write(c.now, volume, c.someBlocks())
		}
	}
}

// delay lets a random part of a duration pass, or less if the process ends.
func (c *chaos) delay(p *process, longest time.Duration) {
	until := time.Now().Add(time.Duration(c.rand.Float64() * float64(longest)))
	testkit.Wait(c.t, longest+patience, "the time of a fault", func() bool { return p.Exited() || time.Now().After(until) })
}

// settle waits until no backup is running or due, and notes what the new snapshots must hold. The volumes change only
// between calls.
func (c *chaos) settle() (s backup.Status) {
	c.t.Helper()
	testkit.Wait(c.t, 2*patience, "backups to end", func() bool {
		s = c.list()
		return s.Next.After(time.Now()) && !slices.ContainsFunc(s.Backups, func(b backup.View) bool { return b.State == "running" || b.State == "recording" })
	})
	for _, x := range s.Snapshots {
		if _, known := c.held[x.Snapshot]; !known && x.Instance == "" {
			c.held[x.Snapshot] = c.now[x.Volume]
		}
	}
	return s
}

func (c *chaos) backUpWith(fault string) {
	if strings.HasPrefix(fault, "backup.") {
		require.NoError(c.t, os.WriteFile(c.path("failpoint"), []byte(fault), 0o600))
	}
	now := c.start("backup", "now")
	switch fault {
	case killed:
		c.delay(now, c.backupTime)
		c.daemon.end("KILL")
	case unmounted:
		c.delay(now, c.backupTime)
		c.unmount()
		c.delay(now, 3*c.backupTime)
		c.wantNothingUnderMountPoint(c.machine)
		c.mount()
	case damaged:
		c.delay(now, 2*c.backupTime)
		c.damage(`/`) // the files at the top name the repository and its owner, and no backup can heal them
	default:
		testkit.Wait(c.t, patience, "mica to end at "+fault, func() bool {
			if now.Exited() && !c.daemon.Exited() { // it may take more backups until one expires
				now = c.start("backup", "now")
			}
			return c.daemon.Exited()
		})
	}
	require.NoError(c.t, now.Wait(2*patience))
	c.t.Logf("mica backup now: %s", strings.TrimSpace(now.output()))
	if c.daemon.Exited() {
		c.up(c.cloudFlags()...)
	}
	s := c.settle()
	if fault == damaged {
		_, _ = c.try("backup", "verify", "--all") // as the schedule would; checkReports judges the outcome
	} else if newest := s.Backups[0]; newest.State != "complete" && len(s.Problems) == 0 {
		c.t.Fatalf("%s is %s, and no problem is reported", newest.ID, newest.State)
	}
}

func (c *chaos) wantNothingUnderMountPoint(m *machine) {
	m.sh(`! ls -A "$1" | grep .`, backupDisk)
}

// damage chooses a file of the repository whose name matches a pattern, and flips a bit in it, truncates it or deletes it.
// It returns a function that puts the file back.
func (c *chaos) damage(pattern string) (repair func()) {
	wanted := regexp.MustCompile(pattern)
	byKind := map[string][]string{} // so that the many blocks do not hide the other kinds
	_ = filepath.WalkDir(c.disk, func(path string, d fs.DirEntry, err error) error {
		name := strings.TrimPrefix(path, c.disk+"/")
		if err == nil && d.Type().IsRegular() && wanted.MatchString(name) { // files come and go meanwhile
			kind := fmt.Sprint(strings.Count(name, "/"), strings.HasPrefix(name, "snap-"))
			byKind[kind] = append(byKind[kind], path)
		}
		return nil
	})
	path := pick(c, byKind[pick(c, slices.Sorted(maps.Keys(byKind)))])
	original, err := os.ReadFile(path)
	if err != nil || len(original) == 0 {
		return c.damage(pattern)
	}
	how, at, bad := pick(c, []string{"flipped", "truncated", "deleted"}), c.rand.IntN(len(original)), slices.Clone(original)
	switch how {
	case "flipped":
		bad[at] ^= 1 << c.rand.IntN(8)
		err = os.WriteFile(path, bad, 0o600)
	case "truncated":
		err = os.Truncate(path, int64(at))
	default:
		err = os.Remove(path)
	}
	if os.IsNotExist(err) {
		return c.damage(pattern)
	}
	require.NoError(c.t, err)
	c.t.Logf("%s %s", how, strings.TrimPrefix(path, c.disk+"/"))
	return func() {
		if err := os.WriteFile(path, original, 0o600); !os.IsNotExist(err) { // its snapshot may have expired
			require.NoError(c.t, err)
		}
	}
}

// checkReports reads the backups that are listed as complete, except those that may be expiring, and returns their ids.
func (c *chaos) checkReports() (complete []string) {
	s := c.settle()
	for _, b := range s.Backups {
		if b.State != "complete" || len(complete) == keep {
			continue
		}
		out, err := c.try("backup", "restore", backupDisk, "--key", c.key, "--from", b.ID, "--dry-run")
		if err != nil || !maps.Equal(planned(out), snapshotsOf(s, b.ID)) {
			c.t.Fatalf("%s is listed as complete with %v, but its restore says: %v\n%s", b.ID, snapshotsOf(s, b.ID), err, out)
		}
		complete = append(complete, b.ID)
	}
	if len(complete) == 0 && len(s.Problems) == 0 {
		c.t.Fatalf("no backup is complete, and no problem is reported: %+v", s.Backups)
	}
	return complete
}

// snapshotsOf returns the snapshots of a backup by their volumes.
func snapshotsOf(s backup.Status, id string) map[string]string {
	out := map[string]string{}
	for _, x := range s.Snapshots {
		if x.Backup == id {
			out[x.Volume] = x.Snapshot
		}
	}
	return out
}

// planned returns, by volume, the snapshots that the output of a restore names.
func planned(out string) map[string]string {
	plan := map[string]string{}
	for _, row := range tableRows(out) {
		if strings.HasPrefix(row[0], "vol-") {
			plan[row[0]] = row[len(row)-2]
		}
	}
	return plan
}

var complaint = regexp.MustCompile(`(?m)^mica: .*|^  .*(damaged|repository was not found|is not in|mounted).*`)

// restoreWith restores a backup on a spare machine. After the fault has been removed, the same command must succeed.
func (c *chaos) restoreWith(fault, id string) {
	want, m := snapshotsOf(c.list(), id), c.newMachine()
	m.env = []string{"MICA_FAILPOINT=@" + m.path("failpoint")}
	require.NoError(c.t, os.WriteFile(m.path("failpoint"), []byte(fault), 0o600))
	restore := func() *process { return m.restore(backupDisk, c.key, "--from", id, "--trial") }
	begun, p := time.Now(), restore()
	c.disturbRestore(p, fault)
	said := p.output()
	if fault == "" {
		c.restoreTime = time.Since(begun)
	} else {
		c.t.Logf("the restore ended with status %d: %s", p.ExitCode(), complaint.FindString(said))
		if p.ExitCode() != 0 {
			said += restore().succeeds()
		}
	}
	m.find(`Restored 5 volumes, 2 instances and 1 image from \S+ Missing: 0\.`, said)
	for volume, snapshot := range planned(said) {
		if snapshot != want[volume] && (fault != damaged || !strings.Contains(said, " was skipped: ")) {
			c.t.Fatalf("%s comes from %s without a warning, and %s has %s:\n%s", volume, snapshot, id, want[volume], said)
		}
		if d, detached := c.held[snapshot]; detached && !d.Encrypted { // a trial cannot make a snapshot to read the other
			m.wantDisk(volume, d)
		}
	}
	m.up()
	c.wantInstances(m)
	m.destroy()
}

// disturbRestore applies a fault, and returns when the restore has ended and the fault is removed.
func (c *chaos) disturbRestore(p *process, fault string) {
	await := func(what string, words ...string) {
		testkit.Wait(c.t, patience, "the restore to end or "+what, func() bool {
			return p.Exited() || slices.ContainsFunc(words, func(w string) bool { return strings.Contains(p.output(), w) })
		})
	}
	files := ""
	switch fault {
	case killed, unmounted, damaged:
		c.delay(p, c.restoreTime)
	case unmountedLate, damagedLate:
		await("to have a plan", "To restore:")
		files = "^(image-.*|" + strings.Join(slices.Collect(maps.Values(planned(p.output()))), "|") + ")/[^h]" // no restore reads the hashes
	case damagedRoot:
		root := c.volumesOf(c.running)["/dev/xvda"]
		await("to have a plan", "To restore:")
		files = "^" + planned(p.output())[root] + "/[^h]"
	}
	switch fault { // a restore may wait for as long as a fault lasts, but it must say why
	case killed:
		p.end("KILL")
	case unmounted, unmountedLate:
		p.m.unmount()
		await("to report the missing disk", "repository was not found", "mounted")
		c.wantNothingUnderMountPoint(p.m)
		p.m.mount()
	case damaged, damagedLate, damagedRoot:
		repair := c.damage(files)
		await("to report the damage", "damaged", "repository was not found", "is not in this host's repository", "mica-repository.json")
		repair()
	}
	require.NoError(c.t, p.Wait(patience))
	if strings.HasPrefix(fault, "restore.") && p.ExitCode() != -1 {
		c.t.Fatalf("the restore did not reach %s", fault)
	}
}

// wantInstances checks that both instances are in their old state, and that the stopped one has its root volume.
func (c *chaos) wantInstances(m *machine) {
	m.wantState(c.stopped, "stopped")
	m.until("<name>running<", "DescribeInstances", "InstanceId.1", c.running)
	m.sh(`qemu-img compare -q -U -F raw "$1" "$2"`, m.volumeFile(m.volumesOf(c.stopped)["/dev/xvda"]), c.imageFile)
}
