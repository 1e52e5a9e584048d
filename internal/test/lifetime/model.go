package lifetime

import (
	"maps"
	"slices"
	"time"
)

// expected is the model: what the owner is entitled to. It knows nothing about hosts or files.
type expected struct {
	instances map[string]*instance // by name
	detached  map[string]*disk     // by name
	snapshots map[string]*snapshot // by name
	files     *disk                // the file system, or nil
	gateway   *gateway             // or nil
	names     *names               // or nil

	keptDisks map[string]bool // the volumes that failovers have left, by ID

	backupsOn  bool
	lastBackup string    // the newest complete one
	atOffice   *siteCopy // the copy that the owner has last waited for, or nil

	objects     map[string]object // by key; nil without a bucket
	bucketSince time.Time
	vault       *vault // nil before its first version
	// hostReplaced is when a new host last took the name of an old one.
	hostReplaced time.Time
	// swapped is when a volume was last replaced by hand. Until the next start, only the state may know the volume or the TPM.
	swapped time.Time
}

// The devices of an instance's disks.
const rootDevice = "/dev/xvda"

var dataDevices = []string{"/dev/sdf", "/dev/sdg"}

// The states that the model tells apart.
const (
	running = "running"
	stopped = "stopped"
)

type instance struct {
	name, id string
	state    string
	launched time.Time
	uefi     bool
	// hibernates says that it was launched with hibernation, and so with an encrypted root volume.
	hibernates bool
	replicated bool
	away       bool             // it needs an absent host
	sharesTPM  bool             // it was restored from a recovery point of another instance
	disks      map[string]*disk // by device
	stack      *stack           // that has launched it, or nil

	tpm    string // empty until it was first seen
	memory string // that the next look must find; empty if the guest may have booted again
	// backups are the moments of the complete backups that contain it.
	backups []moment
}

// disk is what the owner thinks of as one disk, whatever volumes have held it.
type disk struct {
	volume  string
	sizeGiB int
	away    bool      // it is detached or a file system, and needs an absent host
	unread  bool      // it still needed its snapshot when a host went away
	history []version // the last one is current
	// keptFrom is the volume whose old disk it is, after a failover.
	keptFrom string
	// standsFor is the disk that the instance no longer had when a rollback created this one, or nil.
	standsFor *disk
	// replaced is the end of the last step that gave it an earlier content.
	replaced time.Time
	// saved is the time of the newest complete backup that has the disk. The disk must never return to before it.
	saved time.Time
}

// data is a disk's content, and for a root disk also the UEFI variable.
type data struct {
	Content
	variable string
}

type version struct {
	data
	since time.Time
}

func newDisk(from data, sizeGiB int) *disk {
	return &disk{sizeGiB: sizeGiB, history: []version{{from, time.Now()}}}
}

func (d *disk) now() data { return d.history[len(d.history)-1].data }

// isBlank reports whether nothing was ever written to the disk.
func (d *disk) isBlank() bool { return len(d.history) == 1 && d.now() == data{} }

// everWritten reports whether the disk has had any data. Otherwise its volume may have no file.
func (d *disk) everWritten() bool {
	return slices.ContainsFunc(d.history, func(v version) bool { return v.data != data{} })
}

// original returns the first of the disks that stand for each other.
func (d *disk) original() *disk {
	if d.standsFor == nil {
		return d
	}
	return d.standsFor.original()
}

func (d *disk) set(to data) { d.history = append(d.history, version{to, time.Now()}) }

// at returns what the disk held at a time.
func (d *disk) at(t time.Time) data {
	found := d.history[0]
	if d.standsFor != nil && t.Before(found.since) {
		return d.standsFor.at(t)
	}
	for _, v := range d.history {
		if !v.since.After(t) {
			found = v
		}
	}
	return found.data
}

// moment is an instance's disks at one time.
type moment struct {
	id    string // of the image or the backup
	disks map[string]savedDisk
}

type savedDisk struct {
	of *disk
	data
	sizeGiB int
}

func (i *instance) moment(id string) moment {
	m := moment{id, map[string]savedDisk{}}
	for device, d := range i.disks {
		m.disks[device] = savedDisk{d, d.now(), d.sizeGiB}
	}
	return m
}

// snapshot is an instance snapshot or an image.
type snapshot struct {
	away   bool // it may be on an absent host
	copied bool // Mica has reported its peer copy as complete
	moment
	made    time.Time
	began   time.Time // of its step
	step    int       // the number of steps until then
	of      *instance
	isImage bool // `aws ec2 create-image` made it, and not `mica snapshot`

	// point is the ARN of a recovery point of AWS Backup, and tpm is the TPM in it.
	point, tpm string
}

// sorted returns the values of a map in the order of their keys, so that a seed always chooses the same.
func sorted[V any](m map[string]V) (out []V) {
	for _, key := range slices.Sorted(maps.Keys(m)) {
		out = append(out, m[key])
	}
	return out
}
