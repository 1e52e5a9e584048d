package dispatch

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// assigner builds items, the messages that tell a host what to run, from the rows of the cluster's database. All items
// of one host are called its assignments.
type assigner struct {
	r    store.Reader // the database
	host string       // the host that receives the items; empty for items that many hosts share
	// items contains the items that only this host receives, by key. needs contains the names of the shared items that
	// the host also requires, such as "vpc vpc-123".
	items map[string]*agentpb.Item
	needs map[string]bool
}

// put adds an item for this host under a key, such as "volume/vol-123".
func (a *assigner) put(key string, item *agentpb.Item) {
	item.Key = key
	a.items[key] = item
}

// addSource adds the items that the host receives because of the database row that of identifies. It reports whether
// the row exists and concerns this host.
func (a *assigner) addSource(of source) bool {
	switch of.kind {
	case sourceBoots:
		return a.addBoots(of.id)
	case sourceVolume:
		v := store.Volumes.Get(a.r, of.id)
		switch {
		case v == nil || !slices.Contains(v.Hosts(), a.host):
			return false
		case v.Host == a.host:
			a.addVolume(v, false)
		default:
			a.addForeignVolume(v)
		}
	case sourceNetworkNode:
		return a.addNetworkNode(of.id)
	case sourceRouterBox:
		return a.addRouterBox(of.id)
	case sourceStray:
		return a.needStrayNetworks(of.id)
	case sourceSnapshot:
		return a.addSnapshot(of.id)
	case sourceExport:
		return a.addExport(of.id)
	case sourceSnapshotLine:
		return a.addSnapshotLine(of.id)
	case sourceHost:
		h := store.Hosts.Get(a.r, a.host)
		// A host with an Underlay address has tunnels to other hosts, so it needs their addresses and public keys.
		if h != nil && h.Underlay.IsValid() {
			a.needs[machineAddressesName] = true
			if slices.Contains(h.Features, model.FeatureEncryptedTunnels) {
				a.needs[tunnelKeysName] = true
			}
		}
		if h != nil && slices.Contains(h.Features, model.FeatureHostedZones) {
			a.needs[zonesSupportedName] = true
		}
		if h != nil && slices.Contains(h.Features, model.FeatureLAN) {
			a.addLANs(h)
		}
		if h != nil && slices.Contains(h.Features, model.FeatureSavedMemory) {
			a.addTemplates(h)
		}
	}
	return true
}

// addBoots adds the newest boot of an instance on this host. A boot is one run of an instance on a host, and its Epoch
// numbers the instance's boots. A boot is released once the host has cleaned up after it. Released boots, and all boots
// before them, are left out. addBoots reports whether the instance has any boot on this host.
func (a *assigner) addBoots(instance string) (exists bool) {
	var released int64
	for b := range store.BootsByInstance.All(a.r, instance) {
		if b.Host == a.host && b.Phase >= model.PhaseReleased {
			released = max(released, b.Epoch)
		}
	}

	for b := range store.BootsByInstance.All(a.r, instance) {
		if b.Host != a.host {
			continue
		}

		exists = true
		i := store.Instances.Get(a.r, instance)
		// A boot that is queued for an automatic restart or for free capacity is not sent until it leaves the queue.
		if b.Epoch <= released || i == nil || (b.Waits() && b.Epoch == i.Epoch && i.Effective() == model.WantRunning) {
			continue
		}

		a.addBoot(b, i)
		a.needFlowLogs(i)
		a.addMirrors(i)
		a.needs["vpc "+i.VPCID] = true
		for _, n := range a.interfaces(i) {
			for _, g := range n.Groups {
				a.needs["rules "+g] = true
			}
		}
	}
	return exists
}

// buildShared builds an item that many hosts receive, given a name such as "vpc vpc-123". It also returns the names of
// the other shared items that those hosts need, and the VPCs whose network interfaces contribute DNS names or security
// group members to the item.
func (a *assigner) buildShared(name string) (item *agentpb.Item, needs, vpcIDs []string) {
	kind, id, _ := strings.Cut(name, " ")
	switch kind {
	case "vpc":
		item = a.vpcItem(id)
		return item, append(a.peerVPCNames(id), a.addZones(item)...), a.resolvableVPCs(id)
	case "zone":
		return nil, nil, nil
	case "rules", "members":
		return a.groupItem(id, kind == "rules")
	case "list":
		return a.prefixListItem(id), nil, nil
	case "encryption":
		return a.encryptionItem(), nil, nil
	case "flowlog":
		return a.flowLogItem(id), nil, nil
	}
	return a.machineAddressesItem(), nil, nil
}

