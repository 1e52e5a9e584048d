package archive

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/checksum"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	os.Exit(m.Run())
}

type memory map[string][]byte

func (m memory) Put(_ context.Context, content []byte) (string, error) {
	name := rand.Text()
	m[name] = slices.Clone(content)
	return name, nil
}

func (m memory) Get(_ context.Context, name string) ([]byte, error) {
	if m[name] == nil {
		return nil, Damage(name + " is missing")
	}
	return m[name], nil
}

func (m memory) List(context.Context) (map[string]bool, error) {
	names := map[string]bool{}
	for name := range m {
		names[name] = true
	}
	return names, nil
}

// hooked lets a test act before each request.
type hooked struct {
	objects.Stores
	before func(*objects.Ticket)
}

func (h hooked) Send(store string, r *http.Request) (*http.Response, error) {
	t, _ := objects.ParseTicket(r.Header.Get(objects.HeaderTicket))
	h.before(t)
	r.Header[objects.HeaderTicket] = objects.Request{Ticket: *t}.HTTP(r.Context(), "").Header[objects.HeaderTicket]
	return h.Stores.Send(store, r)
}

type bucket struct {
	Target
	t *testing.T
}

func newBucket(t *testing.T, versioning string) bucket {
	stores := objectstest.New(t, objects.Location{})
	id, err := stores.NewStore()
	require.NoError(t, err)
	b := objects.Bucket{Stores: stores, Bucket: &model.Bucket{Name: "data", Store: id, ID: objects.NewBucketID(id, "1"), Versioning: versioning}}
	require.NoError(t, b.Create(t.Context()))
	return bucket{Target{Bucket: b}, t}
}

func (b bucket) do(operation, method, key, body string, header http.Header) {
	b.t.Helper()
	r := objects.ForVersion(operation, method, key, "")
	r.Header, r.Body, r.Length = header, strings.NewReader(body), int64(len(body))
	_, err := b.Call(b.t.Context(), r, nil)
	require.NoError(b.t, err)
}

func (b bucket) put(key, body string) { b.do("PutObject", "PUT", key, body, nil) }
func (b bucket) delete(key string)    { b.do("DeleteObject", "DELETE", key, "", nil) }

func (b bucket) upload(key string, parts ...string) {
	var u objects.Upload
	_, err := b.Call(b.t.Context(), objects.ForVersion("CreateMultipartUpload", "POST", key, ""), &u)
	require.NoError(b.t, err)
	send := func(operation, number, body string) string {
		r := objects.ForVersion(operation, "PUT", key, "")
		r.Query, r.Body, r.Length = url.Values{"uploadId": {u.ID}, "partNumber": {number}}, strings.NewReader(body), int64(len(body))
		header, err := b.Call(b.t.Context(), r, nil)
		require.NoError(b.t, err)
		return header.Get("ETag")
	}
	list := ""
	for i, part := range parts {
		list += fmt.Sprintf("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>", i+1, send("UploadPart", fmt.Sprint(i+1), part))
	}
	send("CompleteMultipartUpload", "", "<CompleteMultipartUpload>"+list+"</CompleteMultipartUpload>")
}

func (b bucket) save(to memory, base string) (name string, shares bool) {
	b.t.Helper()
	saved, err := Save(b.t.Context(), b.Bucket, to, base)
	require.NoError(b.t, err)
	return saved.Manifest, saved.Shares
}

func (b bucket) restore(from memory, name string, wantLost int) {
	b.t.Helper()
	if lost, err := Restore(b.t.Context(), from, name, b.Target); err != nil || lost.Count != wantLost {
		b.t.Fatalf("the restore lost %+v: %v", lost, err)
	}
}

