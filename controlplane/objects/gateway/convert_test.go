package gateway

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// oldStore is a store of plain files that release 9240f03 has written. Its file "dump" has that release's own answers.
const oldStore = "testdata/plain-files.tar.gz"

var updateOldStore = flag.Bool("update-old-store", false, "let TestStoresOfReleases write "+oldStore)

// oldBucket is the bucket in an old store, through an old or a new engine.
type oldBucket struct {
	objects.Bucket
	t *testing.T
}

func newOldBucket(t *testing.T, through objects.Stores) oldBucket {
	return oldBucket{objects.Bucket{Bucket: &model.Bucket{Store: "old", ID: "old-1-a", Versioning: model.VersioningEnabled}, Stores: through}, t}
}

// call sends a request such as "PutObject PUT key?query".
func (b oldBucket) call(line, body string, headers ...string) response {
	b.t.Helper()
	fields := strings.SplitN(line, " ", 3)
	key, query, _ := strings.Cut(fields[2], "?")
	r := objects.ForVersion(fields[0], fields[1], key, "")
	r.Query, _ = url.ParseQuery(query)
	r.Body, r.Length = strings.NewReader(body), int64(len(body))
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ": ")
		r.Header.Set(name, value)
	}
	resp, err := b.Open(b.t.Context(), r)
	if err != nil {
		b.t.Fatalf("%s: %v", line, err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	require.NoError(b.t, err)
	return response{Header: resp.Header, body: string(text)}
}

var oldParts = []string{strings.Repeat("p", 5<<20), "the last part"}

func (b oldBucket) beginUpload(key string, headers ...string) {
	id := b.call("CreateMultipartUpload POST "+key+"?uploads", "", append(headers, "x-amz-meta-of: "+key, "x-amz-tagging: a=b")...).all("UploadId")
	for i, part := range oldParts {
		b.call(fmt.Sprintf("UploadPart PUT %s?uploadId=%s&partNumber=%d", key, id, i+1), part)
	}
}

func (b oldBucket) completeUploads() {
	uploads, err := b.Uploads(b.t.Context())
	require.NoError(b.t, err)
	for _, u := range uploads {
		list := ""
		for i, etag := range strings.Fields(b.call("ListParts GET "+u.Key+"?uploadId="+u.ID, "").all("ETag")) {
			list += fmt.Sprintf("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>", i+1, etag)
		}
		b.call("CompleteMultipartUpload POST "+u.Key+"?uploadId="+u.ID, "<CompleteMultipartUpload>"+list+"</CompleteMultipartUpload>")
	}
}

func (b oldBucket) fill() {
	require.NoError(b.t, b.Create(b.t.Context()))
	unversioned := newOldBucket(b.t, b.Stores)
	unversioned.Versioning = ""
	unversioned.call("PutObject PUT doc", "the null version")
	unversioned.call("PutObject PUT only null", "x")

	b.call("PutObject PUT doc", "123456789", "Content-Type: text/html", "Content-Encoding: gzip", "Cache-Control: no-store", "Content-Language: de",
		"Content-Disposition: inline", "Expires: Wed, 01 Jan 2031 00:00:00 GMT", "x-amz-website-redirect-location: /other",
		"x-amz-meta-owner: kim", "x-amz-meta-a_b: c", "x-amz-tagging: a+b=c%2Bd&e=", "x-amz-checksum-crc32: y/Q5Jg==")
	b.call("DeleteObject DELETE doc", "")
	b.call("PutObject PUT doc", strings.Repeat("large", 50_000))
	b.call("PutObject PUT dir/deleted", "x")
	b.call("DeleteObject DELETE dir/deleted", "")
	for _, key := range []string{"dir/", "dir/sub/empty", "dir.txt", "odd <&> +%41é"} {
		b.call("PutObject PUT "+key, "")
	}
	b.beginUpload("parts")
	b.completeUploads()
	b.beginUpload("dir/unfinished")
	b.beginUpload("with checksum", "x-amz-checksum-algorithm: CRC64NVME", "x-amz-checksum-type: FULL_OBJECT")
}

// dump describes all that a client can see of the bucket.
func (b oldBucket) dump() (out string) {
	for history, err := range b.Histories(b.t.Context(), "") {
		require.NoError(b.t, err)
		for _, v := range history {
			if strings.HasSuffix(v.Key, "/") { // as a directory, it changes its time with each new entry
				v.Modified = time.UnixMilli(0)
			}
			out += fmt.Sprintf("%q %s %s %d %d %t", v.Key, v.ID, v.ETag, v.Size, v.Modified.UnixMilli(), v.IsLatest)
			if !v.DeleteMarker {
				r := b.call("GetObject GET "+v.Key+"?versionId="+v.ID, "", "x-amz-checksum-mode: ENABLED", "Accept-Encoding: identity")
				tags, err := b.ObjectTags(b.t.Context(), v.Key, v.ID)
				require.NoError(b.t, err)
				out += fmt.Sprintf(" %.6x %v", sha256.Sum256([]byte(r.body)), tags)
				for _, name := range slices.Sorted(maps.Keys(r.Header)) {
					if objects.IsMetadata(name) || strings.HasPrefix(name, "X-Amz-Checksum-") {
						out += fmt.Sprint(" ", name, r.Header[name])
					}
				}
			}
			out += "\n"
		}
	}
	uploads, err := b.Uploads(b.t.Context())
	require.NoError(b.t, err)
	for _, u := range uploads {
		parts := b.call("ListParts GET "+u.Key+"?uploadId="+u.ID, "")
		out += fmt.Sprintln(u.Key, u.ID, parts.all("Size"), strings.NewReplacer("&#34;", "", `"`, "").Replace(parts.all("ETag")))
	}
	return out + b.call("GetObject GET parts?partNumber=2", "").body
}

// checkConverted compares a converted store with its dump, and then uses it.
func checkConverted(b oldBucket, dir string) {
	want, err := os.ReadFile(filepath.Join(dir, "dump"))
	require.NoError(b.t, err)
	for _, when := range []string{"before", "after"} {
		if got := b.dump(); got != string(want) {
			b.t.Fatalf("%s the first scrub, the bucket has\n%s\nwant\n%s", when, got, want)
		}
		if s, err := b.Scrub(b.t.Context(), time.Hour); err != nil || s.Damaged > 0 || s.Scrubbed.IsZero() {
			b.t.Fatalf("the scrub ended with %+v: %v", s, err)
		}
	}

	b.completeUploads()
	for _, key := range []string{"dir/unfinished", "with checksum"} {
		got, like := b.call("GetObject GET "+key, "", "x-amz-checksum-mode: ENABLED"), b.call("HeadObject HEAD parts", "", "x-amz-checksum-mode: ENABLED")
		const sum = "X-Amz-Checksum-Crc64nvme"
		if got.body != strings.Join(oldParts, "") || got.Get("X-Amz-Meta-Of") != key || got.Get("ETag") != like.Get("ETag") || got.Get(sum) != like.Get(sum) {
			b.t.Errorf("%s has %d bytes and %v, want %v", key, len(got.body), got.Header, like.Header)
		}
	}
	testkit.Wait(b.t, time.Minute, "the old trees to go", func() bool {
		left, _ := filepath.Glob(filepath.Join(dir, "*", "*", "*"))
		return !slices.ContainsFunc(left, func(path string) bool {
			return !strings.HasPrefix(path, filepath.Join(dir, "buckets", b.ID)) || strings.HasSuffix(path, "current") || strings.HasSuffix(path, "versions")
		})
	})
}

func tar(t *testing.T, args ...string) {
	if out, err := exec.Command("tar", append([]string{"--xattrs", "--format=posix", "--no-same-owner"}, args...)...).CombinedOutput(); err != nil {
		t.Fatalf("tar: %v\n%s", err, out)
	}
}

func TestAStoreOfPlainFilesIsConverted(t *testing.T) {
	dir := t.TempDir()
	tar(t, "-xf", oldStore, "-C", dir)
	checkConverted(newOldBucket(t, objectstest.New(t, objects.Location{Dir: dir})), dir)
}

func TestTheFirstScrubFindsOldDamage(t *testing.T) {
	dir := t.TempDir()
	tar(t, "-xf", oldStore, "-C", dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "current/old-1-a/only null"), []byte("y"), 0o600))
	b := newOldBucket(t, objectstest.New(t, objects.Location{Dir: dir}))
	s, err := b.Scrub(t.Context(), time.Hour)
	if _, refused := b.Get(t.Context(), "only null", ""); err != nil || s.Damaged != 1 || refused == nil {
		t.Errorf("the scrub ended with %+v and %v, and the read with %v", s, err, refused)
	}
}

