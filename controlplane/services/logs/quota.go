package logs

import (
	"context"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// eventOverhead is what CloudWatch Logs adds to the size of each event.
	eventOverhead = 26
	// A measurement reads all events. It is repeated after measureEvery, or after measureWhenFull if an account is refused.
	measureEvery, measureWhenFull = time.Hour, time.Minute
)

// usage knows the size of each log group on this server: the last measurement, and what the server has accepted since.
// No total is stored, so none can be wrong after a crash.
type usage struct {
	mu        sync.Mutex
	bytes     map[string]int64 // by the group's ID
	meanwhile map[string]int64 // accepted during a measurement; nil between measurements
	measured  time.Time        // when the last measurement ended
	known     bool
}

// storageQuota returns the quota on an account's log events.
func (w *Writer) storageQuota() quota.Quota {
	return quota.Quota{
		Name: "log-storage", Default: 20, AWS: "logs", Title: "Stored log events, in GiB", Capacity: true, Global: true, Since: schema.AdoptedQuotas,
		Used: func(r store.Reader, account, _ string) (int, bool) {
			used, known := w.storedBytes(r, account, measureEvery)
			return int((used + 1<<30 - 1) >> 30), known
		},
	}
}

// admit returns an error if the owner of a group has no room for more events.
func (w *Writer) admit(r store.Reader, g *model.LogGroup) error {
	q := w.storageQuota()
	limit := w.limits.Of(r, g.Account, w.region, &q)
	if limit >= quota.Unlimited {
		return nil
	}
	if used, _ := w.storedBytes(r, g.Account, measureEvery); used < int64(limit)<<30 {
		return nil
	}
	w.storedBytes(r, g.Account, measureWhenFull) // events may have expired
	return apierr.New("LimitExceededException", "The account has reached its limit of %d GiB of log events (quota %s). "+
		"Delete log groups, shorten their retention, or request an increase through Service Quotas.", limit, q.Name)
}

// storedBytes returns the size of an account's groups. It starts a measurement if the last one is older than maxAge.
func (w *Writer) storedBytes(r store.Reader, account string, maxAge time.Duration) (bytes int64, known bool) {
	var groups []string
	for g := range store.LogGroupsByName.Prefix(r, store.Key(account, "")) {
		groups = append(groups, g.ID)
	}
	if len(groups) == 0 {
		return 0, true // and the engine need not start
	}

	u := &w.usage
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.known {
		maxAge = min(maxAge, measureWhenFull)
	}
	if u.meanwhile == nil && time.Since(u.measured) > maxAge {
		u.meanwhile = map[string]int64{}
		go w.measure()
	}
	for _, id := range groups {
		bytes += u.bytes[id]
	}
	return bytes, u.known
}

func (w *Writer) measure() {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Minute)
	defer cancel()
	streams, err := w.Events.Extents(ctx, "")

	u := &w.usage
	u.mu.Lock()
	defer u.mu.Unlock()
	if err == nil {
		u.bytes, u.known = u.meanwhile, true
		for _, s := range streams {
			u.bytes[s.Group] += s.Bytes
		}
	}
	u.meanwhile, u.measured = nil, time.Now()
}

// put stores events and counts them.
func (w *Writer) put(g *model.LogGroup, events []model.LogEvent) error {
	if err := w.Events.Put(events); err != nil {
		return err
	}
	size := int64(0)
	for _, e := range events {
		size += int64(len(e.Message)) + eventOverhead
	}

	u := &w.usage
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.bytes == nil {
		u.bytes = map[string]int64{}
	}
	u.bytes[g.ID] += size
	if u.meanwhile != nil {
		u.meanwhile[g.ID] += size
	}
	return nil
}
