package delivery

import (
	"context"
	"crypto/rand"
	"net/http"
	"path"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	accessLogInterval = 5 * time.Minute
	// accessLogPatience limits one write, and all writes at shutdown.
	accessLogPatience = 10 * time.Second
	// accessLogMaxAge is how long lines wait for a store that is not available.
	accessLogMaxAge = time.Hour

	// These limit the bytes of lines in a server's memory. An account that reaches accessLogEarly causes a delivery.
	accessLogEarly      = 1 << 20
	accessLogPerAccount = 8 << 20
	accessLogTotal      = 64 << 20
)

func accessLog(b *model.Bucket) Log {
	return Log{owner: b.Owned, grant: b.Logging.Grant, service: s3.LoggingService, source: b.ARN()}
}

// CheckAccessLog returns an error if a bucket's server access log may not be written now.
func CheckAccessLog(ctx context.Context, env *kit.Env, tx *store.Tx, b *model.Bucket) error {
	key := b.Logging.Prefix + "*"
	if err := objects.CheckKey(key); err != nil {
		return err
	}
	return accessLog(b).checkKey(ctx, env, tx, key)
}

// AccessLogs collects the server access logs of all buckets in one server's memory, and writes them to their target buckets.
// Lines are lost if the server crashes or the memory is full.
type AccessLogs struct {
	service Service
	early   chan struct{}

	mu      sync.Mutex
	open    map[accessBatchID]*accessBatch
	failed  []*accessBatch // for the next delivery
	held    map[string]int // bytes by account, including those that are being written
	total   int
	dropped int // lines since the last delivery
}

// accessBatchID has everything that the lines of one object share.
type accessBatchID struct{ bucket, target, prefix, format, day string }

type accessBatch struct {
	bucket *model.Bucket
	began  time.Time
	lines  []byte
	key    string // chosen once, so that a repeated write adds no object
}

// NewAccessLogs returns a collector, which writes only while Run runs.
func NewAccessLogs(s Service) *AccessLogs {
	return &AccessLogs{service: s, early: make(chan struct{}, 1), open: map[accessBatchID]*accessBatch{}, held: map[string]int{}}
}

// Add collects a line, with its line feed, for a request that began at a time. It never waits for a store.
func (l *AccessLogs) Add(b *model.Bucket, at time.Time, line string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.held[b.Account]+len(line) > accessLogPerAccount || l.total+len(line) > accessLogTotal {
		l.dropped++
		return
	}

	id := accessBatchID{b.StableID(), b.Logging.Grant.Name, b.Logging.Prefix, b.Logging.Format, at.UTC().Format(time.DateOnly)}
	batch := l.open[id]
	if batch == nil {
		batch = &accessBatch{began: at.UTC()}
		l.open[id] = batch
	}
	batch.bucket, batch.lines = b, append(batch.lines, line...)

	before := l.held[b.Account]
	l.count(b.Account, len(line))
	if l.held[b.Account]/accessLogEarly > before/accessLogEarly {
		select {
		case l.early <- struct{}{}:
		default:
		}
	}
}

func (l *AccessLogs) count(account string, bytes int) {
	l.total += bytes
	if l.held[account] += bytes; l.held[account] == 0 {
		delete(l.held, account)
	}
}

// Run delivers the lines every few minutes, and once more when ctx ends.
func (l *AccessLogs) Run(ctx context.Context) {
	tick := time.NewTicker(accessLogInterval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			l.Deliver(ctx, 0)
		case <-l.early:
			l.Deliver(ctx, accessLogEarly)
		case <-ctx.Done():
			last, cancel := context.WithTimeout(context.WithoutCancel(ctx), accessLogPatience)
			defer cancel()
			l.Deliver(last, 0)
			return
		}
	}
}

// Deliver writes the lines of the accounts that hold at least some bytes.
func (l *AccessLogs) Deliver(ctx context.Context, least int) {
	batches, dropped := l.take(least)
	if dropped > 0 {
		l.service.Env.Log.Warn("dropped lines of buckets' access logs, because too many were waiting for delivery", "lines", dropped)
	}

	for _, batch := range batches {
		err := l.write(ctx, batch)
		again := err != nil && apierr.From(err).Status >= http.StatusInternalServerError && time.Since(batch.began) < accessLogMaxAge
		if err != nil && !again {
			l.service.Env.Log.Warn("cannot deliver a bucket's access log; dropping its lines", "bucket", batch.bucket.Name, "err", err)
		}

		l.mu.Lock()
		if again {
			l.failed = append(l.failed, batch)
		} else {
			l.count(batch.bucket.Account, -len(batch.lines))
		}
		l.mu.Unlock()
	}
}

// take removes the batches for a delivery. Failed batches wait for a complete delivery.
func (l *AccessLogs) take(least int) (batches []*accessBatch, dropped int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for id, batch := range l.open {
		if l.held[batch.bucket.Account] >= least {
			batches = append(batches, batch)
			delete(l.open, id)
		}
	}
	if least == 0 {
		batches, l.failed = append(batches, l.failed...), nil
	}
	dropped, l.dropped = l.dropped, 0
	return batches, dropped
}

func (l *AccessLogs) write(ctx context.Context, batch *accessBatch) error {
	if batch.key == "" {
		batch.key = accessLogKey(batch.bucket, batch.began, time.Now().UTC())
	}
	ctx, cancel := context.WithTimeout(ctx, accessLogPatience)
	defer cancel()
	return l.service.put(ctx, accessLog(batch.bucket), batch.key, batch.lines)
}

// accessLogKey returns a new key in one of S3's formats.
func accessLogKey(b *model.Bucket, began, now time.Time) string {
	at, folder := now, ""
	if b.Logging.Format == model.LogKeysByEventTime {
		at = began.Truncate(24 * time.Hour)
	}
	if b.Logging.Format == model.LogKeysByEventTime || b.Logging.Format == model.LogKeysByDeliveryTime {
		folder = path.Join(b.Account, b.Region, b.Name, at.Format("2006/01/02")) + "/"
	}
	return b.Logging.Prefix + folder + at.Format("2006-01-02-15-04-05-") + rand.Text()[:16]
}
