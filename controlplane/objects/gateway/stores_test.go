package gateway

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

type peer struct{ *httptest.Server }

func (p peer) RoundTrip(r *http.Request) (*http.Response, error) {
	r.URL.Scheme, r.URL.Host = "http", p.Listener.Addr().String()
	return p.Client().Transport.RoundTrip(r)
}

func TestAnotherServerHasTheStore(t *testing.T) {
	for name, shared := range map[string]bool{"own directory": false, "shared directory": true} {
		t.Run(name, func(t *testing.T) {
			c := newCloud(t)
			leader, at := peer{httptest.NewServer(http.HandlerFunc(c.store.ServePeer))}, objects.Location{}
			defer leader.Close()
			if shared {
				at = c.store.Location
			}
			follower := objectstest.New(t, at)
			follower.Servers = func() []http.RoundTripper { return []http.RoundTripper{leader, nil} }
			c.api.Env.Objects = follower
			checkDamagedUploads(c)
			c.fails("PreconditionFailed", "PUT /data/key", strings.Repeat("x", 16<<20), "If-None-Match: *")
			c.ok("PUT /second", "")
			c.ok("PUT /second/a%20%25b", "", "x-amz-copy-source: data/key")

			leader.Close()
			c.do("GET /data/key", "") // this request may still go to the lost server
			if shared {
				c.has("/second/a%20%25b", "old")
				return
			}
			c.fails("ServiceUnavailable", "GET /data", "")
			c.fails("ServiceUnavailable", "DELETE /data", "")
			if found := c.api.Env.Findings(t.Context(), c.api.DB.Stale()); len(found) != 1 || !strings.Contains(found[0].Problem, c.bucket().Store) {
				t.Errorf("mica doctor would report %v", found)
			}
		})
	}
}

// The external store is another Mica.
func TestExternalStore(t *testing.T) {
	inner := newCloud(t)
	t.Setenv("AWS_ACCESS_KEY_ID", inner.signer.AccessKey)
	t.Setenv("AWS_SECRET_ACCESS_KEY", inner.signer.Secret)
	at, err := objects.ParseLocation("s3://outer?endpoint=" + inner.url)
	require.NoError(t, err)
	c := newCloudAt(t, at)
	checkQuota(c)
	checkDamagedUploads(c)
	c.ok(c.upload("/data/a%20b", "part"))
	c.ok("PUT /data/empty", "")
	c.ok("PUT /second/copy", "", "x-amz-copy-source: data/a%20b")
	c.has("/second/copy", "part")
	inner.has("/"+c.bucket().ID+"/a%20b", "part")
	c.equal(inner.ok("GET /data", "").all("Key"), "")
	c.fails("BucketNotEmpty", "DELETE /second", "")
	c.ok("DELETE /second/copy", "")
	c.ok("DELETE /second", "")
}

func TestSeveralStores(t *testing.T) {
	c := newCloud(t)
	c.ok("PUT /data/key", "old")
	old := c.store.Location
	c.store.Close()

	// The setting buckets changes. Without the old store, the new directory may be its mount point.
	c.store = objectstest.New(t, objects.Location{})
	c.api.Env.Objects, c.store.Preferred = c.store, true
	c.fails("ServiceUnavailable", "PUT /second", "")

	c.store = objectstest.New(t, objects.Location{}, old)
	c.api.Env.Objects, c.store.Preferred = c.store, true
	c.ok("PUT /second", "")
	c.ok("PUT /second/copy", "", "x-amz-copy-source: data/key")
	c.has("/second/copy", "old")
	v := c.api.DB.Stale()
	first, second := store.Buckets.Get(v, "data"), store.Buckets.Get(v, "second")
	if first.Store == second.Store {
		t.Errorf("both buckets are in %s", first.Store)
	}

	// Another server reaches both stores.
	leader := peer{httptest.NewServer(http.HandlerFunc(c.store.ServePeer))}
	defer leader.Close()
	follower := objectstest.New(t, objects.Location{})
	follower.Servers = func() []http.RoundTripper { return []http.RoundTripper{leader, nil} }
	c.api.Env.Objects = follower
	c.has("/data/key", "old")
	c.has("/second/copy", "old")
	at, err := follower.Describe(t.Context(), first.Store)
	require.NoError(t, err)
	c.equal(at.Place, old.Dir)

	require.NoError(t, c.api.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return store.BucketSizes.Put(tx, &model.BucketSize{Name: "data", Owned: first.Owned, Bytes: 1 << 60})
	}))
	c.fails("QuotaExceeded", "PUT /second/more", "x")
}
