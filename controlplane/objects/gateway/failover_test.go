package gateway

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func (c client) change(fn func(*store.Tx) error) {
	c.t.Helper()
	require.NoError(c.t, c.api.DB.Update(c.t.Context(), store.Meta{}, fn))
}

func TestNewBucketsGoToTheSurvivor(t *testing.T) {
	c := newCloud(t)
	lost := peer{httptest.NewServer(http.HandlerFunc(c.store.ServePeer))}
	lost.Close()
	survivor := objectstest.New(t, objects.Location{})
	survivor.Servers = func() []http.RoundTripper { return []http.RoundTripper{nil, lost} }
	c.api.Env.Objects = survivor
	c.change(func(tx *store.Tx) error {
		if err := store.Servers.Put(tx, &model.Server{ID: "s1", BucketStore: c.bucket().Store}); err != nil {
			return err
		}
		return store.Servers.Put(tx, &model.Server{ID: "s2"})
	})

	// On the server that has had the store, the empty directory may be its mount point.
	survivor.Self = "s1"
	c.fails("ServiceUnavailable", "PUT /today", "")

	survivor.Self = "s2"
	c.ok("PUT /today", "")
	c.ok("PUT /today/key", "text")
	c.has("/today/key", "text")
	c.equal(c.ok("GET /", "").all("Name"), "data today")
	if r := c.do("GET /data/key", ""); !strings.Contains(r.body, "mica bucket failover") {
		t.Errorf("the response does not name the remedy: %s", r.body)
	}
}

// silentPeer has every store until it loses power. It then neither answers nor closes its connections.
type silentPeer struct{ off atomic.Bool }

func (p *silentPeer) RoundTrip(r *http.Request) (*http.Response, error) {
	if p.off.Load() {
		<-r.Context().Done()
		return nil, context.Cause(r.Context())
	}
	return &http.Response{StatusCode: http.StatusOK, Header: r.Header, Body: http.NoBody}, nil
}

func TestRequestsDoNotWaitForASilentServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		other := new(silentPeer)
		router := &objects.Router{Servers: func() []http.RoundTripper { return []http.RoundTripper{other} }}
		b := objects.Bucket{Bucket: &model.Bucket{Store: "store", ID: "store-1-a"}, Stores: router}
		wantFailure := func(within time.Duration) {
			t.Helper()
			ctx, cancel := context.WithTimeout(t.Context(), within)
			defer cancel()
			if _, err := b.Status(ctx); ctx.Err() != nil || err == nil || !strings.Contains(err.Error(), "mica bucket failover") {
				t.Errorf("within %v, the request ended with %v", within, err)
			}
		}

		_, err := b.Status(t.Context())
		require.NoError(t, err)
		other.off.Store(true)
		wantFailure(15 * time.Second)
		wantFailure(time.Millisecond)

		other.off.Store(false)
		time.Sleep(10 * time.Second)
		_, err = b.Status(t.Context())
		require.NoError(t, err)
	})
}

func TestReplicaWaitsForAVersionInAKeptCopy(t *testing.T) {
	c := newCloud(t).withReplicator()
	c.ok("PUT /data?replication", replication(replicateTo("copy", "<Filter/>")))
	version := c.ok("PUT /data/last", "x").version()
	c.ok("DELETE /data/last?versionId="+version, "")
	c.change(func(tx *store.Tx) error {
		b := c.bucket()
		return store.KeptBuckets.Put(tx, &model.KeptBucket{
			ID: "kept", Path: "kept", Owned: b.Owned, Name: b.Name, Bucket: b.StableID(), Created: tx.Now().Add(time.Minute),
		})
	})

	c.replicate(1)
	if got := c.s3Findings(); !strings.Contains(got, "`mica bucket recover data`") {
		t.Errorf("mica doctor would report %s", got)
	}
}

// afterSend calls a function when a store has answered.
type afterSend struct {
	objects.Stores
	then func()
}

func (s afterSend) Send(id string, r *http.Request) (*http.Response, error) {
	defer s.then()
	return s.Stores.Send(id, r)
}

func TestWriteThatOutlastsAFailoverIsNotAcknowledged(t *testing.T) {
	defer func(d time.Duration) { slowWrite = d }(slowWrite)
	slowWrite = 0
	c := newCloud(t)
	c.ok("PUT /data/key", "in time")

	row := *c.bucket().Bucket
	row.ID, row.Store = row.StableID(), ""
	c.api.Env.Objects = afterSend{c.store, func() {
		c.change(func(tx *store.Tx) error { return store.Buckets.Put(tx, &row) })
	}}
	c.fails("ServiceUnavailable", "PUT /data/key", "too late")
}
