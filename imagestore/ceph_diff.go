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

// A mark is an RBD snapshot that serves only to find changes. "mica-snap-ID" is no later than the moment of that snapshot, and
// all other names with the prefix are temporary. See DESIGN.md.
const markPrefix = "mica-"

// Marks finds the changes of one raw volume in Ceph.
type Marks struct {
	c     *cephDriver
	image string
}

// Marks returns nil unless the volume is a raw RBD image.
func (l Location) Marks() *Marks {
	if l.Ceph == nil || !l.Raw {
		return nil
	}
	return &Marks{&cephDriver{Ceph: *l.Ceph}, l.Path}
}

// Add creates a temporary mark. It gives up soon, because it delays the snapshot's moment.
func (m *Marks) Add(ctx context.Context) (name string, err error) { return m.add(ctx, 12*time.Second) }

// add needs a limit, because rbd would wait for as long as the pool is full.
func (m *Marks) add(ctx context.Context, limit time.Duration) (name string, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	name = markPrefix + "tmp-" + rand.Text()
	if _, err := m.c.rbd(ctx, "snap", "create", "--no-progress", m.image+"@"+name); err != nil {
		return "", err
	}
	return name, nil
}

// Assign gives a snapshot the temporary mark that was added before its moment.
func (m *Marks) Assign(ctx context.Context, name, snapshot string) error {
	_, err := m.c.rbd(ctx, "snap", "rename", m.image+"@"+name, m.image+"@"+markPrefix+snapshot)
	return err
}

// KeepOnly removes all marks but that of one snapshot, which may be empty.
func (m *Marks) KeepOnly(ctx context.Context, snapshot string) error {
	return m.remove(ctx, func(name string, _ time.Time) bool { return name != markPrefix+snapshot })
}

// Expire removes the marks from before a time, and all temporary marks. No snapshot may be in progress.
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
			err = errors.Join(err, m.c.ensure(ctx, ErrNotFound, "snap", "rm", "--no-progress", m.image+"@"+s.Name))
		}
	}
	return err
}

// DiffUnit is the number of bytes that a Unit describes. It is RBD's default size of objects.
const DiffUnit = 4 << 20

// Unit is what Ceph knows about a part of a volume.
type Unit byte

// The kinds of units.
const (
	Hole      Unit = iota // it is not allocated now
	Changed               // it has to be read
	Unchanged             // it has had the same data since the moment of the parent snapshot
)

// Diff describes each unit of the volume. Nothing is Unchanged if the parent snapshot has no mark. Diff leaves a temporary mark.
func (m *Marks) Diff(ctx context.Context, parent string) ([]Unit, error) {
	// This also flushes the guest's cache. It waits longer than Add, because a busy Ceph would otherwise have to read the whole volume.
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
	// An object that was written and discarded between two marks is in no diff. A smaller object could hide in an Unchanged unit.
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

// AddOverwritten marks the units as Changed that the scratch file of a guest's backup has. A Hole may have had data at the backup's
// moment, and that data is then in the file. Call it after Diff, and after QEMU has flushed the file.
func AddOverwritten(ctx context.Context, units []Unit, scratch string) error {
	var extents []struct {
		Start, Length int64
		Data          bool
	}
	file, _ := json.Marshal(map[string]any{"driver": "qcow2", "backing": nil, "file": map[string]string{"driver": "file", "filename": scratch}})
	out, err := output(ctx, "qemu-img", "map", "--force-share", "--output=json", "json:"+string(file))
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
