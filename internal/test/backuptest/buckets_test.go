package backuptest

import (
	"bytes"
	"crypto/rand"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The new machine keeps its buckets in another directory than the lost one did.
//
//testrun:covers controlplane/objects
func TestRestoreOfS3Objects(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	s := newSite(t)
	old, m := s.newMachine("--buckets", dataDir+"/old"), s.newMachine("--buckets", dataDir+"/new")
	old.up(s.cloudFlags()...)
	large := make([]byte, 20<<20)
	_, _ = rand.Read(large)
	old.s3("PUT", "/data", nil)
	old.s3("PUT", "/data?versioning", []byte("<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"))
	old.s3("PUT", "/data/dir/large", large)
	old.s3("PUT", "/data/deleted", []byte("text"))
	old.s3("PUT", "/data?encryption", []byte("<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"+
		"<SSEAlgorithm>aws:kms</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>"))
	old.s3("PUT", "/data/encrypted", large[:100_000])
	key := old.backupsOn(backupDisk)
	old.backUp()
	old.s3("DELETE", "/data/deleted", nil)
	old.find(`1 bucket were read back; it stored 0 MiB`, old.mica("backup", "now"))
	old.find(`1 bucket; read 20 MiB`, old.mica("backup", "verify"))
	want := old.s3("GET", "/data?versions", nil)
	old.destroy()

	m.find(`Restored .* 1 bucket .* Missing: 0`, m.restore(backupDisk, key).succeeds())
	m.up()
	m.sh(`test -f "$1"/new/store-id`, dataDir)
	if got := m.s3("GET", "/data?versions", nil); !bytes.Equal(got, want) {
		t.Errorf("the versions are\n%s\nwant\n%s", got, want)
	}
	if !bytes.Equal(m.s3("GET", "/data/dir/large", nil), large) {
		t.Error("the large object differs")
	}
	if !bytes.Equal(m.s3("GET", "/data/encrypted", nil), large[:100_000]) {
		t.Error("the encrypted object differs")
	}
	m.find(`it stored 0 MiB`, m.mica("backup", "now"))
}

// A release's backup of a bucket restores into today's store.
//
//testrun:covers controlplane/services/s3
func TestBucketsInBackupsOfReleases(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	for _, release := range []string{"68648e0", "9240f03"} {
		t.Run(release, func(t *testing.T) {
			s, large := newSite(t), bytes.Repeat([]byte("large"), 100_000)
			old := s.oldMachine(release)
			old.up(s.cloudFlags()...)
			old.s3("PUT", "/data", nil)
			old.s3("PUT", "/data/dir/", nil)
			old.s3("PUT", "/data?versioning", []byte("<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"))
			old.s3("PUT", "/data/dir/large", large)
			old.s3("PUT", "/data/deleted", []byte("text"))
			old.s3("DELETE", "/data/deleted", nil)
			key, want := old.backupsOn(backupDisk), versionsOf(old)
			old.backUp()
			old.destroy()

			m := s.newMachine()
			m.find(`Restored .* 1 bucket .* Missing: 0`, m.restore(backupDisk, key).succeeds())
			m.up()
			if got := versionsOf(m); got != want || !bytes.Equal(m.s3("GET", "/data/dir/large", nil), large) {
				t.Errorf("the large object differs, or the versions are\n%s\nwant\n%s", got, want)
			}
		})
	}
}

var versionMembers = regexp.MustCompile(`<(Key|VersionId|Size)>[^<]*|[0-9a-f]{32}`)

// versionsOf returns the keys, IDs, sizes and ETags in the bucket "data", whose order in the document differs between releases.
func versionsOf(m *machine) string {
	members := versionMembers.FindAllString(string(m.s3("GET", "/data?versions", nil)), -1)
	slices.Sort(members)
	return strings.Join(members, " ")
}

// s3 sends a request that has to succeed.
func (m *machine) s3(method, path string, body []byte) []byte {
	m.t.Helper()
	request := harness.Raw{Service: "s3", Method: method, Path: path, Body: string(body)}
	response, err := request.Call(m.t.Context(), m.client())
	if err != nil {
		m.t.Fatalf("%s %s: %v", method, path, err)
	}
	return []byte(response)
}
