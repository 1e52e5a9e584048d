package eventbus

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// The kinds of events.
var (
	instanceChange    = Declare("aws.ec2", "EC2 Instance State-change Notification")
	volumeChange      = Declare("aws.ec2", "EBS Volume Notification")
	replicationChange = Declare("mica.replication", "Replication State Change")
	snapshotChange    = Declare("aws.ec2", "EBS Snapshot Notification")
	spotRisk          = Declare("aws.ec2", "EC2 Instance Rebalance Recommendation")
	spotInterruption  = Declare("aws.ec2", "EC2 Spot Instance Interruption Warning")
	imageChange       = Declare("aws.ec2", "EC2 AMI State Change")
	backupChange      = Declare("mica.backup", "Backup State Change")
)

// changeEvents returns the events of a transaction: EC2's events for instances, volumes and snapshots (EC2 user guide,
// "Automate Amazon EC2 using EventBridge"; EBS user guide, "EventBridge for EBS"), and CloudWatch's events for alarms.
func changeEvents(tx *store.Tx) (out []*model.Event) {
	was := map[string]*model.Instance{} // by id, as they were before; nil for new ones
	boots := map[string]*model.Boot{}
	for _, c := range tx.Changes() {
		switch after := c.After.(type) {
		case *model.Instance:
			was[c.ID], _ = c.Before.(*model.Instance)
			out = append(out, ofSpot(tx.Now(), was[c.ID], after)...)
			out = append(out, ofReplication(tx.Now(), was[c.ID], after)...)
		case *model.Boot:
			boots[c.ID], _ = c.Before.(*model.Boot)
			if _, known := was[after.Instance]; !known {
				was[after.Instance] = store.Instances.Get(tx, after.Instance)
			}
		case *model.Volume:
			before, _ := c.Before.(*model.Volume)
			out = append(out, ofVolume(tx.Now(), before, after)...)
		case *model.FileSystem:
			before, _ := c.Before.(*model.FileSystem)
			out = append(out, ofFileReplication(tx.Now(), before, after)...)
		case *model.Snapshot:
			before, _ := c.Before.(*model.Snapshot)
			out = append(out, ofSnapshot(tx.Now(), before, after)...)
		case *model.Image:
			before, _ := c.Before.(*model.Image)
			out = append(out, ofImage(tx.Now(), before, after)...)
		case *model.BackupPlan:
			before, _ := c.Before.(*model.BackupPlan)
			out = append(out, ofBackups(tx.Now(), before, after)...)
		case *model.Experiment:
			before, _ := c.Before.(*model.Experiment)
			out = append(out, ofExperiment(tx.Now(), before, after)...)
		case *model.Alarm:
			if before, _ := c.Before.(*model.Alarm); before != nil && before.State != after.State {
				out = append(out, ofAlarm(tx.Now(), before, after))
			}
		case nil:
			if before, ok := c.Before.(*model.Volume); ok && before.State == model.VolumeDeleting {
				out = append(out, volumeEvent(tx.Now(), before, "deleteVolume", "deleted"))
			}
		}
	}
	return append(out, ofInstances(tx, was, boots)...)
}

// ofInstances compares the states of instances before and after a transaction. boots has the previous values of the
// boots that the transaction wrote.
func ofInstances(tx *store.Tx, was map[string]*model.Instance, boots map[string]*model.Boot) (out []*model.Event) {
	for id, before := range was {
		i := store.Instances.Get(tx, id)
		if i == nil {
			continue // its row was deleted long after it terminated
		}
		now := model.StateOf(i, store.Boots.Get(tx, model.BootID(id, i.Epoch)))
		if before != nil {
			key := model.BootID(id, before.Epoch)
			b, written := boots[key]
			if !written {
				b = store.Boots.Get(tx, key)
			}
			if model.StateOf(before, b) == now {
				continue
			}
		}
		out = append(out, instanceChange.Event(i.Owned, tx.Now(), []string{i.ARN()}, map[string]string{"instance-id": id, "state": now.Name}))
	}
	return out
}

func ofVolume(at time.Time, before, after *model.Volume) []*model.Event {
	ready := func(v *model.Volume) bool {
		return v != nil && (v.State == model.VolumeAvailable || v.State == model.VolumeInUse)
	}
	switch {
	case after.FileSystem != "":
	case !ready(before) && ready(after):
		return []*model.Event{volumeEvent(at, after, "createVolume", "available")}
	case before != nil && before.ChangeState() != after.ChangeState() && after.ChangeState() != model.ChangeModifying:
		return []*model.Event{volumeEvent(at, after, "modifyVolume", after.ChangeState())}
	}
	return nil
}

