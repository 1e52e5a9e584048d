package adminapi

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/backup/archive"
	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// BucketView describes an S3 bucket for the operator.
type BucketView struct {
	Name    string `json:"name"`
	Account string `json:"account"`
	Store   string `json:"store"`
	// Place is the store's directory or URL, and Servers are the servers that have it.
	Place    string   `json:"place"`
	Servers  []string `json:"servers"`
	External bool     `json:"external"`

	// Bytes counts for the quota. For an external or unreachable store, it is the last measurement, and Versions is nil.
	Bytes     int64     `json:"bytes"`
	Versions  *int64    `json:"versions,omitempty"`
	Scrubbed  time.Time `json:"scrubbed,omitzero"`
	Scrubbing bool      `json:"scrubbing"`
	Damaged   int       `json:"damaged"`
	Damage    []string  `json:"damage,omitempty"` // the first 20
	// Problem says why the store has not described the bucket.
	Problem string            `json:"problem,omitempty"`
	Job     *backup.BucketJob `json:"job,omitempty"`
}

// PathBucketStore takes a StoreRequest, and returns the store's ID. Each server answers it from its own settings.
const PathBucketStore = "/v1/bucket-store"

// StoreRequest has the arguments of backup.Service.FindStore.
type StoreRequest struct {
	Name   string `json:"name"`
	Create bool   `json:"create,omitempty"`
}

// statusPatience is how long a list waits for one bucket.
const statusPatience = 10 * time.Second

func (a *API) registerBuckets(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET /v1/buckets", answer(a.buckets))
	handle("POST /v1/buckets/{name}/scrub", answer(a.scrubBucket))
	handle("GET /v1/buckets/{name}/job", answer(a.bucketJob))
	handle("DELETE /v1/buckets/{name}/job", answer(func(r *http.Request) (any, error) {
		return nil, a.Backups.CancelBucketJob(r.Context(), r.PathValue("name"))
	}))
	handle("POST "+PathBucketStore, withBody(func(r *http.Request, in StoreRequest) (any, error) {
		at, err := a.Backups.FindStore(r.Context(), in.Name, in.Create)
		return at.ID, err
	}))
	handle("POST /v1/buckets/move", withBody(func(r *http.Request, in backup.MoveRequest) (any, error) {
		return a.Backups.MoveBucket(r.Context(), in)
	}))
	handle("POST /v1/buckets/failover", withBody(a.failOverBuckets))
	handle("GET /v1/buckets/kept", answer(func(r *http.Request) (any, error) { return a.Backups.KeptBuckets(r.Context()) }))
	handle("DELETE /v1/buckets/{name}/kept", answer(func(r *http.Request) (any, error) {
		return nil, a.Backups.DiscardKeptBuckets(r.Context(), r.PathValue("name"))
	}))
	handle("POST /v1/buckets/restore", withBody(func(r *http.Request, in backup.BucketRequest) (any, error) {
		if err := s3.CheckName(cmp.Or(in.Into, in.Bucket)); err != nil {
			return nil, err
		}
		return a.Backups.RestoreBucket(r.Context(), in)
	}))
}

func (a *API) buckets(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	out, unreachable := []BucketView{}, map[string]error{}
	for b := range store.Buckets.List(v) {
		var at objects.Store
		var status objects.Status
		ctx, cancel := context.WithTimeout(r.Context(), statusPatience)
		if unreachable[b.Store] == nil {
			at, unreachable[b.Store] = a.Backups.Objects.Describe(ctx, b.Store)
		}
		if err = unreachable[b.Store]; err == nil {
			status, err = objects.Bucket{Bucket: b, Stores: a.Backups.Objects}.Status(ctx)
		}
		cancel()
		out = append(out, viewOfBucket(v, b, at, status, err))
	}
	return out, nil
}

func viewOfBucket(v store.View, b *model.Bucket, at objects.Store, s objects.Status, failed error) BucketView {
	out := BucketView{
		Name: b.Name, Account: b.Account, Store: b.Store, Place: at.Place, Servers: []string{}, External: at.External(),
		Bytes: ptr.Val(store.BucketSizes.Get(v, b.Name)).Bytes, Job: backup.ViewOfBucketJob(store.BucketJobs.Get(v, b.Name)),
		Scrubbed: s.Scrubbed, Scrubbing: s.Scrubbing, Damaged: s.Damaged, Damage: s.Damage,
	}
	if failed != nil {
		out.Problem = archive.Reason(failed)
	} else if !out.External {
		out.Bytes, out.Versions = s.Charged, &s.Versions
	}
	for server := range store.Servers.List(v) {
		if slices.Contains(server.Stores(), b.Store) {
			out.Servers = append(out.Servers, cmp.Or(server.Name, server.ID))
		}
	}
	return out
}

// scrubBucket does one step of a scrub. With begin=true, it begins a scrub unless one is running.
func (a *API) scrubBucket(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	b := store.Buckets.Get(v, r.PathValue("name"))
	if b == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "NoSuchBucket", "The bucket %s does not exist.", r.PathValue("name"))
	}
	age := time.Duration(math.MaxInt64)
	if r.URL.Query().Get("begin") == "true" {
		age = 0
	}

	var status objects.Status
	at, err := a.Backups.Objects.Describe(r.Context(), b.Store)
	if err == nil {
		status, err = objects.Bucket{Bucket: b, Stores: a.Backups.Objects}.Scrub(r.Context(), age)
	}
	return viewOfBucket(v, b, at, status, err), nil
}

func (a *API) bucketJob(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}
	j := store.BucketJobs.Get(v, r.PathValue("name"))
	if j == nil {
		return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "The bucket %s was not moved or restored in the last week.", r.PathValue("name"))
	}
	return backup.ViewOfBucketJob(j), nil
}
