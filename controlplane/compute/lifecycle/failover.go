package lifecycle

import (
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// A failover restarts the instances and file systems of a failed host on other hosts. If they were on its local disks,
// they are restored from their newest copies. A copy is a replica (a snapshot that is sent to another host at regular
// intervals), a backup or any other snapshot. Writes made after the copy stay on the failed host.

// FailoverRequest selects the instances and file systems to fail over from a host that is down. By default, it selects
// those that have replication turned on, except for hibernated instances.
type FailoverRequest struct {
	// Only limits the failover to the instances and file systems with these IDs, which need not be replicated.
	Only []string
	// All selects every instance and file system that has a copy on another machine, even if it is hibernated or not
	// replicated.
	All bool
	// HasStopped reports whether a guest or a file server on the failed host has certainly stopped. The argument says
	// whether that guest or server is covered by the host's guardian, a watchdog process that kills it when the host
	// loses contact with the cluster.
	HasStopped func(guarded bool) bool
	// Policy is used to choose the hosts on which the instances restart.
	Policy scheduler.Policy
}

// FailoverResult lists every instance and file system that a failover has considered.
type FailoverResult struct {
	// FailedOver lists the resources that were failed over. An instance comes before its volumes.
	FailedOver []copies.Item
	// Left lists the resources that stay on the failed host, each with the reason. If a resource has a copy, so that an
	// explicit request could fail it over, its Saved field is the time of that copy.
	Left []copies.Item
}

// failover holds the request and the growing result of one call to FailOverHost.
type failover struct {
	FailoverRequest
	FailoverResult
	tx   *store.Tx
	host *model.Host // the failed host
}

// The reasons why a failover skips an instance or a file system that has a copy.
const (
	reasonNotReplicated = "it is not replicated"
	reasonHibernated    = "it is hibernated, and would lose its saved memory"
)

// FailOverHost restores the instances and file systems of a host that is down from their newest copies, and starts the
// instances that were running. The failed host keeps its disks, so a failover destroys nothing. To preview a failover,
// call it in a transaction that is then discarded.
func FailOverHost(tx *store.Tx, host string, request FailoverRequest) (FailoverResult, error) {
	o := &failover{FailoverRequest: request, tx: tx, host: store.Hosts.Get(tx, host)}
	if o.host.Up {
		return o.FailoverResult, apierr.New("IncorrectState",
			"host %s is up; use `mica host drain` to move its instances without losing writes, or if it has just failed, "+
				"wait until `mica host list` shows it as down", o.host.Name)
	}

	if o.host.Storage != "" {
		err := o.recoverOnSharedStorage()
		return o.FailoverResult, err
	}

	instances, fileSystems := ResidentsOf(tx, host)
	for _, f := range fileSystems {
		if !o.includes(f.ID) {
			continue
		}
		if err := o.failOverFileSystem(f); err != nil {
			return o.FailoverResult, err
		}
	}
	for _, i := range instances {
		if !o.includes(i.ID) {
			continue
		}
		if err := o.failOverInstance(i); err != nil {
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
	for _, b := range liveBoots(r, host) {
		if i := store.Instances.Get(r, b.Instance); i != nil && i.Epoch == b.Epoch {
			add(i)
		}
	}
	return instances, fileSystems
}

// includes reports whether the request's Only list, if there is one, permits the resource id.
func (o *failover) includes(id string) bool { return len(o.Only) == 0 || slices.Contains(o.Only, id) }

// explicitlyRequested reports whether the operator has asked for a resource by its ID or with All. That overrides the
// default selection.
func (o *failover) explicitlyRequested(id string) bool { return o.All || slices.Contains(o.Only, id) }

// leaveOnHost records that a resource is not failed over, and why. c is its newest copy, and may be nil.
func (o *failover) leaveOnHost(item copies.Item, c *copies.Copy, why string) {
	item.Left = why
	if c != nil {
		item.Saved = c.Points[0].Snapshot.Created
	}
	o.Left = append(o.Left, item)
}

// failOverInstance fails an instance over, or records why the instance stays on the host.
func (o *failover) failOverInstance(i *model.Instance) error {
	item := copies.InstanceItem(i)
	c, why := instanceCopy(o.tx, i, o.host)
	switch b := Boot(o.tx, i); {
	case c == nil:
		o.leaveOnHost(item, nil, why)
		return nil
	case !o.explicitlyRequested(i.ID) && ReplicaInterval(o.tx, i) == 0:
		o.leaveOnHost(item, c, reasonNotReplicated)
		return nil
	case !o.explicitlyRequested(i.ID) && i.Memory != "":
		o.leaveOnHost(item, c, reasonHibernated)
		return nil
	case b != nil && b.Phase < model.PhaseEnded && !o.HasStopped(b.Guarded):
		return apierr.New("IncorrectState", "the guest of %s may still run on %s, and would then run twice; "+
			"turn that machine off, and repeat the command with --host-is-off", i.ID, o.host.Name)
	}

	items, err := restoreInstanceFromCopy(o.tx, i, c, o.Policy)
	o.FailedOver = append(o.FailedOver, items...)
	return err
}

// survivesHost returns a function that reports whether a snapshot can be restored without the given host: the snapshot
// is intact, and some other host that is up can read it.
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
