package hosttest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// The contents of the first block of the data volume.
const (
	dataBeforeSnapshot = "before-snapshot"
	dataAfterSnapshot  = "after-snapshot"
)

// largeGiB is the size of the large volume. The volume is sparse, so its snapshot is quick. Loading it is slow, because
// QEMU reads every block.
const largeGiB = 200

// markers are written to the end of the large volume, 1 GiB apart. Each step reads its own marker from the loading
// volume, so that no cache can answer in place of the block server.
var markers = []string{"loading", "restart", "upgrade", "shutdown", "reboot", "power-cut"}

// markerBlock returns the position of a marker in 4 KiB blocks.
func markerBlock(marker string) int { return (largeGiB - 1 - slices.Index(markers, marker)) << 18 }

// serial returns the serial number that a volume has in the guest.
func serial(volume string) string { return strings.ReplaceAll(volume, "-", "") }

// findDisk returns a guest command that sets $disk to a volume's device. It fails if the guest does not have the volume.
func findDisk(volume string) string {
	return fmt.Sprintf("disk=$(grep -l %s /sys/block/vd*/serial); disk=${disk%%/serial}; disk=/dev/${disk##*/}", serial(volume))
}

// readBlock returns a guest command that prints the text in a 4 KiB block of $disk, bypassing the guest's cache.
func readBlock(block int) string {
	return fmt.Sprintf("dd if=$disk bs=4k skip=%d count=1 iflag=direct status=none | tr -d '\\0'", block)
}

func (h *host) read(t *testing.T, volume string, block int) string {
	t.Helper()
	return h.guest(t, "%s; %s", findDisk(volume), readBlock(block))
}

// write stores a text in a 4 KiB block of a volume and flushes it.
func (h *host) write(t *testing.T, volume string, block int, text string) {
	t.Helper()
	h.guest(t, "%s; echo %s | dd of=$disk bs=4k seek=%d conv=sync,fsync status=none", findDisk(volume), text, block)
}

// awaitDisk waits until a volume is attached and the guest has found it.
func (h *host) awaitDisk(t *testing.T, volume string) {
	t.Helper()
	h.awaitVolume(t, volume, "attached")
	wait(t, "the guest to find "+volume, func() bool {
		_, err := h.tryGuest(t.Context(), findDisk(volume)+"; test -b $disk")
		return err == nil
	})
}

// volumes attaches volumes to the running guest. libvirt must add each of them to the guest's AppArmor profile.
func (h *host) volumes(t *testing.T) {
	h.Data = h.createVolume(t, "/dev/sdf", "Size", "1")
	h.Large = h.createVolume(t, "/dev/sdg", "Size", strconv.Itoa(largeGiB))
	h.Encrypted = h.createVolume(t, "/dev/sdh", "Size", "1", "Encrypted", "true")
	for volume, text := range map[string]string{h.Data: dataBeforeSnapshot, h.Large: "large", h.Encrypted: "secret"} {
		h.awaitDisk(t, volume)
		h.write(t, volume, 0, text)
		expect(t, "the first block of "+volume, h.read(t, volume, 0), text)
	}
}

// snapshot takes a snapshot of the large volume while it is attached, and then detaches it. The step "loading" reads it.
func (h *host) snapshot(t *testing.T) {
	for _, marker := range markers {
		h.write(t, h.Large, markerBlock(marker), marker)
	}
	h.LargeSnapshot = h.createSnapshot(t, h.Large)
	h.awaitSnapshot(t, h.LargeSnapshot)
	h.awaitSnapshot(t, h.createSnapshot(t, h.Encrypted)) // QEMU opens a scratch file that Mica has created
	h.ec2(t, "DetachVolume", "VolumeId", h.Large)
	h.awaitVolume(t, h.Large, "available")
}

// detachDuringSnapshot detaches one volume while a snapshot of another volume is pending. At a detach, libvirt regenerates
// the guest's AppArmor profile from the domain's definition, which does not contain the snapshot's scratch file.
func (h *host) detachDuringSnapshot(t *testing.T) {
	// The snapshot stays pending while its repository is frozen.
	h.run(t, "fsfreeze --freeze /srv/snapshots")
	defer h.try("fsfreeze --unfreeze /srv/snapshots") // only needed if the step ends early
	snapshot := h.createSnapshot(t, h.Data)
	wait(t, "QEMU to begin the backup", func() bool {
		backup, _ := h.try("virsh backup-dumpxml " + h.domain()) // fails until there is a backup
		return strings.Contains(backup, "<scratch")
	})
	h.ec2(t, "DetachVolume", "VolumeId", h.Encrypted)
	h.awaitVolume(t, h.Encrypted, "available")
	h.write(t, h.Data, 0, dataAfterSnapshot) // QEMU copies the old block to the scratch file
	expect(t, "the snapshot after the detach", h.snapshotState(t, snapshot), "pending")
	h.run(t, "fsfreeze --unfreeze /srv/snapshots")
	h.awaitSnapshot(t, snapshot)

	restored := h.createVolume(t, "/dev/sdi", "SnapshotId", snapshot)
	h.awaitDisk(t, restored)
	wait(t, restored+" to finish loading", func() bool { return h.initialization(t, restored) == "completed" })
	expect(t, "the restored volume", h.read(t, restored, 0), dataBeforeSnapshot)
	expect(t, "the data volume", h.read(t, h.Data, 0), dataAfterSnapshot)
}

// loading attaches a volume that keeps loading from its snapshot during all later steps.
func (h *host) loading(t *testing.T) {
	h.Loading = h.createVolume(t, "/dev/sdj", "SnapshotId", h.LargeSnapshot)
	h.awaitDisk(t, h.Loading)
	h.expectLoading(t, "loading")
}

// slowLoading waits until QEMU has begun to load the volume, and limits that to 1 MiB/s. At that rate the load takes days
// and little processor time. The limit ends with QEMU's job, which a new agent or a new boot starts again.
func (h *host) slowLoading(t *testing.T) {
	t.Helper()
	h.awaitVolume(t, h.Loading, "attached")
	wait(t, "QEMU to begin loading "+h.Loading, func() bool {
		_, err := h.try(fmt.Sprintf("virsh blockjob %s /var/lib/mica/volumes/%s.qcow2 --bandwidth 1", h.domain(), h.Loading))
		return err == nil
	})
}

// expectLoading checks that the guest can read a marker from the volume, and that the volume is still loading.
// It then renews the limit that keeps the volume loading.
func (h *host) expectLoading(t *testing.T, marker string) {
	t.Helper()
	expect(t, "a block that is not loaded yet", h.read(t, h.Loading, markerBlock(marker)), marker)
	expect(t, "the loading volume", h.initialization(t, h.Loading), "initializing")
	h.slowLoading(t)
}
