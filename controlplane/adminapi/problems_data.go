package adminapi

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The operator's remedies for data without a copy, depending on whether backups are on.
var (
	setUpBackups = problem.Remedy{Label: "Set up backups", Command: "mica backup on PLACE"}
	backUpNow    = problem.Remedy{Label: "Show backups", Command: "mica backup now"}
)

var (
	instanceUnprotected = problem.Define(problem.Kind{
		Name: "instance-without-copy", Severity: problem.Warning, Needs: "ec2:DescribeInstances",
		Title: "Instance {name} has no backup", Page: "/instances/{id}",
		Many: "instances have no backup", List: "/instances",
		Remedy:   problem.Remedy{Label: "Show instance", Command: "mica show {id}"},
		Separate: 1,
		Operator: setUpBackups, OperatorPage: "/backups",
	})
	volumeUnprotected = problem.Define(problem.Kind{
		Name: "volume-without-copy", Severity: problem.Warning, Needs: "ec2:DescribeVolumes",
		Title: "Volume {name} has no backup", Page: "/storage",
		Many:     "volumes have no backup",
		Remedy:   problem.Remedy{Label: "Show volumes", Command: "mica volume show {id}"},
		Separate: 1,
		Operator: setUpBackups, OperatorPage: "/backups",
	})
	fileSystemUnprotected = problem.Define(problem.Kind{
		Name: "file-system-without-copy", Severity: problem.Warning, Needs: "elasticfilesystem:DescribeFileSystems",
		Title: "File system {name} has no backup", Page: "/storage/file-systems",
		Many:     "file systems have no backup",
		Remedy:   problem.Remedy{Label: "Show file systems", Command: "aws efs describe-file-systems --file-system-id {id}"},
		Separate: 1,
		Operator: setUpBackups, OperatorPage: "/backups",
	})
	bucketUnprotected = problem.Define(problem.Kind{
		Name: "bucket-without-copy", Severity: problem.Warning, Needs: "s3:ListAllMyBuckets",
		Title: "Bucket {name} has no backup", Page: "/buckets/{name}",
		Many: "buckets have no backup", List: "/buckets",
		Remedy:   problem.Remedy{Label: "Show bucket", Command: "aws s3 sync s3://{name} {name}"},
		Separate: 1,
		Operator: setUpBackups, OperatorPage: "/backups",
	})
	replicaLate = problem.Define(problem.Kind{
		Name: "replica-late", Severity: problem.Warning, Needs: "ec2:DescribeInstances",
		Title: "The replica of {name} is late", Page: "/instances/{id}",
		Many: "replicas are late", List: "/instances",
		Remedy:      problem.Remedy{Label: "Show instance", Command: "mica show {id}"},
		TenantCause: "A failure of its host would lose more writes than planned. The operator can see why.",
		Operator:    problem.Remedy{Label: "Show replication", Command: "mica replication status"}, OperatorPage: "/replication",
	})
	fileSystemReplicaLate = problem.Define(problem.Kind{
		Name: "file-system-replica-late", Severity: problem.Warning,
		Title: "The replica of file system {name} is late", Page: "/replication",
		Many:   "replicas of file systems are late",
		Remedy: problem.Remedy{Label: "Show replication", Command: "mica replication status"},
	})
)

// unprotectedData reports what `mica status` counts as lost with some machine. It reads all volumes once for each machine.
func (a *API) unprotectedData(v store.View, _ problem.Scope) (out []problem.Problem) {
	backupsAreOn := ptr.Val(backup.Plan(v)).Enabled
	isAtOtherSite := site.Protects(v)
	for _, o := range a.machinesWithData(v) {
		losesState := o.losesState(v)
		for _, item := range o.data(v) {
			if item.Kept || (!item.Lost() && !losesState) {
				continue
			}
			if i := store.Instances.Get(v, cmp.Or(item.Instance, item.ID)); i != nil && isAtOtherSite(i) {
				continue
			}
			p, ok := unprotected(v, item)
			if !ok {
				continue
			}
			switch {
			case !item.Lost():
				p.Cause = "It has a copy, which cannot be read without the cloud's state, and that state is only on the same machine. " +
					"The operator can turn on backups or peer copies, or add servers."
			case backupsAreOn:
				p.Cause += " Backups are on, but none on another machine has it yet."
			default:
				p.Cause += " The operator can turn on backups."
			}
			if backupsAreOn {
				p = p.WithOperatorRemedy(backUpNow)
			}
			out = append(out, p)
		}
	}
	return out
}

// machinesWithData adds the simulated hosts that have volumes, so that all instances of a simulated cloud look alike.
func (a *API) machinesWithData(v store.View) []Outlook {
	all, listed := machines(v), map[string]bool{}
	for _, o := range all {
		listed[o.Host] = true
	}
	for h := range store.Hosts.List(v) {
		if !listed[h.ID] && store.VolumesByHost.Has(v, h.ID) {
			all = append(all, Outlook{Name: h.Name, Host: h.ID})
		}
	}

	for n := range all {
		a.describeMachine(v, &all[n])
	}
	return all
}

// needsCopy reports whether an instance's disks are meant to last. An Auto Scaling group replaces its instances.
func needsCopy(i *model.Instance) bool {
	return i.Effective() != model.WantTerminated && i.Tags["aws:autoscaling:groupName"] == ""
}

// unprotected returns the problem of an item. An attached volume counts as its instance.
func unprotected(v store.View, item copies.Item) (p problem.Problem, ok bool) {
	const cause = "The failure of one machine would destroy the data, and the snapshots on it."

	switch {
	case item.Kind == copies.Volume && store.Volumes.Get(v, item.ID).IsCD(): // a guest cannot write to it, and replication skips it
	case item.Kind == copies.Instance || (item.Kind == copies.Volume && item.Instance != ""):
		i := store.Instances.Get(v, cmp.Or(item.Instance, item.ID))
		if i != nil && needsCopy(i) {
			return instanceUnprotected.Of(i.Owned, i.ID, i.Tags["Name"], cause), true
		}
	case item.Kind == copies.Volume:
		return volumeUnprotected.Of(store.Volumes.Get(v, item.ID).Owned, item.ID, item.Name, cause), true
	case item.Kind == copies.FileSystem:
		if f := store.FileSystems.Get(v, item.ID); f != nil {
			return fileSystemUnprotected.Of(f.Owned, f.ID, f.Tags["Name"], cause), true
		}
	case item.Kind == copies.Bucket:
		return bucketUnprotected.Of(store.Buckets.Get(v, item.ID).Owned, item.ID, "", cause), true
	}
	return p, false
}

func replicaProblems(v store.View, _ problem.Scope) (out []problem.Problem) {
	for _, s := range append(replication.All(v, v.Now()), replication.FileSystems(v, v.Now())...) {
		if !s.Late {
			continue
		}

		cause := "It has no complete replica."
		if !s.At.IsZero() {
			cause = "Its newest replica is from " + s.At.UTC().Format("2006-01-02 15:04 MST") + "."
		}
		if s.Problem != "" {
			cause += " " + asSentence(s.Problem)
		}

		if i := store.Instances.Get(v, s.Instance); i != nil {
			out = append(out, replicaLate.Of(i.Owned, i.ID, s.Name, cause))
		} else {
			out = append(out, fileSystemReplicaLate.OfMachine(s.FileSystem, s.Name, cause))
		}
	}
	return out
}
