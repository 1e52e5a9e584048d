package imagestore

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"
)

// markPrefix begins the name of a mark. A mark is a snapshot inside Ceph (an RBD snapshot) that serves only to find the
// blocks that have changed since it was taken. It is different from the EBS snapshots that users create. The mark
// "mica-snap-ID" was taken at or just before the EBS snapshot snap-ID, so a comparison with it misses no later change.
// All other marks are temporary.
const markPrefix = "mica-"

// Marks manages the marks of one unencrypted volume in Ceph, and compares them to find the volume's changed blocks.
type Marks struct {
	c     *cephDriver
	image string // the volume's name in Ceph
}

// Marks returns the volume's marks. It returns nil if the volume is not in Ceph, or is stored there in qcow2 format
// (encrypted) instead of as raw data.
func (l Location) Marks() *Marks {
	if l.Ceph == nil || !l.Raw {
		return nil
	}
	return &Marks{&cephDriver{Ceph: *l.Ceph}, l.Path}
}

// Add creates a temporary mark just before an EBS snapshot is taken, and returns its name. The timeout is short,
// because the EBS snapshot waits for Add.
func (m *Marks) Add(ctx context.Context) (name string, err error) { return m.add(ctx, 12*time.Second) }

// add creates a temporary mark, and gives up after limit. Without a limit, the rbd command would wait for as long as
// Ceph has no free space.
func (m *Marks) add(ctx context.Context, limit time.Duration) (name string, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	name = markPrefix + "tmp-" + rand.Text()
	if _, err := m.c.rbd(ctx, "snap", "create", "--no-progress", m.image+"@"+name); err != nil {
		return "", err
	}
	return name, nil
}

// Assign renames the temporary mark name so that it becomes the mark of an EBS snapshot. The mark must have been added
// before that snapshot was taken.
func (m *Marks) Assign(ctx context.Context, name, snapshot string) error {
	_, err := m.c.rbd(ctx, "snap", "rename", m.image+"@"+name, m.image+"@"+markPrefix+snapshot)
	return err
}

// KeepOnly removes all marks except the mark of the given snapshot. If snapshot is empty, it removes all marks.
func (m *Marks) KeepOnly(ctx context.Context, snapshot string) error {
	return m.remove(ctx, func(name string, _ time.Time) bool { return name != markPrefix+snapshot })
}

// Expire removes the marks created before a time, and all temporary marks. Do not call it while a snapshot is in
// progress.
func (m *Marks) Expire(ctx context.Context, before time.Time) error {
	return m.remove(ctx, func(name string, created time.Time) bool {
		return created.Before(before) || strings.HasPrefix(name, markPrefix+"tmp-")
	})
}

// remove deletes the marks for which unwanted returns true.
func (m *Marks) remove(ctx context.Context, unwanted func(name string, created time.Time) bool) error {
	var all []struct{ Name, Timestamp string }
	err := m.c.query(ctx, &all, "snap", "ls", m.image)
	if errors.Is(err, ErrNotFound) {
		return nil
	}

	for _, s := range all {
		created, _ := time.ParseInLocation(time.ANSIC, s.Timestamp, time.Local) // a mark without a time counts as old
		if strings.HasPrefix(s.Name, markPrefix) && unwanted(s.Name, created) {
			err = errors.Join(err, m.c.rbdIgnoring(ctx, ErrNotFound, "snap", "rm", "--no-progress", m.image+"@"+s.Name))
		}
	}
	return err
}

// DiffUnit is the size in bytes of the pieces (units) of a volume that Diff compares. It is also the default size of
// the objects in which Ceph stores a volume.
const DiffUnit = 4 << 20

// UnitState says whether one unit of a volume has data, and whether that data has changed.
type UnitState byte

// The states of a unit.
const (
	Hole      UnitState = iota // has no data now, and reads as zeros
	Changed                    // may differ from the parent (the previous EBS snapshot), so it must be read
	Unchanged                  // has the same data as in the parent
)

// Diff compares the volume with the EBS snapshot parent, and returns the state of each unit. If parent has no mark, no
// unit is Unchanged. Diff leaves a temporary mark behind.
func (m *Marks) Diff(ctx context.Context, parent string) ([]UnitState, error) {
	// Creating a mark also makes the guest's QEMU flush its cached writes to Ceph. The timeout is longer than Add's,
	// because after a failure here the whole volume must be read, which is worse for a Ceph that is already slow.
	name, err := m.add(ctx, time.Minute)
	if err != nil {
		return nil, err
	}
	now, err := m.c.info(ctx, m.image+"@"+name)
	if err != nil {
		return nil, err
	}

	var allocated, changed []struct{ Offset, Length int64 }
	diff, kind := []string{"diff", "--whole-object", m.image + "@" + name}, Changed
	// "rbd diff" misses an object that was written and then discarded between two marks. That is harmless if the object
	// covers whole units, which then count as holes. A smaller object could be missed inside an Unchanged unit, so do
	// not compare if objects are smaller than a unit.
	if _, missing := m.c.info(ctx, m.image+"@"+markPrefix+parent); missing == nil && now.ObjectSize >= DiffUnit {
		kind, err = Unchanged, m.c.query(ctx, &changed, slices.Concat(diff, []string{"--from-snap", markPrefix + parent})...)
	}
	if err := errors.Join(err, m.c.query(ctx, &allocated, diff...)); err != nil {
		return nil, err
	}

	units := make([]UnitState, now.Size/DiffUnit)
	for _, e := range allocated {
		setUnits(units, e.Offset, e.Length, kind)
	}
	for _, e := range changed {
		setUnits(units, e.Offset, e.Length, Changed)
	}
	return units, nil
}

// AddOverwritten sets to Changed every unit that the guest has overwritten or discarded since QEMU began a backup. Diff
// describes the volume as it is now, so a Hole may have had data when the backup began. QEMU saves such old data in the
// file scratch, which therefore tells which units those are. Call it after Diff, and after QEMU has flushed the file.
func AddOverwritten(ctx context.Context, units []UnitState, scratch string) error {
	var extents []struct {
		Start, Length int64
		Data          bool
	}
	file, _ := json.Marshal(map[string]any{"driver": "qcow2", "backing": nil, "file": map[string]string{"driver": "file", "filename": scratch}})
	out, err := runCommand(ctx, "qemu-img", "map", "--force-share", "--output=json", "json:"+string(file))
	if err == nil {
		err = json.Unmarshal(out, &extents)
	}

	for _, e := range extents {
		if e.Data {
			setUnits(units, e.Start, e.Length, Changed)
		}
	}
	return err
}

// setUnits sets the state of every unit that overlaps a range of bytes.
func setUnits(units []UnitState, offset, length int64, to UnitState) {
	for n := offset / DiffUnit; n*DiffUnit < offset+length && n < int64(len(units)); n++ {
		units[n] = to
	}
}