func volumeEvent(at time.Time, v *model.Volume, event, result string) *model.Event {
	return volumeChange.Event(v.Owned, at, []string{v.ARNOf("ec2", "volume/"+v.ID)},
		map[string]string{"event": event, "result": result, "cause": "", "request-id": ""})
}

func ofReplication(at time.Time, before, after *model.Instance) []*model.Event {
	if before == nil || before.ReplicaLate == after.ReplicaLate {
		return nil
	}
	detail := map[string]string{"instance-id": after.ID, "state": map[bool]string{true: "late", false: "ok"}[after.ReplicaLate]}
	return []*model.Event{replicationChange.Event(after.Owned, at, []string{after.ARN()}, detail)}
}

func ofFileReplication(at time.Time, before, after *model.FileSystem) []*model.Event {
	if before == nil || before.ReplicaLate == after.ReplicaLate {
		return nil
	}
	detail := map[string]string{"file-system-id": after.ID, "state": map[bool]string{true: "late", false: "ok"}[after.ReplicaLate]}
	resource := after.ARNOf("elasticfilesystem", "file-system/"+after.ID)
	return []*model.Event{replicationChange.Event(after.Owned, at, []string{resource}, detail)}
}

func ofSnapshot(at time.Time, before, after *model.Snapshot) []*model.Event {
	if before == nil || before.Replica != "" || before.FileSystem != "" || before.State != model.SnapshotPending || (after.State != model.SnapshotCompleted && after.State != model.SnapshotError) {
		return nil
	}
	// EBS documents these events with the region in the place of the account.
	name := func(resource string) string { return arn.Of("ec2", "", after.Region, resource) }
	snapshot := name("snapshot/" + after.ID)
	detail := map[string]string{
		"event": "createSnapshot", "result": "succeeded", "cause": "", "request-id": "",
		"snapshot_id": snapshot, "source": name("volume/" + after.Volume),
		"startTime": after.Created.UTC().Format(time.RFC3339), "endTime": at.UTC().Format(time.RFC3339),
	}
	if after.Copied {
		detail["event"], detail["source"] = "copySnapshot", name("snapshot/"+after.Parent)
	}
	if after.State == model.SnapshotError {
		detail["result"], detail["cause"] = "failed", after.Message
	}
	return []*model.Event{snapshotChange.Event(after.Owned, at, []string{snapshot}, detail)}
}

// ofImage follows the EC2 user guide, "Monitor AMI events". There is no event for the state pending.
func ofImage(at time.Time, before, after *model.Image) []*model.Event {
	if after.State == "pending" || (before != nil && before.State == after.State) {
		return nil
	}
	detail := map[string]string{"RequestId": "", "ImageId": after.ID, "State": after.State, "ErrorMessage": ""}
	resource := arn.Of("ec2", after.Region, "", "image/"+after.ID)
	return []*model.Event{imageChange.Event(after.Owned, at, []string{resource}, detail)}
}

func ofSpot(now time.Time, before, i *model.Instance) (out []*model.Event) {
	if before != nil && before.Spot.AtRisk.IsZero() && !i.Spot.AtRisk.IsZero() {
		out = append(out, spotRisk.Event(i.Owned, now, []string{i.ARN()}, map[string]string{"instance-id": i.ID}))
	}
	if before != nil && before.Spot.Ends.IsZero() && !i.Spot.Ends.IsZero() {
		out = append(out, spotInterruption.Event(i.Owned, now, []string{i.ARN()}, map[string]string{"instance-id": i.ID, "instance-action": i.Spot.Action}))
	}
	return out
}

// ofBackups tells the operator's account when the problems of backups change.
func ofBackups(now time.Time, before, after *model.BackupPlan) []*model.Event {
	if before == nil || slices.Equal(before.Problems, after.Problems) {
		return nil
	}
	detail := map[string]any{"state": "ok", "place": after.Place, "problems": []string{}}
	if len(after.Problems) > 0 {
		detail["state"], detail["problems"] = "failing", after.Problems
	}
	return []*model.Event{backupChange.Event(after.Owned, now, nil, detail)}
}
