package lifecycle

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// MoveStopped begins to copy the volumes of a stopped instance to the host with the ID to, and returns that ID. If to
// is empty, it chooses a host that does not have the root volume, preferably one on which the instance could start now.
func MoveStopped(tx *store.Tx, i *model.Instance, to string, policy scheduler.Policy) (string, error) {
	if i.Placement.Tenancy == "host" && i.Placement.Affinity == "host" {
		return "", apierr.New("IncorrectInstanceState", "instance %s has host affinity and cannot leave its Dedicated Host", i.ID)
	}

	volumes := slices.DeleteFunc(volumesOf(tx, i.ID), func(v *model.Volume) bool { return v.State == model.VolumeDeleting })
	root := store.Volumes.Get(tx, i.RootVolume)
	hosts, err := destinationsFor(tx, volumes, to, func(h *model.Host) bool {
		leaves := to != "" || root == nil || h.ID != root.Host
		if h.HasCPUModels() && h.Processor.Features.X86Level() < Requirements(i).CPULevel {
			return false
		}
		return leaves && h.Arch == i.Arch && !slices.ContainsFunc(i.Firmware, func(f string) bool { return !slices.Contains(h.Firmware, f) })
	})
	if err != nil {
		return "", fmt.Errorf("instance %s cannot move: %w", i.ID, err)
	}

	if last := Boot(tx, i); last != nil {
		request := requestOf(tx, i, last)
		request.Hosts = hosts
		if place, _ := placeMove(tx, i, request, policy); len(place.Assignments) > 0 {
			hosts[0] = place.Assignments[0].Host
		}
	}
	return hosts[0], bringVolumes(tx, i.ID, hosts[0])
}

// MoveVolume begins to copy a volume that no guest uses to a host, and returns that host. If to is empty, it chooses
// the host of the instance's root volume, or else the host with the most free space.
func MoveVolume(tx *store.Tx, v *model.Volume, to string) (string, error) {
	if v.Instance != "" && hasLiveBoot(tx, v.Instance) {
		return "", apierr.New("IncorrectState", "volume %s is in use by %s; migrate the instance instead", v.ID, v.Instance)
	}
	hosts, err := destinationsFor(tx, []*model.Volume{v}, to, func(h *model.Host) bool { return to != "" || h.ID != v.Host })
	if err != nil {
		return "", fmt.Errorf("volume %s cannot move: %w", v.ID, err)
	}

	if i := store.Instances.Get(tx, v.Instance); i != nil {
		if root := store.Volumes.Get(tx, i.RootVolume); root != nil && slices.Contains(hosts, root.Host) {
			hosts[0] = root.Host
		}
	}
	if f := FileSystemOf(tx, v); f != nil && hosts[0] != v.Host && v.Host != "" {
		return hosts[0], moveFileSystem(tx, f, hosts[0])
	}
	return hosts[0], bringVolume(tx, v, hosts[0])
}

// destinationsFor returns the IDs of the hosts that can receive the given volumes and for which suits returns true,
// with the most free space first. The volumes must be in one zone. If the parameter only names a host, no other host is
// considered. It returns at least one host or an error.
func destinationsFor(r store.Reader, volumes []*model.Volume, only string, suits func(*model.Host) bool) ([]string, error) {
	if len(volumes) == 0 {
		return nil, apierr.New("IncorrectState", "it has no volumes")
	}
	for _, v := range volumes {
		if err := CheckVolumeUsable(v); err != nil {
			return nil, err
		}
		if v.From != "" {
			return nil, apierr.New("IncorrectState", "%s is being copied to host %s; try again when it has arrived", v.ID, v.Host)
		}
	}

	var hosts []*model.Host
	for h := range store.HostsByZone.All(r, store.Key(volumes[0].Region, volumes[0].Zone)) {
		ready := h.Up && !h.Cordoned && h.Unready == "" && (only == "" || h.ID == only)
		if ready && suits(h) && !slices.ContainsFunc(volumes, func(v *model.Volume) bool {
			return !CanBring(r, v, h.ID) || poolFreeMiB(h, v) < 0 || !canHoldFileSystem(r, h, v)
		}) {
			hosts = append(hosts, h)
		}
	}
	if len(hosts) == 0 && volumes[0].FileSystem != "" {
		return nil, apierr.New("InsufficientInstanceCapacity", "no other host in %s is up and uncordoned, and has NFS-Ganesha and room for %s",
			volumes[0].Zone, volumes[0].FileSystem)
	}
	if len(hosts) == 0 {
		return nil, apierr.New("InsufficientInstanceCapacity", "no suitable host in %s is up, uncordoned, able to copy from the volumes' host, and has their pools available",
			volumes[0].Zone)
	}

	largest := slices.MaxFunc(volumes, func(a, b *model.Volume) int { return cmp.Compare(a.SizeGiB, b.SizeGiB) })
	slices.SortFunc(hosts, func(a, b *model.Host) int { return cmp.Compare(poolFreeMiB(b, largest), poolFreeMiB(a, largest)) })
	ids := make([]string, len(hosts))
	for n, h := range hosts {
		ids[n] = h.ID
	}
	return ids, nil
}