// addVolume adds a volume that this host must provide. incoming means that the volume belongs to a guest that is
// migrating to this host.
func (a *assigner) addVolume(v *model.Volume, incoming bool) {
	if incoming {
		v = v.OnBase()
	}

	iops, throughput := v.Bounds()
	out := &agentpb.Volume{
		Id: v.ID, ImageDigest: v.ImageDigest, SizeGib: int32(v.SizeGiB), Deleted: v.State == model.VolumeDeleting, InstanceId: v.Instance, Incoming: incoming,
		Exists: copies.Written(a.r, v), Missing: v.Missing, Encrypted: v.KMSKey != "", Iops: int32(iops), ThroughputMib: int32(throughput),
		Label: toLabel(v), Tpm: lifecycle.InheritedTPM(a.r, v), Pool: v.PreferredPool(), PoolMove: toPoolMove(v.PoolMove),
		Renames: v.Renames, FileServer: a.fileServer(v),
	}

	if from := store.Hosts.Get(a.r, v.From); from != nil {
		out.From = &agentpb.VolumeFrom{Host: from.ID, Address: from.Migration, Move: v.Moves, Files: slices.Contains(from.Features, model.FeaturePeerStorage)}
	}
	if len(v.Ancestors) > 0 {
		out.Replaces = v.Ancestors[0]
	}

	a.setSourceSnapshot(v, out)
	a.setCD(v, out)
	a.put("volume/"+v.ID, &agentpb.Item{Value: &agentpb.Item_Volume{Volume: out}})
}

// setSourceSnapshot describes in out the snapshot from which a volume is created, if there is one.
func (a *assigner) setSourceSnapshot(v *model.Volume, out *agentpb.Volume) {
	if v.ImageDigest != "" || v.Source() == "" {
		return

	}
	// Name the snapshot even if its row and encryption key are deleted. Without a snapshot ID, the host would create an
	// empty volume.
	out.Snapshot, out.Loading = v.Source(), v.Loading
	out.Restored, out.Fetch = v.Restore != "", v.Restore == model.RestoreFetching

	if s := store.Snapshots.Get(a.r, v.Source()); s != nil {
		out.SnapshotKey = keyUnlessKMS(s)

		// A snapshot can contain UEFI variables, which are firmware settings such as the boot order. The guest gets
		// them only if the volume was attached as its root after the launch (the original root has no Attachment). The
		// snapshot must also come from the same account or, because a deleted snapshot has no account, from a volume
		// that this volume has replaced. Source may instead be a snapshot that a live migration used to copy less data.
		// Its variables are ignored, because the guest brought its own.
		own := s.Account == v.Account || slices.Contains(v.Ancestors, s.Volume)
		own = own && s.ID == v.SnapshotID
		own = own && s.Original() == "" // the original may belong to another account
		out.SnapshotVariables = v.Attachment != "" && own && a.isUEFIRoot(v)
		out.SecureBoot = out.SnapshotVariables && slices.Contains(store.Instances.Get(a.r, v.Instance).Firmware, model.FirmwareSecureBoot)
		out.SnapshotAt, out.SnapshotRepository = a.snapshotPeerForVolume(v, s), replicaRepository(s)
		if s.AtSite.Site != "" {
			out.SnapshotRepository, out.SnapshotFolder = s.Repository, s.AtSite.Folder
		}
	}
}

// snapshotPeerForVolume returns the other host from which this host reads the snapshot s to fill volume v. It returns
// nil if this host can read the snapshot directly, or no longer needs the snapshot.
func (a *assigner) snapshotPeerForVolume(v *model.Volume, s *model.Snapshot) *agentpb.PeerRepository {
	// The volume is filled, and a guest has used it, so the snapshot's UEFI variables are not needed either.
	if !v.Loading && v.Made {
		return nil
	}
	return a.snapshotPeer(s)
}

// snapshotPeer returns another host that can serve a snapshot to this host. It returns nil if this host can read the
// snapshot directly, or if no host can serve it.
func (a *assigner) snapshotPeer(s *model.Snapshot) *agentpb.PeerRepository {
	if h := store.Hosts.Get(a.r, a.host); h == nil || h.MountsSnapshot(s) {
		return nil
	}
	if peer := lifecycle.HostServing(a.r, s); peer != nil {
		return &agentpb.PeerRepository{Host: peer.ID, Address: peer.Migration, Id: s.Repository}
	}
	return nil
}

// addForeignVolume adds a volume that belongs to another host, but still has a file on this host. This host must either
// copy the file to the volume's new host, or delete the file.
func (a *assigner) addForeignVolume(v *model.Volume) {
	out := &agentpb.Volume{Id: v.ID, ImageDigest: v.ImageDigest, SizeGib: int32(v.SizeGiB), Exists: true, Encrypted: v.KMSKey != ""}
	if v.From == a.host {
		out.To, out.Label = v.Host, toLabel(v)
		if v.Loading { // the file must be completely filled from its snapshot before it is copied
			a.setSourceSnapshot(v, out)
		}
	} else {
		out.Deleted = true
		if v.Restore == model.RestoreClearing || v.State == model.VolumeDeleting { // the content is being discarded on all hosts
			out.Label = toLabel(v) // a host deletes a volume from Ceph storage, which other hosts share, only if Label is set
		}
	}
	a.put("volume/"+v.ID, &agentpb.Item{Value: &agentpb.Item_Volume{Volume: out}})
}

