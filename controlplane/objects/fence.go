package objects

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Fence says who may write to one copy of a bucket. The store keeps it. DESIGN.md of package backup describes how a move uses it.
type Fence struct {
	// Epoch identifies the attempt that set the fence. An earlier attempt cannot change the fence.
	Epoch int64 `cbor:"1,keyasint"`
	// Closed refuses all writes except those whose Ticket has this Epoch.
	Closed bool `cbor:"2,keyasint"`
}

// ErrFenced is the answer to a client's write while its bucket is being moved. SDKs repeat the request.
var ErrFenced = apierr.WithStatus(http.StatusServiceUnavailable, "SlowDown", "The bucket is being moved to another store. Try again.")

// ErrSuperseded is the answer to an attempt that a later one has replaced.
var ErrSuperseded = apierr.WithStatus(http.StatusServiceUnavailable, "Superseded", "A later attempt has taken over the bucket.")

// Admit returns an error unless a write with a Ticket.Epoch may take effect.
func (f Fence) Admit(epoch int64) error {
	switch {
	case epoch == 0 && f.Closed:
		return ErrFenced
	case epoch != 0 && f != Fence{epoch, true}:
		return ErrSuperseded
	}
	return nil
}

// SetFence closes or opens the bucket at b.Epoch. After the bucket is closed, a listing includes every write that the
// store has acknowledged or will acknowledge.
func (b Bucket) SetFence(ctx context.Context, closed bool) error {
	operation := "OpenBucket"
	if closed {
		operation = "CloseBucket"
	}
	return b.manage(ctx, Ticket{Operation: operation})
}

// Watch is SetFence for opening, and makes a directory record the keys that change until the bucket is opened again.
func (b Bucket) Watch(ctx context.Context) error {
	return b.manage(ctx, Ticket{Operation: "WatchBucket"})
}

// MaxChanges bounds Changes.Keys.
const MaxChanges = 100_000

// Changes are the keys of a watched bucket whose versions, tags or locks have changed.
type Changes struct {
	// Recorded is false for an external store.
	Recorded bool
	// Keys is incomplete if it has MaxChanges entries. The engine escapes them like a query.
	Keys []string
	// Last is the number of the latest change.
	Last uint64
}

// Changes returns the changes whose numbers are greater than after.
func (b Bucket) Changes(ctx context.Context, after uint64) (found Changes, err error) {
	r := Request{Ticket: Ticket{Operation: "GetChanges"}, Method: http.MethodPost, Query: url.Values{"after": {strconv.FormatUint(after, 10)}}}
	_, err = b.Call(ctx, r, &found)
	for n, key := range found.Keys {
		found.Keys[n] = decodeKey(key)
	}
	return found, err
}

// Inventory describes the versions in a directory that need special care. An external store has none.
type Inventory struct {
	CustomerKeys int64 // the number of versions with SSE-C
	Damaged      []VersionName
	// IndexDamaged says that a scrub or this inventory could not read a part of the index. The other fields may be incomplete.
	IndexDamaged bool
}

// VersionName names a version. Key has bytes that XML cannot have, so it is escaped like a query.
type VersionName struct{ Key, ID string }

// Inventory reads the whole index.
func (b Bucket) Inventory(ctx context.Context) (found Inventory, err error) {
	_, err = b.Call(ctx, Request{Ticket: Ticket{Operation: "InspectBucket"}, Method: http.MethodPost}, &found)
	return found, err
}

// Purge deletes a bucket in a directory with all its objects. b.Epoch must have closed the bucket.
func (b Bucket) Purge(ctx context.Context) error {
	return b.manage(ctx, Ticket{Operation: "PurgeBucket"})
}

// SetAside renames the directory of a bucket whose index is damaged. The store then lacks the bucket.
func (b Bucket) SetAside(ctx context.Context) error {
	return b.manage(ctx, Ticket{Operation: "SetAsideBucket"})
}

// Keep closes a bucket in a directory at b.Epoch, and gives it another ID. It does nothing if the store already has a
// bucket with that ID, so a late retry cannot affect a new bucket under the old ID.
func (b Bucket) Keep(ctx context.Context, as string) error {
	r := Request{Ticket: Ticket{Operation: "KeepBucket"}, Method: http.MethodPost, Query: url.Values{"as": {as}}}
	_, err := b.Call(ctx, r, nil)
	return err
}

// HeaderOrigin is reserved metadata in an external store. It identifies the version from which a move has copied an object,
// because that store gives the copy another ID and time.
const HeaderOrigin = MetaPrefix + "Mica-Origin"

// Origin returns a version's HeaderOrigin.
func (b Bucket) Origin(ctx context.Context, key, version string) (string, error) {
	resp, err := b.readRaw(ctx, "HeadObject", http.MethodHead, key, version)
	if err != nil {
		return "", err
	}
	return resp.Header.Get(HeaderOrigin), resp.Body.Close()
}
