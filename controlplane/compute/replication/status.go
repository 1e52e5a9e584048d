package replication

import (
	"cmp"
	"fmt"
	"slices"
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
	// Peer is the name of the host that has the replica, or that receives the first one. Pools are its pools with the volumes. They
	// are empty for a replica in its snapshot repository.
	Peer  string   `json:"peer,omitempty"`
	Pools []string `json:"pools,omitempty"`
	// SizeMiB is the replica's data before compression. It is 0 if that is unknown.
	SizeMiB int `json:"size_mib,omitempty"`
	// ChosenPeer and ChosenPool are the operator's choice, by name.
	ChosenPeer string `json:"chosen_peer,omitempty"`
	ChosenPool string `json:"chosen_pool,omitempty"`
	// Current says that the instance is stopped, and that the replica has all its writes.
	Current bool `json:"current,omitempty"`
	// Automatic says that it fails over without a command.
	Automatic bool `json:"automatic,omitempty"`

	Copying bool   `json:"copying,omitempty"`
	Percent int    `json:"percent,omitempty"`
	Late    bool   `json:"late,omitempty"`
	Problem string `json:"problem,omitempty"` // why the next replica waits, or the last one has failed
	// Stuck says that Problem will not pass by itself soon.
	Stuck bool `json:"stuck,omitempty"`
	// Requested says that the replica for the last `mica replication now` is not complete yet.
	Requested bool `json:"requested,omitempty"`
}

// ID returns the instance or the file system.
func (s Status) ID() string { return cmp.Or(s.Instance, s.FileSystem) }

// All returns the status of each replicated instance on local disks.
func All(v store.Reader, now time.Time) []Status {
	all := []Status{}
	for i := range store.Instances.List(v) {
		if home := lifecycle.RootVolumeHost(v, i); lifecycle.ReplicaInterval(v, i) > 0 && (home == nil || home.Storage == "") {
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

// Of returns the status of one instance or file system.
func Of(v store.Reader, id string, now time.Time) Status {
	return statusOf(v, lifecycle.ReplicatedOf(v, id), now)
}

// statusOf returns the status of an instance or a file system. It is late if it has missed a whole interval. Without a
// recovery point, it is late only if the cause will not pass by itself.
func statusOf(v store.Reader, x lifecycle.Replicated, now time.Time) Status {
	i, every, home, point := x.Instance, x.Every, x.Home, x.RecoveryPoint(v)
	s := Status{Instance: x.ID, Name: x.Name, Account: x.Account, Seconds: int(every.Seconds()), Problem: obstacleTo(v, x)}
	if i == nil {
		s.Instance, s.FileSystem = "", x.ID
	}
	s.Requested = !x.Plan.Requested.IsZero() && (point == nil || point[0].Created.Before(x.Plan.Requested))
	if chosen := store.Hosts.Get(v, x.Plan.Peer); chosen != nil {
		s.ChosenPeer, s.ChosenPool = chosen.Name, x.Plan.Pool
	}
	if home == nil {
		s.Stuck = true
		return s
	}
	s.Host = home.Name

	lasting := s.describeNext(newPlacement(v, x, now))

	if point == nil {
		s.Late = x.Late || lasting != "" || (s.Problem != "" && now.Sub(lastChange(v, x)) > 2*every)
		return s
	}
	s.describePlace(v, x, point)
	s.At, s.On = point[0].Created, s.Peer
	if !slices.ContainsFunc(point, func(x *model.Snapshot) bool { return !home.Mounts(x.Repository) }) {
		s.On = home.RepositoryPlace
	}
	if i == nil {
		s.Automatic, s.Late = lifecycle.FileSystemRecovers(v, x.FileSystem), now.Sub(s.At) > 2*every
		return s
	}
	if s.Current = isCurrent(v, i, point); s.Current && !isDue(v, x, point, now) {
		s.Problem, s.Stuck = "", false
	}
	b := lifecycle.Boot(v, i)
	s.Automatic = lifecycle.RecoversAutomatically(v, i, b)

	// An instance that has just started again has written nothing since its last replica.
	since := s.At
	if b != nil && b.Phase < model.PhaseEnded && b.Created.After(since) && !i.ReplicaLate {
		since = b.Created
	}
	s.Late = !s.Current && now.Sub(since) > 2*every
	return s
}

// maxStalls is how many replicas in a row may end without getting further, before that counts as a lasting problem.
const maxStalls = 3

// describeNext adds the progress or the problem of the next replica. It returns a cause that makes an instance without a recovery
// point late, or "".
func (s *Status) describeNext(p *placement) (lasting string) {
	var last lifecycle.Replica
	if len(p.replicas) > 0 {
		last = p.replicas[0]
	}

	noPlace, retry := "", ""
	if s.Copying = last.Has(model.SnapshotPending) && !isConversionBlocked(p.v, last); s.Copying {
		s.Percent = last.Percent()
		s.describePlace(p.v, p.x, last)
	} else {
		_, noPlace = p.targets()
	}
	for _, x := range last {
		if x.State == model.SnapshotPending && x.Message != "" {
			retry = "its host is retrying: " + x.Message
		}
	}
	retry = cmp.Or(conversionProblem(last), retry)

	failure, isNew := describeFailure(p, last)
	stalled := ""
	if last != nil && last.StalledAttempts() >= maxStalls {
		stalled = fmt.Sprintf("its copy has been interrupted %d times without progress; leave more time between its snapshots, "+
			"or raise the bandwidth", last.StalledAttempts())
	}

	blocked := cmp.Or(p.x.Plan.OverQuota, noPlace)
	lasting = cmp.Or(blocked, failure, stalled)
	stalledAgain := stalled != "" && !s.Copying && !last[0].Created.Before(p.x.Plan.Requested)
	s.Stuck = !p.x.Home.Up || (s.Problem == "" && (blocked != "" || isNew || stalledAgain))
	s.Problem = cmp.Or(s.Problem, lasting, retry)
	return lasting
}

// describeFailure says why the last replica is unusable, or returns "". isNew is false if the failure is from before the operator's
// last request.
func describeFailure(p *placement, last lifecycle.Replica) (text string, isNew bool) {
	failed := failureOf(last)
	if n := slices.IndexFunc(last, func(s *model.Snapshot) bool { return s.Damage != "" }); failed == nil && n >= 0 {
		return "the last replica has failed: " + last[n].Damage, false
	}
	if failed == nil || failed.Transfer.NoRoom { // the placement says so if no other place has room
		return "", false
	}
	return "the last replica has failed: " + failed.Message, !failed.Created.Before(p.x.Plan.Requested)
}

// describePlace sets the peer, the pools and the size to those of a replica.
func (s *Status) describePlace(v store.Reader, x lifecycle.Replicated, replica lifecycle.Replica) {
	s.Peer, s.Pools, s.SizeMiB = "", nil, 0
	for _, snapshot := range replica {
		s.SizeMiB += snapshot.Transfer.DataMiB
		keeper := lifecycle.HostWithRepository(v, snapshot.Repository, x.Home.ID)
		if keeper == nil {
			continue
		}

		pool := keeper.PoolWith(snapshot.Repository)
		if s.Peer == "" || pool != "" { // several hosts may mount a snapshot repository
			s.Peer = keeper.Name
		}
		if pool != "" && !slices.Contains(s.Pools, pool) {
			s.Pools = append(s.Pools, pool)
		}
	}
	slices.Sort(s.Pools)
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