// desiredBootState returns whether the host must run, end or destroy the guest of a boot (one run of an instance). The
// guest is destroyed if the instance has a newer boot, and a guest that has ended never runs again.
func desiredBootState(r store.Reader, b *model.Boot, i *model.Instance) agentpb.Boot_Want {
	if b.Incoming() {
		return agentpb.Boot_WANT_RUNNING
	}
	if b.Epoch != i.Epoch {
		return agentpb.Boot_WANT_DESTROYED
	}

	switch w := lifecycle.WantOf(r, i, b); {
	case w == lifecycle.Destroy:
		return agentpb.Boot_WANT_DESTROYED
	case w == lifecycle.End, b.Phase >= model.PhaseEnded:
		return agentpb.Boot_WANT_ENDED
	}
	return agentpb.Boot_WANT_RUNNING
}

// addBoot adds the item that describes a guest to its host: its size, hardware, disks, interfaces and metadata.
func (a *assigner) addBoot(b *model.Boot, i *model.Instance) {
	key := "boot/" + i.ID
	if other := a.items[key]; other != nil && other.GetBoot().Epoch > b.Epoch {
		return // only the newer boot is sent, because the host ends an instance's older guests before it starts a new guest
	}

	out := &agentpb.Boot{
		InstanceId: i.ID, Epoch: b.Epoch, Want: desiredBootState(a.r, b, i), RebootCount: i.RebootCount,
		Vcpus: int32(b.GuestVCPUs()), MemoryMib: int64(b.MemoryMiB), MaxInterfaces: int32(b.Network.Interfaces),
		BaselineMbps: int32(b.Network.BaselineMbps), BurstMbps: int32(b.Network.BurstMbps),
		RootVolume: i.RootVolume, RootDevice: i.RootDevice, Machine: b.Machine, Firmware: i.Firmware,
		Memory: i.Memory, Hibernate: i.Hibernated() && i.Memory == b.ID, GuestAgent: b.GuestAgent,
		StoreDevices: i.StoreDevices,
		Platform:     i.Platform,
		StoreDisks:   int32(i.Store.Disks), StoreGb: int32(i.Store.SizeGB), Hardware: toHardware(b.Hardware),
		Recoverable: lifecycle.Recoverable(a.r, i, b), Replicated: lifecycle.ReplicaInterval(a.r, i) > 0, LogConsole: a.hasLogGroup(i.Owned, model.ConsoleGroup),
		Pinning: toPinning(b.Pinning), Burstable: i.CPUClass == model.CPUBurstable, Spot: b.Spot,
		ShutdownAction: i.ShutdownAction, AcceptedUnixNano: b.Created.UnixNano(), Metadata: a.metadata(b, i),
		ProbeSettings: toProbeSettings(i), CpuCredits: a.cpuCredits(b, i), Guard: a.guardSetting(b.Guard),
	}
	if order, tagged := i.StartOrder(); tagged {
		out.StartOrder = new(int32(order))
	}
	if slices.Contains(i.Firmware, model.FirmwareVariables) {
		if image := store.Images.Get(a.r, i.ImageID); image != nil {
			out.UefiData = image.UefiData
		}
	}

	a.addMigration(b, i, out)
	out.Disks = a.disks(b, i)
	out.Devices = toBootDevices(b.Devices)
	for _, n := range a.interfaces(i) {
		out.Interfaces = append(out.Interfaces, a.assignedInterface(n))
	}
	a.put(key, &agentpb.Item{Value: &agentpb.Item_Boot{Boot: out}})
}

// disks returns a guest's volumes other than the root volume. While the guest migrates, no disk is attached or
// detached.
func (a *assigner) disks(b *model.Boot, i *model.Instance) (out []*agentpb.Disk) {
	volumes := lifecycle.DataVolumes(a.r, i)
	if len(volumes) == 0 {
		return nil
	}

	moves := lifecycle.IncomingMigration(a.r, i.ID) != nil
	for _, v := range volumes {
		// Skip a disk that is still being attached during a migration, and a disk whose volume is not on this host yet.
		if (moves && v.Arriving) || (v.Host != b.Host && !b.Incoming()) {
			continue
		}

		d := &agentpb.Disk{VolumeId: v.ID, Device: v.Device, Attachment: v.Attachment, Hotplugged: v.Hotplugged}
		if !moves {
			d.Detach = detachModes[v.Leaving]
		}
		out = append(out, d)
	}
	return out
}

// interfaces returns an instance's network interfaces, ordered by device index.
func (a *assigner) interfaces(i *model.Instance) []*model.Interface {
	var out []*model.Interface
	for _, id := range i.Interfaces {
		if n := store.Interfaces.Get(a.r, id); n != nil {
			out = append(out, n)
		}
	}
	slices.SortFunc(out, func(x, y *model.Interface) int { return cmp.Compare(x.DeviceIndex, y.DeviceIndex) })
	return out
}

// addrString formats an address. It returns "" for the zero Addr.
func addrString(a netip.Addr) string {
	if !a.IsValid() {
		return ""
	}
	return a.String()
}