// The disk has no room for a second copy of the objects. The power fails as soon as each path exists.
func TestPowerCutsDuringAConversion(t *testing.T) {
	for _, path := range []string{"current", "versions", "index.new", "data/*/*", "index"} {
		t.Run(path, func(t *testing.T) {
			d := newDisk(t, "32M")
			tar(t, "-xf", oldStore, "-C", d.dir)
			d.run("sync", "-f", d.dir)
			store := objectstest.New(t, objects.Location{Dir: d.dir})
			b, done := newOldBucket(t, store), make(chan struct{})
			go func() {
				defer close(done)
				_, _ = b.Status(t.Context()) // fails if the power is cut first
			}()

			for ended := false; !ended; {
				select {
				case <-done:
					ended = true
				default:
					found, _ := filepath.Glob(filepath.Join(d.dir, "buckets", b.ID, path))
					ended = len(found) > 0
				}
			}
			d.commitJournal()
			d.cutPower()
			<-done
			store.Local.Kill()
			d.restart()
			checkConverted(b, d.dir)
		})
	}
}

// commitJournal makes the renames so far durable, as another program's sync can at any time.
func (d disk) commitJournal() {
	f, err := os.CreateTemp(d.dir, "sync")
	require.NoError(d.t, err)
	require.NoError(d.t, errors.Join(f.Sync(), f.Close()))
}

