package engine

import (
	"encoding/xml"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/local"
	"github.com/micacloud/mica/controlplane/objects/sse"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
)

// This file has the operations with which the operator's jobs move and restore a bucket. See objects.Fence.

func (c *call) newFence() objects.Fence {
	return objects.Fence{Epoch: c.Epoch, Closed: c.Operation == "CloseBucket"}
}

func respondWith(value any) (*http.Response, error) {
	text, err := xml.Marshal(value)
	return withBody(respond(http.StatusOK), text), err
}

// Update replaces the bucket's method, so that every write checks the fence in the transaction that publishes it.
func (c localCall) Update(fn func(*local.Tx) error) error {
	err := c.Bucket.Update(func(tx *local.Tx) error {
		if err := tx.Fence().Admit(c.Epoch); err != nil {
			return err
		}
		err := fn(tx)
		if err == nil {
			tx.NoteChange(c.Key)
		}
		return err
	})
	if errors.Is(err, local.ErrNoBucket) && c.payload != nil { // a whole move can fit into a slow upload
		return objects.ErrFenced
	}
	return err
}

func (c localCall) setFence() (*http.Response, error) {
	return respond(http.StatusOK), c.Bucket.Update(func(tx *local.Tx) error {
		err := tx.SetFence(c.newFence())
		if err == nil && !c.newFence().Closed {
			tx.Watch(c.Operation == "WatchBucket")
		}
		return err
	})
}

func (c localCall) getChanges() (*http.Response, error) {
	var found objects.Changes
	after, _ := strconv.ParseUint(c.Query.Get("after"), 10, 64) // 0 is all
	if err := c.View(func(tx *local.Tx) error { found = tx.Changes(after); return nil }); err != nil {
		return nil, err
	}
	for n, key := range found.Keys {
		found.Keys[n] = url.QueryEscape(key)
	}
	return respondWith(found)
}

func (c localCall) purge() (*http.Response, error) { return respond(http.StatusOK), c.Purge(c.Epoch) }

func (c localCall) setAside() (*http.Response, error) { return respond(http.StatusOK), c.SetAside() }

func (c localCall) keep() (*http.Response, error) {
	id := c.Query.Get("as")
	if !bucketIDForm.MatchString(id) {
		return nil, invalid("The ID of the kept copy is not valid.")
	}
	return respond(http.StatusOK), c.Keep(id, c.Epoch)
}

func (c localCall) inspect() (*http.Response, error) {
	var found objects.Inventory
	err := c.EachVersion(func(tx *local.Tx, v *local.Version) {
		if v.Encryption != nil && v.Encryption.Mode == sse.ModeCustomer {
			found.CustomerKeys++
		}
		if tx.IsDamaged(v) {
			found.Damaged = append(found.Damaged, objects.VersionName{Key: url.QueryEscape(v.Key), ID: v.ID})
		}
	})
	if err == nil {
		err = c.View(func(tx *local.Tx) error { found.IndexDamaged = tx.IsIndexDamaged(); return nil })
	}
	if local.IsIndexDamage(err) {
		found.IndexDamaged = true
	} else if err != nil {
		return nil, err
	}
	return respondWith(found)
}

// fenceLease is how long an engine relies on a fence that it has read from an external store.
const fenceLease = 2 * time.Second

// fenceTag is the tag of the external bucket that holds the fence, in fenceForm.
const fenceTag, fenceForm = "mica-fence", "%d %t"

// fenced adds fences to an external store. Such a store cannot check a fence when it publishes, so the engine checks it again
// before it acknowledges the write. A write that is refused then may have taken effect, as after any error 503.
type fenced struct {
	*external
	known sync.Map // of knownFence, by bucket
}

type knownFence struct {
	objects.Fence
	asked time.Time
}

