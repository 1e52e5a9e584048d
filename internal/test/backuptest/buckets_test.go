package backuptest

import (
	"bytes"
	"crypto/rand"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The new machine keeps its buckets in another directory than the lost one did.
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
	m.find(`it stored 0 MiB`, m.mica("backup", "now"))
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