// oldEngine is the engine of a release.
type oldEngine struct{ *http.Transport }

func (oldEngine) NewStore() (string, error) { return "", errors.ErrUnsupported }

func (e oldEngine) Send(_ string, r *http.Request) (*http.Response, error) { return e.RoundTrip(r) }

func startOldEngine(t *testing.T, program, dir string) (e oldEngine, stop func()) {
	socket := filepath.Join(t.TempDir(), "s")
	config, err := json.Marshal(map[string]any{"Location": map[string]string{"Dir": dir}, "Socket": socket})
	require.NoError(t, err)
	cmd := exec.CommandContext(t.Context(), program, "objects")
	in, err1 := cmd.StdinPipe()
	out, err2 := cmd.StdoutPipe()
	require.NoError(t, errors.Join(err1, err2, cmd.Start()))
	_, err = io.Copy(in, bytes.NewReader(config))
	for word := ""; err == nil && word != objects.EngineReady; {
		_, err = fmt.Fscan(out, &word)
	}
	require.NoError(t, err)

	dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial("unix", socket) }
	return oldEngine{&http.Transport{DialContext: dial}}, func() { require.NoError(t, errors.Join(in.Close(), cmd.Wait())) }
}

func TestStoresOfReleases(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	for _, release := range []string{"68648e0", "9240f03"} {
		program, err := harness.Released(t.Context(), release)
		require.NoError(t, err)
		dir := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(dir, objects.StoreIDFile), []byte("old\n"), 0o600))
		engine, stop := startOldEngine(t, program, dir)
		old := newOldBucket(t, engine)
		old.fill()
		require.NoError(t, os.WriteFile(filepath.Join(dir, "dump"), []byte(old.dump()), 0o600))
		if old.Put(t.Context(), "../escaped", nil, strings.NewReader("x"), 1) == nil {
			t.Errorf("%s has accepted a key that leaves the bucket", release)
		}
		stop()

		if *updateOldStore {
			tar(t, "-czf", oldStore, "-C", dir, ".")
		}

		want := useAndRevert(t, dir)
		engine, stop = startOldEngine(t, program, dir)
		if old = newOldBucket(t, engine); old.dump() != want {
			t.Errorf("after the rollback, %s has\n%s\nwant\n%s", release, old.dump(), want)
		}
		stop()
		checkConverted(newOldBucket(t, objectstest.New(t, objects.Location{Dir: dir})), dir)
	}
}

// useAndRevert converts an old store, changes it and reverts it. It updates and returns the store's dump.
func useAndRevert(t *testing.T, dir string) string {
	store := objectstest.New(t, objects.Location{Dir: dir})
	b := newOldBucket(t, store)
	b.call("PutObject PUT doc", "small", "x-amz-meta-new: yes", "x-amz-tagging: c=d")
	b.call("PutObject PUT new/large", strings.Repeat("new", 50_000), "Content-Type: text/plain")
	b.call("DeleteObjectTagging DELETE parts?tagging", "")
	b.call("DeleteObject DELETE dir.txt", "")
	want := b.dump()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "dump"), []byte(want), 0o600))

	revert := func() (int, error) {
		store.Local.Kill()
		s, err := local.Open(dir)
		require.NoError(t, err)
		defer s.Close()
		return s.Revert()
	}
	conflict := b.call("PutObject PUT doc/below", "x").version()
	if _, err := revert(); err == nil || !strings.Contains(err.Error(), `"doc/below"`) {
		t.Errorf("a key below another key gives %v", err)
	}
	b.call("DeleteObject DELETE doc/below?versionId="+conflict, "")
	b.call("CreateMultipartUpload POST later?uploads", "")
	if dropped, err := revert(); dropped != 1 || err != nil {
		t.Fatalf("the rollback has dropped %d uploads: %v", dropped, err)
	}
	if id, _ := os.ReadFile(filepath.Join(dir, objects.StoreIDFile)); string(id) != "old\n" {
		t.Errorf("an old release would read the ID %q", id)
	}
	return want
}

func TestARevertedStoreCanBeConvertedAgain(t *testing.T) {
	dir := t.TempDir()
	tar(t, "-xf", oldStore, "-C", dir)
	useAndRevert(t, dir)
	checkConverted(newOldBucket(t, objectstest.New(t, objects.Location{Dir: dir})), dir)
}
