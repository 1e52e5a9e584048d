package backuptest

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
)

// These helpers fill and read volumes of 1 GiB without booting a guest.

const (
	blockSize    = 512 << 10
	volumeBlocks = 2048
)

// content names the data of each block that is not zero.
type content map[int]string

// blockOf returns the data that a name stands for. It compresses well.
func blockOf(name string) []byte {
	sum := sha256.Sum256([]byte(name))
	return bytes.Repeat(sum[:], blockSize/len(sum))
}

// disk is what a volume holds.
type disk struct {
	Encrypted bool
	Blocks    content
}

// disks are the volumes of a cloud at one time, by their ids. Their Blocks are replaced, never changed.
type disks map[string]disk

// newVolume makes a volume of an uploaded snapshot. The host must have --volumes-at-once=false: the volume then has all
// its data in its own file, and the snapshot is deleted.
func (m *machine) newVolume(d disk) string {
	m.t.Helper()

	// Older releases also get this request, so it has no client token.
	start := harness.Raw{Service: "ebs", Path: "/snapshots", Header: http.Header{"Content-Type": {"application/json"}},
		Body: fmt.Sprintf(`{"VolumeSize": 1, "Encrypted": %t}`, d.Encrypted)}
	api, started := m.client(), new(ebs.StartSnapshotResponse)
	response, err := start.Call(m.t.Context(), api)
	require.NoError(m.t, cmp.Or(err, client.Decode(ebs.Service, "StartSnapshot", nil, []byte(response), started)))

	upload := started.SnapshotId
	for index, name := range d.Blocks {
		sum := sha256.Sum256(blockOf(name))
		harness.Must(m.t, api, &ebs.PutSnapshotBlockRequest{
			SnapshotId: upload, BlockIndex: new(int64(index)), BlockData: blockOf(name), DataLength: new(int64(blockSize)),
			Checksum: new(base64.StdEncoding.EncodeToString(sum[:])), ChecksumAlgorithm: new("SHA256"),
		})
	}
	harness.Must(m.t, api, &ebs.CompleteSnapshotRequest{SnapshotId: upload, ChangedBlocksCount: new(int64(len(d.Blocks)))})

	m.until("<status>completed<", "DescribeSnapshots", "SnapshotId.1", *upload)
	volume := member(m.ec2("CreateVolume", "AvailabilityZone", zoneA, "SnapshotId", *upload), "volumeId")
	m.until("<status>available<", "DescribeVolumes", "VolumeId.1", volume)
	m.ec2("DeleteSnapshot", "SnapshotId", m.snapshot(volume)) // a volume gets its file when it is first used
	m.ec2("DeleteSnapshot", "SnapshotId", *upload)
	return volume
}

func (m *machine) snapshot(volume string) string {
	m.t.Helper()
	id := member(m.ec2("CreateSnapshot", "VolumeId", volume), "snapshotId")
	m.until("<status>completed<", "DescribeSnapshots", "SnapshotId.1", id)
	return id
}

func (m *machine) volumeFile(volume string) string { return m.path("data", "volumes", volume+".qcow2") }

// write changes blocks of a volume that is neither encrypted nor in use, and notes that in all. Like a guest's QEMU,
// qemu-io marks the changed blocks in the file's bitmaps.
func (m *machine) write(all disks, volume string, changes content) {
	m.t.Helper()
	args, dir := []string{"qemu-io", "-f", "qcow2", m.volumeFile(volume)}, m.t.TempDir()
	for index, name := range changes {
		file := filepath.Join(dir, strconv.Itoa(index))
		require.NoError(m.t, os.WriteFile(file, blockOf(name), 0o600))
		args = append(args, "-c", fmt.Sprintf("write -q -s %s %d %d", file, index*blockSize, blockSize))
	}
	m.sh(`exec "$@"`, args...)
	blocks := maps.Clone(all[volume].Blocks)
	maps.Copy(blocks, changes)
	all[volume] = disk{Blocks: blocks}
}

// wantDisk compares all of a volume with what it should hold. It reads the volume's file, which must need no other file.
// Only Mica has the key of an encrypted volume, so that is read through a new snapshot.
func (m *machine) wantDisk(volume string, want disk) {
	m.t.Helper()
	if want.Encrypted {
		m.find(`<encrypted>true<`, m.ec2("DescribeVolumes", "VolumeId.1", volume))
		m.wantSnapshot(m.snapshot(volume), want.Blocks)
		return
	}
	raw, err := os.CreateTemp(m.dir, "want")
	require.NoError(m.t, err)
	defer os.Remove(raw.Name())
	for index, name := range want.Blocks {
		_, err := raw.WriteAt(blockOf(name), int64(index)*blockSize)
		require.NoError(m.t, err)
	}
	require.NoError(m.t, raw.Truncate(volumeBlocks*blockSize))
	require.NoError(m.t, raw.Close())
	file := fmt.Sprintf(`json:{"driver": "qcow2", "backing": null, "file": {"driver": "file", "filename": %q}}`, m.volumeFile(volume))
	if out, err := exec.Command("qemu-img", "compare", "-U", "-F", "raw", file, raw.Name()).CombinedOutput(); err != nil {
		m.t.Fatalf("%s on %s has the wrong content: %v: %s", volume, m.name, err, out)
	}
}

func (m *machine) wantSnapshot(snapshot string, want content) {
	m.t.Helper()
	list := harness.Must(m.t, m.client(), &ebs.ListSnapshotBlocksRequest{SnapshotId: &snapshot})
	if len(list.Blocks) != len(want) {
		m.t.Fatalf("%s has %d blocks, want %d", snapshot, len(list.Blocks), len(want))
	}
	for _, b := range list.Blocks {
		in := &ebs.GetSnapshotBlockRequest{SnapshotId: &snapshot, BlockIndex: b.BlockIndex, BlockToken: b.BlockToken}
		if got := harness.Must(m.t, m.client(), in); !bytes.Equal(got.BlockData, blockOf(want[int(*b.BlockIndex)])) {
			m.t.Fatalf("block %d of %s has the wrong content", *b.BlockIndex, snapshot)
		}
	}
}

func (m *machine) wantDisks(all disks) {
	m.t.Helper()
	for volume, d := range all {
		m.wantDisk(volume, d)
	}
}

// importIdle imports an image whose boot sector halts the processor, so that its instances cost almost nothing. It returns
// the image's id and file.
func (m *machine) importIdle() (image, file string) {
	m.t.Helper()
	data := make([]byte, 1<<20)
	copy(data, "\xfa\xf4\xeb\xfd") // cli; hlt; jmp to the hlt
	copy(data[510:], "\x55\xaa")
	file = filepath.Join(m.dir, "idle.raw")
	require.NoError(m.t, os.WriteFile(file, data, 0o600))
	return m.mica("image", "import", file, "--name", "idle", "--root-size", "1"), file
}
