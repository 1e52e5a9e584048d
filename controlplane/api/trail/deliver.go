package trail

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"path"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// LookupFunc finds records of one server.
type LookupFunc func(ctx context.Context, q Query) (Found, error)

// Deliverer delivers accounts' calls to the buckets of their trails, on the leader. The progress is stored in the
// trail's row, so the next leader continues from there. Delivery is at least once, including the records of servers
// that were down.
type Deliverer struct {
	DB      store.DB
	Servers func() map[string]LookupFunc // by their ids
	// Put writes an object atomically.
	Put func(ctx context.Context, t *model.Trail, name string, b []byte) error
	// Lines adds to a stream of a log group.
	Lines func(ctx context.Context, db store.DB, owner model.Owned, group, stream string, lines []model.LogEvent) error
	Every time.Duration // between deliveries; 5 minutes, as at AWS
	Log   *slog.Logger
	Now   func() time.Time
}

const (
	// settling is the minimum age of a delivered record, which allows for clock skew between servers.
	settling = 15 * time.Second
	// window is the longest time span that one object covers.
	window = int64(15 * time.Minute)
)

// Loop returns the leader's loop that delivers. Its first delivery is one period after the start of the term.
func (c *Deliverer) Loop() reconcile.Loop {
	var first bool
	l := reconcile.Every("trails", c.Every, c.Every, func(ctx context.Context) error {
		if !first {
			c.Deliver(ctx, c.Now().Add(-settling))
		}
		first = false
		return nil
	})
	l.Begin = func() { first = true }
	return l
}

// Deliver delivers the calls up to a time.
func (c *Deliverer) Deliver(ctx context.Context, until time.Time) {
	for t := range store.Trails.List(c.DB.Stale()) {
		if !t.Logging {
			continue
		}
		for server, ask := range c.Servers() {
			from := max(t.Through[server], t.Started.UnixNano())
			for from < until.UnixNano() && ctx.Err() == nil {
				to := min(from+window, until.UnixNano())
				err := c.bring(ctx, t, ask, from, to)
				if err != nil {
					c.Log.Warn("cannot deliver a trail's records", "trail", t.Name, "account", t.Account, "server_id", server, "err", err)
				}
				if err := c.note(ctx, t.ID, server, to, err); err != nil {
					return // another server is now the leader, and continues
				}
				if err != nil {
					break
				}
				from = to
			}
		}
	}
}

// note records a trail's delivery progress.
func (c *Deliverer) note(ctx context.Context, id, server string, to int64, fault error) error {
	return c.DB.Update(ctx, store.Meta{Action: "TrailDelivered", Actor: "control"}, func(tx *store.Tx) error {
		t := store.Trails.Get(tx, id)
		if t == nil {
			return nil
		}
		next := *t
		next.Fault = ""
		if fault != nil {
			next.Fault = fault.Error()
			return store.Trails.Put(tx, &next)
		}
		next.Through = map[string]int64{server: to}
		for s, at := range t.Through {
			next.Through[s] = max(at, next.Through[s])
		}
		next.Delivered = tx.Now()
		return store.Trails.Put(tx, &next)
	})
}

// bring writes the records of a time span into objects, one for each region.
func (c *Deliverer) bring(ctx context.Context, t *model.Trail, ask LookupFunc, from, to int64) error {
	q := Query{Account: t.Account, Before: to, After: from, Max: 1000}
	byRegion := map[string][]json.RawMessage{}
	var lines []model.LogEvent
	for {
		found, err := ask(ctx, q)
		if err != nil {
			return err
		}
		for _, e := range found.Entries {
			var r Record
			if err := json.Unmarshal(e.Event, &r); err == nil && wants(t, &r) {
				byRegion[r.Region] = append(byRegion[r.Region], e.Event)
				if t.LogGroup != "" {
					lines = append(lines, model.LogEvent{At: e.At / 1e6, Message: string(e.Event)})
				}
			}
		}
		if found.Down == 0 {
			break
		}
		q.Before = found.Down
	}
	var all error
	for region, records := range byRegion {
		slices.Reverse(records) // oldest first
		b, err := packed(records)
		if err != nil {
			return err
		}
		all = errors.Join(all, c.Put(ctx, t, objectName(t, region, time.Unix(0, to), b), b))
	}
	slices.Reverse(lines)
	if all != nil || len(lines) == 0 { // the next attempt would deliver them again
		return all
	}
	return c.Lines(ctx, c.DB, t.Owned, t.LogGroupName(), t.Account+"_CloudTrail_"+t.Region, lines)
}

func packed(records []json.RawMessage) ([]byte, error) {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	err := errors.Join(json.NewEncoder(z).Encode(map[string]any{"Records": records}), z.Close())
	return b.Bytes(), err
}

// objectName returns CloudTrail's key for a log file (CloudTrail user guide, "CloudTrail log file examples").
func objectName(t *model.Trail, region string, at time.Time, b []byte) string {
	sum, at := sha256.Sum256(b), at.UTC()
	return path.Join(t.Prefix, "AWSLogs", t.Account, "CloudTrail", region, at.Format("2006/01/02"),
		fmt.Sprintf("%s_CloudTrail_%s_%s_%s.json.gz", t.Account, region, at.Format("20060102T1504Z"), hex.EncodeToString(sum[:8])))
}

// wants reports whether a trail logs a call.
func wants(t *model.Trail, r *Record) bool {
	global := r.Source == "iam.amazonaws.com" || r.Source == "sts.amazonaws.com" || r.Source == "route53.amazonaws.com" ||
		r.Source == "organizations.amazonaws.com"
	if (!t.MultiRegion && r.Region != t.Region && !global) || (global && !t.Global) {
		return false
	}
	if len(t.Selectors) == 0 {
		return true
	}
	return slices.ContainsFunc(t.Selectors, func(s model.TrailSelector) bool {
		return s.Management && !slices.Contains(s.Exclude, r.Source) && (s.ReadWrite != "ReadOnly" || r.ReadOnly) && (s.ReadWrite != "WriteOnly" || !r.ReadOnly)
	})
}
