package snapshot

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// moment is the record of a volume's last snapshot.
type moment struct {
	Snapshot   string // a bitmap in the volume's file tracks the changes since this snapshot
	Checkpoint string // the bitmap's name; shared by a guest's volumes that were snapshotted together
	Definition string // libvirt's checkpoint definition, with which it recognizes the bitmap again
	Stored     int64  // the snapshot's stored bytes, for a caller that missed its completion
}

const momentSuffix = ".json"

// A volume's replicas have their own moment and bitmap, so that neither they nor its other snapshots must read the whole disk. The
// functions in this file take the name of either chain for a volume.
const replicaSuffix = ".replica"

func (j *Job) chain() string {
	if j.Replica {
		return j.VolumeId + replicaSuffix
	}
	return j.VolumeId
}

func (m *Maker) file(volume string) string { return filepath.Join(m.Dir, volume+momentSuffix) }

func (m *Maker) last(volume string) (last moment) {
	b, err := os.ReadFile(m.file(volume))
	if err == nil {
		err = json.Unmarshal(b, &last)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		m.Log.Warn("the changed blocks of a volume are unknown; comparing the whole volume", "volume", volume, "err", err)
		return moment{}
	}
	return last
}

func (m *Maker) remember(volume string, last moment) error {
	b, err := json.Marshal(last)
	if err == nil {
		err = os.MkdirAll(m.Dir, 0o700)
	}
	if err != nil {
		return err
	}
	return atomicfile.Write(m.file(volume), b, 0o600)
}

// Forget deletes the records of a deleted volume.
func (m *Maker) Forget(volume string) error {
	return errors.Join(m.forget(volume), m.forget(volume+replicaSuffix))
}

func (m *Maker) forget(volume string) error {
	if err := os.Remove(m.file(volume)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// of returns the volumes whose last snapshots belong to a checkpoint.
func (m *Maker) of(checkpoint string) (volumes []string, err error) {
	all, err := os.ReadDir(m.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range all {
		volume, ok := strings.CutSuffix(e.Name(), momentSuffix)
		if ok && m.last(volume).Checkpoint == checkpoint {
			volumes = append(volumes, volume)
		}
	}
	return volumes, err
}
