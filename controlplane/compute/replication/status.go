package replication

import (
	"cmp"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Status says what would come back of a replicated instance or file system.
type Status struct {
	Instance   string `json:"instance,omitempty"`
	FileSystem string `json:"file_system,omitempty"`
	Name       string `json:"name,omitempty"`
	Account    string `json:"account"`
	Host       string `json:"host"` // its name
	Seconds    int    `json:"interval_seconds"`

	// At is the time to which the instance is recoverable, and On is the name of the host or the location that has the replica.
	// Both are empty if it is not recoverable.
	At time.Time `json:"recoverable_to,omitzero"`
	On string    `json:"recoverable_on,omitempty"`
	// Current says that the instance is stopped, and that the replica has all its writes.
	Current bool `json:"current,omitempty"`
	// Automatic says that it fails over without a command.
	Automatic bool `json:"automatic,omitempty"`

	Copying bool   `json:"copying,omitempty"`
	Percent int    `json:"percent,omitempty"`
	Late    bool   `json:"late,omitempty"`
	Problem string `json:"problem,omitempty"` // why the next replica waits, or the last one has failed
}

// ID returns the instance or the file system.
func (s Status) ID() string { return cmp.Or(s.Instance, s.FileSystem) }

// All returns the status of each replicated instance on local disks.
func All(v store.Reader, now time.Time) []Status {
	all := []Status{}
	for i := range store.Instances.List(v) {
		if home := lifecycle.HomeOf(v, i); lifecycle.ReplicaInterval(v, i) > 0 && (home == nil || home.Storage == "") {
			all = append(all, statusOf(v, lifecycle.ReplicatedOf(v, i.ID), now))
		}
	}
	return all
}

// FileSystems returns the status of each replicated file system on local disks.
func FileSystems(v store.Reader, now time.Time) (all []Status) {
	for f := range store.FileSystems.List(v) {
		if x := lifecycle.ReplicatedOf(v, f.ID); x.Every > 0 && (x.Home == nil || x.Home.Storage == "") {
			all = append(all, statusOf(v, x, now))
		}
	}
	return all
}

// statusOf returns the status of an instance or a file system. It is late if it has missed a whole interval. Without a
// recovery point, it is late only if the cause will not pass by itself.
func statusOf(v store.Reader, x lifecycle.Replicated, now time.Time) Status {
	i, every, home, point := x.Instance, x.Every, x.Home, x.RecoveryPoint(v)
	s := Status{Instance: x.ID, Name: x.Name, Account: x.Account, Seconds: int(every.Seconds()), Problem: obstacleTo(v, x)}
	if i == nil {
		s.Instance, s.FileSystem = "", x.ID
	}
	if home == nil {
		return s
	}
	s.Host = home.Name

	failure, retry := "", ""
	if all := lifecycle.Replicas(v, x.ID); len(all) > 0 {
		for _, x := range all[0] {
			s.Percent += x.Progress / len(all[0])
			if _, message := x.Shown(); !x.Usable() && x.State != model.SnapshotPending {
				failure = "the last replica has failed: " + message
			} else if x.State == model.SnapshotPending && x.Message != "" {
				retry = "its host is retrying: " + x.Message
			}
		}
		if s.Copying = all[0].Has(model.SnapshotPending); !s.Copying {
			s.Percent = 0
		}
	}
	_, noPeer := peers(v, x, now)
	lasting := cmp.Or(noPeer, failure)
	s.Problem = cmp.Or(s.Problem, lasting, retry)

	if point == nil {
		s.Late = x.Late || lasting != "" || s.Problem != "" && now.Sub(lastChange(v, x)) > 2*every
		return s
	}
	keeper := lifecycle.KeeperOf(v, point[0].Repository, home.ID)
	if s.At, s.On = point[0].Created, keeper.Name; keeper.Repository == home.Repository {
		s.On = keeper.RepositoryPlace
	}
	if i == nil {
		s.Automatic, s.Late = lifecycle.FileSystemRecovers(v, x.FileSystem), now.Sub(s.At) > 2*every
		return s
	}
	if s.Current = isCurrent(v, i, point); s.Current {
		s.Problem = ""
	}
	b := lifecycle.Boot(v, i)
	s.Automatic = lifecycle.RecoversByItself(v, i, b)

	// An instance that has just started again has written nothing since its last replica.
	since := s.At
	if b != nil && b.Phase < model.PhaseEnded && b.Created.After(since) && !i.ReplicaLate {
		since = b.Created
	}
	s.Late = !s.Current && now.Sub(since) > 2*every
	return s
}

func lastChange(v store.Reader, x lifecycle.Replicated) time.Time {
	i := x.Instance
	if i == nil {
		return cmp.Or(x.Volumes[0].Filled, x.FileSystem.Created)
	}
	if b := lifecycle.Boot(v, i); b != nil {
		return b.LastChange
	}
	return i.DesiredAt
}
