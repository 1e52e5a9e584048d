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

// markPrefix begins the name of a mark: an RBD snapshot that is used only to find changed blocks. The mark
// "mica-snap-ID" was taken no later than the point in time that the EBS snapshot snap-ID captures. All other marks are
// temporary. See DESIGN.md.
const markPrefix = "mica-"

// Marks finds the changed blocks of a raw volume in Ceph by comparing RBD snapshots, called marks.
type Marks struct {
	c     *cephDriver
	image string
}

// Marks returns the volume's marks, or nil if the volume is not a raw RBD image.
func (l Location) Marks() *Marks {
	if l.Ceph == nil || !l.Raw {
		return nil
	}
	return &Marks{&cephDriver{Ceph: *l.Ceph}, l.Path}
}

// Add creates a temporary mark. Its timeout is short, because the EBS snapshot cannot be taken until Add returns.
func (m *Marks) Add(ctx context.Context) (name string, err error) { return m.add(ctx, 12*time.Second) }

// add creates a temporary mark. It needs a timeout, because rbd waits for as long as the pool is full.
func (m *Marks) add(ctx context.Context, limit time.Duration) (name string, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	name = markPrefix + "tmp-" + rand.Text()
	if _, err := m.c.rbd(ctx, "snap", "create", "--no-progress", m.image+"@"+name); err != nil {
		return "", err
	}
	return name, nil
}

// Assign renames a temporary mark after an EBS snapshot. The mark must have been added before that snapshot was taken.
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

// DiffUnit is the number of bytes that a Unit describes. It is the default size of the objects into which RBD splits an
// image.
const DiffUnit = 4 << 20

// Unit is the state of one DiffUnit of a volume.
type Unit byte

// The states of a unit.
const (
	Hole      Unit = iota // not allocated now
	Changed               // must be read
	Unchanged             // has the same data as when the parent snapshot was taken
)

// Diff returns the state of each unit of the volume. If the parent snapshot has no mark, no unit is Unchanged. Diff
// leaves a temporary mark behind.
func (m *Marks) Diff(ctx context.Context, parent string) ([]Unit, error) {
	// Creating a mark also flushes the guest's RBD cache. The timeout is longer than Add's, because a failure forces a
	// busy Ceph to read the whole volume.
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
	// No diff reports an object that was written and then discarded between two marks. Such an object, if smaller than
	// a unit, could be missed inside an Unchanged unit, so the comparison requires objects of at least that size.
	if _, missing := m.c.info(ctx, m.image+"@"+markPrefix+parent); missing == nil && now.ObjectSize >= DiffUnit {
		kind, err = Unchanged, m.c.query(ctx, &changed, slices.Concat(diff, []string{"--from-snap", markPrefix + parent})...)
	}
	if err := errors.Join(err, m.c.query(ctx, &allocated, diff...)); err != nil {
		return nil, err
	}

	units := make([]Unit, now.Size/DiffUnit)
	for _, e := range allocated {
		setUnits(units, e.Offset, e.Length, kind)
	}
	for _, e := range changed {
		setUnits(units, e.Offset, e.Length, Changed)
	}
	return units, nil
}

// AddOverwritten marks as Changed every unit that has data in the scratch file of a QEMU backup. QEMU saves old data in
// that file before the guest overwrites or discards it, so a unit that is a Hole now may have had data when the backup
// began. Call it after Diff, and after QEMU has flushed the file.
func AddOverwritten(ctx context.Context, units []Unit, scratch string) error {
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

func setUnits(units []Unit, offset, length int64, to Unit) {
	for n := offset / DiffUnit; n*DiffUnit < offset+length && n < int64(len(units)); n++ {
		units[n] = to
	}
}
