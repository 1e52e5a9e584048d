package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// listedBucket has the keys of `mica bucket list --json` that scripts rely on.
type listedBucket struct {
	Name, Account, Store, Place string
	External                    bool
	Bytes, Versions, Damaged    int
}

func (m *Mica) onlyBucket() listedBucket {
	m.t.Helper()
	var all []listedBucket
	require.NoError(m.t, json.Unmarshal([]byte(m.CLI("bucket", "list", "--json")), &all))
	if len(all) != 1 {
		m.t.Fatalf("the buckets are %+v, want one", all)
	}
	return all[0]
}

// TestBucketCommands follows docs/how-to/bucket-stores.md. The external store is a second Mica.
func TestBucketCommands(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	t.Parallel() // the moves mostly wait
	outside, second := Start(t, Options{Sim: true}), t.TempDir()
	m := Start(t, Options{}) // a simulated host has no repository for backups
	m.Stop()
	m.Extra["AWS_ACCESS_KEY_ID"], m.Extra["AWS_SECRET_ACCESS_KEY"] = AccessKey, SecretKey
	external := "s3://outer?endpoint=http://" + outside.HTTP
	m.opt.Flags = append(m.opt.Flags, "--bucket-stores", second, "--bucket-stores", external+"&region="+Region)
	m.Up()
	succeeds := func(command string, texts ...string) {
		t.Helper()
		m.checkCommand(true, strings.Fields(command), texts...)
	}
	fails := func(command string, texts ...string) {
		t.Helper()
		m.checkCommand(false, strings.Fields(command), texts...)
	}

	const withPhotos = withS3 + `photos = {"2026/large": b"large" * 20000, "2026/small": b"small", "other": b"other"}` + "\n"
	checkPhotos := func() {
		t.Helper()
		m.Python(withPhotos + `
keys = [o["Key"] for o in s3.list_objects_v2(Bucket="photos")["Contents"]]
assert {key: s3.get_object(Bucket="photos", Key=key)["Body"].read() for key in keys} == photos, keys`)
	}
	m.Python(withPhotos + `
s3.create_bucket(Bucket="photos")
for key, body in photos.items():
    s3.put_object(Bucket="photos", Key=key, Body=body, ServerSideEncryption="AES256")`)
	first, listed := filepath.Join(m.Dir, "data", "buckets"), m.onlyBucket()
	if want := (listedBucket{Name: "photos", Account: Account, Store: listed.Store, Place: first, Bytes: 100_000 + 2*4096, Versions: 3}); listed != want {
		t.Errorf("the list has %+v, want %+v", listed, want)
	}
	succeeds("bucket list", "photos", listed.Store, first, "105.7 KiB")

	// A backup repairs a deletion and the damage that a scrub finds.
	testkit.Wait(t, patience, "the host", func() bool {
		out, _ := m.asUser("backup", "on", t.TempDir())
		return !strings.Contains(out, "No host")
	})
	succeeds("backup now")
	succeeds("backup restore-bucket photos --prefix 2025/", "No key in the backup begins with", "Restored 0 versions")
	m.Python(withS3 + `s3.delete_object(Bucket="photos", Key="2026/small")`)
	files, _ := filepath.Glob(filepath.Join(first, "buckets/*/data/*/*"))
	if len(files) != 1 {
		t.Fatalf("the data files are %q, want the large object's", files)
	}
	require.NoError(t, os.Truncate(files[0], 50_000))
	fails("bucket scrub", "1 damaged", "2026/large")
	fails("bucket move photos --to "+second, "damaged data")
	succeeds("backup restore-bucket photos --prefix 2026/", "Restored 2 versions")
	succeeds("bucket scrub photos")
	checkPhotos()

	// A move to a store that is down can only wait, so the cancellation is in time.
	outside.Stop()
	succeeds("bucket move photos --to s3://outer --yes --no-wait", "The move has begun")
	succeeds("bucket list", "moving")
	succeeds("bucket cancel photos")
	outside.Up()
	fails("bucket wait photos", "stays in its old store", "canceled")

	succeeds("bucket move photos --to s3://outer --yes --no-wait")
	succeeds("bucket wait photos", "Moved photos to the store outer")
	moved := listedBucket{Name: "photos", Account: Account, Store: "outer", Place: external, External: true, Bytes: listed.Bytes}
	testkit.Wait(t, patience, "the list to show the new store and the size", func() bool { return m.onlyBucket() == moved })
	checkPhotos()

	succeeds("bucket move photos --to "+second, "Moved photos")
	if left, _ := filepath.Glob(filepath.Join(first, "buckets/*")); len(left) > 0 || m.onlyBucket().Place != second {
		t.Errorf("the list has %+v, and the first store %q", m.onlyBucket(), left)
	}

	// Doctor names a deleted account's copy in the external store, but not another cloud's bucket.
	const remains = "outer-999999999999-abcdefghijklmnop"
	outside.Python(withS3 + fmt.Sprintf(`
assert not s3.list_buckets()["Buckets"]
for name in %q, "other-%[1]s":
    s3.create_bucket(Bucket=name)`, remains))
	succeeds("doctor --json", "(1 in all: "+remains+")")

	folder := t.TempDir()
	m.Stop()
	succeeds("bucket export photos "+folder+" --store "+second, "Exported 3 files")
	m.Python(withPhotos + fmt.Sprintf(`
os.chdir(%q)
assert {key: open("objects/" + key, "rb").read() for key in photos} == photos
assert [json.loads(line)["key"] for line in open("manifest.jsonl")] == list(photos)`, folder))
}