// dump describes each version in a line. With exact, that includes its identity and all headers.
func (b bucket) dump(exact bool) (out string) {
	for versions, err := range b.Histories(b.t.Context(), "") {
		require.NoError(b.t, err)
		for _, v := range versions {
			out += "\n" + v.Key
			if exact {
				out += fmt.Sprint(" ", v.ID, " ", v.ETag, " ", v.Modified)
			}
			if v.DeleteMarker {
				continue
			}
			r := objects.ForVersion("GetObject", "GET", v.Key, v.ID)
			r.Header.Set("X-Amz-Checksum-Mode", "ENABLED")
			resp, err := b.Open(b.t.Context(), r)
			require.NoError(b.t, err)
			content, err := io.ReadAll(resp.Body)
			resp.Body.Close()
			require.NoError(b.t, err)
			tags, err := b.ObjectTags(b.t.Context(), v.Key, v.ID)
			require.NoError(b.t, err)
			for _, name := range []string{"Date", "Last-Modified", "X-Amz-Request-Id", "X-Amz-Id-2"} {
				resp.Header.Del(name)
			}
			out += fmt.Sprintf(" %.4x %v", sha256.Sum256(content), tags)
			if exact {
				out += fmt.Sprint(resp.Header)
			}
		}
	}
	return out
}

func equal(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got%s\nwant%s", got, want)
	}
}

func TestRoundTrip(t *testing.T) {
	b, blobs := newBucket(t, ""), memory{}
	b.put("doc", "the null version")
	b.Versioning = model.VersioningEnabled
	b.put("big", strings.Repeat("1234567", packSize/7+100))
	b.do("PutObject", "PUT", "doc", "123456789", http.Header{
		"Content-Type": {"text/html"}, "Content-Encoding": {"gzip"}, "Cache-Control": {"no-store"}, "X-Amz-Meta-Owner": {"kim"},
		"X-Amz-Tagging": {"a+b=c%2Bd"}, "X-Amz-Checksum-Crc32": {"y/Q5Jg=="},
	})
	b.delete("doc")
	for _, key := range []string{"dir/", "dir/empty", "dir.txt", "odd <&> +%41?é\r\n"} {
		b.put(key, "")
	}
	b.upload("parts", strings.Repeat("p", 5<<20), "end")
	first, _ := b.save(blobs, "")
	b.do("PutObjectTagging", "PUT", "big", "<Tagging><TagSet><Tag><Key>later</Key><Value>yes</Value></Tag></TagSet></Tagging>", nil)
	b.Versioning = model.VersioningSuspended
	b.delete("dir.txt")
	before := len(blobs)
	second, _ := b.save(blobs, first)
	if added := len(blobs) - before; added != 2 {
		t.Errorf("an archive without new data added %d blobs, want a manifest and a page", added)
	}

	to := newBucket(t, b.Versioning)
	for range 2 {
		to.restore(blobs, second, 0)
		equal(t, to.dump(true), b.dump(true))
	}

	// An external store ignores identities.
	external := newBucket(t, model.VersioningEnabled)
	external.Stores, external.External = hooked{external.Stores, func(t *objects.Ticket) { t.Restore = nil }}, true
	external.put("doc", "the null version") // an earlier attempt got this far
	for range 2 {
		external.restore(blobs, second, 0)
		equal(t, external.dump(false), b.dump(false))
	}
}

func TestNewerObjectsStayCurrent(t *testing.T) {
	b, to, blobs := newBucket(t, model.VersioningEnabled), newBucket(t, model.VersioningEnabled), memory{}
	b.put("a", "old")
	b.delete("a")
	name, _ := b.save(blobs, "")
	to.put("a", "newer")
	newer := to.dump(true)
	to.External = true
	to.restore(blobs, name, 0)
	equal(t, to.dump(true), newer)
	to.External = false
	to.restore(blobs, name, 0)
	equal(t, to.dump(true), newer+b.dump(true))
}

// rotten changes the content of each object that is read.
type rotten struct{ objects.Stores }

func (r rotten) Send(store string, req *http.Request) (*http.Response, error) {
	ticket, _ := objects.ParseTicket(req.Header.Get(objects.HeaderTicket))
	resp, err := r.Stores.Send(store, req)
	if err == nil && ticket.Operation == "GetObject" {
		resp.Body.Close()
		resp.Body = io.NopCloser(strings.NewReader(strings.Repeat("?", int(resp.ContentLength))))
	}
	return resp, err
}

