package model

import "slices"

// DefaultPool is the name of a host's own directory for volumes. It gets the types that no other pool has.
const DefaultPool = "default"

// TagPool on a volume names the pool that it prefers. On a host without that pool, the volume's type decides.
const TagPool = "mica:pool"

// VolumeTypes are the types that a pool can get.
var VolumeTypes = []string{"gp2", "gp3", "io1", "io2", "sc1", "st1", "standard"}

// StoragePool is a directory for volumes on one host. The host decides which pools it has, and reports them.
type StoragePool struct {
	Name  string
	Path  string
	Types []string
	// The sizes are as in Host.
	DiskMiB, FreeMiB, GrowthMiB int
	Problem                     string // why it cannot be used
	// SharesDisk says that the default pool or an earlier pool is on the same file system, so a sum must leave its sizes out.
	SharesDisk bool `since:"25,optional" json:",omitempty"`
}

// Drive is a host's physical disk, with its SMART health.
type Drive struct {
	Device, Model, Serial string
	Health                string // one of the constants below
	Detail                string // why it is not DriveOK
}

// The values of Drive.Health.
const (
	DriveOK      = "ok"
	DriveWarning = "warning"
	DriveFailing = "failing"
	DriveUnknown = "unknown"
)

// AllPools returns the default pool, without its path, and then the others.
func (h *Host) AllPools() []StoragePool {
	return append([]StoragePool{{Name: DefaultPool, DiskMiB: h.DiskMiB, FreeMiB: h.FreeMiB, GrowthMiB: h.GrowthMiB}}, h.Pools...)
}

// Pool returns the host's pool with a name, or nil.
func (h *Host) Pool(name string) *StoragePool {
	for _, p := range h.AllPools() {
		if p.Name == name {
			return &p
		}
	}
	return nil
}

// PoolsFor returns the indexes of the pools that can get a new volume. all is a result of AllPools, and preferred may be empty.
// The result is never empty.
func PoolsFor(all []StoragePool, volumeType, preferred string) (found []int) {
	for n, p := range all {
		if p.Name == preferred {
			return []int{n}
		}
		if slices.Contains(p.Types, volumeType) {
			found = append(found, n)
		}
	}
	if found == nil {
		return []int{0}
	}
	return found
}

// PoolMove is the latest move of a volume's file to another pool of its host. The zero value means that there was none.
type PoolMove struct {
	Number  int64
	To      string
	Running bool
	Percent int
	Failure string // why the file stays in its pool
	// OfChange says that the volume's Change has caused the move.
	OfChange bool
}

// PreferredPool returns the pool in which a host creates the volume's file if it has that pool, or "".
func (v *Volume) PreferredPool() string {
	switch {
	case v.PoolMove.Running:
		return v.PoolMove.To
	case v.Pool != "":
		return v.Pool
	}
	return v.Tags[TagPool]
}

// The states of a VolumeChange, with EC2's names.
const (
	ChangeModifying  = "modifying"
	ChangeOptimizing = "optimizing"
	ChangeCompleted  = "completed"
	ChangeFailed     = "failed"
)

// ChangeState returns the state of the volume's last modification, including the move that it has caused.
func (v *Volume) ChangeState() string {
	switch {
	case v.Change.Running():
		return ChangeModifying
	case v.PoolMove.OfChange && v.PoolMove.Running:
		return ChangeOptimizing
	case v.PoolMove.OfChange && v.PoolMove.Failure != "":
		return ChangeFailed
	}
	return ChangeCompleted
}
