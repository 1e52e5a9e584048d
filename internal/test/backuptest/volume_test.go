package backuptest

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"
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

// rest sends a signed request to a REST service.
func (m *machine) rest(service, method, path string, body []byte, headers ...string) []byte {
	m.t.Helper()
	req, err := http.NewRequestWithContext(m.t.Context(), method, "http://"+m.api()+path, bytes.NewReader(body))
	must(m.t, err)
	for pair := range slices.Chunk(headers, 2) {
		req.Header.Set(pair[0], pair[1])
	}
	must(m.t, signer(service).Sign(req, body, time.Now()))
	resp, err := client.Do(req)
	must(m.t, err)
	defer resp.Body.Close()
	out, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode/100 != 2 {
		m.t.Fatalf("%s %s: %s %s %v", method, path, resp.Status, out, err)
	}
	return out
}

// newVolume makes a volume of an uploaded snapshot. The host must have --volumes-at-once=false: the volume then has all
// its data in its own file, and the snapshot is deleted.
func (m *machine) newVolume(d disk) string {
	m.t.Helper()
	var upload struct{ SnapshotId string }
	start := fmt.Appendf(nil, `{"VolumeSize": 1, "Encrypted": %t}`, d.Encrypted)
	must(m.t, json.Unmarshal(m.rest("ebs", http.MethodPost, "/snapshots", start, "Content-Type", "application/json"), &upload))
	for index, name := range d.Blocks {
		sum := sha256.Sum256(blockOf(name))
		m.rest("ebs", http.MethodPut, fmt.Sprintf("/snapshots/%s/blocks/%d", upload.SnapshotId, index), blockOf(name), "x-amz-Data-Length", strconv.Itoa(blockSize),
			"x-amz-Checksum", base64.StdEncoding.EncodeToString(sum[:]), "x-amz-Checksum-Algorithm", "SHA256")
	}
	m.rest("ebs", http.MethodPost, "/snapshots/completion/"+upload.SnapshotId, nil, "x-amz-ChangedBlocksCount", strconv.Itoa(len(d.Blocks)))
	m.until("<status>completed<", "DescribeSnapshots", "SnapshotId.1", upload.SnapshotId)
	volume := member(m.ec2("CreateVolume", "AvailabilityZone", zoneA, "SnapshotId", upload.SnapshotId), "volumeId")
	m.until("<status>available<", "DescribeVolumes", "VolumeId.1", volume)
	m.ec2("DeleteSnapshot", "SnapshotId", m.snapshot(volume)) // a volume gets its file when it is first used
	m.ec2("DeleteSnapshot", "SnapshotId", upload.SnapshotId)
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
		must(m.t, os.WriteFile(file, blockOf(name), 0o600))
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
	must(m.t, err)
	defer os.Remove(raw.Name())
	for index, name := range want.Blocks {
		_, err := raw.WriteAt(blockOf(name), int64(index)*blockSize)
		must(m.t, err)
	}
	must(m.t, raw.Truncate(volumeBlocks*blockSize))
	must(m.t, raw.Close())
	file := fmt.Sprintf(`json:{"driver": "qcow2", "backing": null, "file": {"driver": "file", "filename": %q}}`, m.volumeFile(volume))
	if out, err := exec.Command("qemu-img", "compare", "-U", "-F", "raw", file, raw.Name()).CombinedOutput(); err != nil {
		m.t.Fatalf("%s on %s has the wrong content: %v: %s", volume, m.name, err, out)
	}
}

func (m *machine) wantSnapshot(snapshot string, want content) {
	m.t.Helper()
	var list struct {
		Blocks []struct {
			BlockIndex int
			BlockToken string
		}
	}
	must(m.t, json.Unmarshal(m.rest("ebs", http.MethodGet, "/snapshots/"+snapshot+"/blocks", nil), &list))
	if len(list.Blocks) != len(want) {
		m.t.Fatalf("%s has %d blocks, want %d", snapshot, len(list.Blocks), len(want))
	}
	for _, b := range list.Blocks {
		got := m.rest("ebs", http.MethodGet, fmt.Sprintf("/snapshots/%s/blocks/%d?blockToken=%s", snapshot, b.BlockIndex, url.QueryEscape(b.BlockToken)), nil)
		if !bytes.Equal(got, blockOf(want[b.BlockIndex])) {
			m.t.Fatalf("block %d of %s has the wrong content", b.BlockIndex, snapshot)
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
	must(m.t, os.WriteFile(file, data, 0o600))
	return m.mica("image", "import", file, "--name", "idle", "--root-size", "1"), file
}
