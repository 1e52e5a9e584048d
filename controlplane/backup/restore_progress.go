package backup

import (
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Progress says how far restores are.
type Progress struct {
	// From is the saved state that the cloud was restored from. It is empty if the cloud was never restored.
	From string `json:"from,omitempty"`
	// Volumes, Instances, Images and Buckets are the totals of that restore.
	Volumes   int `json:"volumes"`
	Instances int `json:"instances"`
	Images    int `json:"images"`
	Buckets   int `json:"buckets"`
	// VolumesLeft also counts the volumes of smaller restores.
	VolumesLeft   int      `json:"volumes_left"`
	InstancesLeft int      `json:"instances_left"`
	ImagesLeft    int      `json:"images_left"`
	BucketsLeft   int      `json:"buckets_left"`
	Waiting       []string `json:"waiting,omitempty"` // why something does not advance
	Missing       []string `json:"missing,omitempty"` // what does not come back
	HostsLeft     int      `json:"hosts_left"`        // kept hosts that have not connected, or lack volumes
	Notes         []string `json:"notes,omitempty"`   // what the operator should do afterwards
	Done          bool     `json:"done"`
}

// Progress describes the restores that are running, or else the one that the cloud came from.
func (s *Service) Progress() Progress {
	v, out := s.DB.Stale(), Progress{}
	var plan model.BackupPlan
	if p := planRow(v); p != nil {
		plan = *p
	}
	x := plan.Restore
	out.From, out.Volumes, out.Instances, out.Images, out.ImagesLeft, out.Missing = x.From, x.Volumes, x.Instances, x.Images, len(x.ImagesLeft), x.Missing
	out.Buckets, out.BucketsLeft = x.Buckets, len(x.BucketsLeft)
	for _, volume := range restoring(v, model.RestoreUnchecked, model.RestoreClearing, model.RestoreLoading, model.RestoreFetching) {
		if x.Running() && lifecycle.Unreadable(v, volume) { // the end of the restore deals with it
			continue
		}
		if why := whyNotLoaded(v, volume); why != "" && !slices.Contains(out.Waiting, why) {
			out.Waiting = append(out.Waiting, why)
		}
		out.VolumesLeft++
	}
	if x.From != "" {
		out.Notes = newerThanTheState(v)
	}
	if x.Running() {
		hosts := s.awaitedHosts(v, &plan)
		out.HostsLeft, out.Waiting = len(hosts), append(out.Waiting, hosts...)
		for h := range store.Hosts.List(v) {
			if err := s.hostTrouble(&plan, h); plan.Repository != "" && err != nil && !errors.Is(err, errNotYetThere) && (h.Up || !isKept(&plan, h)) {
				out.Waiting = append(out.Waiting, err.Error())
			}
		}
		out.InstancesLeft = len(awaiting(v))
	}
	s.mu.Lock()
	out.Waiting = slices.Concat(out.Waiting, s.waiting["snapshots"], s.waiting["files"], s.waiting["instances"], s.waiting["images"], s.waiting["buckets"])
	s.mu.Unlock()
	out.Done = out.VolumesLeft+out.InstancesLeft+out.ImagesLeft+out.BucketsLeft+out.HostsLeft == 0
	if out.Done && x.Running() { // a client may ask before the leader has recorded them
		out.Missing = slices.Concat(out.Missing, unreadable(v))
	}
	return out
}

// unreadable names the volumes that the end of a restore gives up, or returns to a backup.
func unreadable(r store.Reader) (lines []string) {
	for v := range store.Volumes.List(r) {
		if lifecycle.Unreadable(r, v) {
			lines = append(lines, fmt.Sprintf("%s: its snapshot %s is damaged or was deleted", describe(v), v.SnapshotID))
		}
	}
	return lines
}

func whyNotLoaded(r store.Reader, v *model.Volume) string {
	if i := store.Instances.Get(r, v.Instance); i != nil {
		if last := store.Boots.Get(r, model.BootID(i.ID, i.Epoch-1)); last != nil && last.Cause == model.EndFailed {
			return fmt.Sprintf("%s failed to start and will be retried: %s", i.ID, last.Reason.Message)
		}
	}
	switch {
	case v.Fault != "":
		return describe(v) + ": " + v.Fault
	case v.Host == "" && len(lifecycle.RestoreHosts(r, v)) == 0:
		return fmt.Sprintf("no host in %s can access the backups", v.Zone)
	}
	return ""
}