func TestDamagedObjectsAreNotSaved(t *testing.T) {
	for _, algorithm := range []checksum.Algorithm{"CRC32", "CRC64NVME", "SHA256"} {
		b := newBucket(t, "")
		b.do("PutObject", "PUT", "key", "content", http.Header{checksum.HeaderAlgorithm: {string(algorithm)}})
		b.save(memory{}, "")

		b.Stores = rotten{b.Stores}
		_, err := Save(t.Context(), b.Bucket, memory{}, "")
		if !errors.Is(err, ErrUnreadable) || !strings.Contains(err.Error(), algorithm.Header()) {
			t.Errorf("%s: %v", algorithm, err)
		}
	}
}

func TestADamagedVersionDoesNotBlockTheOthers(t *testing.T) {
	b, blobs := newBucket(t, ""), memory{}
	b.put("filler", strings.Repeat("f", 1<<20)) // without it, the first pack is not worth keeping
	b.put("saved", strings.Repeat("s", 200_000))
	first, _ := b.save(blobs, "")
	b.delete("filler")
	first, _ = b.save(blobs, first)
	b.put("a", "healthy")
	b.put("z", "healthy")
	want := b.dump(true)
	b.put("unsaved", strings.Repeat("u", 200_000))
	files, _ := filepath.Glob(filepath.Join(b.Stores.(*objects.Router).Location.Dir, "buckets/*/data/*/*"))
	for _, file := range files {
		require.NoError(t, os.Truncate(file, 150_000))
	}

	saved, err := Save(t.Context(), b.Bucket, blobs, first)
	if err != nil || saved.Lost.Count != 1 || !strings.Contains(saved.Lost.First, `"unsaved"`) {
		t.Fatalf("the archive has lost %+v: %v", saved.Lost, err)
	}
	to := newBucket(t, "")
	to.restore(blobs, saved.Manifest, 1)
	equal(t, to.dump(true), want)
}

func TestChangesDuringASave(t *testing.T) {
	b, to, blobs := newBucket(t, ""), newBucket(t, ""), memory{}
	b.put("deleted", "old")
	b.put("replaced", "old")
	busy := b
	busy.Stores = hooked{b.Stores, func(t *objects.Ticket) {
		if t.Operation == "GetObject" {
			b.delete("deleted")
			b.put("replaced", "new and longer")
		}
	}}
	name, _ := busy.save(blobs, "")
	to.restore(blobs, name, 0)
	equal(t, to.dump(false), b.dump(false))
}

func TestSparseAndMissingPacksAreNotReused(t *testing.T) {
	b, blobs := newBucket(t, ""), memory{}
	b.put("large", "most of the pack")
	b.put("small", "rest")
	name, _ := b.save(blobs, "")
	b.delete("large")
	name, _ = b.save(blobs, name)
	name, shares := b.save(blobs, name)
	if shares {
		t.Error("a mostly unused pack is kept")
	}
	m, err := Open(t.Context(), blobs, name)
	require.NoError(t, err)
	for pack := range m.Packs {
		delete(blobs, pack)
	}
	if _, shares := b.save(blobs, name); shares {
		t.Error("a missing pack is reused")
	}
	to := newBucket(t, "")
	to.restore(blobs, name, 1)
	equal(t, to.dump(false), "")
}

func TestAHistorySpansPages(t *testing.T) {
	w := writer{to: memory{}, manifest: Manifest{Packs: map[string]pack{}}}
	for _, key := range slices.Concat([]string{"a"}, slices.Repeat([]string{"b"}, pageEntries), []string{"c"}) {
		require.NoError(t, w.add(t.Context(), key, version{Size: 1}, strings.NewReader(key)))
	}
	require.NoError(t, w.flushPage(t.Context()))
	got := fmt.Sprint(len(w.manifest.Pages), " pages:")
	for h, err := range w.manifest.histories(t.Context(), w.to) {
		require.NoError(t, err)
		got += fmt.Sprint(" ", h.Key, len(h.Versions))
	}
	equal(t, got, "3 pages: a1 b2000 c1")
}
