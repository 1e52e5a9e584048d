package gateway

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/export"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/test/require"
)

// mover returns a service whose loop for moves runs until the test ends.
func (c client) mover() *backup.Service {
	s := &backup.Service{DB: c.api.DB, Objects: c.store, Keys: c.api.Env.Keys, Log: slog.New(slog.NewTextHandler(c.t.Output(), nil))}
	loops := slices.DeleteFunc(s.Loops(), func(l reconcile.Loop) bool { return l.Name != "bucket-job" })
	done := make(chan struct{})
	go func() { defer close(done); reconcile.Runner{DB: s.DB, Log: s.Log}.Run(c.t.Context(), loops...) }()
	c.t.Cleanup(func() { <-done })
	return s
}

// moveDuringUpload moves the bucket while an upload to its old store is in flight.
func (c client) moveDuringUpload(s *backup.Service, to string) {
	c.t.Helper()
	content := strings.Repeat("slow", 100_000)
	r := c.request("PUT /data/slow", content)
	body, w := io.Pipe()
	r.Body, r.GetBody = body, nil
	answer := make(chan response)
	go func() { answer <- send(r) }()
	_, _ = io.WriteString(w, content[:len(content)-1])

	await := func(done func() bool) {
		ctx, cancel := context.WithTimeout(c.t.Context(), time.Minute)
		defer cancel()
		err := backoff.Between(10*time.Millisecond, 100*time.Millisecond).Poll(ctx, func() (bool, error) { return done(), nil })
		if j := store.BucketJobs.Get(s.DB.Stale(), "data"); err != nil || j.Error != "" {
			c.t.Fatalf("the job is %+v", j)
		}
	}
	old := c.bucket().ID
	_, err := s.MoveBucket(c.t.Context(), backup.MoveRequest{Bucket: "data", To: to})
	require.NoError(c.t, err)
	await(func() bool { return c.bucket().ID != old || !store.BucketJobs.Get(s.DB.Stale(), "data").Active() })

	_, _ = io.WriteString(w, content[len(content)-1:])
	w.Close()
	if got := <-answer; got.status != http.StatusServiceUnavailable {
		c.t.Errorf("the upload to the old store got %d %s", got.status, got.body)
	}
	await(func() bool { return !store.BucketJobs.Get(s.DB.Stale(), "data").Active() })
}

func withCustomerKey() []string {
	key := []byte(strings.Repeat("k", 32))
	return []string{
		objects.HeaderCustomer + "Algorithm: AES256", objects.HeaderCustomer + "Key: " + base64.StdEncoding.EncodeToString(key),
		objects.HeaderCustomer + "Key-Md5: " + objects.KeyMD5(key),
	}
}

// The external store is another Mica.
func TestMoveBetweenKindsOfStore(t *testing.T) {
	inner, c := newCloud(t), newCloud(t)
	t.Setenv("AWS_ACCESS_KEY_ID", inner.signer.AccessKey)
	t.Setenv("AWS_SECRET_ACCESS_KEY", inner.signer.Secret)
	external, err := objects.ParseLocation("s3://outer?endpoint=" + inner.url)
	require.NoError(t, err)
	second := t.TempDir()
	c.store = objectstest.New(t, c.store.Location, objects.Location{Dir: second}, external)
	c.api.Env.Objects = c.store
	s := c.mover()

	c.setVersioning("Enabled")
	c.ok("PUT /data?object-lock", "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>")
	until := objects.FormatTime(time.Now().Add(time.Hour).Truncate(time.Second))
	c.ok("PUT /data/locked", "x", objects.HeaderLockMode+": GOVERNANCE", objects.HeaderLockUntil+": "+until, "x-amz-tagging: a=b%20c", "x-amz-meta-m: 1")
	c.ok("PUT /data/s3", "old")
	c.ok("DELETE /data/s3", "")
	c.ok("PUT /data/s3", "secret", objects.HeaderEncryption+": AES256")
	c.ok("PUT /data/kms", "secret", objects.HeaderEncryption+": aws:kms")
	c.ok(c.upload("/data/a//parts", "part"))
	customer := c.ok("PUT /data/customer", "secret", withCustomerKey()...).version()

	check := func(versions int) {
		t.Helper()
		h := c.ok("GET /data/locked", "").Header
		c.equal(fmt.Sprint(h[objects.HeaderLockMode], h[objects.HeaderLockUntil], h["X-Amz-Meta-M"], h[objects.HeaderOrigin]), "[GOVERNANCE] ["+until+"] [1] []")
		c.equal(c.ok("GET /data/locked?tagging", "").all("Value"), "b c")
		for key, mode := range map[string]string{"s3": "AES256", "kms": "aws:kms"} {
			r := c.ok("GET /data/"+key, "")
			c.equal(r.body+r.Get(objects.HeaderEncryption), "secret"+mode)
		}
		c.has("/data/a//parts", "part")
		c.equal(fmt.Sprint(len(strings.Fields(c.ok("GET /data?versions", "").all("VersionId")))), fmt.Sprint(versions))
	}

	before := c.ok("GET /data?versions", "").body
	c.moveDuringUpload(s, second)
	check(7)
	c.ok("PUT /new", "")
	if store.Buckets.Get(s.DB.Stale(), "new").Store == c.bucket().Store {
		t.Error("a new bucket has followed the bucket that was moved")
	}
	c.equal(c.ok("GET /data?versions", "").body, before)
	c.equal(c.ok("GET /data/customer", "", withCustomerKey()...).body, "secret")

	if _, err := s.MoveBucket(t.Context(), backup.MoveRequest{Bucket: "data", To: "s3://outer"}); err == nil || !strings.Contains(err.Error(), "SSE-C") {
		t.Fatalf("a move of SSE-C to an external store: %v", err)
	}
	c.ok("DELETE /data/customer?versionId="+customer, "")
	c.moveDuringUpload(s, "s3://outer")
	check(6)
	c.ok("PUT /data/new", "x")

	c.moveDuringUpload(s, second)
	check(7)
	c.equal(inner.ok("GET /", "").all("Name"), "data")
}

