package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// FailoverRequest says what a failover takes from a host that is down. By default, it takes the replicated instances and file
// systems, except for hibernated instances.
type FailoverRequest struct {
	// Only limits it to the instances and file systems with these IDs, which need not be replicated.
	Only []string
	// All takes everything that has a copy.
	All bool
	// Ended reports whether a guest or a file server has certainly ended.
	Ended  func(guarded bool) bool
	Policy scheduler.Policy
}

// FailoverResult names every instance and file system that a failover has looked at.
type FailoverResult struct {
	// Returned has what has returned to a copy. An instance comes before its volumes.
	Returned []copies.Item
	// Left has what stays on the host, with the reason. Saved is set if a request that names the item would take it.
	Left []copies.Item
}

// failover is one run of FailOverHost.
type failover struct {
	FailoverRequest
	FailoverResult
	tx   *store.Tx
	host *model.Host
}

// The reasons for which a failover leaves something that has a copy.
const (
	notReplicated = "it is not replicated"
	isHibernated  = "it is hibernated, and would lose its saved memory"
)

// FailOverHost returns the instances and file systems of a host that is down to their newest copies, and starts the instances that
// were running. The host keeps its disks, so a failover destroys nothing. Previews and `mica status` rehearse this function.
func FailOverHost(tx *store.Tx, host string, request FailoverRequest) (FailoverResult, error) {
	o := &failover{FailoverRequest: request, tx: tx, host: store.Hosts.Get(tx, host)}
	if o.host.Up {
		return o.FailoverResult, apierr.New("IncorrectState",
			"host %s is up; use `mica host drain` to move its instances without losing writes, or if it has just failed, "+
				"wait until `mica host list` shows it as down", o.host.Name)
	}

	if o.host.Storage != "" {
		err := o.onSharedStorage()
		return o.FailoverResult, err
	}

	instances, fileSystems := ResidentsOf(tx, host)
	for _, f := range fileSystems {
		if !o.includes(f.ID) {
			continue
		}
		if err := o.files(f); err != nil {
			return o.FailoverResult, err
		}
	}
	for _, i := range instances {
		if !o.includes(i.ID) {
			continue
		}
		if err := o.instance(i); err != nil {
			return o.FailoverResult, err
		}
	}
	return o.FailoverResult, nil
}

// ResidentsOf returns the instances whose root volume or guest is on a host, and the file systems whose data is there.
func ResidentsOf(r store.Reader, host string) (instances []*model.Instance, fileSystems []*model.FileSystem) {
	seen := map[string]bool{}
	add := func(i *model.Instance) {
		if !seen[i.ID] && i.Effective() != model.WantTerminated {
			seen[i.ID] = true
			instances = append(instances, i)
		}
	}

	for v := range store.VolumesByHost.All(r, host) {
		if v.Holder() != host {
			continue
		}
		if f := FileSystemOf(r, v); f != nil && !f.Deleting {
			fileSystems = append(fileSystems, f)
		}
		if i := store.Instances.Get(r, v.Instance); i != nil && i.RootVolume == v.ID {
			add(i)
		}
	}
	for _, b := range live(r, host) {
		if i := store.Instances.Get(r, b.Instance); i != nil && i.Epoch == b.Epoch {
			add(i)
		}
	}
	return instances, fileSystems
}

func (o *failover) includes(id string) bool { return len(o.Only) == 0 || slices.Contains(o.Only, id) }

// wants reports whether the operator has asked for something that a failover leaves by default.
func (o *failover) wants(id string) bool { return o.All || slices.Contains(o.Only, id) }

// leave records that an item stays on the host. Its copy may be nil.
func (o *failover) leave(item copies.Item, c *copies.Copy, why string) {
	item.Left = why
	if c != nil {
		item.Saved = c.Points[0].Snapshot.Created
	}
	o.Left = append(o.Left, item)
}

// instance fails an instance over, or leaves it with a reason.
func (o *failover) instance(i *model.Instance) error {
	item := copies.InstanceItem(i)
	c, why := instanceCopy(o.tx, i, o.host)
	switch b := Boot(o.tx, i); {
	case c == nil:
		o.leave(item, nil, why)
		return nil
	case !o.wants(i.ID) && ReplicaInterval(o.tx, i) == 0:
		o.leave(item, c, notReplicated)
		return nil
	case !o.wants(i.ID) && i.Memory != "":
		o.leave(item, c, isHibernated)
		return nil
	case b != nil && b.Phase < model.PhaseEnded && !o.Ended(b.Guarded):
		return apierr.New("IncorrectState", "the guest of %s may still run on %s, and would then run twice; "+
			"turn that machine off, and repeat the command with --host-is-off", i.ID, o.host.Name)
	}

	items, err := failOver(o.tx, i, c, o.Policy)
	o.Returned = append(o.Returned, items...)
	return err
}

// survivesHost returns a test for the snapshots that another host can read now, without the help of a host.
func survivesHost(r store.Reader, host string) func(*model.Snapshot) bool {
	readable := map[string]bool{}
	for repository := range copies.Repositories(r, host) {
		for h := range store.Hosts.List(r) {
			if h.Up && h.ID != host && h.Mounts(repository) {
				readable[repository] = true
				break
			}
		}
	}
	return func(s *model.Snapshot) bool { return s.Protects() && (readable[s.Repository] || readable[s.PeerCopy]) }
}