func (f *fenced) do(c *call) (*http.Response, error) {
	switch c.Operation {
	case "CloseBucket", "OpenBucket", "WatchBucket":
		return respond(http.StatusOK), f.set(c)
	case "GetChanges":
		return respondWith(objects.Changes{})
	case "InspectBucket":
		return respondWith(objects.Inventory{})
	case "PurgeBucket", "SetAsideBucket", "KeepBucket":
		return nil, notImplemented("An external store does not support %s.", c.Operation)
	}

	if c.Key == "" || c.Method == http.MethodGet || c.Method == http.MethodHead {
		resp, err := f.external.do(c)
		if err == nil && (!c.Raw || c.Operation != "HeadObject") {
			resp.Header.Del(objects.HeaderOrigin)
		}
		return resp, err
	}

	if err := f.admit(c); err != nil {
		return nil, err
	}
	resp, err := f.external.do(c)
	if err != nil {
		return nil, err
	}
	if err := f.admit(c); err != nil {
		resp.Body.Close()
		return nil, err
	}
	return resp, nil
}

func (f *fenced) admit(c *call) error {
	if stored, ok := f.known.Load(c.bucket); ok {
		if k := stored.(knownFence); time.Since(k.asked) < fenceLease && k.Admit(c.Epoch) == nil {
			return nil
		}
	}
	now, _, err := f.read(c)
	if err != nil {
		return err
	}
	return now.Admit(c.Epoch)
}

func (c *call) forBucketTags(operation, method string) *call {
	return (&call{ctx: c.ctx, bucket: c.bucket}).with(operation, method, url.Values{"tagging": {""}})
}

// read returns the fence, and the other tags of the bucket. A store without such tags has an open fence, which set cannot close.
func (f *fenced) read(c *call) (fence objects.Fence, others []objects.Tag, err error) {
	asked := time.Now()
	var doc objects.Tagging
	_, body, err := f.exchange(c.forBucketTags("GetBucketTagging", http.MethodGet))
	if err != nil {
		e := apierr.From(err)
		lacksTags := []int{http.StatusBadRequest, http.StatusForbidden, http.StatusNotFound, http.StatusMethodNotAllowed, http.StatusNotImplemented}
		if e.Code == "NoSuchBucket" || !slices.Contains(lacksTags, e.Status) {
			return fence, nil, err
		}
	}
	_ = xml.Unmarshal(body, &doc) // set reads its own document back

	for _, t := range doc.Tags {
		if t.Key != fenceTag {
			others = append(others, t)
		} else if _, err := fmt.Sscanf(t.Value, fenceForm, &fence.Epoch, &fence.Closed); err != nil {
			return fence, nil, objects.Unavailable(fmt.Errorf("the bucket's tag %s: %w", fenceTag, err))
		}
	}
	f.known.Store(c.bucket, knownFence{fence, asked})
	return fence, others, nil
}

func (f *fenced) set(c *call) error {
	next := c.newFence()
	old, tags, err := f.read(c)
	switch {
	case err != nil:
		return err
	case next.Epoch < old.Epoch:
		return objects.ErrSuperseded
	case old == objects.Fence{} && !next.Closed: // this also works in a store without tags
		return nil
	}

	d := newDocument("Tagging").begin("TagSet")
	for _, t := range append(tags, objects.Tag{Key: fenceTag, Value: fmt.Sprintf(fenceForm, next.Epoch, next.Closed)}) {
		d.begin("Tag").add("Key", t.Key).add("Value", t.Value).end()
	}
	if err := f.fetch(c.forBucketTags("PutBucketTagging", http.MethodPut).withDocument(d.finish()), nil); err != nil {
		return err
	}
	if now, _, err := f.read(c); err != nil {
		return err
	} else if now != next {
		return notImplemented("The external store does not keep the tags of a bucket, which Mica needs to stop writes during a move.")
	}

	if next.Closed { // other engines rely on the old fence for this long
		backoff.Sleep(c.ctx, fenceLease)
	}
	return c.ctx.Err()
}