func TestExport(t *testing.T) {
	c := newCloud(t)
	c.setVersioning("Enabled")
	long := strings.Repeat("長", 100)
	want := map[string]string{ // by file
		"objects/a%file": "a", "objects/a/b": "a/b", "objects/a%25file": "a%file", "objects/%2E%2E/%2E%2E/out": "../../out",
		"objects/%empty/etc/%empty": "/etc/", "objects/new%0Aline": "new\nline", "objects/kms": "kms", "objects/s3": "s3",
	}
	put := func(key, content string, headers ...string) {
		c.ok("PUT /data/"+strings.ReplaceAll(url.PathEscape(key), "%2F", "/"), content, headers...)
	}
	for _, key := range append(slices.Collect(maps.Values(want)), long+"1", long+"2") {
		put(key, "older")
		mode := map[string][]string{"s3": {objects.HeaderEncryption + ": AES256"}, "kms": {objects.HeaderEncryption + ": aws:kms"}}
		put(key, key, mode[key]...)
	}
	put("customer", "x", withCustomerKey()...)
	put("damaged", strings.Repeat("x", 100_000))
	put("deleted", "older")
	c.ok("DELETE /data/deleted", "")
	c.store.Close()
	files, _ := filepath.Glob(filepath.Join(c.store.Location.Dir, "buckets", "*", "data", "*", "*"))
	require.NoError(t, os.Truncate(files[0], 70_000))

	stopped, err := local.Open(c.store.Location.Dir)
	require.NoError(t, err)
	defer stopped.Close()
	for all, count := range map[bool]int64{false: 10, true: 21} {
		var skipped []string
		e := export.Export{From: stopped.Bucket(c.bucket().ID), KMS: &objects.KMS{Ring: c.api.Env.Keys, State: c.api.DB.Stale()}, AllVersions: all}
		e.Skip = func(what string, _ error) { skipped = append(skipped, strings.Fields(what)[0]) }
		folder := t.TempDir()
		require.NoError(t, e.Run(t.Context(), folder))
		c.equal(fmt.Sprint(e.Files, skipped), fmt.Sprint(count, ` ["customer" "damaged"]`))
		if _, err := os.Stat(filepath.Join(folder, "objects", "damaged")); err == nil {
			t.Error("a part of the damaged object was left behind")
		}
		for file, key := range want {
			content, _ := os.ReadFile(filepath.Join(folder, file))
			c.equal(string(content), key)
		}

		manifest, err := os.ReadFile(filepath.Join(folder, export.ManifestFile))
		require.NoError(t, err)
		for line := range strings.Lines(string(manifest)) {
			var entry export.Entry
			require.NoError(t, json.Unmarshal([]byte(line), &entry))
			content, _ := os.ReadFile(filepath.Join(folder, entry.File))
			if entry.File != "" {
				c.equal(string(content), map[bool]string{true: entry.Key, false: "older"}[entry.Current])
			}
		}
		if e.Run(t.Context(), folder) == nil {
			t.Error("a second export has written into the same folder")
		}
	}
}
